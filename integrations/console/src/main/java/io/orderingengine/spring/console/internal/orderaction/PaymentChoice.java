package io.orderingengine.spring.console.internal.orderaction;

import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The field in which an operator chooses one of an order's payments.
 *
 * @param totals the payments that the form accepts
 */
record PaymentChoice(OrderForm form, Map<String, Money> totals) {
  private static final String FIELD = "payment";

  Html render() {
    PageContext context = form.context();
    Map<String, String> options = new LinkedHashMap<>();
    totals.forEach((id, amount) -> options.put(id, id + ": " + context.format(amount)));
    return form.html().dropDown(FIELD, Message.REFERENCE, options, context.parameter(FIELD));
  }

  /** Returns the field as it was sent, because a payment's id can end in a space. */
  String sent() {
    return form.context().parameters().getOrDefault(FIELD, "");
  }

  /** Returns the chosen payment and its total. A form may omit the only payment. */
  Map.Entry<String, Money> chosen() {
    return totals.entrySet().stream()
        .filter(
            payment -> payment.getKey().equals(sent()) || (sent().isEmpty() && totals.size() == 1))
        .findAny()
        .orElseThrow(
            () ->
                new InvalidInputException(
                    form.context()
                        .translate(
                            totals.isEmpty()
                                ? Message.NO_MANUAL_PAYMENT
                                : Message.CHOOSE_PAYMENT)));
  }
}
