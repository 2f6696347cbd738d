package io.orderingengine.contract.stock;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ConflictingCount;
import io.orderingengine.catalog.CountTooOld;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests shortages, counts with both figures, and the orders that are ready to ship. */
@Tag("storage")
abstract class MissingUnitsContract extends StoreContract {
  private UserId ada;
  private ProductOptionId lp;
  private int keys;

  @BeforeEach
  void addEmptyOption() {
    ada = user(1_000_000);
    lp = option(28, 0);
  }

  private StockLevel set(long onHand, long incoming) {
    return set(engine, onHand, incoming, null);
  }

  private StockLevel set(OrderingEngine on, long onHand, long incoming, Instant time) {
    return on.catalog().setStockLevel(lp, onHand, incoming, time).orElseThrow();
  }

  private void book(long units) {
    tick();
    engine.catalog().adjustStock(lp, units).orElseThrow();
  }

  private Instant tick() {
    clock.advance(Duration.ofSeconds(1));
    return clock.instant();
  }

  private OrderId buy(long units) {
    return buy(cart(ada, lp, units));
  }

  private OrderId buy(Checkout cart) {
    tick();
    return engine.orders().checkout(cart).orElseThrow().id();
  }

  private Map<OrderId, Long> missing() {
    return engine.orders().missingUnits(lp);
  }

  private void refund(OrderId order, long units) {
    engine
        .orders()
        .grantRefund(
            order, NewRefund.empty().item(ReturnedItem.toStock(lp, units)), "key-" + ++keys)
        .orElseThrow();
  }

  private List<OrderId> ready(OrderQuery query, PageRequest first) {
    return Page.stream(first, page -> engine.orders().readyToShip(query, page))
        .map(Order::id)
        .toList();
  }

  private void assertLevel(long onHand, long incoming, long available, long shortage) {
    StockLevel level = engine.catalog().stockLevel(lp).orElseThrow();
    assertThat(List.of(level.onHand(), level.incoming(), level.available(), level.shortage()))
        .as("on hand, incoming, available and shortage")
        .containsExactly(onHand, incoming, available, shortage);
  }

  private OrderingEngine overtakenBy(Runnable other) {
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(other);
    return engine(interleaving, clock);
  }

  @Test
  void shortageFallsOnTheNewestUnitsWhoseRefundLeavesTheShelfAlone() {
    book(9);
    OrderId oldest = buy(3);
    OrderId middle = buy(2);
    engine.orders().ship(buy(1)).orElseThrow();
    engine.orders().cancel(buy(1)).orElseThrow();
    OrderId newest = buy(2);
    assertThat(missing()).isEmpty();
    tick();
    engine.catalog().setStockOnHand(lp, 4).orElseThrow();

    assertThat(missing()).containsExactly(Map.entry(newest, 2L), Map.entry(middle, 1L));
    refund(middle, 1);
    assertThat(missing()).isEqualTo(Map.of(newest, 2L));
    refund(newest, 2);

    assertThat(missing()).isEmpty();
    assertLevel(4, 0, 0, 0);
    assertThat(ready(OrderQuery.all(), PageRequest.oldestFirst(9))).containsExactly(oldest, middle);
    assertThat(engine.orders().missingUnits(ProductOptionId.of(999_999))).isEmpty();
  }

  @Test
  void shortageMakesOrdersWaitInAShopWithoutIncomingUnits() {
    ProductOptionId mug = option(5, 9);
    book(5);
    List<OrderId> five = Stream.generate(() -> buy(1)).limit(5).toList();
    OrderId other = buy(cart(ada, mug, 1));

    engine.catalog().setStockOnHand(lp, 4).orElseThrow();

    assertThat(engine.orders().waitingForStock(five)).containsOnly(five.get(4));
    assertThat(engine.orders().waitingUnits(five.get(4))).isEqualTo(Map.of(lp, 1L));
    for (int size : List.of(1, 2, 100)) {
      assertThat(ready(OrderQuery.all(), PageRequest.oldestFirst(size)))
          .containsExactly(five.get(0), five.get(1), five.get(2), five.get(3), other);
      assertThat(ready(OrderQuery.all(), PageRequest.newestFirst(size)))
          .containsExactly(other, five.get(3), five.get(2), five.get(1), five.get(0));
    }
    book(1);
    assertThat(ready(OrderQuery.all(), PageRequest.oldestFirst(2))).hasSize(6);
  }

  /** An import stores a negative stock as a shortage without a count version. */
  @Test
  void storedShortageMakesOrdersWait() {
    book(2);
    OrderId first = buy(1);
    OrderId second = buy(1);
    ProductOptionRow row = store.queries().find(Table.PRODUCT_OPTIONS, lp.value());
    store.commit(Changes.builder().update(Table.PRODUCT_OPTIONS, row, row.withShortage(1)).build());

    assertThat(ready(OrderQuery.all(), PageRequest.newestFirst(1))).containsExactly(first);
    assertThat(engine.orders().waitingForStock(List.of(first, second))).containsOnly(second);

    store.commit(Changes.builder().update(Table.PRODUCT_OPTIONS, row.withShortage(1), row).build());
  }

  @Test
  void correctionWithTheSameTimeIsRejectedUntilItHasALaterOne() {
    Catalog catalog = engine.catalog();
    Instant written = tick();
    tick();
    set(engine, 10, 6, written);
    var conflict = new ConflictingCount(lp, written);

    assertRejected(() -> catalog.setStockLevel(lp, 4, 6, written), conflict);
    assertRejected(() -> catalog.setStockLevel(lp, 10, 7, written), conflict);
    assertRejected(() -> catalog.setStockOnHand(lp, 4, written), conflict);

    set(engine, 4, 6, written.plusMillis(1));
    assertLevel(4, 6, 10, 0);
  }

  @Test
  void fileThatContradictsACountWithoutATimeIsRejected() {
    Catalog catalog = engine.catalog();
    Instant now = tick();
    set(10, 6);

    assertRejected(() -> catalog.setStockOnHand(lp, 4, now), new ConflictingCount(lp, now));
    assertRejected(() -> catalog.setStockLevel(lp, 10, 5, now), new ConflictingCount(lp, now));
    assertThat(catalog.setStockLevel(lp, 10, 6, now).wasReplayed()).isTrue();
  }

  @Test
  void onlyOneOfTwoFilesWithTheSameTimeTakesEffect() {
    Catalog catalog = engine.catalog();
    Instant written = tick();

    Outcome<StockLevel> slow =
        overtakenBy(() -> catalog.setStockOnHand(lp, 10, written).orElseThrow())
            .catalog()
            .setStockOnHand(lp, 4, written);

    assertThat(slow.rejection()).contains(new ConflictingCount(lp, written));
    assertLevel(10, 0, 10, 0);
  }

  @Test
  void ignoredFileIsAReplayWhateverHasHappenedSince() {
    Catalog catalog = engine.catalog();
    assertThat(catalog.setStockOnHand(option(1, 1), 9, START.minusSeconds(1)).wasReplayed())
        .as("older than the opening stock")
        .isTrue();
    Instant earlier = tick();
    assertThat(catalog.setStockLevel(lp, 1, 1, earlier).wasReplayed()).isFalse();
    Instant ahead = tick().plusSeconds(60);
    assertThat(catalog.setStockLevel(lp, 4, 6, ahead).wasReplayed()).isFalse();
    engine.orders().ship(buy(3)).orElseThrow();
    catalog.adjustIncoming(lp, -2, "fewer").orElseThrow();

    assertThat(catalog.setStockLevel(lp, 4, 6, ahead).wasReplayed()).as("repeated").isTrue();
    assertThat(catalog.setStockLevel(lp, 9, 9, earlier).wasReplayed()).as("older").isTrue();
    clock.advance(Duration.ofDays(8));
    assertThat(catalog.setStockLevel(lp, 4, 6, ahead).wasReplayed()).as("much later").isTrue();
    assertLevel(1, 4, 5, 0);
  }

  @Test
  void feedKeepsOnlyTheKeyOfItsLastFile() {
    for (int file = 1; file <= 3; file++) {
      set(engine, file, file, tick());
    }

    assertThat(store.queries().keys(Instant.EPOCH, tick(), 99))
        .filteredOn(key -> key.command().equals("count-stock"))
        .hasSize(1);
  }

  @Test
  void lateUnitsAreMissingOnlyOnceTheyAreWithdrawn() {
    set(0, 4);
    buy(2);
    OrderId second = buy(2);
    book(3);
    assertThat(missing()).isEmpty();

    set(3, 0);

    assertThat(missing()).isEqualTo(Map.of(second, 1L));
  }

  @Test
  void refundOfAWithdrawnPressingReadsNoOtherOrders() {
    set(0, 9);
    OrderId first = buy(2);
    buy(2);
    set(0, 0);
    var watched = new InterleavingStore(store);
    watched.beforeNextQuery(
        "waitingUnits",
        () -> {
          throw new AssertionError("the refund has read the queue");
        });
    Orders orders = engine(watched, clock).orders();

    orders
        .grantRefund(first, NewRefund.empty().item(ReturnedItem.discarded(lp, 1)), newKey())
        .orElseThrow();
    orders
        .grantRefund(first, NewRefund.empty().item(ReturnedItem.toStock(lp, 1)), newKey())
        .orElseThrow();

    assertLevel(0, 0, 0, 2);
  }

  @Test
  void cancellingAnOlderUnpaidOrderSavesAPaidOne() {
    book(2);
    OrderId unpaid = engine.orders().place(cart(ada, lp, 1)).orElseThrow().id();
    OrderId paid = buy(1);
    set(1, 0);
    assertThat(missing()).isEqualTo(Map.of(paid, 1L));

    engine.orders().cancel(unpaid).orElseThrow();

    assertThat(missing()).isEmpty();
  }

  @Test
  void shortageBeyondTheReservedUnitsNamesOnlyThose() {
    book(3);
    OrderId shipped = buy(2);
    OrderId left = buy(1);
    set(0, 0);
    engine.orders().ship(shipped).orElseThrow();

    assertThat(missing()).isEqualTo(Map.of(left, 1L));
  }

  @Test
  void itemsOfOneMomentQueueByTheirIds() {
    set(0, 6);
    List<OrderId> orders =
        Stream.generate(() -> engine.orders().checkout(cart(ada, lp, 1)).orElseThrow())
            .limit(6)
            .sorted(Comparator.comparing(order -> order.items().get(0).id()))
            .map(Order::id)
            .toList();
    set(2, 2);

    assertThat(engine.orders().waitingForStock(orders))
        .containsExactlyInAnyOrderElementsOf(orders.subList(2, 6));
    assertThat(missing()).containsOnlyKeys(orders.subList(4, 6));
    assertThat(ready(OrderQuery.all(), PageRequest.newestFirst(1)))
        .containsExactlyInAnyOrderElementsOf(orders.subList(0, 2));
  }

  @Test
  void olderOrRepeatedFileChangesNeitherFigure() {
    Instant yesterday = tick();
    set(engine, 0, 10, yesterday);
    buy(6);
    Instant today = tick();
    assertThat(set(engine, 4, 6, today)).isEqualTo(new StockLevel(lp, 4, 6, 4, 0));

    set(engine, 0, 10, yesterday);
    assertLevel(4, 6, 4, 0);
    engine.catalog().adjustIncoming(lp, -6, "cancelled").orElseThrow();
    set(engine, 4, 6, today);
    assertLevel(4, 0, 0, 2);
  }

  @Test
  void lateFileAllowsForDeliveriesButNotForLossesAndReturns() {
    book(4);
    OrderId returned = buy(1);
    engine.orders().ship(returned).orElseThrow();
    Instant written = tick();
    book(5);
    book(-2);
    refund(returned, 1);

    set(engine, 3, 6, written);

    assertLevel(7, 1, 8, 0);
    written = tick();
    book(9);
    set(engine, 7, 1, written);
    assertLevel(16, 0, 16, 0);
  }

  @Test
  void bothFiguresCorrectAMistypedArrival() {
    set(0, 500);
    buy(100);
    book(500);

    set(50, 450);

    assertLevel(50, 450, 400, 0);
    assertThat(engine.catalog().stockHistory(lp, PageRequest.oldestFirst(99)).items())
        .extracting(StockEntry::reason)
        .doesNotContain("shortage");
  }

  @Test
  void twoCallersAnnounceOnce() {
    set(overtakenBy(() -> set(0, 500)), 0, 500, null);
    assertLevel(0, 500, 500, 0);
    set(overtakenBy(() -> set(0, 600)), 0, 600, null);
    assertLevel(0, 600, 600, 0);
  }

  @Test
  void deliveryThatOvertakesItsAnnouncementIsNeverOnSaleTwice() {
    for (int commit = 1; commit <= 3; commit++) {
      lp = option(28, 0);
      if (commit == 3) {
        set(0, 1);
        set(0, 0);
      }
      var interleaving = new InterleavingStore(store);
      Runnable delivery = () -> book(6);
      interleaving.beforeNextCommit(
          commit == 2 ? () -> interleaving.beforeNextCommit(delivery) : delivery);

      set(engine(interleaving, clock), 4, 6, tick());

      assertLevel(10, 0, 10, 0);
      assertThat(engine.catalog().stockHistory(lp, PageRequest.newestFirst(2)).items())
          .as("the file announced nothing")
          .extracting(StockEntry::units)
          .containsExactly(4L, 6L);
    }
  }

  @Test
  void badFiguresChangeNothing() {
    Catalog catalog = engine.catalog();
    long most = NewProductOption.MAX_STOCK;
    assertBadArgument(() -> set(-1, 0), "onHand", "-1");
    assertBadArgument(() -> set(0, -1), "incoming", "-1");
    assertBadArgument(() -> set(1, most), "onHand + incoming", "" + most);
    assertBadArgument(
        () -> set(engine, 1, 1, clock.instant().plusSeconds(301)), "countedAt", "future");
    var unknown = ProductOptionId.of(999_999);
    assertRejected(
        () -> catalog.setStockLevel(unknown, 1, 1, null), new ProductOptionNotFound(unknown));
    Instant old = tick();
    clock.advance(Duration.ofDays(8));
    assertRejected(() -> catalog.setStockLevel(lp, 1, 1, old), new CountTooOld(lp, old));
  }

  @Test
  void readyOrdersAreFoundBehindWaitingOnesWithEveryFilter() {
    ProductOptionId mug = option(5, 99);
    UserId bob = user(1_000);
    set(1, 30);
    OrderId filled = buy(cart(ada, lp, 1).item(mug, 1));
    Stream.generate(() -> buy(cart(ada, lp, 1).item(mug, 1))).limit(12).forEach(waiting -> {});
    OrderId plain = buy(cart(bob, mug, 1));
    OrderId dropped = buy(cart(ada, lp, 1).item(mug, 1));
    refund(dropped, 1);
    tick();
    engine
        .orders()
        .acceptUnpaid(engine.orders().place(cart(ada, lp, 1)).orElseThrow().id())
        .orElseThrow();
    OrderId invoice = engine.orders().place(cart(ada, mug, 1)).orElseThrow().id();
    engine.orders().acceptUnpaid(invoice).orElseThrow();
    engine.orders().place(cart(ada, mug, 1)).orElseThrow();
    engine.orders().ship(buy(cart(ada, mug, 1))).orElseThrow();
    OrderQuery all = OrderQuery.all();

    for (int size : List.of(1, 3, 100)) {
      assertThat(ready(all, PageRequest.oldestFirst(size)))
          .containsExactly(filled, plain, dropped, invoice);
      assertThat(ready(all, PageRequest.newestFirst(size)))
          .containsExactly(invoice, dropped, plain, filled);
      assertThat(ready(all.withOption(lp), PageRequest.oldestFirst(size)))
          .containsExactly(filled, dropped);
      assertThat(ready(all.ofUser(ada), PageRequest.oldestFirst(size)))
          .containsExactly(filled, dropped, invoice);
    }
    assertThat(ready(all.inState(OrderState.SHIPPED), PageRequest.oldestFirst(9))).isEmpty();
  }
}
