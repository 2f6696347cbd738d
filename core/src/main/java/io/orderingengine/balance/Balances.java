package io.orderingengine.balance;

import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Optional;

/** Manages users' prepaid balances and their history. Thread-safe. */
public interface Balances {
  /**
   * Adds money to a user's balance.
   *
   * <p>Rejections: {@link UserNotFound}, {@link AmountOutOfRange}.
   *
   * @param amount above zero
   */
  Outcome<Balance> topUp(UserId userId, Money amount);

  /**
   * Adds money like {@link #topUp(UserId, Money)}, with an idempotency key. Can also return the
   * rejection {@link KeyReused}, which takes precedence over the other rejections.
   *
   * @param key identifies the request, so that a retry takes effect once; for a note, use {@link
   *     #withReason}
   */
  Outcome<Balance> topUp(UserId userId, Money amount, String key);

  /**
   * Withdraws money from a user's balance.
   *
   * <p>Rejections: {@link UserNotFound}, {@link InsufficientBalance}.
   *
   * @param amount above zero
   */
  Outcome<Balance> withdraw(UserId userId, Money amount);

  /**
   * Withdraws money like {@link #withdraw(UserId, Money)}, with an idempotency key.
   *
   * @param key identifies the request, so that a retry takes effect once; for a note, use {@link
   *     #withReason}
   */
  Outcome<Balance> withdraw(UserId userId, Money amount, String key);

  /**
   * Moves money from one user's balance to another's in one commit, and returns the sender's
   * balance. The histories and the events show a withdrawal and a top-up.
   *
   * <p>Rejections: {@link KeyReused}, {@link UserNotFound}, {@link InsufficientBalance}, {@link
   * AmountOutOfRange}. The sender is checked before the recipient.
   *
   * @param to a user other than {@code from}
   * @param amount above zero
   * @param key an idempotency key, scoped to the sender; for a note, use {@link #withReason}
   */
  default Outcome<Balance> transfer(UserId from, UserId to, Money amount, String key) {
    throw new UnsupportedOperationException("these balances have no transfers");
  }

  /**
   * Returns a view of the balances that records a reason, such as {@code refund of ticket 4711}.
   * Each change made through the view stores the reason in the balance history.
   *
   * @param reason 1 to 255 characters
   */
  Balances withReason(String reason);

  /** Returns a user's balance, or empty if the user does not exist. */
  Optional<Balance> find(UserId userId);

  /**
   * Returns one page of a user's balance history. The oldest entry is the opening balance: a {@code
   * TOP_UP}, whose amount is 0 if the user registered without money. The page is empty if the user
   * does not exist.
   */
  Page<BalanceEntry> history(UserId userId, PageRequest request);

  /**
   * Returns one page of the {@linkplain #history history}, with the balance after each entry. If
   * you continue with {@link Page#next} or its token, a page costs the same at any depth, apart
   * from summing the entries of the last five minutes. A request that you position yourself sums
   * all newer entries.
   *
   * <p>Unlike the history, a statement lists a debit after the credit that paid for it, even if the
   * debit has the earlier time.
   *
   * <p>The current balance and the sum of the entries are always right, but use the lines' balances
   * only for display:
   *
   * <ul>
   *   <li>Between concurrent changes, a line can show a balance that never existed, because the
   *       engine does not store the order of their commits.
   *   <li>A statement reorders at most 1,000 consecutive entries. If more lie between a debit and
   *       the later credit that paid for it, their lines can show negative balances.
   *   <li>The token carries the running balance, so a client that edits it sees wrong balances.
   * </ul>
   */
  default Page<StatementLine> statement(UserId userId, PageRequest request) {
    throw new UnsupportedOperationException("these balances have no statement");
  }
}
