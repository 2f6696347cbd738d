package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.report.Reports;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The pages that list orders with reversed payments, overdue orders and stock shortages, oldest
 * first. Stuck refunds and dead letters have their own page classes.
 */
record OpenWorkLists(OrderingEngine engine, PageReadLimiter reads) {
  private static final PageRequest OLDEST = PageRequest.oldestFirst(50);

  /**
   * The title, hint and query of one list page.
   *
   * @param path the URL of the page
   */
  private record Listing<T>(
      String path, Message title, Message hint, BiFunction<Reports, PageRequest, Page<T>> source) {}

  Html reversedOrders(PageContext context) {
    return show(
        new Listing<>(
            "reversed-orders",
            Message.REVERSED_ORDERS,
            Message.REVERSED_ORDERS_HINT,
            Reports::reversedOrders),
        orderColumns(Message.CREATED),
        order -> row(order, order.createdAt()),
        context);
  }

  Html overdueOrders(PageContext context) {
    return show(
        new Listing<>(
            "overdue-orders",
            Message.OVERDUE_ORDERS,
            Message.OVERDUE_ORDERS_HINT,
            Reports::overdueOrders),
        orderColumns(Message.EXPIRES),
        order -> row(order, order.expiresAt()),
        context);
  }

  Html shortages(PageContext context) {
    return show(
        new Listing<>("shortages", Message.SHORTAGES, Message.SHORTAGES_HINT, Reports::shortages),
        List.of(Message.OPTION, Message.LAST_COUNT, Message.MISSING_UNITS),
        shortage ->
            Arrays.asList(
                LocalizedHtml.link(EntityType.OPTION, shortage.optionId().value(), shortage.name()),
                shortage.countedAt(),
                shortage.units()),
        context);
  }

  private static List<Message> orderColumns(Message time) {
    return List.of(Message.ORDER, time, Message.STATUS, Message.ITEMS, Message.AMOUNT_DUE);
  }

  private static List<@Nullable Object> row(Order order, @Nullable Instant time) {
    return Arrays.asList(
        LocalizedHtml.link(EntityType.ORDER, order.id().value()),
        time,
        order.state(),
        OrdersPage.items(order),
        order.toPay());
  }

  private <T> Html show(
      Listing<T> list,
      List<Message> columns,
      Function<T, List<@Nullable Object>> row,
      PageContext context) {
    var html = new LocalizedHtml(context);
    return reads.read(
        () -> {
          Page<T> page = list.source.apply(engine.reports(), html.pageRequest("from", OLDEST));
          return html.section(
              list.title,
              html.hint(list.hint),
              html.table(columns, page.items().stream().map(row).toList()),
              html.nextPageLink(list.path + "?from=", page));
        },
        context);
  }
}
