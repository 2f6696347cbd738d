package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.check.Require;
import io.orderingengine.value.Money;
import java.util.Objects;

/**
 * Units of an order to refund. Immutable.
 *
 * @param optionId the option that was ordered
 * @param quantity the number of units, at least 1
 * @param restocked whether they can be sold again
 * @param kept what the shop keeps of the money that they bring back
 */
public record ReturnedItem(ProductOptionId optionId, long quantity, boolean restocked, Money kept) {
  /** A checked item. Without an amount, the shop keeps nothing. */
  public ReturnedItem {
    Require.present("optionId", optionId);
    Require.within(1, Checkout.MAX_QUANTITY, "quantity", quantity);
    kept = Objects.requireNonNullElse(kept, Money.ZERO);
    Require.notNegative("kept", kept.amount());
  }

  /**
   * Units that bring back all of their money.
   *
   * @deprecated Use {@link #toStock} or {@link #discarded}.
   */
  @Deprecated
  public ReturnedItem(ProductOptionId optionId, long quantity, boolean restocked) {
    this(optionId, quantity, restocked, Money.ZERO);
  }

  /** Units that go back into stock. */
  public static ReturnedItem toStock(ProductOptionId optionId, long quantity) {
    return new ReturnedItem(optionId, quantity, true);
  }

  /** Units that are lost or damaged. */
  public static ReturnedItem discarded(ProductOptionId optionId, long quantity) {
    return new ReturnedItem(optionId, quantity, false);
  }

  /**
   * Sets the part of the refund that the shop withholds, such as for the return label, restocking
   * or wear. A later {@link Orders#refund} can give it back. So does {@link Orders#cancel}, which
   * is possible only before the order is shipped.
   *
   * @param amount zero or more, for all of these units together; if they are worth less, the shop
   *     keeps all of their money
   */
  public ReturnedItem keep(Money amount) {
    return new ReturnedItem(optionId, quantity, restocked, Require.present("amount", amount));
  }
}
