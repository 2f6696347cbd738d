package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.support.CopyOnWriteFields;
import io.orderingengine.support.Require;
import io.orderingengine.support.Shares;
import io.orderingengine.support.Truncate;
import io.orderingengine.value.Money;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The tax rates of a {@linkplain Checkout#tax cart}. A rate is a percentage from 0 to 100 with at
 * most six decimals, so 19 means 19%. The first default rate between 0 and 1 logs a warning.
 * Immutable and serializable.
 *
 * <p>Tax is due on what is left after all discounts. It is rounded once per rate, and then split
 * among the items and the fee that have this rate, by largest remainder. A tie goes to the lowest
 * option id, and last to the fee.
 */
public final class TaxRates implements Serializable {
  private static final long serialVersionUID = 1;
  private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
  private static final int MAX_DECIMALS = 6;
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  /** The values. */
  private final Fields fields;

  private TaxRates(Fields fields) {
    this.fields = fields;
  }

  /** Sessions outlive a release, so a new field must be nullable, and no field may change. */
  @SuppressWarnings("serial") // the map is the JDK's
  private static final class Fields extends CopyOnWriteFields<Fields> implements Serializable {
    private static final long serialVersionUID = 1;

    boolean isIncluded;
    BigDecimal standard = BigDecimal.ZERO;
    BigDecimal fee = BigDecimal.ZERO;
    Map<ProductOptionId, BigDecimal> options = Map.of();
    RoundingMode rounding = RoundingMode.HALF_UP;
  }

  /** Returns rates for prices, discounts and a fee that include this percentage of tax. */
  public static TaxRates percentIncluded(BigDecimal percent) {
    return of(percent, /* isIncluded= */ true);
  }

  /** Like {@link #percentIncluded(BigDecimal)}, for a whole percentage. */
  public static TaxRates percentIncluded(int percent) {
    return percentIncluded(BigDecimal.valueOf(percent));
  }

  /**
   * Returns rates that add this percentage of tax. An item's tax becomes its {@linkplain
   * OrderItem#charge charge}, and the fee's tax becomes a part of the order's fee.
   */
  public static TaxRates percentAdded(BigDecimal percent) {
    return of(percent, /* isIncluded= */ false);
  }

  /** Like {@link #percentAdded(BigDecimal)}, for a whole percentage. */
  public static TaxRates percentAdded(int percent) {
    return percentAdded(BigDecimal.valueOf(percent));
  }

  private static TaxRates of(BigDecimal percent, boolean isIncluded) {
    var fields = new Fields();
    fields.isIncluded = isIncluded;
    fields.standard = normalized(percent);
    fields.fee = fields.standard;
    warnOnceIfFraction(fields.standard);
    return new TaxRates(fields);
  }

  /** Rates below 1% exist, so they are accepted. */
  private static void warnOnceIfFraction(BigDecimal percent) {
    if (percent.signum() > 0
        && percent.compareTo(BigDecimal.ONE) < 0
        && !HAS_WARNED.getAndSet(true)) {
      System.getLogger("io.orderingengine")
          .log(
              System.Logger.Level.WARNING,
              "the default tax rate is {0}%; TaxRates takes a percentage, so pass {1} if you mean {1}%",
              percent.toPlainString(),
              percent.movePointRight(2).toPlainString());
    }
  }

  /**
   * Gives an option another rate. The option need not be in the cart. At most {@link
   * Checkout#MAX_ITEMS} options can have their own rate.
   */
  public TaxRates percentFor(ProductOptionId optionId, BigDecimal percent) {
    Map<ProductOptionId, BigDecimal> all = new HashMap<>(fields.options);
    all.put(Require.present("optionId", optionId), normalized(percent));
    Require.within(0, Checkout.MAX_ITEMS, "options with their own rate", all.size());
    return new TaxRates(fields.with(next -> next.options = all));
  }

  /** Like {@link #percentFor(ProductOptionId, BigDecimal)}, for a whole percentage. */
  public TaxRates percentFor(ProductOptionId optionId, int percent) {
    return percentFor(optionId, BigDecimal.valueOf(percent));
  }

  /** Gives the {@linkplain Checkout#addFee fee} another rate. */
  public TaxRates percentForFee(BigDecimal percent) {
    BigDecimal rate = normalized(percent);
    return new TaxRates(fields.with(next -> next.fee = rate));
  }

  /** Like {@link #percentForFee(BigDecimal)}, for a whole percentage. */
  public TaxRates percentForFee(int percent) {
    return percentForFee(BigDecimal.valueOf(percent));
  }

  /**
   * Sets how each rate's tax is rounded: any mode but {@code UNNECESSARY}. The default is half up.
   */
  public TaxRates rounding(RoundingMode mode) {
    if (Require.present("rounding", mode) == RoundingMode.UNNECESSARY) {
      throw new InvalidArgumentException(
          "rounding", mode, "must be able to round, but was " + mode);
    }
    return new TaxRates(fields.with(next -> next.rounding = mode));
  }

  /** Checks a rate, and removes its trailing zeros, so that 19.00 equals 19. */
  static BigDecimal normalized(BigDecimal percent) {
    BigDecimal rate = Require.present("percent", percent).stripTrailingZeros();
    if (rate.signum() < 0 || rate.scale() > MAX_DECIMALS || rate.compareTo(HUNDRED) > 0) {
      throw new InvalidArgumentException(
          "percent",
          percent,
          "must be from 0 to 100 with at most 6 decimals, such as new BigDecimal(\"8.875\"), but was "
              + Truncate.value(percent));
    }
    return rate.scale() < 0 ? rate.setScale(0) : rate;
  }

  /** Returns true if prices include the tax, and false if it is added to them. */
  public boolean pricesIncludeTax() {
    return fields.isIncluded;
  }

  /** Returns an option's rate. */
  public BigDecimal percentOf(ProductOptionId optionId) {
    return fields.options.getOrDefault(Require.present("optionId", optionId), fields.standard);
  }

  /** Returns the fee's rate. */
  public BigDecimal percentOfFee() {
    return fields.fee;
  }

  /** Returns how each rate's tax is rounded. */
  public RoundingMode rounding() {
    return fields.rounding;
  }

  /**
   * Calculates tax as a checkout does. For a cart, call {@link Quote#tax} instead.
   *
   * @param prices the price of each line after all discounts; the result's lines have its sequence
   * @throws ArithmeticException if a sum overflows a {@code long}
   */
  public TaxBreakdown applyTo(Map<ProductOptionId, Money> prices, Money fee) {
    Map<BigDecimal, List<ProductOptionId>> byRate = new TreeMap<>();
    byRate.put(fields.fee, new ArrayList<>());
    for (ProductOptionId option : Require.present("prices", prices).keySet()) {
      byRate.computeIfAbsent(percentOf(option), rate -> new ArrayList<>()).add(option);
    }
    Map<ProductOptionId, TaxedAmount> lines = new HashMap<>();
    long feeTax = 0;
    for (var group : byRate.entrySet()) {
      BigDecimal rate = group.getKey();
      List<ProductOptionId> options = group.getValue();
      options.sort(
          Comparator.comparingLong(
              ProductOptionId::value)); // so that the cart's sequence breaks no tie
      long[] amounts = new long[options.size() + 1];
      for (int i = 0; i < options.size(); i++) {
        amounts[i] = amount("prices", prices.get(options.get(i)));
      }
      amounts[options.size()] = rate.compareTo(fields.fee) == 0 ? amount("fee", fee) : 0;
      long[] taxes = Shares.of(taxOnSum(amounts, rate), amounts);
      for (int i = 0; i < options.size(); i++) {
        lines.put(options.get(i), taxed(rate, amounts[i], taxes[i]));
      }
      feeTax += taxes[options.size()];
    }
    List<TaxedAmount> inSequence =
        prices.keySet().stream().map(option -> Objects.requireNonNull(lines.get(option))).toList();
    BigDecimal feeRate = fee.isPositive() ? fields.fee : BigDecimal.ZERO;
    return TaxBreakdown.of(
        fields.isIncluded, inSequence, taxed(feeRate, fee.amount(), feeTax), List.of());
  }

  private static long amount(String field, @Nullable Money money) {
    return Require.notNegative(field, Require.present(field, money).amount());
  }

  private long taxOnSum(long[] amounts, BigDecimal rate) {
    return BigDecimal.valueOf(LongStream.of(amounts).reduce(0, Math::addExact))
        .multiply(rate)
        .divide(fields.isIncluded ? HUNDRED.add(rate) : HUNDRED, 0, fields.rounding)
        .longValueExact();
  }

  private TaxedAmount taxed(BigDecimal rate, long price, long tax) {
    return TaxedAmount.ofGross(
        rate, Money.of(fields.isIncluded ? price : Math.addExact(price, tax)), Money.of(tax));
  }

  @Override
  public String toString() {
    return "TaxRates[pricesIncludeTax=%s, percent=%s, options=%s, fee=%s, rounding=%s]"
        .formatted(fields.isIncluded, fields.standard, fields.options, fields.fee, fields.rounding);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TaxRates that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return List.of(fields.isIncluded, fields.standard, fields.options, fields.fee, fields.rounding);
  }
}
