package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code order_item}: one line of an order.
 *
 * @param refunded the number of refunded units
 * @param restocked the number of refunded units that were restocked
 * @param name the brand, product name and option at the time of the order, or null for older rows
 * @param customerLimitId the id of the {@link CustomerLimitRow} from which the ordered units were
 *     deducted, or null
 * @param charge an additional charge on the item, such as tax, or null
 */
public record OrderItemRow(
    long id,
    long orderId,
    long productDetailId,
    long unitPrice,
    long quantity,
    long discountShare,
    @Column(STATE) long refunded,
    @Column(STATE) long restocked,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt,
    @Nullable String name,
    @Nullable Long customerLimitId,
    @Nullable Long charge)
    implements Row {
  /**
   * Creates an item without a charge.
   *
   * @deprecated Use the canonical constructor, which also takes {@code charge}.
   */
  @Deprecated
  public OrderItemRow(
      long id,
      long orderId,
      long productDetailId,
      long unitPrice,
      long quantity,
      long discountShare,
      long refunded,
      long restocked,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable String name,
      @Nullable Long customerLimitId) {
    this(
        id,
        orderId,
        productDetailId,
        unitPrice,
        quantity,
        discountShare,
        refunded,
        restocked,
        createdAt,
        modifiedAt,
        name,
        customerLimitId,
        null);
  }

  /**
   * Creates an item without a name or a purchase limit.
   *
   * @deprecated Use the canonical constructor, which also takes {@code name}, {@code
   *     customerLimitId} and {@code charge}.
   */
  @Deprecated
  public OrderItemRow(
      long id,
      long orderId,
      long productDetailId,
      long unitPrice,
      long quantity,
      long discountShare,
      long refunded,
      long restocked,
      Instant createdAt,
      Instant modifiedAt) {
    this(
        id,
        orderId,
        productDetailId,
        unitPrice,
        quantity,
        discountShare,
        refunded,
        restocked,
        createdAt,
        modifiedAt,
        null,
        null);
  }

  /**
   * Returns the cumulative refund for the first {@code units} units: their price, minus their share
   * of the discount, plus their share of the charge. Shares are rounded down as if these units were
   * refunded together. Any sequence of partial refunds therefore adds up to exactly the amount
   * paid, and no refund is negative.
   */
  public long refundFor(long units) {
    return unitPrice * units
        - share(discountShare, units)
        + share(charge == null ? 0 : charge, units);
  }

  private long share(long amount, long units) {
    return amount / quantity * units + amount % quantity * units / quantity;
  }

  /**
   * Returns a copy with {@code units} more units refunded and {@code toStock} more units restocked.
   */
  public OrderItemRow refund(long units, long toStock, Instant at) {
    return new OrderItemRow(
        id,
        orderId,
        productDetailId,
        unitPrice,
        quantity,
        discountShare,
        refunded + units,
        restocked + toStock,
        createdAt,
        Table.later(modifiedAt, at),
        name,
        customerLimitId,
        charge);
  }
}
