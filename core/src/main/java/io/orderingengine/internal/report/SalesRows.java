package io.orderingengine.internal.report;

import io.orderingengine.report.SalesFigures;
import io.orderingengine.spi.SalesSums;
import io.orderingengine.value.Money;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** The rows of the sales by product, while they are added up. Not thread-safe. */
final class SalesRows {
  sealed interface RowName {}

  record Option(long id) implements RowName {}

  enum Other implements RowName {
    FEES,
    UNALLOCATED
  }

  private final Map<RowName, SalesFigures> rows = new HashMap<>();

  /** Returns the rows of a store's sums. All tax that no item has is the tax of the fees. */
  static SalesRows of(SalesSums sums) {
    var rows = new SalesRows();
    rows.add(Other.UNALLOCATED, sale(0, sums.price(), 0));
    rows.allocate(Other.FEES, sale(0, sums.fees(), 0));
    rows.add(Other.FEES, sale(0, 0, sums.tax()));
    for (SalesSums.Option option : sums.options()) {
      var key = new Option(option.optionId());
      rows.allocate(key, sale(option.units(), option.amount(), 0));
      rows.add(key, sale(0, 0, option.tax()));
      rows.subtract(Other.FEES, sale(0, 0, option.tax()));
    }
    return rows;
  }

  static SalesFigures sale(long units, long amount, long tax) {
    return new SalesFigures(units, 0, Money.of(amount), Money.ZERO, Money.ZERO, Money.of(tax));
  }

  SalesFigures get(RowName key) {
    return rows.getOrDefault(key, SalesFigures.ZERO);
  }

  void forEach(BiConsumer<RowName, SalesFigures> action) {
    rows.forEach(action);
  }

  void add(RowName key, SalesFigures change) {
    rows.merge(key, change, SalesFigures::plus);
  }

  void subtract(RowName key, SalesFigures change) {
    add(key, negated(change));
  }

  /** Adds units to a row, and moves their money there from the unallocated row. */
  void allocate(RowName key, SalesFigures change) {
    add(key, change);
    subtract(
        Other.UNALLOCATED,
        new SalesFigures(0, 0, change.sales(), change.refunds(), change.losses(), change.tax()));
  }

  static SalesFigures negated(SalesFigures row) {
    return new SalesFigures(
        -row.unitsSold(),
        -row.unitsReturned(),
        row.sales().times(-1),
        row.refunds().times(-1),
        row.losses().times(-1),
        row.tax().times(-1));
  }
}
