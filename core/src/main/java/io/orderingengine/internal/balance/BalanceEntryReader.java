package io.orderingengine.internal.balance;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.internal.coupon.CouponConverter;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the rows of a balance's history, and recognises the entries of store credit. */
final class BalanceEntryReader {
  private static final Set<BalanceEntryType> OF_CREDIT =
      Set.of(BalanceEntryType.TOP_UP, BalanceEntryType.WITHDRAWAL);

  private BalanceEntryReader() {}

  static List<BalanceEntry> of(List<BalanceHistoryRow> rows, StoreQueries queries) {
    List<BalanceHistoryRow> candidates =
        rows.stream().filter(row -> OF_CREDIT.contains(row.transactionType())).toList();
    Map<Long, StoreCreditRow> credits =
        queries.findByKeys(Table.STORE_CREDITS, RowIds.of(candidates, Row::id)).stream()
            .collect(Collectors.toMap(StoreCreditRow::balanceHistoryId, credit -> credit));
    return rows.stream().map(row -> entry(row, credits.get(row.id()))).toList();
  }

  private static BalanceEntry entry(BalanceHistoryRow row, @Nullable StoreCreditRow credit) {
    Long order = credit == null ? row.orderId() : Long.valueOf(credit.orderId());
    return new BalanceEntry(
        row.id(),
        credit == null || credit.amount() < 0
            ? row.transactionType()
            : BalanceEntryType.STORE_CREDIT,
        Money.of(row.amount()),
        CouponConverter.issuedCouponId(row.issuedCouponId()),
        row.createdAt(),
        order == null ? null : OrderId.of(order),
        row.reason());
  }
}
