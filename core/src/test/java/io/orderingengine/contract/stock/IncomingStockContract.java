package io.orderingengine.contract.stock;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.NotOnHand;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockOutOfRange;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests pre-orders. Each test starts with an empty shelf, and 10 incoming records. */
@Tag("storage")
abstract class IncomingStockContract extends StoreContract {
  private UserId ada;
  private ProductOptionId lp;
  private int keys;

  @BeforeEach
  void announceRecords() {
    ada = user(100_000);
    lp = option(10, 0);
    announce(10);
  }

  private String key() {
    return "key-" + ++keys;
  }

  private void announce(long units) {
    engine.catalog().adjustIncoming(lp, units, key()).orElseThrow();
  }

  private void book(long units) {
    engine.catalog().adjustStock(lp, units).orElseThrow();
  }

  private StockLevel count(long units) {
    return engine.catalog().setStockOnHand(lp, units).orElseThrow();
  }

  private OrderId buy(long units) {
    return buy(cart(ada, lp, units));
  }

  private OrderId buy(Checkout cart) {
    clock.advance(Duration.ofSeconds(1));
    return engine.orders().checkout(cart).orElseThrow().id();
  }

  private Set<OrderId> waiting(OrderId... orders) {
    return engine.orders().waitingForStock(List.of(orders));
  }

  private void assertLevel(long onHand, long incoming, long available, long shortage) {
    StockLevel level = engine.catalog().stockLevel(lp).orElseThrow();
    assertThat(List.of(level.onHand(), level.incoming(), level.available(), level.shortage()))
        .as("on hand, incoming, available and shortage")
        .containsExactly(onHand, incoming, available, shortage);
    assertThat(engine.catalog().incoming(List.of(lp)))
        .isEqualTo(incoming == 0 ? Map.of() : Map.of(lp, incoming));
    assertThat(history().stream().mapToLong(StockEntry::units).sum()).isEqualTo(available);
  }

  private List<StockEntry> history() {
    return engine.catalog().stockHistory(lp, PageRequest.oldestFirst(1_000)).items();
  }

  /** Returns an engine whose next commit is overtaken by another call. */
  private OrderingEngine overtakenBy(Runnable other) {
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(other);
    return engine(interleaving, clock);
  }

  @Test
  void incomingUnitsSellOnceAndReleaseTheOldestOrders() {
    OrderId first = buy(4);
    OrderId second = buy(6);
    assertRejected(() -> engine.orders().checkout(cart(ada, lp, 1)), new OutOfStock(lp, 1, 0));
    assertThat(count(0).shortage()).isZero();
    assertThat(waiting(first, second)).containsOnly(first, second);

    book(5);
    assertLevel(5, 5, 0, 0);
    assertThat(waiting(first, second)).containsOnly(second);
    assertThat(engine.orders().waitingUnits(second)).isEqualTo(Map.of(lp, 5L));

    assertThat(count(12)).isEqualTo(new StockLevel(lp, 12, 10, 2, 0));
    assertLevel(12, 0, 2, 0);
    assertThat(waiting(first, second)).isEmpty();
  }

  @Test
  void onlyTheLinesThatTheShelfCannotFillWait() {
    ProductOptionId shirt = option(20, 1);
    ProductOptionId single = option(5, 0);
    engine.catalog().adjustIncoming(single, 2, key()).orElseThrow();
    OrderId mixed = buy(cart(ada, lp, 2).item(shirt, 1).item(single, 1));
    OrderId later = buy(cart(ada, single, 1));
    engine.catalog().adjustStock(single, 1).orElseThrow();
    engine.catalog().setStockOnHand(shirt, 0).orElseThrow();

    assertThat(engine.orders().waitingUnits(mixed)).isEqualTo(Map.of(lp, 2L, shirt, 1L));
    engine.orders().ship(mixed, NewShipment.of(single, 1), key()).orElseThrow();
    assertThat(waiting(mixed, later, OrderId.of(999_999))).containsOnly(mixed, later);
    assertThat(engine.orders().waitingUnits(OrderId.of(999_999))).isEmpty();
  }

  @Test
  void unitsThatHaveNotArrivedCannotBeRemoved() {
    Catalog catalog = engine.catalog();
    buy(4);
    assertRejected(() -> catalog.compareAndSetStock(lp, 6, 0), new NotOnHand(lp, 6, 0));
    assertThat(new NotOnHand(lp, 6, 0).message()).contains("setStockLevel");

    book(3);
    assertRejected(() -> catalog.compareAndSetStock(lp, 6, 2), new NotOnHand(lp, 4, 3));
    catalog.compareAndSetStock(lp, 6, 3).orElseThrow();
    assertLevel(0, 7, 3, 0);

    catalog.setStockLevel(lp, 0, 4, null).orElseThrow();
    assertLevel(0, 4, 0, 0);
  }

  @Test
  void unitsMayBreakBeforeTheirDeliveryIsBooked() {
    book(-2);
    book(10);

    assertLevel(8, 0, 8, 0);
  }

  @Test
  void reservedUnitsCountAsOnHand() {
    book(1);
    buy(2);

    engine.catalog().compareAndSetStock(lp, 8, 7).orElseThrow();

    assertLevel(0, 9, 7, 0);
  }

  @Test
  void unpaidOrderHoldsItsPlaceUntilItExpires() {
    book(1);
    OrderId unpaid = engine.orders().place(cart(ada, lp, 1)).orElseThrow().id();
    OrderId paid = buy(1);
    assertThat(waiting(unpaid, paid)).containsOnly(paid);
    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isEqualTo(1);
    assertThat(waiting(unpaid, paid)).isEmpty();
  }

  @Test
  void replacementOfAnExchangeQueuesBehindEarlierOrders() {
    ProductOptionId cd = option(10, 1);
    OrderId exchanged = buy(cart(ada, cd, 1));
    OrderId ordered = buy(1);
    clock.advance(Duration.ofSeconds(1));
    engine.orders().exchange(exchanged, ReturnedItem.toStock(cd, 1), lp, key()).orElseThrow();
    book(1);
    assertThat(waiting(exchanged, ordered)).containsOnly(exchanged);
  }

  @Test
  void oldOrderIsJudgedPastManyNewerOnes() {
    announce(30);
    List<OrderId> orders = Stream.generate(() -> buy(1)).limit(40).toList();
    orders.subList(20, 30).forEach(id -> engine.orders().cancel(id).orElseThrow());
    book(2);
    assertThat(engine.orders().waitingForStock(orders.subList(0, 3))).containsOnly(orders.get(2));
    assertThat(engine.orders().waitingForStock(orders)).hasSize(28);
  }

  @Test
  void withdrawingSoldUnitsIsAShortageUntilOthersAreAnnounced() {
    OrderId first = buy(3);
    OrderId second = buy(2);
    book(3);
    announce(-99);
    assertLevel(3, 0, 0, 2);
    assertThat(waiting(first, second)).containsOnly(second);
    assertThat(engine.reports().openWork().shortages()).isEqualTo(1);
    assertThat(engine.audit().drifts()).isEmpty();

    announce(3);
    assertLevel(3, 3, 1, 0);
  }

  @Test
  void discardingWaitingUnitsLeavesTheShelfAlone() {
    OrderId first = buy(2);
    OrderId second = buy(3);
    engine.orders().withoutRestocking().cancel(first).orElseThrow();
    assertLevel(0, 8, 5, 0);
    book(3);
    assertThat(waiting(second)).isEmpty();

    OrderId third = buy(2);
    engine
        .orders()
        .grantRefund(third, NewRefund.empty().item(ReturnedItem.discarded(lp, 1)), newKey())
        .orElseThrow();
    assertLevel(3, 4, 3, 0);
    engine
        .orders()
        .grantRefund(second, NewRefund.empty().item(ReturnedItem.discarded(lp, 2)), newKey())
        .orElseThrow();
    assertLevel(1, 4, 3, 0);
    assertThat(waiting(second, third)).containsOnly(third);
  }

  @Test
  void lateCountAllowsForArrivalsAndDiscardedWaitingUnits() {
    book(2);
    buy(2);
    OrderId waiting = buy(3);
    Instant counted = clock.instant();
    clock.advance(Duration.ofSeconds(1));
    engine.orders().withoutRestocking().cancel(waiting).orElseThrow();
    book(1);
    engine.catalog().setStockOnHand(lp, 2, counted).orElseThrow();
    assertLevel(3, 4, 5, 0);
  }

  @Test
  void historyAndEventsNameEachChange() {
    TestMaintenance.deliverEvents(engine, Delivery.to(event -> {}));
    clock.advance(Duration.ofSeconds(1));
    engine.catalog().withReason("order 17").adjustIncoming(lp, 2, key()).orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    engine.catalog().withReason("pallet").adjustStock(lp, 12).orElseThrow();

    assertThat(history())
        .extracting(StockEntry::units, StockEntry::reason)
        .contains(tuple(10L, "incoming"))
        .endsWith(tuple(2L, "order 17"), tuple(-12L, "incoming"), tuple(12L, "pallet"));
    assertThat(store.queries().chunk(Table.EVENTS, 0, 10))
        .extracting(EventRow::type, EventRow::amount)
        .containsOnly(tuple(EventType.STOCK_ADJUSTED, 2L), tuple(EventType.STOCK_ADJUSTED, 0L));
  }

  @Test
  void announcementIsIdempotentAndBounded() {
    Catalog catalog = engine.catalog();
    assertThat(catalog.adjustIncoming(lp, 10, "key-1").wasReplayed()).isTrue();
    assertRejected(() -> catalog.adjustIncoming(lp, 9, "key-1"), new KeyReused("key-1"));
    buy(10);
    long most = NewProductOption.MAX_STOCK;
    assertRejected(() -> catalog.adjustIncoming(lp, most, "a"), new StockOutOfRange(lp, 0, most));
    var unknown = ProductOptionId.of(999_999);
    assertRejected(
        () -> catalog.adjustIncoming(unknown, 1, "b"), new ProductOptionNotFound(unknown));
    assertBadArgument(() -> catalog.adjustIncoming(lp, 0, "c").orElseThrow(), "units", "not be 0");
    assertLevel(0, 10, 0, 0);
  }

  @Test
  void arrivalThatTheFirstAnnouncementOvertakesReplacesIt() {
    for (boolean wasCounted : List.of(false, true)) {
      lp = option(10, 0);
      if (wasCounted) {
        count(1);
        count(0);
      }
      overtakenBy(() -> announce(5)).catalog().adjustStock(lp, 5).orElseThrow();
      assertLevel(5, 0, 5, 0);
    }
  }

  @Test
  void countsArrivalsAndSalesMayOvertakeEachOther() {
    overtakenBy(() -> count(4)).catalog().setStockOnHand(lp, 4).orElseThrow();
    assertLevel(4, 6, 10, 0);
    overtakenBy(() -> book(4)).catalog().adjustStock(lp, 4).orElseThrow();
    assertLevel(12, 0, 12, 0);
    overtakenBy(() -> announce(5)).catalog().setStockOnHand(lp, 14).orElseThrow();
    assertLevel(14, 3, 17, 0);
    overtakenBy(() -> buy(16)).catalog().adjustIncoming(lp, -3, key()).orElseThrow();
    assertLevel(14, 0, 0, 2);
  }

  @Test
  void unitsThatAreReleasedDuringAWithdrawalDoNotGoOnSale() {
    buy(6);
    OrderId cancelled = buy(4);
    overtakenBy(() -> engine.orders().cancel(cancelled).orElseThrow())
        .catalog()
        .adjustIncoming(lp, -10, key())
        .orElseThrow();
    assertLevel(0, 0, 0, 6);
  }

  @Test
  void stockLevelIsReadAtOneMomentDuringAnAnnouncement() {
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextQuery("findByKeys", () -> announce(5));
    StockLevel level = engine(interleaving, clock).catalog().stockLevel(lp).orElseThrow();
    assertThat(level).isEqualTo(new StockLevel(lp, 0, 0, 15, 0));
  }

  @Test
  void releasedUnitsAreNotSoldBeforeAWithdrawalsSecondCommit() {
    buy(6);
    OrderId cancelled = buy(4);
    var interleaving = new InterleavingStore(store);
    List<Outcome<Order>> sales = new ArrayList<>();
    interleaving.beforeNextCommit(
        () -> {
          engine.orders().cancel(cancelled).orElseThrow();
          interleaving.beforeNextCommit(
              () -> sales.add(engine.orders().checkout(cart(ada, lp, 1))));
        });

    engine(interleaving, clock).catalog().adjustIncoming(lp, -10, key()).orElseThrow();

    assertThat(sales).containsExactly(Outcome.rejected(new OutOfStock(lp, 1, 0)));
  }

  @Test
  void discardThatAnArrivalOvertakesStillLeavesTheShelfAlone() {
    OrderId first = buy(3);
    buy(1);
    overtakenBy(() -> book(3)).orders().withoutRestocking().cancel(first).orElseThrow();
    assertLevel(3, 4, 6, 0);
  }

  @Test
  void discardThatACountOvertakesTakesTheCountedUnits() {
    OrderId first = buy(3);
    buy(1);
    overtakenBy(() -> count(3)).orders().withoutRestocking().cancel(first).orElseThrow();
    assertLevel(0, 7, 6, 0);
  }
}
