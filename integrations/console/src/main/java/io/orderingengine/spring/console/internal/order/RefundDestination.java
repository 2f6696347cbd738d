package io.orderingengine.spring.console.internal.order;

import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a refund of provider money goes, as chosen in a form. */
public enum RefundDestination {
  ORIGINAL("original", Message.ORIGINAL_METHOD),
  CREDIT("credit", Message.STORE_CREDIT);

  private static final String FIELD = "refundTo";

  private final String code;
  private final Message label;

  RefundDestination(String code, Message label) {
    this.code = code;
    this.label = label;
  }

  public static boolean isCredit(PageContext context) {
    return context.parameter(FIELD).equals(CREDIT.code);
  }

  /** Returns the request's choice, by default the original payment method. */
  public static RefundDestination chosen(PageContext context) {
    return switch (context.parameter(FIELD)) {
      case "", "original" -> ORIGINAL;
      case "credit" -> CREDIT;
      default -> throw new InvalidInputException(context.translate(Message.DAMAGED_FORM));
    };
  }

  Orders apply(Orders orders) {
    return this == CREDIT ? orders.asStoreCredit() : orders;
  }

  public String describe(PageContext context, Money toBalance, Money throughProvider) {
    String payout = payout(context, toBalance, throughProvider, Money.ZERO, Money.ZERO);
    return context.translate(
        Message.REFUND_SPLIT,
        context.translate(label),
        payout.isEmpty() ? context.format(Money.ZERO) : payout);
  }

  /** Returns the text for a button that pays: each amount that is not zero, and where it goes. */
  public static String payout(
      PageContext context, Money toBalance, Money throughProvider, Money offDue, Money notSent) {
    return Stream.of(
            Map.entry(Message.PAYS_TO_PAYMENTS, throughProvider),
            Map.entry(Message.PAYS_TO_BALANCE, toBalance),
            Map.entry(Message.PAYS_OFF_DUE, offDue),
            Map.entry(Message.PAYS_NOT_SENT, notSent))
        .filter(part -> part.getValue().isPositive())
        .map(part -> context.translate(part.getKey(), context.format(part.getValue())))
        .collect(Collectors.joining(", "));
  }

  public static Html render(LocalizedHtml html) {
    Map<String, Message> options = new LinkedHashMap<>();
    Stream.of(values()).forEach(each -> options.put(each.code, each.label));
    return html.dropDown(FIELD, Message.REFUND_TO, options, html.context().parameter(FIELD));
  }
}
