package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.MUG;
import static io.orderingengine.internal.order.mapper.TestRows.MUG_LINE;
import static io.orderingengine.internal.order.mapper.TestRows.NOW;
import static io.orderingengine.internal.order.mapper.TestRows.ORDER;
import static io.orderingengine.internal.order.mapper.TestRows.PLACED_AT;
import static io.orderingengine.internal.order.mapper.TestRows.paidByCard;
import static io.orderingengine.order.ReturnedItem.discarded;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.ShipmentLine;
import io.orderingengine.internal.order.model.Units;
import io.orderingengine.order.NewShipment;
import io.orderingengine.spi.ShipmentItemRow;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShippingEncodingTest {
  private static ShipmentItemRow mugs(
      long id, long shipmentId, long units, String reference, Instant voidedAt) {
    return new ShipmentItemRow(
        id, shipmentId, ORDER, MUG_LINE, MUG.value(), units, reference, NOW, voidedAt);
  }

  private static void assertColumns(TestRows rows, Long shipped, Long returned, Units decoded) {
    assertThat(rows.mugs().shipped()).as("shipped").isEqualTo(shipped);
    assertThat(rows.mugs().returned()).as("returned").isEqualTo(returned);
    assertThat(ShippingEncoding.units(rows.mugs(), rows.order().shippedAt())).isEqualTo(decoded);
  }

  @Test
  void wholeOrderStoresOnlyTimeOfShipment() {
    TestRows rows = paidByCard().ship();
    assertThat(rows.order().shippedAt()).isEqualTo(NOW);
    assertThat(rows.shipmentRows()).isEmpty();
    assertThat(rows.mugs().modifiedAt()).isEqualTo(PLACED_AT);
    assertColumns(rows, null, null, new Units(3, 3, 0, 0, 0));
  }

  @Test
  void parcelAndEveryLaterShipmentAreItemized() {
    TestRows rows =
        paidByCard().change(o -> o.ship(NewShipment.of(MUG, 1).reference("1Z9"), Map.of()));
    assertThat(rows.order().shippedAt()).isNull();
    assertColumns(rows, 1L, 0L, new Units(3, 1, 0, 0, 0));
    assertColumns(rows.ship(), 3L, 0L, new Units(3, 3, 0, 0, 0));
    assertThat(rows.shipmentRows())
        .containsExactly(mugs(100, 100, 1, "1Z9", null), mugs(101, 101, 2, null, null));
  }

  @Test
  void returnIsStoredWithoutItemizingShipment() {
    TestRows rows = paidByCard().ship().takeBack(toStock(MUG, 1)).takeBack(discarded(MUG, 1));
    assertThat(rows.mugs().refunded()).isEqualTo(2);
    assertThat(rows.mugs().restocked()).isEqualTo(1);
    assertColumns(rows, null, 2L, new Units(3, 3, 2, 2, 1));
  }

  @Test
  void refundBeforeShippingDoesNotBecomeReturn() {
    TestRows rows = paidByCard().takeBack(toStock(MUG, 1));
    assertColumns(rows, null, null, new Units(3, 0, 1, 0, 1));
    assertColumns(rows.ship(), null, 0L, new Units(3, 2, 1, 0, 1));
  }

  @Test
  void shipmentBecomesItemizedWhenItsReferenceChanges() {
    TestRows rows = paidByCard().ship().change(o -> o.changeShipmentReference(ORDER, "1Z9"));
    assertThat(rows.shipmentRows()).containsExactly(mugs(100, ORDER, 3, "1Z9", null));
    assertColumns(rows, 3L, 0L, new Units(3, 3, 0, 0, 0));
  }

  @Test
  void voidedShipmentKeepsItsRow() {
    TestRows rows =
        paidByCard()
            .change(o -> o.ship(NewShipment.ofRest(), Map.of()))
            .change(o -> o.voidShipment(100));
    assertThat(rows.order().shippedAt()).isNull();
    assertThat(rows.shipmentRows()).containsExactly(mugs(100, 100, 3, null, NOW));
    assertColumns(rows, 0L, 0L, new Units(3, 0, 0, 0, 0));
  }

  @Test
  void shipmentLineSurvivesRoundTrip() {
    var line = new ShipmentLine(8, MUG_LINE, MUG.value(), 3, "1Z9", NOW, NOW.plusSeconds(1));
    ShipmentItemRow row = ShippingEncoding.row(9, 8, ORDER, line);
    assertThat(row).isEqualTo(mugs(9, 8, 3, "1Z9", NOW.plusSeconds(1)));
    assertThat(ShippingEncoding.line(row)).isEqualTo(line);
  }
}
