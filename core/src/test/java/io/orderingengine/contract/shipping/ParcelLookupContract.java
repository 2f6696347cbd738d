package io.orderingengine.contract.shipping;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that each call finds the right parcel and the right item of an order. */
abstract class ParcelLookupContract extends AbstractLedgerContract {
  @BeforeEach
  void accept() {
    engine.orders().acceptUnpaid(order).orElseThrow();
  }

  private Shipment shipOne(String key) {
    return engine.orders().ship(order, NewShipment.of(mug, 1), key).orElseThrow();
  }

  @Test
  void restOfAnOrderIsAParcelOfItsOwn() {
    shipOne("first");
    engine.orders().ship(order).orElseThrow();
    assertThat(engine.orders().details(order).orElseThrow().shipments()).hasSize(2);
  }

  @Test
  void replayReturnsItsOwnParcel() {
    List<Shipment> parcels = List.of(shipOne("first"), shipOne("second"));
    assertThat(List.of(shipOne("first"), shipOne("second"))).isEqualTo(parcels);
  }

  @Test
  void voidedParcelDoesNotStopTheReturnOfAnUnpaidOrder() {
    engine.orders().voidShipment(order, shipOne("mistake").id()).orElseThrow();
    engine.orders().ship(order, NewShipment.ofRest(), "second").orElseThrow();
    engine.orders().returnUnpaid(order).orElseThrow();
    assertThat(stock(mug)).isEqualTo(10_000);
  }

  @Test
  void voidingPutsBackOnlyTheItemOfThatParcel() {
    order = engine.orders().checkout(cart(ada, option(100, 5), 3).item(mug, 2)).orElseThrow().id();
    engine.orders().voidShipment(order, shipOne("mistake").id()).orElseThrow();
    assertThat(current().items()).extracting(OrderItem::toShip).containsExactly(3L, 2L);
  }

  @Test
  void unitThatWasRefundedBeforehandDoesNotCountAsShipped() {
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
    assertThat(engine.orders().ship(order).orElseThrow().items().get(0).shipped()).isOne();
  }

  @Tag("storage")
  @Test
  void orderWithThousandItemsInElevenParcelsIsReadWhole() {
    int count = 11;
    NewProduct beads = NewProduct.of("Acme", "Bead");
    for (int i = 0; i < Checkout.MAX_ITEMS; i++) {
      beads = beads.option("colour " + i, Money.of(1), count);
    }
    List<ProductOption> colours = engine.catalog().add(beads).orElseThrow().options();
    Checkout cart = cart(user(20_000), colours.get(0).id(), count);
    NewShipment oneOfEach = NewShipment.of(colours.get(0).id(), 1);
    for (ProductOption colour : colours.subList(1, colours.size())) {
      cart = cart.item(colour.id(), count);
      oneOfEach = oneOfEach.item(colour.id(), 1);
    }
    order = engine.orders().checkout(cart).orElseThrow().id();
    List<Shipment> parcels = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      parcels.add(engine.orders().ship(order, oneOfEach, "parcel " + i).orElseThrow());
    }
    Shipment last = parcels.get(count - 1);

    assertThat(engine.orders().ship(order, oneOfEach, "parcel " + count).orElseThrow())
        .isEqualTo(last);
    assertThat(engine.orders().details(order).orElseThrow().shipments()).isEqualTo(parcels);
    engine.orders().voidShipment(order, last.id()).orElseThrow();
    assertThat(current().items()).extracting(OrderItem::toShip).containsOnly(1L);
  }
}
