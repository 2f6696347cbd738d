package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code order_item}.
 *
 * @param refunded the number of refunded units
 * @param restocked how many of those went back into stock
 * @param name the brand, name and option as they were when ordered, or null for older rows
 * @param customerLimitId the {@link CustomerLimitRow} from which the units were taken, or null
 * @param charge the amount on top of the item, such as tax, or null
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
   * An item without a charge.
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
   * An item without a name, of an option without a limit.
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
   * The money that the first units bring back: their price less their share of the discount, plus
   * their share of the charge. Shares are rounded down as if all these units were refunded at once.
   * So any sequence of refunds adds up to exactly what was paid, and no refund is negative.
   */
  public long refundFor(long units) {
    return unitPrice * units
        - share(discountShare, units)
        + share(charge == null ? 0 : charge, units);
  }

  private long share(long amount, long units) {
    return amount / quantity * units + amount % quantity * units / quantity;
  }

  /** The row with more units refunded. */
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
