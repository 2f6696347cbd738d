package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.OrderChangeRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a note for an order's history, such as a new deadline, as an {@code order_change} row.
 * Stored notes have no kind of their own: each is a raise by zero of a payment that does not exist.
 */
public final class NoteEncoding {
  private static final String PREFIX = "note: ";

  private NoteEncoding() {}

  static OrderChangeRow encode(long id, long orderId, String note, Instant time) {
    return new OrderChangeRow(
        id, orderId, OrderChangeRow.Kind.PAYMENT_RAISED, 0, PREFIX + note, time);
  }

  /** Returns the row's note, or null if the row is not a note. */
  public static @Nullable String decode(OrderChangeRow row) {
    String text = row.reference();
    return row.amount() == 0 && text != null && text.startsWith(PREFIX)
        ? text.substring(PREFIX.length())
        : null;
  }
}
