package io.orderingengine.user;

import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The users of the shop. Thread-safe. */
public interface Users {
  /**
   * Registers a user and opens the user's balance. If a user with the same external id exists, it
   * is returned unchanged.
   *
   * <p>Rejections: {@link ExternalIdTaken}, only if the user has an {@linkplain NewUser#id(UserId)
   * id} that belongs to another.
   */
  Outcome<User> register(NewUser user);

  /**
   * {@link #register(NewUser)} under an idempotency key. May also be rejected with {@link
   * KeyReused}.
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
   * Erases a user's name, email address and external id, which can then be registered again. The
   * balance, its history and the orders stay, for the books; pay out the balance first.
   *
   * <p>Rejections: {@link UserNotFound}.
   */
  Outcome<User> erase(UserId id);

  /** The user with this id. */
  Optional<User> find(UserId id);

  /** The user with this external id. */
  Optional<User> findByExternalId(String externalId);

  /**
   * Returns at most 20 users whose name or email address contains the text.
   *
   * @deprecated Use {@link #search(String, int)}, which makes the limit explicit.
   */
  @Deprecated
  List<User> search(String text);

  /**
   * Returns the users whose name or email address contains the text, ignoring case, the newest
   * first. Use it for an operator's search, not for each request of a shop: it reads all users,
   * which takes about a second for a million.
   *
   * @param text 1 to 255 characters, not blank
   * @param limit the maximum number of users, 1 to 1,000
   */
  List<User> search(String text, int limit);
}
