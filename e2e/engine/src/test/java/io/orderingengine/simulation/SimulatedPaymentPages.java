package io.orderingengine.simulation;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A simulated provider of hosted payment pages, which is also the engine's {@link PaymentCloser}.
 */
final class SimulatedPaymentPages implements PaymentCloser {
  private static final Duration CHECK_AGAIN = Duration.ofSeconds(2);
  private static final long SLOWEST_RESPONSE = Duration.ofMillis(500).toNanos();

  final Map<String, Page> pages = new LinkedHashMap<>();
  boolean isReliable;

  /** The number of requests until the rate limit, which applies while not reliable. */
  int requestsLeft = Integer.MAX_VALUE;

  enum State {
    PAYABLE,
    PROCESSING,
    PAID,
    CANCELLED
  }

  /** The payment page for one payment. */
  static final class Page {
    final OrderId order;
    final PaymentEvent receipt;
    State state = State.PAYABLE;

    Page(OrderId order, PaymentEvent receipt) {
      this.order = order;
      this.receipt = receipt;
    }
  }

  Page begin(OrderId order, String id, Money amount) {
    return pages.computeIfAbsent(id, any -> new Page(order, PaymentEvent.received(id, amount)));
  }

  long charged(OrderId order) {
    return pages.values().stream()
        .filter(page -> page.order.equals(order) && page.state == State.PAID)
        .mapToLong(page -> page.receipt.amount().amount())
        .sum();
  }

  @Override
  public CloseResult close(CloseRequest request) throws IOException {
    simulateNetwork();
    if (!isReliable && requestsLeft-- <= 0) {
      throw new IOException("429");
    }
    Page page = pages.get(request.paymentId());
    if (page.state == State.PAYABLE) {
      page.state = State.CANCELLED;
    }
    CloseResult result =
        switch (page.state) {
          case PAID -> CloseResult.paid(List.of(page.receipt));
          case PROCESSING -> CloseResult.inProgress(CHECK_AGAIN);
          default -> CloseResult.cancelled();
        };
    simulateNetwork();
    return result;
  }

  /** Delays a request or a response. Occasionally loses the message or crashes the caller. */
  private void simulateNetwork() throws IOException {
    DeterministicScheduler.sleep(1 + DeterministicScheduler.random().nextLong(SLOWEST_RESPONSE));
    int fate = isReliable ? -1 : DeterministicScheduler.random().nextInt(16);
    if (fate == 0) {
      DeterministicScheduler.crash();
    } else if (fate == 1 || fate == 2) {
      throw new IOException("timeout");
    }
  }
}
