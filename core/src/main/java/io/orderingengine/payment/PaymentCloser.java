package io.orderingengine.payment;

/**
 * Closes {@linkplain Payments#open open payments} at a payment provider. Maintenance calls it
 * before an order expires, and after an order was cancelled or paid in another way. Register it
 * with {@link io.orderingengine.OrderingEngineBuilder#paymentCloser}.
 *
 * <p>Up to ten threads of each process call it at once, outside any transaction. It may be called
 * more than once for a payment. Set timeouts on all calls to the provider. After five minutes, a
 * call no longer counts among the ten: it is interrupted, and the payment is checked again. Its
 * late answer is still recorded.
 */
@FunctionalInterface
public interface PaymentCloser {
  /**
   * Looks up a payment, and cancels it unless it is paid or must be left to complete.
   *
   * @throws Exception if the payment's state is unknown; the engine asks again, and keeps the order
   *     for the {@linkplain io.orderingengine.OrderingEngineBuilder#openPaymentGracePeriod grace
   *     period}
   */
  CloseResult close(CloseRequest request) throws Exception;
}
