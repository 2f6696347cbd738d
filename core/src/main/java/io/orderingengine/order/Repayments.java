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
 * The provider refunds that the application must send, such as to a card. Each repayment is stored
 * once, in the same transaction as the change that caused it, and stays due until the application
 * marks it as done:
 *
 * <pre>{@code
 * for (Repayment due : engine.repayments().due(PageRequest.oldestFirst(100)).items()) {
 *   gateway.refund(due.reference(), due.amount(), due.key()); // an idempotency key
 *   engine.repayments().done(due.id()).orElseThrow();
 * }
 * }</pre>
 *
 * <p>If the application crashes between the two calls, the repayment stays due, and the idempotency
 * key prevents a duplicate refund. For the same reason, several processes may run this loop
 * concurrently. Thread-safe.
 *
 * @deprecated Use {@code engine.payments()}, which distinguishes refunds from chargebacks and sends
 *     each refund exactly once.
 */
@Deprecated
public interface Repayments {
  /** Returns one page of the due repayments, ordered by when they became due. */
  Page<Repayment> due(PageRequest request);

  /**
   * Claims a repayment, so that only one process at a time sends it. A claim is needed only if the
   * provider does not support idempotency keys. Call this method outside your transaction, because
   * a rollback would undo the claim.
   *
   * @param time how long the claim lasts; must be longer than a refund can take
   * @return false if the repayment is not due or is already claimed
   */
  boolean claim(long repaymentId, Duration time);

  /**
   * Runs {@code send} if the refund is still pending. While it runs, {@code recordManualRefund} for
   * the same order is rejected with {@code RefundInProgress} in every process. This method does not
   * block other senders; use {@link #claim} for that. Call it outside your transaction.
   *
   * @param time how long manual refunds stay blocked if the process dies
   * @param send sends the refund, and records it with {@link #done}
   * @throws Exception whatever {@code send} throws
   */
  default void whileSending(long repaymentId, Duration time, Callable<?> send) throws Exception {
    send.call();
  }

  /**
   * Records that the refund was sent, even if the repayment was withdrawn in the meantime.
   * Repeating the call changes nothing.
   *
   * <p>Rejections: {@link RepaymentNotFound}.
   */
  Outcome<Repayment> done(long repaymentId);

  /**
   * Records a refund or chargeback that the provider reports, and adjusts the due repayments. The
   * report may arrive before or after {@link #done}, or concern a refund made directly at the
   * provider. Repeating the call changes nothing.
   *
   * <p>Rejections: {@link PaymentNotFound}.
   *
   * @param reference the provider's id of the payment
   * @param movement the provider's id of the refund or chargeback, unique within the payment; 1 to
   *     255 characters
   * @param amount the amount refunded or charged back; must be positive
   * @return the order, with the new amount due in {@link Order#toPay()}
   */
  Outcome<Order> returned(String reference, String movement, Money amount);

  /**
   * Records a failed refund or a reversed chargeback. If the shop still owes the money, a new
   * repayment becomes due. Repeating the call changes nothing, and neither does a late call to
   * {@link #returned} with the same {@code movement}.
   *
   * <p>Rejections: {@link PaymentNotFound}.
   *
   * @param reference the provider's id of the payment
   * @param movement the provider's id of the refund or chargeback
   * @param amount the amount returned to the shop; must be positive, and is less than the
   *     chargeback if a dispute was won in part
   */
  Outcome<Order> failed(String reference, String movement, Money amount);

  /**
   * Returns a payment's oldest pending refund. Send the refunds of one payment one at a time,
   * because providers do not report which request caused a refund.
   */
  default Optional<Repayment> next(String reference) {
    return findByReference(reference).stream()
        .filter(each -> each.doneAt() == null)
        .min(Comparator.comparing(Repayment::createdAt).thenComparing(Repayment::id));
  }

  /** Returns all repayments of an order in any status, oldest first. */
  List<Repayment> of(OrderId orderId);

  /** Returns all repayments of a provider payment in any status, oldest first. */
  List<Repayment> findByReference(String reference);
}
