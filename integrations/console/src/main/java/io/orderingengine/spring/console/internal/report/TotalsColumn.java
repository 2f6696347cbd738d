package io.orderingengine.spring.console.internal.report;

import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.function.Function;

/** The figures of the sales report, in the column order of the table and the CSV export. */
enum TotalsColumn {
  ORDERS(Message.PAID_ORDERS, Totals::orders),
  SALES(Message.SALES, Totals::sales),
  DISCOUNTS(Message.DISCOUNTS, Totals::discounts),
  FEES(Message.FEES, Totals::fees),
  REFUNDS(Message.REFUNDS, Totals::refunds),
  CHARGEBACKS(Message.CHARGEBACKS_AND_CORRECTIONS, Totals::chargebacks),
  RECOVERED(Message.RECOVERED, Totals::recovered),
  REVENUE(Message.REVENUE, Totals::revenue);

  final Message title;

  @SuppressWarnings("ImmutableEnumChecker") // holds a stateless method reference
  private final Function<Totals, Object> figure;

  TotalsColumn(Message title, Function<Totals, Object> figure) {
    this.title = title;
    this.figure = figure;
  }

  /** Returns this column's value, which is a count or a total amount. */
  Object of(Totals totals) {
    Object value = figure.apply(totals);
    return value instanceof Amounts amounts ? amounts.total() : value;
  }

  /**
   * Returns this column's amount in two parts: the part that went through customer balances, and
   * the part that went through providers or transfers. Returns an empty list if the column is not
   * split.
   */
  List<Money> parts(Totals totals) {
    return figure.apply(totals) instanceof Amounts amounts
        ? List.of(amounts.balance(), amounts.provider())
        : List.of();
  }

  boolean isSplit() {
    return !parts(Totals.ZERO).isEmpty();
  }
}
