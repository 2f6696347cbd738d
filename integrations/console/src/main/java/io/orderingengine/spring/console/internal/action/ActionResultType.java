package io.orderingengine.spring.console.internal.action;

import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of result that the console shows after an action. */
public enum ActionResultType {
  SAVED(Message.SAVED),
  UNCHANGED(Message.UNCHANGED),
  REFUNDED(Message.REFUND_DONE),
  REFUND_GRANTED(Message.REFUND_GRANTED),
  REFUND_CANCELLED(Message.REFUND_CANCELLED),
  WAIVED(Message.WAIVE_DONE),
  COLLECTED(Message.TAKE_CREDIT_DONE),
  EXCHANGED(Message.EXCHANGE_DONE),
  EDITED(Message.EDIT_DONE),
  EDIT_PENDING(Message.EDIT_PENDING_DONE),
  EDIT_DROPPED(Message.DROP_EDIT_DONE),
  CREDIT_ADDED(Message.REFUND_CREDITED),
  CREDIT_TAKEN(Message.TAKE_CREDIT_DONE),
  CREDIT_WITHDRAWN(Message.CREDIT_WITHDRAWN),
  PAID_OUT(Message.PAY_OUT_DONE),
  SHORTAGE(Message.SHORTAGE_DONE),
  ARRIVED(Message.ARRIVAL_DONE),
  CANCELLED(Message.CANCEL_DONE),
  SHIPPED(Message.SHIP_DONE),
  PAYMENT_RECORDED(Message.PAYMENT_DONE),
  PAYMENT_CORRECTED(Message.CORRECT_DONE),
  PAYMENT_REPEATED(Message.PAYMENT_REPEATED),
  COUPON_STOPPED(Message.STOP_COUPON_DONE),
  ISSUING_STOPPED(Message.STOP_ISSUING_DONE),
  RETRY_SCHEDULED(Message.RETRY_DONE);

  /** The notices that need no page of their own, and so follow a redirect. */
  static final List<Message> BANNER_NOTICES =
      List.of(Message.REFUND_CREDITED, Message.REFUND_STILL_PENDING, Message.CUSTOMER_OWES);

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
                done.isRepeat() ? "&" + REPEAT + "=true" : "")
        + done.notices().keySet().stream()
            .map(notice -> "&" + notice + "=" + done.amountOf(notice).amount())
            .collect(Collectors.joining());
  }

  /**
   * Renders the action result from the request's query string, or returns null if there is none.
   * See {@link #url} for the encoding.
   */
  public static @Nullable Html banner(PageContext context) {
    boolean isRepeat = !context.parameter(REPEAT).isEmpty();
    Map<Message, Money> notices = new TreeMap<>();
    BANNER_NOTICES.stream()
        .filter(notice -> context.number(notice.name()) > 0)
        .forEach(notice -> notices.put(notice, Money.of(context.number(notice.name()))));
    return Stream.of(values())
        .filter(result -> result.name().equals(context.parameter(KIND)))
        .findAny()
        .map(
            result ->
                Html.alert(
                    result.isChange() && result != SHORTAGE ? "good" : "notice",
                    new ActionResult(result, context.number(VALUE), "", notices, isRepeat)
                        .text(context)))
        .orElse(null);
  }

  private boolean isChange() {
    return this != UNCHANGED && this != PAYMENT_REPEATED;
  }

  /**
   * Returns the result message. {@code value} is a number of units for a shipment, an exchange, an
   * arrival or a shortage, and otherwise an amount of money.
   */
  String text(PageContext context, long value, boolean isRepeat) {
    String text =
        context.translate(
            message,
            this == SHIPPED || this == EXCHANGED || this == SHORTAGE || this == ARRIVED
                ? value
                : context.format(Money.of(value)));
    return isRepeat && isChange() ? text + " " + context.translate(Message.APPLIED_ONCE) : text;
  }
}
