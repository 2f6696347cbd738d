package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.check.Require;
import io.orderingengine.value.Money;
import java.util.Objects;

/**
 * The units of one order item to refund. Immutable.
 *
 * @param optionId the option that was ordered
 * @param quantity the number of units, at least 1
 * @param restocked whether the units are returned to stock
 * @param kept the amount that the shop withholds from the refund for these units
 */
public record ReturnedItem(ProductOptionId optionId, long quantity, boolean restocked, Money kept) {
  /** Creates and validates a returned item. If {@code kept} is null, nothing is withheld. */
  public ReturnedItem {
    Require.present("optionId", optionId);
    Require.within(1, Checkout.MAX_QUANTITY, "quantity", quantity);
    kept = Objects.requireNonNullElse(kept, Money.ZERO);
    Require.notNegative("kept", kept.amount());
  }

  /**
   * Creates a returned item that is refunded in full.
   *
   * @deprecated Use {@link #toStock} or {@link #discarded}.
   */
  @Deprecated
  public ReturnedItem(ProductOptionId optionId, long quantity, boolean restocked) {
    this(optionId, quantity, restocked, Money.ZERO);
  }

  /** Creates a returned item whose units are restocked. */
  public static ReturnedItem toStock(ProductOptionId optionId, long quantity) {
    return new ReturnedItem(optionId, quantity, true);
  }

  /** Creates a returned item whose units are not restocked, because they are lost or damaged. */
  public static ReturnedItem discarded(ProductOptionId optionId, long quantity) {
    return new ReturnedItem(optionId, quantity, false);
  }

  /**
   * Returns a copy that withholds part of the refund, such as for the return label, a restocking
   * fee or wear. A later {@link Orders#refund} can refund the withheld amount. Cancelling the order
   * before shipment also refunds the withheld amount.
   *
   * @param amount the total to withhold for these units, zero or more; capped at the refund for
   *     these units
   */
  public ReturnedItem keep(Money amount) {
    return new ReturnedItem(optionId, quantity, restocked, Require.present("amount", amount));
  }
}
