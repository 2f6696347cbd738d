package io.orderingengine.contract.model.drivers;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.CloseResponse;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A stub payment closer that returns a scripted response during one maintenance run. Thread-safe.
 */
public final class ScriptedCloser implements PaymentCloser {
  public static final Duration GRACE_PERIOD = Duration.ofHours(3);
  public static final Duration CHECK_AGAIN = Duration.ofHours(4);

  /**
   * How far the test advances the clock after a maintenance run that might have failed. After the
   * longest possible backoff, every retry is due.
   */
  public static final Duration LONGEST_BACKOFF = Duration.ofHours(1);

  final Queue<CloseRequest> requests = new ConcurrentLinkedQueue<>();

  private final Call.UseCloser script;
  private final Map<OrderId, Integer> openPayments;

  ScriptedCloser(Call.UseCloser script, Map<OrderId, Integer> openPayments) {
    this.script = script;
    this.openPayments = openPayments;
  }

  /**
   * Returns whether closing a payment can fail. This includes a {@code PAID} response, because the
   * engine may be unable to record the payment.
   */
  public static boolean canFail(Call.UseCloser script) {
    return script.response() == CloseResponse.FAILS || script.response() == CloseResponse.PAID;
  }

  /**
   * Returns the response to a request to close a payment. If the order has several open payments,
   * the engine may close them in any sequence. The response is then limited to {@code FAILS} or
   * {@code CANCELLED}, for which the sequence does not matter.
   */
  public static CloseResponse response(Call.UseCloser script, int openPayments) {
    boolean isScripted = openPayments == 1 || script.response() == CloseResponse.FAILS;
    return isScripted ? script.response() : CloseResponse.CANCELLED;
  }

  @Override
  public CloseResult close(CloseRequest request) {
    requests.add(request);
    return switch (response(script, openPayments.getOrDefault(request.orderId(), 0))) {
      case CANCELLED -> CloseResult.cancelled();
      case PAID ->
          CloseResult.paid(
              List.of(PaymentEvent.received(request.paymentId(), Money.of(script.total()))));
      case IN_PROGRESS -> CloseResult.inProgress(CHECK_AGAIN);
      case FAILS -> throw FakeProvider.withoutStackTrace(new IllegalStateException("down"));
    };
  }
}
