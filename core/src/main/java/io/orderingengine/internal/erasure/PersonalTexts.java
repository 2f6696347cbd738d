package io.orderingengine.internal.erasure;

import io.orderingengine.internal.catalog.StockEditor;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.order.OrderReason;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.OrderFactRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderMetadataRow;
import io.orderingengine.spi.OrderReasonRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Clears a user's metadata, tracking numbers and reasons, in commits of a bounded size. */
record PersonalTexts(UserId userId, CommandGateway gateway, LatestRows rows) {
  /** Replaces a reason that an entry cannot do without. */
  private static final String ERASED = "erased";

  private static final int ROWS_PER_COMMIT = 500;

  void clear() {
    rows.visitOrders(
        userId,
        page -> {
          clearOrders(page);
          return true;
        });
    rows.<BalanceHistoryRow>visit(
        null,
        (queries, keyset) -> queries.balanceHistory(userId.value(), keyset),
        row -> row,
        page -> {
          clear(Table.BALANCE_HISTORIES, page, PersonalTexts::cleared);
          return true;
        });
  }

  /** Clears the stock history before the orders' reasons, by which its entries are found. */
  private void clearOrders(List<OrderRows> orders) {
    clear(Table.ORDER_METADATA, read(Table.ORDER_METADATA, orders), PersonalTexts::cleared);
    clear(Table.SHIPMENT_ITEMS, read(Table.SHIPMENT_ITEMS, orders), PersonalTexts::cleared);
    List<OrderReasonRow> reasons = read(Table.ORDER_REASONS, orders);
    List<StockAdjustmentRow> copies =
        reasons.stream()
            .filter(PersonalTexts::mayBeCopied)
            .flatMap(reason -> copiesOf(reason, orders).stream())
            .distinct()
            .toList();
    clear(Table.STOCK_ADJUSTMENTS, copies, PersonalTexts::cleared);
    clear(Table.ORDER_REASONS, reasons, PersonalTexts::cleared);
  }

  private <R extends OrderFactRow> List<R> read(Table<R> table, List<OrderRows> orders) {
    RowIds ids = RowIds.of(orders, each -> each.order().id());
    return rows.read(queries -> queries.ofOrders(table, ids));
  }

  /** The audit needs the entries with the reason of a shortage. */
  private static boolean mayBeCopied(OrderReasonRow reason) {
    return reason.kind() == OrderReason.Change.CANCELLED
        && !List.of(ERASED, StockEditor.SHORTAGE).contains(reason.reason());
  }

  /**
   * Returns the entries to which a cancellation without restocking has copied its reason. They name
   * no order, but each follows an entry that does; see {@link StockEditor#discard}.
   */
  private List<StockAdjustmentRow> copiesOf(OrderReasonRow reason, List<OrderRows> orders) {
    List<StockAdjustmentRow> copies = new ArrayList<>();
    for (long option : optionsOf(reason.orderId(), orders)) {
      boolean followsOrder = false;
      for (StockAdjustmentRow entry : entriesAtTimeOf(reason, option)) {
        if (Objects.equals(entry.orderId(), reason.orderId())) {
          followsOrder = true;
        } else if (followsOrder && reason.reason().equals(entry.reason())) {
          copies.add(entry);
          followsOrder = false;
        }
      }
    }
    return copies;
  }

  private static List<Long> optionsOf(long orderId, List<OrderRows> orders) {
    return orders.stream()
        .filter(each -> each.order().id() == orderId)
        .flatMap(each -> each.items().stream())
        .map(OrderItemRow::productDetailId)
        .distinct()
        .toList();
  }

  private List<StockAdjustmentRow> entriesAtTimeOf(OrderReasonRow reason, long option) {
    List<StockAdjustmentRow> found = new ArrayList<>();
    rows.<StockAdjustmentRow>visit(
        new Position(reason.createdAt(), 0),
        (queries, keyset) -> queries.stockAdjustments(option, keyset),
        row -> row,
        page -> {
          page.stream()
              .filter(row -> row.createdAt().equals(reason.createdAt()))
              .forEach(found::add);
          return page.get(page.size() - 1).createdAt().equals(reason.createdAt());
        });
    return found;
  }

  private <R extends Row> void clear(Table<R> table, List<R> found, UnaryOperator<R> cleared) {
    List<R> left = found.stream().filter(row -> !cleared.apply(row).equals(row)).toList();
    for (int i = 0; i < left.size(); i += ROWS_PER_COMMIT) {
      List<R> part = left.subList(i, Math.min(i + ROWS_PER_COMMIT, left.size()));
      var unused = gateway.run(new ClearTexts<>(userId, table, part, cleared)).orElseThrow();
    }
  }

  private static OrderMetadataRow cleared(OrderMetadataRow row) {
    return new OrderMetadataRow(row.id(), row.orderId(), null, null, row.createdAt());
  }

  private static OrderReasonRow cleared(OrderReasonRow row) {
    return new OrderReasonRow(
        row.id(), row.orderId(), row.version(), row.kind(), ERASED, row.createdAt());
  }

  private static ShipmentItemRow cleared(ShipmentItemRow row) {
    return new ShipmentItemRow(
        row.id(),
        row.shipmentId(),
        row.orderId(),
        row.orderItemId(),
        row.productDetailId(),
        row.quantity(),
        /* reference= */ null,
        row.createdAt(),
        row.voidedAt());
  }

  private static StockAdjustmentRow cleared(StockAdjustmentRow row) {
    return new StockAdjustmentRow(
        row.id(),
        row.productDetailId(),
        row.units(),
        row.createdAt(),
        row.orderId(),
        ERASED,
        row.shelfUnits());
  }

  private static BalanceHistoryRow cleared(BalanceHistoryRow row) {
    return new BalanceHistoryRow(
        row.id(),
        row.balanceId(),
        row.issuedCouponId(),
        row.amount(),
        row.transactionType(),
        row.createdAt(),
        row.orderId(),
        /* reason= */ null);
  }
}
