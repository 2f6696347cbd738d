package io.orderingengine.contract.races;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a command reads an order's shipments and open payments again if they have changed. */
abstract class OvertakenLookupsContract extends AbstractLedgerContract {
  private Outcome<Order> cancelOvertakenBy(Runnable competitor) {
    try (OrderingEngine slow = overtakenBy(competitor)) {
      return slow.orders().cancel(order);
    }
  }

  @Test
  void firstParcelStopsCancellationOfOrderPaidFromBalance() {
    engine.orders().pay(order).orElseThrow();
    Outcome<Order> outcome =
        cancelOvertakenBy(
            () -> engine.orders().ship(order, NewShipment.of(mug, 1), "parcel").orElseThrow());
    assertThat(outcome.rejection()).containsInstanceOf(AlreadyShipped.class);
    assertThat(balance(ada)).isEqualTo(4_000);
  }

  @Test
  void cancellationDoesNotReopenPaymentThatWasJustReplaced() {
    engine.payments().open(order, "a").orElseThrow();
    cancelOvertakenBy(
            () -> {
              engine.payments().close(order, "a").orElseThrow();
              engine.payments().open(order, "b").orElseThrow();
            })
        .orElseThrow();
    assertThat(engine.payments().openPayments(order)).containsExactly("b");
  }

  /** The previous release raises a refused payment without changing the order's version. */
  @Test
  void cancellationRefundsWhatARefusedPaymentHasJustReceived() {
    received("c", 1_000);
    var refused =
        new OutsidePaymentRow(store.reserveIds(1), order.value(), "wrong", 7, true, START, START);
    store.commit(Changes.builder().insert(Table.OUTSIDE_PAYMENTS, refused).build());
    Changes raise =
        Changes.builder().update(Table.OUTSIDE_PAYMENTS, refused, refused.plus(5, START)).build();
    cancelOvertakenBy(() -> store.commit(raise)).orElseThrow();
    assertThat(pendingRefunds()).containsExactlyInAnyOrder("c 1000", "wrong 12");
  }

  @Test
  void cancellationRestocksAReplacementThatWasJustAdded() {
    ProductOptionId cup = option(500, 5);
    engine.orders().pay(order).orElseThrow();

    cancelOvertakenBy(() -> exchangeFor(cup)).orElseThrow();

    assertThat(List.of(stock(mug), stock(cup), balance(ada))).containsExactly(10_000L, 5L, 5_000L);
  }

  @Test
  void shipmentIncludesAReplacementThatWasJustAdded() {
    ProductOptionId cup = option(500, 5);
    engine.orders().pay(order).orElseThrow();

    try (OrderingEngine slow = overtakenBy(() -> exchangeFor(cup))) {
      slow.orders().ship(order, NewShipment.ofRest(), "parcel").orElseThrow();
    }

    assertThat(StoreInvariants.rows(store.queries(), Table.SHIPMENT_ITEMS))
        .map(ShipmentItemRow::quantity)
        .containsExactly(1L, 1L);
    assertThat(engine.catalog().stockLevel(cup)).contains(new StockLevel(cup, 4, 0, 4, 0));
  }

  private void exchangeFor(ProductOptionId replacement) {
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 1), replacement, "k").orElseThrow();
  }
}
