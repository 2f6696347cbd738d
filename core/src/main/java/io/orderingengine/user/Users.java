package io.orderingengine.user;

import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.SearchText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Registers, updates and finds users. Thread-safe.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface Users {
  /**
   * Registers a user and opens the user's balance. If a user with the same external id exists, that
   * user is returned unchanged.
   *
   * <p>A guest is a user too. Register her when her order form arrives, with her {@linkplain
   * NewUser#email email address} and a random external id that you keep in her web session.
   * Purchase limits and coupons count per user, so a guest gets them again in each session.
   *
   * <p>Rejections: {@link ExternalIdTaken}, only if the {@linkplain NewUser#id(UserId) assigned id}
   * belongs to a different user.
   */
  Outcome<User> register(NewUser user);

  /**
   * Registers a user like {@link #register(NewUser)}, with an idempotency key. May also be rejected
   * with {@link KeyReused}.
   *
   * @param key identifies the request, so that a retry takes effect once. It is not a note; orders,
   *     payments, balances and the catalog store notes through {@code withReason}
   */
  Outcome<User> register(NewUser user, String key);

  /**
   * Changes a user's name and email address.
   *
   * <p>Rejections: {@link UserNotFound}.
   *
   * @param email the new address, or null for none
   */
  Outcome<User> change(UserId id, String name, @Nullable String email);

  /**
   * Erases a user's personal data: the name, the email address, the external id, the {@linkplain
   * io.orderingengine.order.Checkout#metadata(String, String) metadata} and the shipment references
   * of her orders, and the texts that were passed to {@code withReason} for her orders and her
   * balance. The external id can then be registered again. Her orders and balance history are kept
   * for accounting. Orders that the same person placed as another user, such as a guest, are not
   * affected.
   *
   * <p>In the histories of orders and of the stock, those texts become {@code erased}. The other
   * side of a transfer between balances belongs to the other user, and stays.
   *
   * <p>The call takes several commits, so repeat it if it throws. For a user who is already erased,
   * it only clears the texts, and is not rejected. On H2, the call throws an {@link
   * IllegalStateException} in a transaction above READ COMMITTED, whose snapshot could hide newer
   * metadata.
   *
   * <p>An erased user gets no metadata, store credit or transfer until {@link #change} gives her a
   * name. Other money that reaches her balance is {@linkplain
   * io.orderingengine.report.Reports#strandedBalances open work}.
   *
   * <p>Rejections: {@link UserNotFound}; {@link io.orderingengine.order.NotErasable} if she has a
   * balance, or an order has units to ship or an amount due that is not written off. Unpaid top-ups
   * and pending refunds do not count.
   */
  Outcome<User> erase(UserId id);

  /** Returns the user with the given id, or empty if there is none. */
  Optional<User> find(UserId id);

  /**
   * Returns the users with these ids, with one query. An id without a user has no entry.
   *
   * @param ids at most 1,000
   */
  Map<UserId, User> findAll(Collection<UserId> ids);

  /** Returns the user with the given external id, or empty if there is none. */
  Optional<User> findByExternalId(String externalId);

  /**
   * Returns the users whose external id equals {@code text}, ignoring {@linkplain SearchText#foldId
   * case and surrounding spaces}.
   *
   * @param text 1 to 255 characters, not blank
   */
  List<User> searchByExternalId(String text);

  /**
   * Returns the users whose email address equals {@code text}, ignoring {@linkplain
   * SearchText#foldId case and surrounding spaces}, with the highest ids first. Unlike {@link
   * #search(String, int)}, it uses an index.
   *
   * @param text 1 to 255 characters, not blank
   * @param limit the maximum number of users, 1 to 1,000
   */
  List<User> searchByEmail(String text, int limit);

  /**
   * Returns the users whose name or email address contains {@code text}, ignoring {@linkplain
   * SearchText#foldName case, accents and the style of apostrophes}. The newest users come first.
   * The search scans all users and takes a few seconds per million users, so use it in back-office
   * tools, not in customer requests. For a whole address, use {@link #searchByEmail}.
   *
   * @param text 1 to 255 characters, not blank
   * @param limit the maximum number of users, 1 to 1,000
   */
  List<User> search(String text, int limit);
}
