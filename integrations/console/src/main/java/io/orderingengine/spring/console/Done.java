package io.orderingengine.spring.console;

import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * An action that the engine accepted.
 *
 * @param value the amount or the number of units that the result names
 * @param detail further values for the log
 * @param notices the amounts that the operator must be told besides the result
 * @param isRepeat whether an earlier submission made the change
 */
record Done(
    Result result, long value, String detail, Map<Message, Money> notices, boolean isRepeat) {

  static Done of(Result result) {
    return of(result, 0);
  }

  static Done of(Result result, long value) {
    return new Done(result, value, "", Map.of(), false);
  }

  /** Converts the outcome of a keyed command. */
  static <T> Outcome<Done> from(Outcome<T> outcome, Function<T, Done> conversion) {
    return outcome.map(conversion).map(done -> outcome.wasReplayed() ? done.repeated() : done);
  }

  /** Returns the result of an idempotent command that was conditional on the order's version. */
  static Done comparing(Order before, Order after) {
    return of(after.version() == before.version() ? Result.UNCHANGED : Result.SAVED);
  }

  static Done of(Refund refund, boolean tracksRefunds) {
    return of(Result.REFUNDED, refund.amount().amount())
        .withNotice(Message.REFUND_DEDUCTED, refund.deducted())
        .withNotice(Message.REFUND_NOT_SENT, refund.alreadyReturned())
        .withNotice(
            Message.REFUND_YOURSELF,
            tracksRefunds ? Money.ZERO : DeprecatedPayments.toReturn(refund));
  }

  static Done of(Order cancelled, boolean tracksRefunds) {
    return of(Result.CANCELLED)
        .withNotice(
            Message.REFUND_YOURSELF,
            tracksRefunds ? Money.ZERO : DeprecatedPayments.toReturn(cancelled));
  }

  static Done of(Shipment shipment) {
    return of(Result.SHIPPED, shipment.items().stream().mapToLong(ShipmentItem::quantity).sum());
  }

  Done withDetail(String text) {
    return new Done(result, value, text, notices, isRepeat);
  }

  private Done withNotice(Message notice, Money amount) {
    Map<Message, Money> more = new TreeMap<>(notices);
    if (amount.isPositive()) {
      more.put(notice, amount);
    }
    return new Done(result, value, detail, more, isRepeat);
  }

  Done repeated() {
    return new Done(result, value, "", notices, true);
  }

  Money amountOf(Message notice) {
    return notices.getOrDefault(notice, Money.ZERO);
  }

  /** Describes the result with its notices. */
  String text(PageContext context) {
    var text = new StringJoiner(" ").add(result.text(context, value, isRepeat));
    notices.forEach((notice, amount) -> text.add(context.say(notice, context.text(amount))));
    return text.toString();
  }

  /** Describes the result for the log. A plain success needs only its values. */
  String logged(PageContext context) {
    return result == Result.SAVED ? detail : (text(context) + " " + detail).strip();
  }
}
