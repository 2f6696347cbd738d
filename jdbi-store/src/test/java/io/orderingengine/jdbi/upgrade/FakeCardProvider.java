package io.orderingengine.jdbi.upgrade;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A payment provider with its own books. It makes every refund that it is asked for, so that one
 * too many shows. Processes of all versions share this class. Used by one thread.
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

  /** An entry of the books. */
  public record Webhook(Type type, long order, String id, long amount) {
    public String payment() {
      return paymentOf(order);
    }
  }

  private final List<Webhook> books = new ArrayList<>();
  private final Map<String, String> refundsByKey = new HashMap<>();
  private final List<Webhook> sent = new ArrayList<>();
  private Runnable beforeRefund = () -> {};
  private boolean losesResponse;

  public static String paymentOf(long order) {
    return "card-" + order;
  }

  private Webhook book(Type type, long order, String id, long amount) {
    var webhook = new Webhook(type, order, id, amount);
    books.add(webhook);
    return webhook;
  }

  Webhook charge(long order, long amount) {
    return book(Type.RECEIVED, order, paymentOf(order), amount);
  }

  /** Makes a refund that no job has asked for. */
  Webhook refundManually(long order, long amount) {
    return book(Type.REFUNDED, order, "re-" + books.size(), amount);
  }

  Webhook fail(Webhook refund) {
    return book(Type.REFUND_FAILED, refund.order(), refund.id(), refund.amount());
  }

  Webhook chargeBack(long order, long amount) {
    return book(Type.REVERSED, order, "dp-" + books.size(), amount);
  }

  Webhook reinstate(Webhook chargeback, long amount) {
    return book(Type.REINSTATED, chargeback.order(), chargeback.id(), amount);
  }

  /** Makes a refund unless its key is known, and returns its id. */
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

  /** Returns the books of a payment, oldest first. */
  public List<Webhook> list(String payment) {
    return books.stream().filter(each -> each.payment().equals(payment)).toList();
  }

  /** Runs an action while the next request is on its way. */
  void duringNextRefund(Runnable action) {
    beforeRefund = action;
  }

  void loseNextResponse() {
    losesResponse = true;
  }

  void forgetKeys() {
    refundsByKey.clear();
  }

  /** Returns the refunds that jobs have made for an order. */
  List<Webhook> sent(long order) {
    return sent.stream().filter(each -> each.order() == order).toList();
  }

  /** Returns the money of an order that the shop has. */
  long held(long order) {
    long sum = 0;
    for (Webhook each : list(paymentOf(order))) {
      boolean isOutgoing = each.type() == Type.REFUNDED || each.type() == Type.REVERSED;
      sum += isOutgoing ? -each.amount() : each.amount();
    }
    return sum;
  }

  /** Returns the money of an order that chargebacks have taken, and that was not reinstated. */
  long reversed(long order) {
    return sum(order, Type.REVERSED) - sum(order, Type.REINSTATED);
  }

  private long sum(long order, Type type) {
    return list(paymentOf(order)).stream()
        .filter(each -> each.type() == type)
        .mapToLong(Webhook::amount)
        .sum();
  }

  /** Thrown after a refund was made. */
  public static final class LostResponse extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
