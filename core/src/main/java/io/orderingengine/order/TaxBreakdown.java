package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The tax of a quote, an order or a refund, as a receipt or a credit note shows it. Immutable.
 *
 * @param pricesIncludeTax true if the cart's prices included the tax, and false if it was added
 * @param lines one entry for each line of the quote, item of the order, or line of the refund, in
 *     the same sequence. The amounts are after discounts. In an order, a replacement has no amount.
 *     In a refund, each has what this refund pays of it, which is less than its {@link
 *     CreditNoteLine} if a plain amount or a reduction was refunded before
 * @param fee the fee, or what a refund pays of it. If the cart had no fee, its rate is zero too
 * @param rates the sums per rate, lowest rate first, without those that are zero. In a refund, they
 *     include money that belongs to no line
 * @param net the total without tax
 * @param tax the total tax
 * @param gross the payment amount of the quote or the order, or the amount of the refund
 */
public record TaxBreakdown(
    boolean pricesIncludeTax,
    List<TaxedAmount> lines,
    TaxedAmount fee,
    List<TaxedAmount> rates,
    Money net,
    Money tax,
    Money gross) {
  /** Creates a breakdown with immutable copies of the lists. */
  public TaxBreakdown {
    lines = List.copyOf(lines);
    rates = List.copyOf(rates);
  }

  /** Adds up the lines, the fee, and the amounts that belong to neither. */
  public static TaxBreakdown of(
      boolean pricesIncludeTax,
      List<TaxedAmount> lines,
      TaxedAmount fee,
      List<TaxedAmount> others) {
    Map<BigDecimal, TaxedAmount> rates = new TreeMap<>();
    Money tax = Money.ZERO;
    Money gross = Money.ZERO;
    for (List<TaxedAmount> parts : List.of(lines, List.of(fee), others)) {
      for (TaxedAmount part : parts) {
        if (part.gross().amount() != 0) {
          rates.merge(part.percent(), part, TaxBreakdown::sum);
          tax = tax.plus(part.tax());
          gross = gross.plus(part.gross());
        }
      }
    }
    return new TaxBreakdown(
        pricesIncludeTax, lines, fee, List.copyOf(rates.values()), gross.minus(tax), tax, gross);
  }

  private static TaxedAmount sum(TaxedAmount one, TaxedAmount other) {
    return TaxedAmount.ofGross(
        one.percent(), one.gross().plus(other.gross()), one.tax().plus(other.tax()));
  }
}
