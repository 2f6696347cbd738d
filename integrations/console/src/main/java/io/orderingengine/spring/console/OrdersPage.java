package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.spring.console.OrderFilter.Found;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists orders, newest first, with the bulk actions for them. */
record OrdersPage(OrderingEngine engine, BoundedReads reads, Clock clock) implements ConsolePage {
  private static final int SHOWN = 50;

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> orders(context), context);
  }

  private Html orders(PageContext context) {
    var html = new LocalizedHtml(context);
    var filter = new OrderFilter(engine, context, clock);
    Html problem = filter.problem();
    if (problem != null) {
      return tag("div", problem, filter.form(html));
    }
    Found found = filter.find(SHOWN);
    return html.section(
        Message.ORDERS,
        about(html),
        filter.form(html),
        html.table(
            List.of(Message.ORDER, Message.CREATED, Message.STATUS, Message.ITEMS, Message.TOTAL),
            found.orders().stream().map(OrdersPage::row).toList()),
        found.next() == null ? null : more(html, filter, found.next()),
        found.orders().isEmpty() || !filter.hasSubject()
            ? null
            : tag(
                "p",
                html.act("cancel-orders", Message.CANCEL_ORDERS, filter.parameters()),
                html.act("refund-orders", Message.REFUND_ORDERS, filter.parameters())));
  }

  private static Html more(LocalizedHtml html, OrderFilter filter, Position last) {
    String from = PageRequest.newestFirst(1).after(last).token();
    return html.link(
        LocalizedHtml.address("orders", filter.parameters(), "from", from), Message.MORE);
  }

  /** Shows the option, product or coupon that the list is filtered by. */
  private static @Nullable Html about(LocalizedHtml html) {
    PageContext context = html.context();
    return html.facts(
        Message.OPTION, about(EntityType.OPTION, context),
        Message.PRODUCT, about(EntityType.PRODUCT, context),
        Message.COUPON, about(EntityType.COUPON, context));
  }

  private static @Nullable Html about(EntityType type, PageContext context) {
    long id = context.number(type.code);
    return id == 0 ? null : LocalizedHtml.link(type, id);
  }

  static String items(Order order) {
    return order.items().stream().map(OrdersPage::item).collect(Collectors.joining(", "));
  }

  private static String item(OrderItem item) {
    return item.quantity() + " × " + item.name();
  }

  private static List<Object> row(Order order) {
    return List.of(
        LocalizedHtml.link(EntityType.ORDER, order.id().value()),
        order.createdAt(),
        OrderDetails.status(order),
        items(order),
        order.paymentAmount());
  }
}
