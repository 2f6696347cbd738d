package io.orderingengine.internal.order.history;

import io.orderingengine.internal.order.mapper.TaxRows;
import io.orderingengine.internal.order.model.AmountsByRate;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.spi.TaxSums;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The three columns of the tax report, for an order, a day or a period. Immutable. */
public record TaxColumns(Column sales, Column refunds, Column losses) {
  private static final Column EMPTY = new Column(Money.ZERO, AmountsByRate.NONE);

  public static final TaxColumns ZERO = ofSales(Money.ZERO, AmountsByRate.NONE);

  /** An amount of the totals, and the part of it that has rates. */
  public record Column(Money total, AmountsByRate rated) {
    Column plus(Column other) {
      return new Column(total.plus(other.total), rated.plus(other.rated));
    }

    Column minus(Column other) {
      return new Column(total.minus(other.total), rated.minus(other.rated));
    }

    Money gross(@Nullable BigDecimal percent) {
      return percent == null ? total.minus(rated.gross()) : rated.at(percent).gross();
    }

    Money tax(@Nullable BigDecimal percent) {
      return percent == null ? Money.ZERO : rated.at(percent).tax();
    }
  }

  public static TaxColumns ofSales(Money total, AmountsByRate rated) {
    return new TaxColumns(new Column(total, rated), EMPTY, EMPTY);
  }

  public static TaxColumns of(TaxSums sums) {
    Money gross = Money.of(sums.gross());
    Long rate = sums.percentMicros();
    return ofSales(
        gross,
        rate == null
            ? AmountsByRate.NONE
            : AmountsByRate.of(
                List.of(TaxedAmount.ofGross(TaxRows.percent(rate), gross, Money.of(sums.tax())))));
  }

  public TaxColumns plus(TaxColumns other) {
    return new TaxColumns(
        sales.plus(other.sales), refunds.plus(other.refunds), losses.plus(other.losses));
  }

  public TaxColumns minus(TaxColumns other) {
    return new TaxColumns(
        sales.minus(other.sales), refunds.minus(other.refunds), losses.minus(other.losses));
  }

  public Money revenue() {
    return sales.total.minus(refunds.total).minus(losses.total);
  }

  public Money tax() {
    return sales.minus(refunds).minus(losses).rated.list().stream()
        .map(TaxedAmount::tax)
        .reduce(Money.ZERO, Money::plus);
  }

  public List<TaxTotals> rows() {
    Stream<TaxTotals> rated =
        sales.rated.plus(refunds.rated).plus(losses.rated).list().stream()
            .map(each -> row(each.percent()));
    return Stream.concat(rated, Stream.of(row(null)))
        .filter(row -> !row.equals(ZERO.row(row.percent())))
        .toList();
  }

  private TaxTotals row(@Nullable BigDecimal percent) {
    return new TaxTotals(
        percent,
        sales.gross(percent),
        sales.tax(percent),
        refunds.gross(percent),
        refunds.tax(percent),
        losses.gross(percent),
        losses.tax(percent));
  }
}
