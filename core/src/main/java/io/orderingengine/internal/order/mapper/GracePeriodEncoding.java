package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.GracePeriod;
import io.orderingengine.internal.order.model.OpenPayment;
import io.orderingengine.spi.OpenPaymentRow;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/**
 * Stores an open payment's grace period in the row's {@code modifiedAt}, because the table has no
 * columns for it. That time equals {@code createdAt} until the period begins, and is then its
 * start. An extension starts on a whole second, and the nth extension is stored as n microseconds
 * before it. A period that happens to begin at such a time only gets fewer extensions.
 */
public final class GracePeriodEncoding {
  private GracePeriodEncoding() {}

  /** Decodes a row that is not closed. */
  public static OpenPayment decode(OpenPaymentRow row) {
    Instant stored = row.modifiedAt();
    boolean hasBegun = stored.isAfter(row.createdAt());
    int micros = 1_000_000 - stored.get(ChronoField.MICRO_OF_SECOND);
    int extensions = hasBegun && micros <= GracePeriod.MAX_EXTENSIONS ? micros : 0;
    return new OpenPayment(
        row.reference(),
        row.createdAt(),
        Objects.requireNonNull(row.checkAt()),
        hasBegun ? stored.plus(extensions, ChronoUnit.MICROS) : null,
        extensions);
  }

  static OpenPaymentRow encode(long id, long orderId, OpenPayment payment) {
    Instant start = payment.graceStart();
    Instant stored =
        start == null ? payment.openedAt() : start.minus(payment.extensions(), ChronoUnit.MICROS);
    return new OpenPaymentRow(
        id, orderId, payment.id(), payment.checkAt(), payment.openedAt(), stored);
  }
}
