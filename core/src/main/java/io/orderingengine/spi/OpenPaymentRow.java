package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code open_payment}: a provider payment that has begun.
 *
 * @param reference the provider's id of the payment
 * @param checkAt when maintenance asks the provider to close the payment, or null once it is closed
 * @param modifiedAt when the payment was opened, when its grace period began, or when it was closed
 */
public record OpenPaymentRow(
    long id,
    long orderId,
    @Column(KEY) String reference,
    @Column(STATE) @Nullable Instant checkAt,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements OrderFactRow {}
