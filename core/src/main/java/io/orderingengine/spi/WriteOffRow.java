package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of {@code write_off}: the shop no longer pursues an order's amount due.
 *
 * @param amount the amount that was due
 * @param reversals the number of reversals that the order had; a further one is not written off
 */
public record WriteOffRow(long id, long orderId, long amount, long reversals, Instant createdAt)
    implements OrderFactRow {}
