package io.orderingengine.spring.console;

import io.orderingengine.value.Money;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of result that the console shows after an action. */
enum ActionResultType {
  SAVED(Message.SAVED),
  UNCHANGED(Message.UNCHANGED),
  REFUNDED(Message.REFUND_DONE),
  CANCELLED(Message.CANCEL_DONE),
  SHIPPED(Message.SHIP_DONE),
  PAYMENT_RECORDED(Message.PAYMENT_DONE),
  PAYMENT_KNOWN(Message.PAYMENT_KNOWN),
  COUPON_STOPPED(Message.STOP_COUPON_DONE),
  RETRY_SCHEDULED(Message.RETRY_DONE);

  private static final String KIND = "saved";
  private static final String VALUE = "value";
  private static final String REPEAT = "repeat";

  private final Message message;

  ActionResultType(Message message) {
    this.message = message;
  }

  /**
   * Returns a page's URL with the action's result in the query string, so that any process can show
   * the result after a redirect.
   */
  static String url(String page, ActionResult done) {
    return "%s%s%s=%s&%s=%s%s"
        .formatted(
            page,
            page.contains("?") ? "&" : "?",
            KIND,
            done.result(),
            VALUE,
            done.value(),
            done.isRepeat() ? "&" + REPEAT + "=true" : "");
  }

  /**
   * Renders the action result from the request's query string, or returns null if there is none.
   * See {@link #url} for the encoding.
   */
  static @Nullable Html banner(PageContext context) {
    boolean isRepeat = !context.parameter(REPEAT).isEmpty();
    return Stream.of(values())
        .filter(result -> result.name().equals(context.parameter(KIND)))
        .findAny()
        .map(
            result ->
                Html.alert(
                    result.isChange() ? "good" : "notice",
                    result.text(context, context.number(VALUE), isRepeat)))
        .orElse(null);
  }

  private boolean isChange() {
    return this != UNCHANGED && this != PAYMENT_KNOWN;
  }

  /**
   * Returns the result message. {@code value} is a number of units for a shipment, and otherwise an
   * amount of money.
   */
  String text(PageContext context, long value, boolean isRepeat) {
    String text =
        context.translate(message, this == SHIPPED ? value : context.format(Money.of(value)));
    return isRepeat && isChange() ? text + " " + context.translate(Message.APPLIED_ONCE) : text;
  }
}
