package io.orderingengine.internal.order.model;

import io.orderingengine.order.TaxedAmount;
import io.orderingengine.support.Shares;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/** Money at several tax rates, with the tax that it includes. Immutable. */
public final class AmountsByRate {
  public static final AmountsByRate NONE = new AmountsByRate(Map.of());

  private final Map<BigDecimal, TaxedAmount> amounts;

  private AmountsByRate(Map<BigDecimal, TaxedAmount> amounts) {
    this.amounts = amounts;
  }

  public static AmountsByRate of(List<TaxedAmount> parts) {
    return NONE.combine(parts, Money::plus);
  }

  public AmountsByRate plus(AmountsByRate other) {
    return combine(other.list(), Money::plus);
  }

  public AmountsByRate minus(AmountsByRate other) {
    return combine(other.list(), Money::minus);
  }

  private AmountsByRate combine(List<TaxedAmount> parts, BinaryOperator<Money> operator) {
    if (parts.isEmpty()) {
      return this;
    }
    var result = new AmountsByRate(new TreeMap<>(amounts));
    for (TaxedAmount part : parts) {
      TaxedAmount old = result.at(part.percent());
      result.amounts.put(
          part.percent(),
          TaxedAmount.ofGross(
              part.percent(),
              operator.apply(old.gross(), part.gross()),
              operator.apply(old.tax(), part.tax())));
    }
    return result;
  }

  public TaxedAmount at(BigDecimal percent) {
    TaxedAmount amount = amounts.get(percent);
    return amount == null ? TaxedAmount.ofGross(percent, Money.ZERO, Money.ZERO) : amount;
  }

  /** Returns the amounts, lowest rate first. */
  public List<TaxedAmount> list() {
    return List.copyOf(amounts.values());
  }

  public Money gross() {
    return amounts.values().stream().map(TaxedAmount::gross).reduce(Money.ZERO, Money::plus);
  }

  /**
   * Returns a proportional part of this money: {@code gross}, but at least none and at most all.
   */
  public AmountsByRate part(long gross) {
    List<TaxedAmount> all = list();
    long[] shares =
        Shares.of(
            Math.max(0, Math.min(gross, gross().amount())),
            all.stream().mapToLong(each -> each.gross().amount()).toArray());
    return of(
        IntStream.range(0, shares.length).mapToObj(i -> part(all.get(i), shares[i])).toList());
  }

  /** Returns a part of an amount, with its share of the tax rounded half up. */
  static TaxedAmount part(TaxedAmount whole, long gross) {
    BigDecimal tax =
        BigDecimal.valueOf(whole.tax().amount())
            .multiply(BigDecimal.valueOf(gross))
            .divide(
                BigDecimal.valueOf(Math.max(1, whole.gross().amount())), 0, RoundingMode.HALF_UP);
    return TaxedAmount.ofGross(whole.percent(), Money.of(gross), Money.of(tax.longValueExact()));
  }
}
