package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.Table;
import org.junit.jupiter.api.Test;

/**
 * Tests the suffix that upgrades and imports append to a payment id that several orders share. The
 * suffix must not reach the provider, unless it is part of the original id.
 */
abstract class SharedPaymentIdsContract extends AbstractLedgerContract {
  private String suffixed(String id) {
    return id + " #" + order.value();
  }

  private void insertRefusedPayment(String reference) {
    var row =
        new OutsidePaymentRow(store.reserveIds(1), order.value(), reference, 7, true, START, START);
    store.commit(Changes.builder().insert(Table.OUTSIDE_PAYMENTS, row).build());
  }

  @Test
  void originalIdKeepsAnEndingThatLooksLikeTheSuffix() {
    receive(engine, place(0), "Invoice", 1_000);
    received(suffixed("Invoice"), 1_000);
    cancel();
    assertThat(pendingRefunds()).containsExactly(suffixed("Invoice") + " 1000");
  }

  @Test
  void orderMayHaveTheSameIdWithAndWithoutTheEnding() {
    received(suffixed("Invoice"), 400);
    received("Invoice", 600);
    cancel();
    assertThat(pendingRefunds())
        .containsExactlyInAnyOrder(suffixed("Invoice") + " 400", "Invoice 600");
  }

  @Test
  void refusedPaymentIsRefundedUnderTheIdThatItSharesWithAnotherOrder() {
    receive(engine, place(0), "shared", 1_000);
    insertRefusedPayment(suffixed("shared"));
    received("c", 1_000);
    assertThat(pendingRefunds()).containsExactly("shared 7");
  }

  @Test
  void refusedPaymentKeepsAnEndingIfNoOrderSharesItsId() {
    receive(engine, place(0), "other", 1_000);
    insertRefusedPayment(suffixed("Invoice"));
    received("c", 1_000);
    assertThat(pendingRefunds()).containsExactly(suffixed("Invoice") + " 7");
  }
}
