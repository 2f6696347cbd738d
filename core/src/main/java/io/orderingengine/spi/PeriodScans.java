package io.orderingengine.spi;

import io.orderingengine.order.PaymentStatus;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the rows of a period by scanning their tables, for stores without those queries. */
record PeriodScans(TableScans scans, Instant from, Instant before) {
  RowIds ordersWithMovements(StoreQueries queries) {
    Stream<LongStream> ids =
        Stream.of(
            scans
                .all(Table.PAYMENTS)
                .filter(
                    row ->
                        includes(row.paidAt()) || (isRefunded(row) && includes(row.modifiedAt())))
                .mapToLong(PaymentRow::orderId),
            scans
                .all(Table.REFUNDS)
                .filter(row -> includes(row.createdAt()))
                .mapToLong(RefundRow::orderId),
            scans
                .all(Table.REPAYMENTS)
                .filter(row -> includes(row.doneAt()) || includes(row.failedAt()))
                .mapToLong(RepaymentRow::orderId),
            scans
                .all(Table.OUTSIDE_PAYMENTS)
                .filter(row -> includes(row.createdAt()) || includes(row.modifiedAt()))
                .mapToLong(OutsidePaymentRow::orderId),
            changes().stream().mapToLong(OrderChangeRow::orderId));
    return RowIds.of(ids.flatMapToLong(each -> each).toArray());
  }

  RowIds ordersWithUnpaidShipments() {
    Stream<LongStream> ids =
        Stream.of(
            scans
                .all(Table.ORDERS)
                .filter(row -> row.acceptedAt() != null && includes(row.shippedAt()))
                .mapToLong(OrderRow::id),
            scans
                .all(Table.SHIPMENT_ITEMS)
                .filter(row -> includes(row.createdAt()))
                .mapToLong(ShipmentItemRow::orderId),
            scans
                .all(Table.PAYMENTS)
                .filter(
                    row -> row.status() == PaymentStatus.CANCELLED && includes(row.modifiedAt()))
                .mapToLong(PaymentRow::orderId));
    return RowIds.of(ids.flatMapToLong(each -> each).toArray());
  }

  RowIds exchangedOrders() {
    return RowIds.of(
        scans.all(Table.ITEM_EXCHANGES).filter(row -> includes(row.createdAt())).toList(),
        ItemExchangeRow::orderId);
  }

  private List<OrderChangeRow> changes() {
    return scans.all(Table.ORDER_CHANGES).filter(row -> includes(row.createdAt())).toList();
  }

  private static boolean isRefunded(PaymentRow row) {
    return row.status() == PaymentStatus.PARTLY_REFUNDED || row.status() == PaymentStatus.REFUNDED;
  }

  List<BalanceHistoryRow> balanceEntries(int limit) {
    return scans
        .all(Table.BALANCE_HISTORIES)
        .filter(row -> includes(row.createdAt()))
        .limit(limit)
        .toList();
  }

  private boolean includes(@Nullable Instant time) {
    return time != null && !time.isBefore(from) && time.isBefore(before);
  }
}
