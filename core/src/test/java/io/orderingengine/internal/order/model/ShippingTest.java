package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.Disposal.RESTOCK;
import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.BOWL_LINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.MUG_LINE;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.bowls;
import static io.orderingengine.internal.order.model.TestOrder.mugs;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.PAYMENT_REVERSED;
import static io.orderingengine.order.OrderState.SHIPPED;
import static io.orderingengine.order.OrderState.SHIPPED_UNPAID;
import static io.orderingengine.order.OrderStatus.PAID;
import static io.orderingengine.order.OrderStatus.PLACED;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Effects.ReserveAgain;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotShippable;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ShipmentNotFound;
import io.orderingengine.order.ShipmentNotVoidable;
import io.orderingengine.order.TooManyShipped;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShippingTest {
  private static final Instant LATER = NOW.plusSeconds(3_600);

  @Test
  void shipSendsEverythingThatIsLeft() {
    TestOrder order = placed(mugs(3), bowls(1)).paidByCard().shipped();
    assertThat(order.state()).isEqualTo(SHIPPED);
    assertThat(order.change()).isEqualTo(ChangeType.SHIPPED_REST);
    assertThat(order.facts().goods().shippedAt()).isEqualTo(NOW);
    assertThat(order.shipments())
        .containsExactly(
            new ShipmentLine(1, MUG_LINE, MUG.value(), 3, null, NOW, null),
            new ShipmentLine(1, BOWL_LINE, BOWL.value(), 1, null, NOW, null));
    order.at(LATER).ignores(SalesOrder::ship);
  }

  @Test
  void invoiceShipsUnpaidAndIsPaidLater() {
    TestOrder order = placed().invoiced().shipped();
    assertThat(order.state()).isEqualTo(SHIPPED_UNPAID);
    assertThat(order.paidByCard().state()).isEqualTo(SHIPPED);
  }

  @Test
  void onlyPaidOrAcceptedOrderShips() {
    placed()
        .rejects(SalesOrder::ship, new NotShippable(ID, PLACED))
        .rejects(
            o -> o.ship(NewShipment.ofRest().alreadyLeft(), Map.of()),
            new NotShippable(ID, PLACED));
    placed()
        .invoiced()
        .cancelled()
        .rejects(SalesOrder::ship, new NotShippable(ID, OrderStatus.CANCELLED));
  }

  @Test
  void orderWithoutUnitsDoesNotShip() {
    placed()
        .paidByCard()
        .takesBack(toStock(MUG, 3))
        .rejects(SalesOrder::ship, new NotShippable(ID, PAID));
  }

  @Test
  void shippedOrderTakesNoFurtherParcel() {
    placed()
        .paidByCard()
        .shipped()
        .rejects(o -> o.ship(NewShipment.ofRest(), Map.of()), new NotShippable(ID, PAID));
  }

  @Test
  void orderWhoseMoneyWasRefundedStillShips() {
    assertThat(placed().paidByCard().refunds(3_000).shipped().units(MUG_LINE).shipped())
        .isEqualTo(3);
  }

  @Test
  void onlyLastParcelCompletesOrder() {
    TestOrder order = placed(mugs(3), bowls(1)).paidByCard();
    order.accepts(o -> o.ship(NewShipment.of(MUG, 1).reference("1Z9"), Map.of()));
    assertThat(order.change()).isEqualTo(ChangeType.SHIPPED_PARCEL);
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(order.facts().unitsToShip()).isEqualTo(3);

    order.at(LATER).accepts(o -> o.ship(NewShipment.ofRest(), Map.of()));
    assertThat(order.facts().goods().shippedAt()).isEqualTo(LATER);
    assertThat(order.shipments())
        .containsExactly(
            new ShipmentLine(1, MUG_LINE, MUG.value(), 1, "1Z9", NOW, null),
            new ShipmentLine(2, MUG_LINE, MUG.value(), 2, null, LATER, null),
            new ShipmentLine(2, BOWL_LINE, BOWL.value(), 1, null, LATER, null));
  }

  @Test
  void parcelCannotExceedUnitsLeftToShip() {
    placed()
        .paidByCard()
        .ships(MUG, 1)
        .rejects(
            o -> o.ship(NewShipment.of(MUG, 2).item(MUG, 1), Map.of()),
            new TooManyShipped(ID, MUG, 3, 2))
        .rejects(
            o -> o.ship(NewShipment.of(MUG, 1).item(BOWL, 1), Map.of()),
            new TooManyShipped(ID, BOWL, 1, 0));
  }

  @Test
  void afterChargebackOnlyParcelThatHasLeftIsAccepted() {
    TestOrder order =
        placed()
            .paidByCard()
            .chargedBack(3_000)
            .rejects(SalesOrder::ship, new NotShippable(ID, PAID))
            .rejects(o -> o.ship(NewShipment.ofRest(), Map.of()), new NotShippable(ID, PAID))
            .accepts(o -> o.ship(NewShipment.ofRest().alreadyLeft(), Map.of()));
    assertThat(order.due()).isEqualTo(3_000);
    assertThat(order.state()).isEqualTo(PAYMENT_REVERSED);
    assertThat(order.facts().unitsToShip()).isZero();
  }

  @Test
  void refundingUnshippedRestCompletesOrder() {
    TestOrder order = placed().paidByCard().ships(MUG, 1);
    order.at(LATER).takesBack(toStock(MUG, 2).neverShipped());
    assertThat(order.state()).isEqualTo(SHIPPED);
    assertThat(order.facts().goods().shippedAt()).isEqualTo(LATER);
  }

  @Test
  void returnKeepsTimeOfShipment() {
    TestOrder order = placed().paidByCard().shipped().at(LATER).takesBack(toStock(MUG, 1));
    assertThat(order.facts().goods().shippedAt()).isEqualTo(NOW);
  }

  @Test
  void voidedShipmentsUnitsAreReservedAndLeftToShipAgain() {
    TestOrder order = placed().paidByCard().ships(MUG, 1).ships(MUG, 2);
    order.at(LATER).accepts(o -> o.voidShipment(2));
    assertThat(order.change()).isEqualTo(ChangeType.SHIPMENT_VOIDED);
    assertThat(order.onStock()).containsExactly(new ReserveAgain(MUG.value(), 2, NOW));
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(order.facts().unitsToShip()).isEqualTo(2);
    assertThat(order.shipments()).extracting(ShipmentLine::voidedAt).containsExactly(null, LATER);
    order.ignores(o -> o.voidShipment(2));
  }

  @Test
  void shipmentIsVoidableOnlyIfOtherShipmentsExplainReturns() {
    placed()
        .paidByCard()
        .ships(MUG, 1)
        .ships(MUG, 2)
        .takesBack(toStock(MUG, 2))
        .rejects(o -> o.voidShipment(2), new ShipmentNotVoidable(ID, 2, PAID))
        .accepts(o -> o.voidShipment(1));
  }

  @Test
  void shipmentOfCancelledOrderIsNotVoidable() {
    placed()
        .invoiced()
        .shipped()
        .accepts(o -> o.returnUnpaid(RESTOCK, PaidBy.CUSTOMER))
        .rejects(o -> o.voidShipment(1), new ShipmentNotVoidable(ID, 1, OrderStatus.CANCELLED));
  }

  @Test
  void unknownShipmentIsNotFound() {
    placed()
        .paidByCard()
        .shipped()
        .rejects(o -> o.voidShipment(2), new ShipmentNotFound(ID, 2))
        .rejects(o -> o.changeShipmentReference(2, "1Z9"), new ShipmentNotFound(ID, 2));
  }

  @Test
  void referenceOfOneShipmentCanBeReplacedAndRemoved() {
    TestOrder order = placed().paidByCard().ships(MUG, 1).ships(MUG, 2);
    order.accepts(o -> o.changeShipmentReference(2, "1Z9"));
    assertThat(order.change()).isEqualTo(ChangeType.REFERENCE_CHANGED);
    assertThat(order.onStock()).isEmpty();
    assertThat(order.shipments()).extracting(ShipmentLine::reference).containsExactly(null, "1Z9");

    order
        .ignores(o -> o.changeShipmentReference(2, "1Z9"))
        .accepts(o -> o.changeShipmentReference(2, null));
    assertThat(order.shipments()).extracting(ShipmentLine::reference).containsOnlyNulls();
  }
}
