package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The units of one order item to refund. Immutable.
 *
 * @param optionId the option that was ordered
 * @param quantity the number of units, at least 1
 * @param restocked whether the units are returned to stock
 * @param kept the amount that the shop withholds from the refund for these units
 * @param origin where the units are, or null if the order leaves only one possibility
 */
public record ReturnedItem(
    ProductOptionId optionId,
    long quantity,
    boolean restocked,
    Money kept,
    @Nullable Origin origin) {
  /** Where refunded units are. */
  public enum Origin {
    /** The units were shipped. */
    FROM_CUSTOMER,
    /** The units were not shipped, and never will be. */
    NEVER_SHIPPED
  }

  /** Creates and validates a returned item. If {@code kept} is null, nothing is withheld. */
  public ReturnedItem {
    Require.present("optionId", optionId);
    Require.within(1, Checkout.MAX_QUANTITY, "quantity", quantity);
    kept = Objects.requireNonNullElse(kept, Money.ZERO);
    Require.notNegative("kept", kept.amount());
  }

  /** Creates a returned item without an origin. */
  public ReturnedItem(ProductOptionId optionId, long quantity, boolean restocked, Money kept) {
    this(optionId, quantity, restocked, kept, null);
  }

  /** Creates a returned item whose units are restocked. */
  public static ReturnedItem toStock(ProductOptionId optionId, long quantity) {
    return new ReturnedItem(optionId, quantity, true, Money.ZERO);
  }

  /**
   * Creates a returned item whose units are not restocked, because they are lost or damaged.
   *
   * <p>If the order waits for stock, the engine first lowers the option's shortage, then the
   * order's units on the shelf, and only then the incoming units. For example, 3 units are on hand,
   * 6 are incoming, and the only order has 4. Discarding 3 leaves none on hand and 6 incoming, and
   * discarding 4 leaves 5 incoming. With a shortage of 1, the first discarded unit would only end
   * that shortage.
   *
   * <p>A discard beyond the shortage reads all newer orders of the option, so withdraw a cancelled
   * delivery before you refund its orders. On MySQL and MariaDB, if the option was counted after
   * your transaction's snapshot, such a discard aborts the transaction, and you must retry it.
   */
  public static ReturnedItem discarded(ProductOptionId optionId, long quantity) {
    return new ReturnedItem(optionId, quantity, false, Money.ZERO);
  }

  /**
   * Returns a copy that withholds part of the refund, such as for the return label, a restocking
   * fee or wear. A later {@link Orders#refundGoodwill} can refund the withheld amount. Cancelling
   * the order before shipment also refunds the withheld amount.
   *
   * @param amount the total to withhold for these units, zero or more; capped at the refund for
   *     these units
   */
  public ReturnedItem keep(Money amount) {
    return new ReturnedItem(
        optionId, quantity, restocked, Require.present("amount", amount), origin);
  }

  /**
   * Returns a copy for units that were shipped. This matters only if the item is partly shipped.
   */
  public ReturnedItem fromCustomer() {
    return new ReturnedItem(optionId, quantity, restocked, kept, Origin.FROM_CUSTOMER);
  }

  /**
   * Returns a copy for units that will never ship. This matters only if the item is partly shipped.
   */
  public ReturnedItem neverShipped() {
    return new ReturnedItem(optionId, quantity, restocked, kept, Origin.NEVER_SHIPPED);
  }
}
