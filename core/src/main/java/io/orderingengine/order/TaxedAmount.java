package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.math.BigDecimal;

/**
 * An amount at one tax rate. Immutable.
 *
 * @param percent the rate, without trailing zeros, such as 19 or 8.875
 * @param net the amount without tax
 * @param tax the tax
 * @param gross {@code net + tax}
 */
public record TaxedAmount(BigDecimal percent, Money net, Money tax, Money gross) {
  /** Checks the rate, and removes its trailing zeros. */
  public TaxedAmount {
    percent = TaxRates.normalized(percent);
  }

  /** Returns the amount {@code gross}, which includes {@code tax}. */
  public static TaxedAmount ofGross(BigDecimal percent, Money gross, Money tax) {
    return new TaxedAmount(percent, gross.minus(tax), tax, gross);
  }
}
