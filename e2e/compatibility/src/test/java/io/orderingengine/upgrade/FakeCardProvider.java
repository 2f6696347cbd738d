package io.orderingengine.upgrade;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A fake payment provider that keeps its own record of all payment events. It executes any refund
 * request whose idempotency key is new, even if the refunds exceed the payment, so that tests can
 * detect duplicate refunds. Shops of all versions share this class. Not thread-safe.
 */
public final class FakeCardProvider {
  /** The kinds of webhooks. */
  public enum Type {
    RECEIVED,
    REFUNDED,
    REFUND_FAILED,
    REVERSED,
    REINSTATED
  }

  /** A payment event in the provider's records, as a webhook would deliver it. */
  public record Webhook(Type type, long order, String id, long amount) {
    public String payment() {
      return paymentOf(order);
    }
  }

  private final List<Webhook> events = new ArrayList<>();
  private final Map<String, String> refundsByKey = new HashMap<>();
  private final List<Webhook> sent = new ArrayList<>();
  private Runnable beforeRefund = () -> {};
  private boolean losesResponse;

  public static String paymentOf(long order) {
    return "card-" + order;
  }

  private Webhook addEvent(Type type, long order, String id, long amount) {
    var webhook = new Webhook(type, order, id, amount);
    events.add(webhook);
    return webhook;
  }

  /**
   * Restores an event of a stored shop. Its type is {@code SENT} if the shop has requested the
   * refund.
   */
  void restore(String type, long order, String id, long amount) {
    if (type.equals("SENT")) {
      sent.add(addEvent(Type.REFUNDED, order, id, amount));
    } else {
      addEvent(Type.valueOf(type), order, id, amount);
    }
  }

  Webhook charge(long order, long amount) {
    return addEvent(Type.RECEIVED, order, paymentOf(order), amount);
  }

  /**
   * Records a refund that the shop has not requested, like one made in the provider's dashboard.
   */
  Webhook refundManually(long order, long amount) {
    return addEvent(Type.REFUNDED, order, "re-" + events.size(), amount);
  }

  Webhook fail(Webhook refund) {
    return addEvent(Type.REFUND_FAILED, refund.order(), refund.id(), refund.amount());
  }

  Webhook chargeBack(long order, long amount) {
    return addEvent(Type.REVERSED, order, "dp-" + events.size(), amount);
  }

  Webhook reinstate(Webhook chargeback, long amount) {
    return addEvent(Type.REINSTATED, chargeback.order(), chargeback.id(), amount);
  }

  /** Executes a refund unless the idempotency key was already used, and returns the refund's id. */
  public String refund(long order, long amount, String key) {
    Runnable interruption = beforeRefund;
    beforeRefund = () -> {};
    interruption.run();
    if (!refundsByKey.containsKey(key)) {
      Webhook refund = refundManually(order, amount);
      sent.add(refund);
      refundsByKey.put(key, refund.id());
    }
    if (losesResponse) {
      losesResponse = false;
      throw new LostResponse();
    }
    return refundsByKey.get(key);
  }

  /** Returns all events of a payment, oldest first. */
  public List<Webhook> list(String payment) {
    return events.stream().filter(each -> each.payment().equals(payment)).toList();
  }

  /**
   * Runs an action at the start of the next {@link #refund} call, while that request is in flight.
   */
  void duringNextRefund(Runnable action) {
    beforeRefund = action;
  }

  void loseNextResponse() {
    losesResponse = true;
  }

  void forgetKeys() {
    refundsByKey.clear();
  }

  /** Returns the refunds of an order that were requested through {@link #refund}. */
  List<Webhook> sent(long order) {
    return sent.stream().filter(each -> each.order() == order).toList();
  }

  /** Returns the net amount that the shop has received for an order. */
  long held(long order) {
    long sum = 0;
    for (Webhook each : list(paymentOf(order))) {
      boolean isOutgoing = each.type() == Type.REFUNDED || each.type() == Type.REVERSED;
      sum += isOutgoing ? -each.amount() : each.amount();
    }
    return sum;
  }

  /** Returns the total of an order's chargebacks, minus the amounts that were reinstated. */
  long reversed(long order) {
    return sum(order, Type.REVERSED) - sum(order, Type.REINSTATED);
  }

  private long sum(long order, Type type) {
    return list(paymentOf(order)).stream()
        .filter(each -> each.type() == type)
        .mapToLong(Webhook::amount)
        .sum();
  }

  /** Simulates a lost response. Thrown after the refund was executed. */
  public static final class LostResponse extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
