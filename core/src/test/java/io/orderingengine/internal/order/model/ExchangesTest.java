package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.BOWL_LINE;
import static io.orderingengine.internal.order.model.TestOrder.CUP;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.MUG_LINE;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.bowls;
import static io.orderingengine.internal.order.model.TestOrder.line;
import static io.orderingengine.internal.order.model.TestOrder.mugs;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.PAYMENT_REVERSED;
import static io.orderingengine.order.OrderState.REFUNDED;
import static io.orderingengine.order.OrderState.SHIPPED;
import static io.orderingengine.order.ReturnedItem.discarded;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.model.Effects.Replace;
import io.orderingengine.internal.order.model.Effects.Restock;
import io.orderingengine.internal.order.model.Effects.ReverseSale;
import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.internal.order.model.TestOrder.Verb;
import io.orderingengine.order.AmbiguousReturn;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotExchangeable;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ShipmentNeedsKey;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExchangesTest {
  /** The id of the first replacement line. Lines and exchanges take their ids in turn. */
  private static final long NEW_LINE = 1_000;

  private final AtomicLong ids = new AtomicLong(NEW_LINE);

  private Verb exchange(ReturnedItem returned, ProductOptionId replacement) {
    return o ->
        o.exchange(returned, replacement, new RefundParts(0, List.of()), ids::getAndIncrement);
  }

  @Test
  void exchangeReservesFreeReplacementAndMovesNoMoney() {
    TestOrder order = placed().paidByCard().shipped().accepts(exchange(toStock(MUG, 2), CUP));
    assertThat(order.change()).isEqualTo(ChangeType.EXCHANGED);
    assertThat(order.onStock())
        .containsExactly(
            new Restock(MUG.value(), 2, 2),
            new ReverseSale(MUG_LINE, 2),
            new Replace(MUG.value(), CUP.value(), 2));
    assertThat(order.facts().goods().line(NEW_LINE))
        .isEqualTo(
            new Line(
                NEW_LINE, CUP.value(), new Line.Price(0, 0, 0, 0), new Units(2, 0, 0, 0, 0), null));
    assertThat(order.facts().goods().exchanges())
        .containsExactly(new Exchange(NEW_LINE + 1, MUG_LINE, NEW_LINE, 2, Money.of(2_000), NOW));
    assertThat(order.onBalance()).isEmpty();
    assertThat(order.pending()).isEmpty();
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PAID);
  }

  @Test
  void exchangedOrderAwaitsShipmentAgain() {
    TestOrder order = placed().paidByCard().shipped().accepts(exchange(toStock(MUG, 3), CUP));
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    order.rejects(SalesOrder::ship, new ShipmentNeedsKey(order.facts().id()));
    assertThat(order.accepts(it -> it.ship(NewShipment.ofRest(), Map.of())).state())
        .isEqualTo(SHIPPED);
    assertThat(order.shipments())
        .endsWith(new ShipmentLine(2, NEW_LINE, CUP.value(), 3, null, NOW, null));
  }

  @Test
  void exchangeLeavesInvoicesAmountDue() {
    assertThat(placed().invoiced().accepts(exchange(toStock(MUG, 1), CUP)).due()).isEqualTo(3_000);
  }

  @Test
  void returningReplacementRefundsWhatOldUnitsCost() {
    TestOrder order = placed().withCoupon().paidByCard().accepts(exchange(toStock(MUG, 2), CUP));
    assertThat(order.takesBack(toStock(CUP, 1)).granted().amount()).isEqualTo(800);
    assertThat(order.takesBack(toStock(MUG, 1)).granted().amount()).isEqualTo(800);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
  }

  @Test
  void refundsOfChainOfExchangesAddUpToAmountPaid() {
    TestOrder order =
        placed(line(MUG, 3, new Line.Price(1_000, 0, 2_000, 0)))
            .paidByCard()
            .accepts(exchange(toStock(MUG, 3), CUP))
            .accepts(exchange(toStock(CUP, 2), BOWL));
    order.takesBack(toStock(BOWL, 1)).takesBack(toStock(BOWL, 1)).takesBack(toStock(CUP, 1));
    assertThat(order.pending()).extracting(Pending::amount).containsExactly(333L, 333L, 334L);
    assertThat(order.state()).isEqualTo(REFUNDED);
  }

  @Test
  void latestReplacementComesBackFirst() {
    TestOrder order =
        placed(mugs(1), bowls(1), line(CUP, 1, new Line.Price(500, 0, 0, 0)))
            .paidByCard()
            .accepts(exchange(toStock(MUG, 1), CUP))
            .accepts(exchange(toStock(BOWL, 1), CUP));
    order.takesBack(toStock(CUP, 1)).takesBack(toStock(CUP, 1)).takesBack(toStock(CUP, 1));
    assertThat(order.pending()).extracting(Pending::amount).containsExactly(2_000L, 1_000L, 500L);
  }

  @Test
  void eachOldLineGetsItsOwnReplacement() {
    TestOrder order = mugsAndBowlExchangedForMug().accepts(exchange(toStock(MUG, 2), CUP));
    assertThat(order.facts().goods().exchanges())
        .extracting(Exchange::returnedItemId, Exchange::quantity, Exchange::value)
        .containsExactly(
            tuple(BOWL_LINE, 1L, Money.of(2_000)),
            tuple(NEW_LINE, 1L, Money.of(2_000)),
            tuple(MUG_LINE, 1L, Money.of(1_000)));
  }

  @Test
  void linesThatGiveNoUnitsGetNoReplacement() {
    TestOrder order =
        mugsAndBowlExchangedForMug()
            .takesBack(toStock(MUG, 2))
            .accepts(exchange(toStock(MUG, 1), CUP));
    assertThat(order.facts().goods().exchanges())
        .extracting(Exchange::returnedItemId, Exchange::quantity)
        .containsExactly(tuple(BOWL_LINE, 1L), tuple(MUG_LINE, 1L));
  }

  @Test
  void returnAcrossLinesRestocksOnlyUnitsToStock() {
    TestOrder order = mugsAndBowlExchangedForMug().takesBack(toStock(MUG, 1), discarded(MUG, 1));
    assertThat(order.units(NEW_LINE).restocked() + order.units(MUG_LINE).restocked()).isEqualTo(1);
  }

  @Test
  void shopWithholdsAtMostValueOfUnitsAcrossLines() {
    TestOrder order =
        mugsAndBowlExchangedForMug()
            .takesBack(toStock(MUG, 2).keep(Money.of(9_000)), toStock(MUG, 1));
    assertThat(order.granted().amount()).isEqualTo(1_000);
  }

  @Test
  void shopWithholdsOnlyFromUnitsThatComeBack() {
    TestOrder order = mugsAndBowlExchangedForMug().takesBack(toStock(MUG, 1));
    order.takesBack(toStock(MUG, 1).keep(Money.of(9_000)), toStock(MUG, 1));
    assertThat(order.granted().amount()).isEqualTo(1_000);
  }

  @Test
  void shopWithholdsTheValueOfTheNamedUnitsInAnySequence() {
    ReturnedItem kept = toStock(MUG, 1).fromCustomer().keep(Money.of(9_000));
    ReturnedItem replacement = toStock(MUG, 1).neverShipped();
    for (ReturnedItem[] items : new ReturnedItem[][] {{kept, replacement}, {replacement, kept}}) {
      TestOrder order =
          placed(mugs(1), bowls(1)).paidByCard().shipped().accepts(exchange(toStock(BOWL, 1), MUG));
      assertThat(order.takesBack(items).granted().amount()).isEqualTo(2_000);
    }
  }

  @Test
  void parcelTakesOrderedUnitsBeforeReplacements() {
    TestOrder order = mugsAndBowlExchangedForMug().ships(MUG, 2).ships(MUG, 2);
    assertThat(order.shipments())
        .extracting(ShipmentLine::shipmentId, ShipmentLine::lineId, ShipmentLine::units)
        .containsExactly(tuple(1L, MUG_LINE, 2L), tuple(2L, MUG_LINE, 1L), tuple(2L, NEW_LINE, 1L));
  }

  /** Returns an order with three mugs worth 1,000 each, and a replacement mug worth 2,000. */
  private TestOrder mugsAndBowlExchangedForMug() {
    return placed(mugs(3), bowls(1)).paidByCard().accepts(exchange(toStock(BOWL, 1), MUG));
  }

  @Test
  void unpaidCancelledRefundedOrReversedOrderTakesNoExchange() {
    Verb exchange = exchange(toStock(MUG, 1), CUP);
    placed().rejects(exchange, new NotExchangeable(ID, AWAITING_PAYMENT));
    placed()
        .paidByCard()
        .cancelled()
        .rejects(exchange, new NotExchangeable(ID, OrderState.CANCELLED));
    placed().paidByCard().refunds(3_000).rejects(exchange, new NotExchangeable(ID, REFUNDED));
    placed()
        .paidByCard()
        .chargedBack(1)
        .rejects(exchange, new NotExchangeable(ID, PAYMENT_REVERSED));
  }

  @Test
  void exchangeNeedsUnambiguousUnits() {
    placed()
        .paidByCard()
        .ships(MUG, 1)
        .rejects(exchange(toStock(MUG, 4), CUP), new TooManyReturned(ID, MUG, 4, 3))
        .rejects(exchange(toStock(MUG, 1), CUP), new AmbiguousReturn(ID, MUG, 1, 2));
  }

  @Test
  void exchangeNeedsRoomForAnotherItem() {
    Line[] lines = new Line[Checkout.MAX_ITEMS - 1];
    Arrays.setAll(lines, i -> line(ProductOptionId.of(2_000 + i), 1, new Line.Price(1, 0, 0, 0)));
    lines[0] = mugs(3);
    placed(lines)
        .paidByCard()
        .accepts(exchange(toStock(MUG, 1), CUP))
        .rejects(exchange(toStock(MUG, 1), CUP), new NotExchangeable(ID, AWAITING_SHIPMENT));
  }
}
