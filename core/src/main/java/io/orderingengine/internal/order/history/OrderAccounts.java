package io.orderingengine.internal.order.history;

import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Derives what orders add to the reports, over all days. */
public final class OrderAccounts {
  private OrderAccounts() {}

  /**
   * Returns the accounts of the orders that exist, in any order.
   *
   * @param isVisible selects the entries of a history that the caller may see
   */
  public static List<OrderAccount> read(
      RowIds ids, Predicate<OrderHistoryEntry> isVisible, StoreQueries queries) {
    return OrderTaxes.read(ids, queries).stream()
        .map(walk -> of(new MoneyWalk(walk.replayed().only(isVisible), walk.notes())))
        .toList();
  }

  public static OrderAccount of(MoneyWalk walk) {
    boolean hasReturns = hasReturns(walk.order().rows());
    return new OrderRevenue(walk.replayed().rows(), walk.history())
        .account(
            OrderTaxes.afterSale(walk, (time, change) -> {}).tax(),
            OrderCharges.afterSale(walk, (time, change) -> {}),
            walk.loaded().get(Table.REFUNDS).stream()
                .map(row -> waivedBy(row, hasReturns))
                .reduce(Money.ZERO, Money::plus));
  }

  /**
   * Returns by how much a refund without units has lowered an amount due. A refund from before
   * schema version 7 had no units if its whole order has none.
   *
   * @param hasReturns whether its order {@link #hasReturns}
   */
  public static Money waivedBy(RefundRow refund, boolean hasReturns) {
    long deducted = Objects.requireNonNullElse(refund.deductedAmount(), 0L);
    Long units = refund.units();
    boolean isWaiver = deducted > 0 && (units == null ? !hasReturns : units == 0);
    return isWaiver ? Money.of(deducted) : Money.ZERO;
  }

  public static boolean hasReturns(OrderRows order) {
    return order.items().stream().anyMatch(item -> item.refunded() != 0);
  }
}
