package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.report.Charges;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.OrderWithAccount;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.report.ChargeColumns;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports the orders that match the order list's filter as CSV, one order per row. */
public record OrderExport(OrderingEngine engine, Clock clock) {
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
          Message.CHARGEBACKS_AND_CORRECTIONS,
          Message.RECOVERED,
          Message.REVENUE,
          OrderHistoryType.WRITTEN_OFF,
          Message.WAIVED,
          Message.LEFT_TO_SHIP);

  /** Later versions only append columns, so that programs can read a column by its position. */
  public CsvFile file(PageContext context) {
    ZoneId zone = context.zone();
    List<String> titles = new ArrayList<>();
    Stream.of(COLUMNS, ChargeColumns.TITLES, List.of(Message.TAX, Message.CREDIT_NOTES_TAX))
        .<Enum<?>>flatMap(List::stream)
        .map(column -> context.label(column) + (column == Message.CREATED ? " (" + zone + ")" : ""))
        .forEach(titles::add);
    titles.addAll(context.rules().addressKeys());
    titles.add(context.translate(Message.REVENUE_TAX));
    titles.add(context.label(OrderHistoryType.PAID) + " (" + zone + ")");
    titles.add(context.translate(Message.REFERENCE));
    titles.add(context.translate(Message.EMAIL));
    return new CsvFile(
        "orders-" + LocalDate.ofInstant(clock.instant(), zone) + ".csv",
        titles,
        new OrderListFilter(engine, context, clock)
            .batches()
            .flatMap(batch -> rows(batch, context)));
  }

  private Stream<List<@Nullable Object>> rows(List<Order> batch, PageContext context) {
    Set<OrderId> waiting = new BatchReads(engine).waitingForStock(batch);
    Map<UserId, User> customers =
        engine.users().findAll(batch.stream().map(Order::userId).toList());

    return engine.reports().orders(batch.stream().map(Order::id).toList()).stream()
        .map(
            reported -> {
              OrderDetails details = reported.details();
              Order order = details.order();
              OrderAccount account = reported.account();
              var each = new OrderWithAccount(order, account);
              Optional<User> customer = Optional.ofNullable(customers.get(order.userId()));
              boolean waits =
                  waiting.contains(order.id()) && order.state() == OrderState.AWAITING_SHIPMENT;
              List<@Nullable Object> cells =
                  ChargeColumns.append(
                      row(
                          each,
                          waits ? Message.WAITING_FOR_STOCK : order.state(),
                          customer.map(User::name).orElse(""),
                          new DisplayedItems(order, details.exchanges())),
                      new Charges(
                          account.collectedCharges(),
                          account.refundedCharges(),
                          account.unallocated()));
              addTax(each, details, cells);
              context.rules().addressKeys().forEach(key -> cells.add(details.metadata().get(key)));
              cells.add(details.tax() == null ? null : account.tax());
              cells.add(paidAt(each));
              cells.add(order.payment().reference());
              cells.add(customer.map(User::email).orElse(null));
              return cells;
            });
  }

  /** An order without rates has empty cells, because zero would read as tax-free. */
  private static void addTax(
      OrderWithAccount listed, OrderDetails details, List<@Nullable Object> cells) {
    TaxBreakdown tax = details.tax();
    if (tax == null) {
      cells.add(null);
      cells.add(null);
    } else if (hasEndedUnpaid(listed)) {
      cells.add(Money.ZERO);
      cells.add(Money.ZERO);
    } else {
      cells.add(tax.tax());
      cells.add(
          details.creditNotes().stream()
              .map(note -> Objects.requireNonNull(note.tax()).tax())
              .reduce(Money.ZERO, Money::plus));
    }
  }

  /** An invoice whose goods have all come back has a payment time, although nobody has paid. */
  private static @Nullable Instant paidAt(OrderWithAccount listed) {
    Order order = listed.order();
    boolean isFree = !order.paymentAmount().isPositive();
    return isFree || listed.account().sales().isPositive() ? order.payment().paidAt() : null;
  }

  private static boolean hasEndedUnpaid(OrderWithAccount listed) {
    return listed.order().status() == OrderStatus.CANCELLED
        && !listed.account().sales().isPositive();
  }

  private static List<@Nullable Object> row(
      OrderWithAccount listed, Enum<?> state, String customer, DisplayedItems items) {
    Order order = listed.order();
    OrderAccount account = listed.account();
    return Arrays.asList(
        order.id().value(),
        order.externalId(),
        order.createdAt(),
        state,
        order.userId().value(),
        customer,
        items.summary(),
        order.discountAmount(),
        order.feeAmount(),
        order.paymentAmount(),
        account.refunds(),
        account.amountDue(),
        account.sales(),
        account.chargebacks(),
        account.recovered(),
        account.revenue(),
        account.writtenOff(),
        account.waived(),
        OrderStates.canShip(order) ? String.join(", ", OptionUnits.linesToShip(order)) : null);
  }
}
