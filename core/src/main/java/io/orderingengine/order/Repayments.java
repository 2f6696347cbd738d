package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Money that the application must return outside the engine, such as to a card. Each repayment is
 * written together with what causes it, once, and stays due until the application reports it done:
 *
 * <pre>{@code
 * for (Repayment due : engine.repayments().due(PageRequest.oldestFirst(100)).items()) {
 *   gateway.refund(due.reference(), due.amount(), due.key()); // an idempotency key
 *   engine.repayments().done(due.id()).orElseThrow();
 * }
 * }</pre>
 *
 * <p>If the application crashes between the two calls, the repayment is still due, and the provider
 * recognises its key. So several processes may do this at once. Thread-safe.
 *
 * @deprecated Use {@code engine.payments()}, which tells refunds from chargebacks and sends each
 *     refund exactly once.
 */
@Deprecated
public interface Repayments {
  /** One page of the money to return, ordered by the time since when it is owed. */
  Page<Repayment> due(PageRequest request);

  /**
   * Reserves a repayment for the caller, so that only one process at a time sends it. That is
   * needed only if the provider knows no idempotency keys. Call it outside of your transactions: a
   * rollback would undo the claim.
   *
   * @param time for how long nobody can claim it again: longer than a refund can take
   * @return false if it is not due, or somebody has claimed it
   */
  boolean claim(long repaymentId, Duration time);

  /**
   * Calls the provider for a repayment that is still due. Until the call ends, all processes reject
   * a manual refund with {@code RefundInProgress}. It excludes no other sender: use {@link #claim}
   * for that. Call it outside of your transactions.
   *
   * @param time how long manual refunds stay blocked if the process dies
   * @param send sends the refund, and records it with {@link #done}
   * @throws Exception whatever {@code send} throws
   */
  default void whileSending(long repaymentId, Duration time, Callable<?> send) throws Exception {
    send.call();
  }

  /**
   * Records that the money was returned, also if the repayment was withdrawn while you were sending
   * it. Repeating it changes nothing.
   *
   * <p>Rejections: {@link RepaymentNotFound}.
   */
  Outcome<Repayment> done(long repaymentId);

  /**
   * Records that money of a payment went back, as the payment provider reports it: after {@link
   * #done} or before it, or because somebody has returned it without the engine, or in a dispute.
   * What is still due changes with it. Repeating it changes nothing.
   *
   * <p>Rejections: {@link PaymentNotFound}.
   *
   * @param reference the payment
   * @param movement what the provider calls this refund or dispute, unique for the payment; 1 to
   *     255 characters
   * @param amount the money that went back, above zero
   * @return the order, whose {@link Order#toPay()} says what it lacks now
   */
  Outcome<Order> returned(String reference, String movement, Money amount);

  /**
   * Records that money came back to the shop after all: a refund has failed, or a dispute was won.
   * If the customer must still get it, it is due again, as a new repayment. Repeating the call
   * changes nothing. Nor does a late call of {@link #returned} for the same movement.
   *
   * <p>Rejections: {@link PaymentNotFound}.
   *
   * @param reference the payment
   * @param movement what the provider calls the refund or dispute
   * @param amount the money that came back, above zero; less than went back if a dispute is won in
   *     part
   */
  Outcome<Order> failed(String reference, String movement, Money amount);

  /**
   * The repayment that a payment needs next: the oldest one that is due. Send each after the one
   * before it is done, because providers do not say which one a refund was for.
   */
  default Optional<Repayment> next(String reference) {
    return findByReference(reference).stream()
        .filter(each -> each.doneAt() == null)
        .min(Comparator.comparing(Repayment::createdAt).thenComparing(Repayment::id));
  }

  /** The repayments of an order, done or not, the oldest first. */
  List<Repayment> of(OrderId orderId);

  /** The repayments of a payment, done or not, the oldest first. */
  List<Repayment> findByReference(String reference);
}
