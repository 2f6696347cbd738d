package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotExchangeable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests exchanges at the same value. The order has one M for 1,000, with a coupon of 200. */
abstract class ExchangesContract extends AbstractInvoiceContract {
  private ProductOptionId medium;
  private ProductOptionId large;
  private int keys;

  @BeforeEach
  void acceptOrder() {
    medium = option(1_000, 5);
    large = option(1_500, 5);
    accept(cart(ada, medium, 1).coupon(issued(ada, 200)));
  }

  private Outcome<Order> tryExchange(ProductOptionId from, ProductOptionId to, long units) {
    return engine.orders().exchange(order, ReturnedItem.toStock(from, units), to, "key " + keys++);
  }

  private Order exchange(ProductOptionId from, ProductOptionId to) {
    return tryExchange(from, to, 1).orElseThrow();
  }

  private void ship() {
    engine.orders().ship(order, NewShipment.ofRest(), "parcel " + keys++).orElseThrow();
  }

  private long giveBack(ProductOptionId option) {
    return giveBack(ReturnedItem.toStock(option, 1));
  }

  private long giveBack(ReturnedItem item) {
    return engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(item), newKey())
        .orElseThrow()
        .amount()
        .amount();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void replacementAwaitsShipmentAndNoMoneyMoves(boolean isPaid, boolean isShipped) {
    received("c", isPaid ? 800 : 0);
    if (isShipped) {
      ship();
    }
    Order before = current();
    Totals totals = totals();
    Order after = exchange(medium, large);

    assertThat(after)
        .isEqualTo(current())
        .usingRecursiveComparison()
        .ignoringFields("version", "items", "shippedAt", "state")
        .isEqualTo(before);
    assertThat(after.items())
        .map(item -> item.toShip() + " " + item.refundedAmount())
        .containsExactly("0 0", "1 0");
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).containsExactly(order);
    assertThat(ids(engine.orders().page(OrderQuery.all().withOption(large), PAGE)))
        .containsExactly(order);
    assertThat(engine.catalog().stockLevel(medium)).contains(new StockLevel(medium, 5, 0, 5, 0));
    assertThat(engine.catalog().stockLevel(large)).contains(new StockLevel(large, 5, 1, 4, 0));
    assertThat(totals()).isEqualTo(totals);
    assertThat(events()).endsWith(EventType.ORDER_EXCHANGED);
    assertThat(history()).endsWith(OrderHistoryType.EXCHANGED);
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, 0, 0, 0));

    ship();
    received("c", 800);
    assertThat(engine.orders().details(order).orElseThrow().shipments()).hasSize(isShipped ? 2 : 1);
    assertThat(giveBack(large)).isEqualTo(800);
    assertThat(pendingRefunds()).containsExactly("c 800");
    assertThat(current().state()).isEqualTo(OrderState.REFUNDED);
  }

  @Test
  void valuePassesAlongAChain() {
    received("c", 800);
    ship();
    exchange(medium, large);
    ship();
    exchange(large, medium);
    ship();
    assertThat(engine.orders().details(order).orElseThrow().exchanges())
        .extracting(Exchange::value)
        .containsExactly(Money.of(800), Money.of(800));
    assertThat(engine.orders().history(order).get(0).units()).isOne();
    assertThat(giveBack(medium)).isEqualTo(800);
    assertThat(List.of(stock(medium), stock(large))).containsOnly(5L);
  }

  @Test
  void replacementComesBackBeforeAnOrderedItemOfItsOption() {
    order =
        engine
            .orders()
            .checkout(cart(ada, large, 1).item(medium, 1).coupon(issued(ada, 500)))
            .orElseThrow()
            .id();
    exchange(medium, large);
    ship();
    assertThat(giveBack(large)).isEqualTo(800);
    assertThat(giveBack(large)).isEqualTo(1_200);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void goodwillAndReturnFeesCountAsWithoutTheExchange(boolean isGoodwillFirst) {
    received("c", 800);
    if (isGoodwillFirst) {
      refund(300);
    }
    exchange(medium, large);
    if (!isGoodwillFirst) {
      refund(300);
    }
    assertThat(giveBack(ReturnedItem.toStock(large, 1).keep(Money.of(50)))).isEqualTo(450);
    assertThat(current().refundableAmount()).isEqualTo(Money.of(50));
  }

  @Test
  void cancellationRestocksOnlyWhatWasNotDiscarded() {
    received("c", 800);
    ReturnedItem torn = ReturnedItem.discarded(medium, 1);
    Order first = engine.orders().exchange(order, torn, large, "k").orElseThrow();
    assertThat(engine.orders().exchange(order, torn, large, "k").orElseThrow()).isEqualTo(first);
    assertRejected(() -> engine.orders().exchange(order, torn, mug, "k"), new KeyReused("k"));
    cancel();
    assertThat(List.of(stock(medium), stock(large))).containsExactly(4L, 5L);
    assertThat(pendingRefunds()).containsExactly("c 800");
  }

  @Test
  void rejectedExchangeChangesNothing() {
    ProductOptionId soldOut = option(1_000, 0);
    ship();
    assertRejected(() -> tryExchange(medium, soldOut, 1), new OutOfStock(soldOut, 1, 0));
    assertRejected(() -> tryExchange(medium, large, 2), new TooManyReturned(order, medium, 2, 1));
    received("c", 800);
    reversed("dp", 100);
    assertRejected(
        () -> tryExchange(medium, large, 1),
        new NotExchangeable(order, OrderState.PAYMENT_REVERSED));
    refund(800);
    assertRejected(
        () -> tryExchange(medium, large, 1), new NotExchangeable(order, OrderState.REFUNDED));
    order = place(0);
    assertRejected(
        () -> tryExchange(mug, large, 1), new NotExchangeable(order, OrderState.AWAITING_PAYMENT));
  }

  @Test
  void purchaseLimitsFollowTheUnits() {
    engine.catalog().limitPerCustomer(List.of(mug, large), 1).orElseThrow();
    exchange(medium, large);
    exchange(large, mug);
    OrderId first = order;
    accept(cart(ada, medium, 1));
    assertRejected(() -> tryExchange(medium, large, 1), new CustomerLimitReached(large, 1, 0));
    engine.orders().cancel(first).orElseThrow();
    exchange(medium, large);
  }

  @Test
  void bestSellersFollowTheUnits() {
    cancel();
    clock.advance(Duration.ofHours(2));
    Instant ordered = clock.instant();
    accept(cart(ada, medium, 3));
    clock.advance(Duration.ofHours(2));
    Instant exchanged = clock.instant();

    exchange(medium, large);
    assertThat(soldSince(ordered)).containsExactly(medium + " 2", large + " 1");

    cancel();
    assertThat(soldSince(ordered)).isEmpty();
    assertThat(soldSince(exchanged)).isEmpty();
  }

  private List<String> soldSince(Instant time) {
    reopen();
    Duration window = Duration.between(time, clock.instant()).plusHours(1);
    return engine.catalog().bestSellers(window, 9).stream()
        .map(best -> best.product().onlyOption().id() + " " + best.units())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lateCountsAllowForTheExchangeAndItsShipments(boolean isCountedAfterShipment) {
    clock.advance(Duration.ofMinutes(2));
    ship();
    clock.advance(Duration.ofMinutes(2));
    exchange(medium, large);
    clock.advance(Duration.ofMinutes(2));
    ship();
    Instant counted = START.plus(Duration.ofMinutes(isCountedAfterShipment ? 3 : 1));

    assertThat(
            engine
                .catalog()
                .setStockOnHand(medium, isCountedAfterShipment ? 3 : 4, counted)
                .orElseThrow())
        .isEqualTo(new StockLevel(medium, 4, 0, 4, 0));
    assertThat(engine.catalog().setStockOnHand(large, 4, counted).orElseThrow())
        .isEqualTo(new StockLevel(large, 3, 0, 3, 0));
  }

  @Test
  void exchangedOrderAppearsInOpenWork() {
    received("c", 800);
    ship();
    exchange(medium, large);

    reversed("dp", 100);
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 1, 0, 0, 0, 0, 0));
    reinstated("dp", 100);
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).containsExactly(order);
    refund(800);
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).isEmpty();
    assertThat(ids(engine.reports().refundedUnshippedOrders(PAGE))).containsExactly(order);
    giveBack(large);
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void goodwillThatVersion8PaidOutOfTheKeptAmountLowersTheLaterRefund() {
    engine.orders().pay(order).orElseThrow();
    exchange(medium, large);
    refund(300);
    OrderRow row = store.queries().order(order.value()).order();
    Object[] values =
        Table.ORDERS.columns().stream()
            .map(column -> column.name().equals("other_refunds") ? null : column.get(row))
            .toArray();
    store.commit(Changes.builder().update(Table.ORDERS, row, Table.ORDERS.row(values)).build());
    assertThat(store.queries().order(order.value()).order().otherRefunds()).isNull();
    assertThat(giveBack(large)).isEqualTo(500);
  }

  @Test
  void eventCountsOnlyTheUnitsOfItsExchange() {
    accept(cart(ada, medium, 3));
    exchange(medium, large);
    tryExchange(medium, large, 2).orElseThrow();
    assertThat(StoreInvariants.rows(store.queries(), Table.EVENTS))
        .filteredOn(event -> event.type() == EventType.ORDER_EXCHANGED)
        .extracting(EventRow::amount)
        .containsExactly(1L, 2L);
  }

  @Test
  void returnFeeIsAtMostTheValueOfItsOwnUnits() {
    order = engine.orders().checkout(cart(ada, large, 1).item(medium, 1)).orElseThrow().id();
    exchange(medium, large);
    ReturnedItem one = ReturnedItem.toStock(large, 1);
    var both = List.of(one.keep(Money.of(9_999)), one);
    assertThat(
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(both), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(1_500));
  }
}
