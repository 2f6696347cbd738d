package io.orderingengine.spring.console.internal.action;

import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The result of an operator action that the engine accepted.
 *
 * @param value the amount or the number of units to show in the result message
 * @param detail additional text for the action log
 * @param notices additional messages for the operator, each with its amount
 * @param isRepeat whether an earlier submission of the same form made the change
 */
public record ActionResult(
    ActionResultType result,
    long value,
    String detail,
    Map<Message, Money> notices,
    boolean isRepeat) {

  public static ActionResult of(ActionResultType result) {
    return of(result, 0);
  }

  public static ActionResult of(ActionResultType result, long value) {
    return new ActionResult(result, value, "", Map.of(), false);
  }

  /**
   * Converts a command's outcome to an action result. Marks the result as a repeat if the command's
   * idempotency key had already been used.
   */
  public static <T> Outcome<ActionResult> from(
      Outcome<T> outcome, Function<T, ActionResult> conversion) {
    return outcome.map(conversion).map(done -> outcome.wasReplayed() ? done.repeated() : done);
  }

  /**
   * Returns {@code SAVED} if a command changed the order's version, and {@code UNCHANGED}
   * otherwise.
   */
  public static ActionResult fromVersions(Order before, Order after) {
    return of(
        after.version() == before.version() ? ActionResultType.UNCHANGED : ActionResultType.SAVED);
  }

  public static ActionResult of(Refund refund) {
    boolean isCredited = refund.toBalance().equals(refund.amount());
    return of(
            isCredited ? ActionResultType.REFUNDED : ActionResultType.REFUND_GRANTED,
            refund.amount().amount())
        .withNotice(Message.REFUND_CREDITED, isCredited ? Money.ZERO : refund.toBalance())
        .withNotice(Message.REFUND_DEDUCTED, refund.deducted())
        .withNotice(Message.REFUND_NOT_SENT, refund.alreadyReturned());
  }

  public static ActionResult of(Shipment shipment) {
    return of(
        ActionResultType.SHIPPED,
        shipment.items().stream().mapToLong(ShipmentItem::quantity).sum());
  }

  public ActionResult withType(ActionResultType type) {
    return new ActionResult(type, value, detail, notices, isRepeat);
  }

  public ActionResult withDetail(String text) {
    return new ActionResult(result, value, text, notices, isRepeat);
  }

  public ActionResult withNotice(Message notice, Money amount) {
    Map<Message, Money> more = new TreeMap<>(notices);
    if (amount.isPositive()) {
      more.put(notice, amount);
    }
    return new ActionResult(result, value, detail, more, isRepeat);
  }

  ActionResult repeated() {
    return new ActionResult(result, value, "", notices, true);
  }

  /** Returns whether the action has put money on the customer's balance. */
  public boolean creditsBalance() {
    return result == ActionResultType.REFUNDED
        || result == ActionResultType.CREDIT_ADDED
        || notices.containsKey(Message.REFUND_CREDITED);
  }

  public Money amountOf(Message notice) {
    return notices.getOrDefault(notice, Money.ZERO);
  }

  /** Returns the result message, followed by the notices. */
  String text(PageContext context) {
    var text = new StringJoiner(" ").add(result.text(context, value, isRepeat));
    notices.forEach(
        (notice, amount) -> text.add(context.translate(notice, context.format(amount))));
    return text.toString();
  }

  /** Returns the text for the action log. Omits the generic "saved" message. */
  String logText(PageContext context) {
    return result == ActionResultType.SAVED ? detail : (text(context) + " " + detail).strip();
  }
}
