package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.CUP;
import static io.orderingengine.internal.order.mapper.TestRows.MUG;
import static io.orderingengine.internal.order.mapper.TestRows.MUG_LINE;
import static io.orderingengine.internal.order.mapper.TestRows.NOW;
import static io.orderingengine.internal.order.mapper.TestRows.ORDER;
import static io.orderingengine.internal.order.mapper.TestRows.PLACED_AT;
import static io.orderingengine.internal.order.mapper.TestRows.paidByCard;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Line;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewShipment;
import io.orderingengine.spi.ItemExchangeRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExchangeEncodingTest {
  private static ItemExchangeRow exchangeRow(long id, long replacement, Instant time) {
    return new ItemExchangeRow(id, ORDER, MUG_LINE, replacement, 1, 1_000, time);
  }

  @Test
  void exchangeIsStoredAsRowAndFreeItemizedReplacement() {
    TestRows rows = paidByCard().exchangeMugsForCups(2);
    assertThat(rows.exchangeRows())
        .containsExactly(new ItemExchangeRow(101, ORDER, MUG_LINE, 100, 2, 2_000, NOW));
    assertThat(rows.rows().items().get(1))
        .isEqualTo(
            new OrderItemRow(
                100,
                ORDER,
                CUP.value(),
                0,
                2,
                0,
                0,
                0,
                NOW,
                NOW,
                "Cup",
                null,
                null,
                null,
                0L,
                0L,
                null,
                null,
                null));
    assertThat(rows.exchanges())
        .containsExactly(new Exchange(101, MUG_LINE, 100, 2, Money.of(2_000), NOW));
  }

  @Test
  void oldItemBecomesItemizedForReaderOfOnlyOldItems() {
    TestRows rows = paidByCard();
    assertThat(rows.rows().hasShipmentItems()).isFalse();
    rows.exchangeMugsForCups(2);
    assertThat(rows.mugs().shipped()).isZero();
    assertThat(rows.mugs().refunded()).isEqualTo(2);
    assertThat(
            new OrderRows(rows.order(), List.of(rows.mugs()), rows.rows().payment())
                .hasShipmentItems())
        .isTrue();
  }

  @Test
  void exchangeAfterShippingGivesEarlierShipmentItsRows() {
    TestRows rows = paidByCard().ship().exchangeMugsForCups(2);
    assertThat(rows.order().shippedAt()).isNull();
    assertThat(rows.mugs().shipped()).isEqualTo(3);
    assertThat(rows.mugs().returned()).isEqualTo(2);
    assertThat(rows.shipmentRows())
        .containsExactly(
            new ShipmentItemRow(102, ORDER, ORDER, MUG_LINE, MUG.value(), 3, null, NOW, null));
  }

  @Test
  void onlyOrderWithFreeItemizedItemMayHaveExchanges() {
    assertThat(ExchangeEncoding.arePossible(paidByCard().exchangeMugsForCups(1).rows())).isTrue();
    TestRows returned =
        paidByCard().change(o -> o.ship(NewShipment.ofRest(), Map.of())).takeBack(toStock(MUG, 1));
    assertThat(ExchangeEncoding.arePossible(returned.rows())).isFalse();
  }

  @Test
  void exchangesOfKnownItemsAreDecodedOldestFirst() {
    OrderRows rows =
        paidByCard().exchangeMugsForCups(1).exchangeMugsForCups(1).exchangeMugsForCups(1).rows();
    var committedLater = exchangeRow(4, 999, NOW);
    List<ItemExchangeRow> all =
        List.of(
            exchangeRow(1, 100, NOW),
            exchangeRow(3, 102, PLACED_AT),
            committedLater,
            exchangeRow(2, 104, PLACED_AT));
    List<Exchange> exchanges = ExchangeEncoding.decode(rows, all);
    assertThat(exchanges).extracting(Exchange::id).containsExactly(2L, 3L, 1L);
    assertThat(ExchangeEncoding.goods(rows, exchanges).lines())
        .extracting(Line::id)
        .containsExactly(MUG_LINE, 104L, 102L, 100L);
  }
}
