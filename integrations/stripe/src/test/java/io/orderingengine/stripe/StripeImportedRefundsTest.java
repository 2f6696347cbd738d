package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a payment of 15,000, of which 5,000 are stored as refunded without Stripe's ids. */
final class StripeImportedRefundsTest extends StripeFixture {
  private final InMemoryStore store = InMemoryStore.create();
  private final OrderingEngine imported =
      OrderingEngine.builder().manualMaintenance().store(store).clock(shop.clock()).build();
  private OrderId id;
  private String payment;

  @BeforeEach
  void payAndRefundWithoutAnId() throws Exception {
    stripe = settings().build(imported);
    NewProduct lamp = NewProduct.of("Acme", "Lamp").option("red", Money.of(15_000), 1);
    Checkout cart =
        Checkout.by(imported.users().register(NewUser.named("Ada")).orElseThrow().id())
            .item(imported.catalog().add(lamp).orElseThrow().option("red").id(), 1);
    id = imported.orders().place(cart).orElseThrow().id();
    payment = stripe.createPaymentIntent(id).orElseThrow().getId();
    account.set(payment, "status", "succeeded");
    account.set(payment, "amount_received", 15_000L);
    deliver(SUCCEEDED, payment);
    imported.orders().refundGoodwill(id, Money.of(5_000)).orElseThrow();
    long pending = imported.payments().pendingRefunds(id).get(0).id();
    RepaymentRow row = store.queries().find(Table.REPAYMENTS, pending);
    Object[] sent =
        Table.REPAYMENTS.columns().stream()
            .map(column -> column.name().equals("done_at") ? row.createdAt() : column.get(row))
            .toArray();
    store.commit(
        Changes.builder().update(Table.REPAYMENTS, row, Table.REPAYMENTS.row(sent)).build());
  }

  @AfterEach
  void closeEngine() {
    imported.close();
  }

  @Test
  void webhookOfANewRefundCountsIfStripeDidNotMakeTheOldOne() throws Exception {
    refund(payment, 1_000, "succeeded");
    deliver("charge.refunded", payment);
    cancelAndSend();
    assertThat(account.all("refund", "amount")).containsExactly(9_000L, 1_000L);
  }

  @Test
  void webhookOfANewRefundBringsTheOldPartsAlong() throws Exception {
    refund(payment, 2_000, "succeeded");
    refund(payment, 3_000, "succeeded");
    refund(payment, 1_000, "succeeded");
    deliver("charge.refunded", payment);
    cancelAndSend();
    assertThat(account.all("refund", "amount")).containsExactly(9_000L, 1_000L, 3_000L, 2_000L);
  }

  @Test
  void listingOfTheOldPartsLeavesOneRefund() {
    refund(payment, 2_000, "succeeded");
    refund(payment, 3_000, "succeeded");
    cancelAndSend();
    assertThat(account.all("refund", "amount")).containsExactly(10_000L, 3_000L, 2_000L);
  }

  private void cancelAndSend() {
    imported.orders().cancel(id).orElseThrow();
    imported.maintenance().runOnce(MaintenanceTask.REFUNDS).orElseThrow();
    assertThat(imported.payments().pendingRefunds(id)).isEmpty();
    assertThat(imported.audit().drifts()).isEmpty();
  }
}
