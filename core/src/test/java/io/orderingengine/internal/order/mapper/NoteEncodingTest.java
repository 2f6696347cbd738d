package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.NOW;
import static io.orderingengine.internal.order.mapper.TestRows.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spi.OrderChangeRow;
import org.junit.jupiter.api.Test;

class NoteEncodingTest {
  private static OrderChangeRow raise(long amount, String reference) {
    return new OrderChangeRow(9, ORDER, OrderChangeRow.Kind.PAYMENT_RAISED, amount, reference, NOW);
  }

  @Test
  void noteIsStoredAsRaiseByZero() {
    OrderChangeRow row = NoteEncoding.encode(9, ORDER, "deadline changed", NOW);
    assertThat(row).isEqualTo(raise(0, "note: deadline changed"));
    assertThat(NoteEncoding.decode(row)).isEqualTo("deadline changed");
  }

  @Test
  void noteMayBeginWithPrefix() {
    assertThat(NoteEncoding.decode(NoteEncoding.encode(9, ORDER, "note: x", NOW)))
        .isEqualTo("note: x");
  }

  @Test
  void otherRowsAreNoNotes() {
    assertThat(NoteEncoding.decode(raise(500, "note: a payment's id"))).isNull();
    assertThat(NoteEncoding.decode(raise(0, "pi_1"))).isNull();
    assertThat(NoteEncoding.decode(raise(0, null))).isNull();
  }
}
