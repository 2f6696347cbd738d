package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.payment.PaymentEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Generates a random sequence of calls that process the refunds of two orders. The calls simulate
 * maintenance runs and operator actions.
 */
final class RefundSequenceGenerator {
  private static final int MAX_STEPS = 30;
  private static final Response[] RESPONSES = Response.values();

  private final Random random;
  private final List<Call> calls = new ArrayList<>();

  private RefundSequenceGenerator(Random random) {
    this.random = random;
  }

  static List<Call> of(Random random) {
    var sequence = new RefundSequenceGenerator(random);
    sequence.openShop();
    for (int steps = random.nextInt(MAX_STEPS); steps > 0; steps--) {
      sequence.step(random.nextInt(4) == 0 ? 2 : 1);
    }
    return sequence.calls;
  }

  private void openShop() {
    calls.add(new Call.HandleRefunds(random.nextBoolean()));
    calls.add(new Call.Register("Ada", null, 500, null));
    calls.add(new Call.AddProduct(null, List.of(new Call.NewOption(50, 9, null, null)), null));
    List<Call.Line> two = List.of(new Call.Line(1, 2));
    for (long order = 1; order <= 2; order++) {
      long points = oneOf(0, 30);
      calls.add(new Call.Order(false, 1, two, null, 0, null, null, 0, points, null));
      calls.add(received(order, oneOf(100, 110) - points));
    }
  }

  private void step(long order) {
    switch (random.nextInt(38)) {
      case 0, 1, 2, 3 -> calls.add(new Call.RefundMoney(order, oneOf(5, 10, 10, 40), null));
      case 4 -> calls.add(new Call.Cancel(null, order, null));
      case 5 -> calls.add(received(order, oneOf(110, 130)));
      case 6 -> calls.add(dispute(order));
      case 7, 8 -> calls.add(new Call.RetryRefund(order, random.nextBoolean()));
      case 9, 10 -> payManually(order);
      case 11, 12, 13 -> calls.add(new Call.RefundWebhook(order, random.nextBoolean()));
      case 14 -> calls.add(new Call.FindAmounts(order));
      case 15 -> send(random.nextInt(3) == 0 ? 11 : 4, oneOf(300, 1_200, 40_000));
      case 16, 17, 18 -> calls.add(new Call.SettleAsCredit(order, random.nextBoolean()));
      case 19, 20 -> confirmNotMade(order);
      case 21 -> refundInDashboard(order);
      case 22 ->
          calls.add(new Call.Collect(order, random.nextBoolean() ? null : 4L, "k" + calls.size()));
      case 23, 24 -> calls.add(new Call.AsCredit(new Call.RefundMoney(order, oneOf(5, 40), null)));
      case 25 -> calls.add(new Call.RefundCredit(order, null));
      case 26 -> calls.add(new Call.RefundCredit(order, 3L));
      case 27 -> calls.add(new Call.RefundCredit(order, 42L));
      case 28, 29 -> claim(order);
      default -> send(1, oneOf(0, 59, 60, 299, 300, 300, 3_300, 4_000));
    }
  }

  /**
   * Adds a call that records a manual refund. First adds the webhook for the provider's latest
   * refund, so that no refund is paid twice.
   */
  private void payManually(long order) {
    calls.add(new Call.RefundWebhook(order, false));
    calls.add(new Call.ManualRefund(order, random.nextBoolean()));
  }

  /** Adds an operator's look at the provider, and usually the credit that follows. */
  private void confirmNotMade(long order) {
    calls.add(new Call.RefundWebhook(order, false));
    calls.add(new Call.ConfirmNotMade(order, random.nextBoolean()));
    if (random.nextInt(3) > 0) {
      calls.add(new Call.SettleAsCredit(order, random.nextBoolean()));
    }
  }

  /** Adds a refund that a job has claimed, and sometimes outlasts the claim or the refund's key. */
  private void claim(long order) {
    calls.add(new Call.RefundMoney(order, 10, null));
    calls.add(new Call.StoreClaim(order, oneOf(60, 300)));
    calls.add(new Call.AdvanceClock(oneOf(0, 300, 100_000)));
  }

  private void refundInDashboard(long order) {
    calls.add(
        new Call.RecordEvent(order, PaymentEvent.Type.REFUNDED, "r" + order, "dashboard", 70));
    calls.add(new Call.FindDebt(order));
  }

  /** Adds several maintenance runs in which the provider always gives the same response. */
  private void send(int runs, long pauseSeconds) {
    Response response = RESPONSES[random.nextInt(RESPONSES.length)];
    for (int i = 0; i < runs; i++) {
      calls.add(new Call.SendRefunds(response));
      calls.add(new Call.AdvanceClock(pauseSeconds));
    }
  }

  private static Call received(long order, long total) {
    return new Call.RecordEvent(order, PaymentEvent.Type.RECEIVED, "r" + order, "r" + order, total);
  }

  private Call dispute(long order) {
    PaymentEvent.Type type =
        random.nextInt(3) == 0 ? PaymentEvent.Type.REINSTATED : PaymentEvent.Type.REVERSED;
    return new Call.RecordEvent(order, type, "r" + order, "dispute", 13);
  }

  private long oneOf(long... values) {
    return values[random.nextInt(values.length)];
  }
}
