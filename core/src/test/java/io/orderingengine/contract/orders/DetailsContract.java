package io.orderingengine.contract.orders;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the query for an order's page. */
abstract class DetailsContract extends AbstractLedgerContract {
  private static final int UNITS = 12;

  private OrderId placeTaxed(ProductOptionId book) {
    Checkout cart =
        cart(ada, mug, UNITS)
            .item(book, 1)
            .addFee(Money.of(595))
            .metadata("city", "Leeds")
            .tax(TaxRates.percentIncluded(19).percentFor(book, 7));
    Order placed = engine.orders().place(cart).orElseThrow();
    return receive(engine, placed.id(), "c", placed.toPay().amount()).id();
  }

  private OrderDetails details() {
    return engine.orders().details(order).orElseThrow();
  }

  @Test
  @Tag("storage")
  void detailsHaveEveryPartOfTheOrder() {
    Orders orders = engine.orders();
    ProductOptionId book = option(1_070, 5);
    order = placeTaxed(book);
    orders.ship(order, NewShipment.ofRest(), "parcel").orElseThrow();
    orders.exchange(order, ReturnedItem.toStock(mug, 1), option(9, 5), "swap").orElseThrow();
    orders
        .withReason("torn")
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(book, 1)), newKey())
        .orElseThrow();
    refund(119);

    OrderDetails details = details();

    assertThat(details.order()).isEqualTo(current());
    assertThat(details.metadata()).isEqualTo(Map.of("city", "Leeds"));
    assertThat(details.shipments()).hasSize(1);
    assertThat(details.exchanges()).map(Exchange::quantity).containsExactly(1L);
    assertThat(details.reasons()).map(OrderReason::text).containsExactly("torn");
    assertThat(details.tax().gross()).isEqualTo(current().paymentAmount());
    assertThat(details.creditNotes())
        .map(note -> note.tax().tax().amount())
        .containsExactly(70L, 19L);
    assertThat(details.creditNotes())
        .flatMap(CreditNote::lines)
        .map(line -> line.type() + " " + line.amount())
        .containsExactly("RETURN 1070", "ADJUSTMENT 119");
  }

  @Test
  void linesShowOnlyTheCurrentOptionAtTheOrderedPrice() {
    ProductOptionId book = option(1_070, 5);
    ProductOptionId other = option(9, 5);
    ProductOptionId last = option(9, 5);
    order = placeTaxed(book);
    engine.orders().exchange(order, ReturnedItem.toStock(book, 1), other, "a").orElseThrow();
    engine.orders().exchange(order, ReturnedItem.toStock(other, 1), last, "b").orElseThrow();

    assertThat(details().lines())
        .map(
            line ->
                List.of(
                    line.optionId(),
                    line.quantity(),
                    line.unitPrice().amount(),
                    line.taxPercent().intValue()))
        .containsExactly(List.of(mug, 12L, 500L, 19), List.of(last, 1L, 1_070L, 7));
  }

  @Test
  void customerSeesOnlyHerOrdersAndNoReasons() {
    order = placeTaxed(option(1_070, 5));
    engine.orders().withReason("fraud").cancel(order).orElseThrow();

    OrderDetails own = engine.orders().forUser(ada).details(order).orElseThrow();

    assertThat(details().reasons()).hasSize(1);
    assertThat(own.reasons()).isEmpty();
    assertThat(own.creditNotes()).singleElement().matches(CreditNote::cancellation);
    assertAgrees(own);
    assertThat(engine.orders().forUser(user(0)).details(order)).isEmpty();
  }

  @Test
  @Tag("storage")
  void pageKeepsTheSequenceOfItsIdsAndNamesSuccessors() {
    OrderId next = engine.orders().place(cart(ada, mug, 1).replacing(order)).orElseThrow().id();

    Map<OrderId, OrderDetails> page =
        engine.orders().details(List.of(next, OrderId.of(Long.MAX_VALUE), order, next));

    assertThat(page.keySet()).containsExactly(next, order);
    assertThat(page.values()).map(OrderDetails::successor).containsExactly(null, next);
    assertThat(page.values()).map(OrderDetails::tax).containsOnlyNulls();
    assertThat(engine.orders().details(List.of())).isEmpty();
  }

  @Test
  void orderThatChangesBetweenTwoTablesIsReadAgain() {
    order = placeTaxed(option(1_070, 5));
    var interleaving = new InterleavingStore(fixture.open());
    interleaving.beforeNextQuery(Table.REFUNDS, () -> refund(119));

    try (OrderingEngine slow = engine(interleaving, clock)) {
      OrderDetails details = slow.orders().details(order).orElseThrow();

      assertThat(details.creditNotes()).hasSize(1);
      assertAgrees(details);
    }
  }

  @Test
  @Tag("storage")
  void amountsAgreeWhileRefundsShipmentsAndWebhooksArrive() {
    order = placeTaxed(option(1_070, 5));
    List<IntConsumer> writers =
        List.of(
            i ->
                engine
                    .orders()
                    .grantRefund(
                        order,
                        NewRefund.empty().item(ReturnedItem.toStock(mug, 1).neverShipped()),
                        newKey())
                    .orElseThrow(),
            i -> engine.orders().ship(order, NewShipment.of(mug, 1), "parcel " + i).orElseThrow(),
            i -> record(PaymentEvent.refunded("c", "re_" + i, Money.of(100))));
    var running = new CountDownLatch(writers.size());

    ConcurrentCallers.run(
        2 * writers.size(),
        caller -> {
          if (caller < writers.size()) {
            try {
              IntStream.range(0, UNITS / 2).forEach(writers.get(caller));
            } finally {
              running.countDown();
            }
          }
          do {
            assertAgrees(details());
          } while (running.getCount() > 0);
          return caller;
        });

    assertThat(details().creditNotes()).hasSize(UNITS / 2);
  }

  private static void assertAgrees(OrderDetails details) {
    Order order = details.order();
    assertThat(
            details.creditNotes().stream().map(CreditNote::amount).reduce(Money.ZERO, Money::plus))
        .isEqualTo(
            order.status() == OrderStatus.CANCELLED
                ? order.paymentAmount()
                : order.refundedAmount());
    for (CreditNote note : details.creditNotes()) {
      assertThat(note.lines().stream().map(CreditNoteLine::amount).reduce(Money.ZERO, Money::plus))
          .isEqualTo(note.amount())
          .isEqualTo(note.tax().gross());
    }
    assertThat(details.shipments()).hasSize((int) order.items().get(0).shipped());
  }

  @Test
  void lineTellsHowManyUnitsRemain() {
    order = placeTaxed(option(1_070, 5));
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
    assertThat(details().lines())
        .map(OrderLine::quantity, OrderLine::remainingQuantity)
        .containsExactly(tuple(12L, 11L), tuple(1L, 1L));

    cancel();
    assertThat(details().lines()).map(OrderLine::remainingQuantity).containsOnly(0L);
  }

  @Test
  void refundedAmountIncludesTheCancellationOfAPaidOrder() {
    OrderId unpaid = place(0);
    received("c", 1_000);
    refund(100);
    assertThat(current().refundedAmount()).isEqualTo(Money.of(100));

    assertThat(cancel().refundedAmount()).isEqualTo(Money.of(1_000));
    assertThat(current().refundedAmount()).isEqualTo(Money.of(1_000));
    assertThat(engine.orders().cancel(unpaid).orElseThrow().refundedAmount()).isEqualTo(Money.ZERO);
  }
}
