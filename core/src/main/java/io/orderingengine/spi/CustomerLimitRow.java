package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.COUNTER;
import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;

/**
 * A row of {@code customer_limit}: the number of units that a customer can still buy under an
 * option's purchase limit. The customer's first order of the option creates the row.
 *
 * @param productDetailId the option's id. If several options share a limit, this is their {@link
 *     ProductOptionRow#limitOptionId}
 * @param mostUnits the limit at the time of the customer's last order
 */
public record CustomerLimitRow(
    long id,
    @Column(KEY) long userId,
    @Column(KEY) long productDetailId,
    @Column(isCorrectable = true) long mostUnits,
    @Column(COUNTER) long unitsLeft,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements Row {
  /** Returns a copy with {@code units} added to the remaining units. */
  public CustomerLimitRow plus(long units, Instant at) {
    return with(mostUnits, Math.addExact(unitsLeft, units), at);
  }

  /**
   * Returns how many more units the customer could buy if the purchase limit were {@code limit}.
   * The result is negative if the customer has already exceeded that limit.
   */
  public long leftUnder(long limit) {
    return limit - (mostUnits - unitsLeft);
  }

  /**
   * Returns a copy that records a purchase of {@code units}. The given {@code limit} replaces the
   * stored limit, and the remaining units are recalculated.
   */
  public CustomerLimitRow taken(long units, long limit, Instant at) {
    return with(limit, leftUnder(limit) - units, at);
  }

  private CustomerLimitRow with(long most, long left, Instant at) {
    return new CustomerLimitRow(
        id, userId, productDetailId, most, left, createdAt, Table.later(modifiedAt, at));
  }
}
