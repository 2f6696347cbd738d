package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Renders the form that applies a bulk action to exactly these orders and versions. */
record BulkForm(BulkType type, LocalizedHtml html, Collection<DisplayedOrder> orders, Html back) {
  Html first(Map<String, ?> state, List<Html> inputs) {
    return render(state, inputs, type.button);
  }

  /** Renders the form that continues the action after a batch. */
  Html next(Map<String, ?> state) {
    return render(state, List.of(), Message.CONTINUE);
  }

  static String label(Message button, int orders, PageContext context) {
    return context.translate(
        button,
        orders == 1
            ? context.translate(Message.ONE_ORDER)
            : context.translate(Message.ORDER_COUNT, orders));
  }

  private Html render(Map<String, ?> state, List<Html> inputs, Message button) {
    PageContext context = html.context();
    Map<String, Object> fields = new TreeMap<>(context.parameters(OrderListFilter.FIELDS));
    fields.putAll(state);
    fields.put("orders", DisplayedOrder.encode(List.copyOf(orders)));
    fields.put("do", type.code);
    Money total = DisplayedOrder.sum(orders);
    String payout =
        total.isPositive()
            ? ": " + context.translate(Message.PAYS_AS_PAID, context.format(total))
            : "";
    return html.form(
        "act",
        fields,
        Map.of(
            "data-interrupted",
            context.translate(Message.INTERRUPTED),
            "data-signed-out",
            context.translate(
                type == BulkType.SHIP
                    ? Message.NOT_SHIPPED_SIGNED_OUT
                    : Message.NOT_DONE_SIGNED_OUT),
            "data-sign-in",
            context.translate(Message.SIGN_IN)),
        inputs,
        Html.tag("script", Map.of("type", "module", "src", "bulk.js")),
        html.buttons(type.title, label(button, orders.size(), context) + payout, back));
  }
}
