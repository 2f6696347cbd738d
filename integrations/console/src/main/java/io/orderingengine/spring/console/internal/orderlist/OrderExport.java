package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.Charges;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.OrderWithAccount;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.report.ChargeColumns;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports the orders that match the order list's filter as CSV, one order per row. */
public record OrderExport(OrderingEngine engine, Clock clock) {
  /** A format that Excel parses as a date and time in every locale. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  private static final List<Enum<?>> COLUMNS =
      List.of(
          Message.ORDER,
          Message.EXTERNAL_ID,
          Message.CREATED,
          Message.STATUS,
          Message.CUSTOMER_ID,
          Message.CUSTOMER,
          Message.ITEMS,
          Message.DISCOUNT,
          Message.FEE,
          Message.TOTAL,
          Message.REFUNDED,
          Message.AMOUNT_DUE,
          Message.SALES,
          Message.CHARGEBACKS,
          Message.RECOVERED,
          Message.NET_SALES,
          OrderHistoryType.WRITTEN_OFF,
          Message.WAIVED,
          Message.LEFT_TO_SHIP);

  public CsvFile file(PageContext context) {
    ZoneId zone = context.zone();
    return new CsvFile(
        "orders-" + LocalDate.ofInstant(clock.instant(), zone) + ".csv",
        Stream.<Enum<?>>concat(COLUMNS.stream(), ChargeColumns.TITLES.stream())
            .map(
                column ->
                    context.label(column) + (column == Message.CREATED ? " (" + zone + ")" : ""))
            .toList(),
        new OrderListFilter(engine, context, clock).batches().flatMap(batch -> rows(batch, zone)));
  }

  private Stream<List<@Nullable Object>> rows(List<Order> batch, ZoneId zone) {
    Map<OrderId, Money> waived = new TolerantReads(engine).waived(batch);
    Map<OrderId, Charges> charges = new TolerantReads(engine).charges(batch);
    Map<UserId, String> names = new HashMap<>();
    return OrderWithAccount.read(engine, batch)
        .map(
            each -> {
              Order order = each.order();
              String customer = names.computeIfAbsent(order.userId(), this::name);
              return ChargeColumns.append(
                  row(each, customer, waived.get(order.id()), zone), charges.get(order.id()));
            });
  }

  private String name(UserId customer) {
    return engine.users().find(customer).map(User::name).orElse("");
  }

  private List<@Nullable Object> row(
      OrderWithAccount listed, String customer, @Nullable Money waived, ZoneId zone) {
    Order order = listed.order();
    OrderAccount account = listed.account();
    return Arrays.asList(
        order.id().value(),
        order.externalId(),
        TIME.format(order.createdAt().atZone(zone)),
        order.state(),
        order.userId().value(),
        customer,
        DisplayedItems.of(engine, order).summary(),
        order.discountAmount(),
        order.feeAmount(),
        order.paymentAmount(),
        account.refunds(),
        account.amountDue(),
        account.sales(),
        account.chargebacks(),
        account.recovered(),
        account.net(),
        account.writtenOff(),
        waived,
        OrderStates.canShip(order) ? String.join(", ", OptionUnits.linesToShip(order)) : null);
  }
}
