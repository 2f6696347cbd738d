package io.orderingengine.contract.storage;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.EventType;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the store SPI directly: commits, unique keys, reads, id reservation and chunked scans. */
@Tag("storage")
abstract class CommitContract extends StoreContract {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The Base64-encoded SHA-256 of an empty input. */
  private static final String DIGEST = "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU";

  private static Changes.Builder changes() {
    return Changes.builder();
  }

  private void commit(Changes.Builder changes) {
    store.commit(changes.build());
  }

  private void assertCommitFails(Changes.Builder changes) {
    List<Row> before = rows();
    assertThatThrownBy(() -> commit(changes)).isInstanceOf(StoreGuardException.class);
    assertThat(rows()).as("rows after the refusal").isEqualTo(before);
  }

  private Changes.Builder stockChange(ProductOptionId option, long units) {
    ProductOptionRow row = store.queries().find(Table.PRODUCT_OPTIONS, option.value());
    return changes().update(Table.PRODUCT_OPTIONS, row, row.plus(units, START));
  }

  @Test
  void commitFailsIfCounterWouldBecomeNegative() {
    BalanceRow balance = store.queries().find(Table.BALANCES, user(5).value());
    CouponRow coupon = store.queries().find(Table.COUPONS, coupon(1, 5).value());
    assertCommitFails(changes().update(Table.BALANCES, balance, balance.plus(-6, START)));
    assertCommitFails(changes().update(Table.COUPONS, coupon, coupon.plus(-6, START)));
    assertCommitFails(stockChange(option(10, 5), -6));
  }

  /** Otherwise, the stock history's foreign key locks the option out of order on MySQL. */
  @Test
  void discardingShippedUnitsLocksTheirOption() {
    OrderId order = engine.orders().place(cart(user(0), option(10, 1), 1)).orElseThrow().id();
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    List<Table<?>> locked = new CopyOnWriteArrayList<>();
    var recording =
        new ForwardingStore(fixture.open()) {
          @Override
          public void commit(Changes changes) {
            locked.addAll(changes.updated());
            super.commit(changes);
          }
        };

    try (OrderingEngine other = engine(recording, clock)) {
      other.orders().withoutRestocking().returnAllUnpaid(order).orElseThrow();
    }

    assertThat(locked).contains(Table.PRODUCT_OPTIONS);
  }

  @Test
  void missingRowsCannotBeUpdated() {
    var unknownUser = new BalanceRow(Long.MAX_VALUE, Long.MAX_VALUE, 5, START, START);
    assertCommitFails(changes().update(Table.BALANCES, unknownUser, unknownUser));
    assertCommitFails(changes().update(Table.BALANCES, unknownUser, unknownUser.plus(1, START)));
  }

  @Test
  void failedCommitWritesNothing() {
    ProductOptionId red = option(10, 5);
    ProductOptionId blue = option(10, 5);
    EventRow event = event(store.reserveIds(1));
    assertCommitFails(
        stockChange(red, 3).insert(Table.EVENTS, event).add(stockChange(blue, -6).build()));
  }

  private static EventRow event(long id) {
    return EventRow.about(id, EventType.STOCK_ADJUSTED, 1, 0, 0, 0, START);
  }

  /** Another thread must be able to update the row after this thread's read and failed commit. */
  @Test
  void noLocksRemainAfterReadOrFailedCommit() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    store.read(RowKeys.builder().row(Table.PRODUCT_OPTIONS, red.value()).build());
    assertCommitFails(stockChange(red, -6));
    assertThat(CompletableFuture.supplyAsync(() -> engine.orders().checkout(cart(ada, red, 5))))
        .succeedsWithin(TIMEOUT)
        .matches(Outcome::isAccepted, "is accepted");
  }

  @Test
  void insertWithExistingIdFails() {
    EventRow event = event(store.reserveIds(1));
    commit(changes().insert(Table.EVENTS, event));
    assertCommitFails(changes().insert(Table.EVENTS, event));
  }

  /** Two processes may both deliver an event, and then both delete it. */
  @Test
  void deletingAnEventTwiceSucceeds() {
    EventRow event = event(store.reserveIds(1));
    EventRow other = event(store.reserveIds(1));
    commit(changes().insert(Table.EVENTS, event).insert(Table.EVENTS, other));
    commit(changes().delete(Table.EVENTS, event));
    commit(changes().delete(Table.EVENTS, event));
    assertThat(store.queries().chunk(Table.EVENTS, event.id() - 1, 9)).containsExactly(other);
    commit(changes().delete(Table.EVENTS, other).delete(Table.EVENTS, event));
    assertThat(store.queries().chunk(Table.EVENTS, event.id() - 1, 9)).isEmpty();
  }

  @Test
  void insertOfDuplicateCommandKeyFails() {
    CommandKeyRow row = keyRow("k");
    assertCommitFails(changes().insert(Table.COMMAND_KEYS, row).insert(Table.COMMAND_KEYS, row));
    commit(changes().insert(Table.COMMAND_KEYS, row));
    assertCommitFails(changes().insert(Table.COMMAND_KEYS, row));
    commit(changes().insert(Table.COMMAND_KEYS, keyRow("K")));
    assertThat(store.queries().find(keyOf("k"))).isEqualTo(row);
    assertThat(store.queries().find(keyOf("other"))).isNull();
  }

  private static CommandKeyRow keyRow(String key) {
    return new CommandKeyRow(7, "order", key, DIGEST, 9, START);
  }

  private static UniqueKey<CommandKeyRow> keyOf(String key) {
    return Table.COMMAND_KEYS.key(7L, "order", key);
  }

  @Test
  void purgeDeletesOnlyKeysOlderThanRetention() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    for (String key : List.of("a", "b", "c")) {
      engine.orders().checkout(cart(ada, red, 1), key).orElseThrow();
      clock.advance(Duration.ofDays(1));
    }
    assertThat(store.queries().keys(Instant.EPOCH, clock.instant(), 2))
        .as("the oldest keys, up to the limit")
        .containsExactly(
            store.queries().find(orderKey(ada, "a")), store.queries().find(orderKey(ada, "b")));
    assertThat(purgeKeys(Duration.ofDays(3).plusSeconds(1))).isZero();
    assertThat(purgeKeys(Duration.ofHours(60))).isOne();
    assertThat(store.queries().find(orderKey(ada, "a"))).isNull();
    assertThat(store.queries().find(orderKey(ada, "b"))).isNotNull();
    assertThat(purgeKeys(Duration.ofHours(30))).isOne();
    assertThat(store.queries().find(orderKey(ada, "b"))).isNull();
    assertThat(engine.orders().checkout(cart(ada, red, 1), "c").orElseThrow().id().value())
        .as("the order of the key that is left")
        .isEqualTo(store.queries().find(orderKey(ada, "c")).resultId());
    assertThat(stock(red)).isEqualTo(2);
  }

  private static UniqueKey<CommandKeyRow> orderKey(UserId user, String key) {
    return Table.COMMAND_KEYS.key(user.value(), "order", key);
  }

  @Test
  void insertWithDuplicateExternalIdFails() {
    engine.users().register(NewUser.named("Ada").externalId("u-1")).orElseThrow();
    long id = store.reserveIds(1);
    assertCommitFails(
        changes()
            .insert(Table.USERS, new UserRow(id, "Bob", null, "u-1", START, START))
            .insert(Table.BALANCES, new BalanceRow(id, id, 0, START, START)));
  }

  @Test
  void insertFailsIfUserAlreadyHasTheCoupon() {
    UserId ada = user(0);
    CouponId coupon = coupon(1, 5);
    engine.coupons().issue(coupon, ada).orElseThrow();
    var second =
        new IssuedCouponRow(
            store.reserveIds(1),
            ada.value(),
            coupon.value(),
            IssuedCouponStatus.ISSUED,
            null,
            START,
            START);
    assertCommitFails(changes().insert(Table.ISSUED_COUPONS, second));
  }

  /**
   * Inserts rows into every table, with all optional unique keys set. Returns the id of the
   * inserted user.
   */
  private UserId fillAllTables() {
    UserId ada = engine.users().register(NewUser.named("Ada").externalId("u")).orElseThrow().id();
    NewProductOption red =
        NewProductOption.of("red", Money.of(10), 5).perCustomer(3).externalId("d");
    ProductOptionId option =
        engine
            .catalog()
            .add(NewProduct.of("Acme", "Mug").externalId("p").option(red))
            .orElseThrow()
            .options()
            .get(0)
            .id();
    ProductId mug = engine.catalog().findOption(option).orElseThrow().productId();
    NewCoupon forMugs = NewCoupon.of(Money.of(3), 5).externalId("c").forProducts(List.of(mug));
    CouponId coupon = engine.coupons().create(forMugs).orElseThrow().id();
    engine.coupons().issue(coupon, ada).orElseThrow();
    OrderId order =
        engine.orders().place(cart(ada, option, 1).externalId("o"), "k").orElseThrow().id();
    engine.payments().open(order, "card").orElseThrow();
    receive(engine, order, "card", 4);
    receive(engine, order, "card", 10);
    engine.orders().ship(order, NewShipment.ofRest(), "parcel").orElseThrow();
    List<ReturnedItem> returned = List.of(ReturnedItem.discarded(option, 1));
    engine
        .orders()
        .withReason("broken")
        .grantRefund(order, NewRefund.empty().items(returned), newKey())
        .orElseThrow();
    engine
        .payments()
        .record(order, PaymentEvent.reversed("card", "dp", Money.of(12)))
        .orElseThrow();
    engine.payments().writeOff(order).orElseThrow();
    endWriteOff(engine.orders().place(cart(ada, option, 1)).orElseThrow().id());
    claimExchangeAndCredit(ada, "first");
    replaceOrder(ada);
    placeWithTwoRates(ada);
    refundFeeAndReduce(ada);
    var unused = editOrderWithTwoCoupons();
    engine.catalog().adjustIncoming(option, 1, "incoming").orElseThrow();
    insertPendingRefund(order);
    delayEvents();
    return ada;
  }

  private void placeWithTwoRates(UserId user) {
    TaxRates rates = TaxRates.percentAdded(7).percentForFee(19);
    engine
        .orders()
        .place(cart(user, option(100, 1), 1).addFee(Money.of(50)).tax(rates))
        .orElseThrow();
  }

  private void refundFeeAndReduce(UserId user) {
    ProductOptionId vase = option(100, 1);
    OrderId order =
        engine.orders().place(cart(user, vase, 1).addFee(Money.of(50))).orElseThrow().id();
    engine.orders().acceptUnpaid(order).orElseThrow();
    NewRefund refund = NewRefund.empty().addReduction(vase, Money.of(10)).remainingFee();
    engine.orders().grantRefund(order, refund, "parts of " + order).orElseThrow();
  }

  private void replaceOrder(UserId user) {
    ProductOptionId last = option(10, 1);
    OrderId old = engine.orders().place(cart(user, last, 1)).orElseThrow().id();
    engine.orders().place(cart(user, last, 1).replacing(old)).orElseThrow();
  }

  private void claimExchangeAndCredit(UserId user, String key) {
    ProductOptionId small = option(10, 1);
    OrderId order =
        engine
            .orders()
            .place(cart(user, small, 1).claimCoupon(coupon(3, 1)).metadata("a", "b"))
            .orElseThrow()
            .id();
    receive(engine, order, key, 7);
    engine
        .orders()
        .exchange(order, ReturnedItem.toStock(small, 1), option(10, 1), key)
        .orElseThrow();
    engine.orders().asStoreCredit().cancel(order).orElseThrow();
  }

  @Test
  void findByKeysReturnsOnlyTheRequestedRows() {
    List.of("a", "b", "c").forEach(key -> claimExchangeAndCredit(user(0), key));
    StoreQueries queries = store.queries();
    List<CouponClaimRow> claims = queries.chunk(Table.COUPON_CLAIMS, 0, 2);
    List<StoreCreditRow> credits = queries.chunk(Table.STORE_CREDITS, 0, 2);

    assertThat(
            queries.findByKeys(
                Table.COUPON_CLAIMS, RowIds.of(claims, CouponClaimRow::issuedCouponId)))
        .hasSize(2)
        .hasSameElementsAs(claims);
    assertThat(
            queries.findByKeys(
                Table.STORE_CREDITS, RowIds.of(credits, StoreCreditRow::balanceHistoryId)))
        .hasSize(2)
        .hasSameElementsAs(credits);
    assertThat(queries.findByKeys(Table.STORE_CREDITS, RowIds.of(credits, Row::id))).isEmpty();
    assertThat(queries.findByKeys(Table.STORE_CREDITS, RowIds.of())).isEmpty();
  }

  private void endWriteOff(OrderId invoice) {
    engine.orders().acceptUnpaid(invoice).orElseThrow();
    long parcel = engine.orders().ship(invoice, NewShipment.ofRest(), "invoice").orElseThrow().id();
    engine.payments().writeOff(invoice).orElseThrow();
    engine.orders().voidShipment(invoice, parcel).orElseThrow();
  }

  private <R extends Row> void assertFound(Table<R> table, RowKeys keys, Rows found) {
    RowIds ids = keys.ids(table);
    assertThat(ids.size()).as("rows of " + table).isPositive();
    for (int i = 0; i < ids.size(); i++) {
      R row = store.queries().find(table, ids.get(i));
      assertThat(found.find(table, ids.get(i))).isNotNull().isEqualTo(row);
      UniqueKey<R> key = table.keyOf(row);
      assertThat(key == null ? row : found.find(key)).as("by %s", key).isEqualTo(row);
    }
  }

  @Test
  void readReturnsEveryRequestedRow() {
    UserId ada = fillAllTables();
    RowKeys.Builder requested = RowKeys.builder();
    Table.WITH_ID.forEach(table -> requestAllRows(table, requested));
    UniqueKey<CommandKeyRow> used = Table.COMMAND_KEYS.key(ada.value(), "order", "k");
    RowKeys keys = requested.row(used).build();
    Rows found = store.read(keys);
    Table.WITH_ID.forEach(table -> assertFound(table, keys, found));
    assertThat(found.find(used)).isEqualTo(store.queries().find(used));
  }

  private <R extends Row> void requestAllRows(Table<R> table, RowKeys.Builder keys) {
    List<R> rows = StoreInvariants.rows(store.queries(), table);
    keys.rows(table, RowIds.of(rows, Row::id));
    for (R row : rows) {
      UniqueKey<R> key = table.keyOf(row);
      if (key != null) {
        keys.row(key);
      }
    }
  }

  @Test
  void readingAnIssuedCouponAlsoLoadsTheCampaign() {
    long issued = issued(user(0), 3).value();
    Rows rows = store.read(RowKeys.builder().row(Table.ISSUED_COUPONS, issued).build());
    long coupon = rows.find(Table.ISSUED_COUPONS, issued).couponId();
    assertThat(rows.find(Table.COUPONS, coupon))
        .isNotNull()
        .isEqualTo(store.queries().find(Table.COUPONS, coupon));
  }

  @Test
  void readReturnsNullForMissingRows() {
    long none = Long.MAX_VALUE;
    List<UniqueKey<?>> unknown =
        List.of(keyOf("none"), Table.ISSUED_COUPONS.key(none, none), Table.ORDERS.key("none"));
    RowKeys.Builder keys = RowKeys.builder();
    Table.WITH_ID.forEach(table -> keys.row(table, none));
    unknown.forEach(keys::row);
    Rows rows = store.read(keys.build());
    Table.WITH_ID.forEach(table -> assertThat(rows.find(table, none)).isNull());
    unknown.forEach(key -> assertThat(rows.find(key)).isNull());
  }

  @Test
  void lookupOfUnrequestedRowThrows() {
    long ada = user(0).value();
    Rows rows = store.read(RowKeys.builder().row(Table.USERS, ada).build());
    assertThatThrownBy(() -> rows.find(Table.BALANCES, ada))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> rows.find(Table.USERS, ada + 1))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> rows.find(keyOf("k"))).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void duplicateIdWithinOneCommitFails() {
    long id = store.reserveIds(1);
    EventRow event = event(id);
    Changes twice =
        Changes.builder().insert(Table.EVENTS, event).insert(Table.EVENTS, event).build();
    assertThatThrownBy(() -> store.commit(twice)).isInstanceOf(StoreGuardException.class);
    assertThat(store.queries().find(Table.EVENTS, id)).isNull();
  }

  @Test
  void concurrentIdReservationsDoNotOverlap() {
    List<Long> firsts =
        ConcurrentCallers.run(
                8, i -> Stream.generate(() -> store.reserveIds(3)).limit(100).toList())
            .stream()
            .flatMap(List::stream)
            .toList();
    Set<Long> ids = new HashSet<>();
    firsts.forEach(first -> ids.addAll(List.of(first, first + 1, first + 2)));
    assertThat(ids).hasSize(8 * 100 * 3).allMatch(id -> id > 0);
  }

  @Test
  void twoStoresOnSameDataReserveDifferentIds() {
    OrderingStore other = fixture.open();
    Set<Long> ids = new HashSet<>();
    for (int i = 0; i < 50; i++) {
      ids.add(store.reserveIds(1));
      ids.add(other.reserveIds(1));
    }
    other.close();
    assertThat(ids).hasSize(100);
  }

  @Test
  void chunkedScanReturnsEveryRowInOrder() {
    ProductOptionId red = option(10, 5);
    long first = store.reserveIds(7);
    List<StockAdjustmentRow> seven =
        LongStream.range(first, first + 7)
            .mapToObj(id -> new StockAdjustmentRow(id, red.value(), 1, START, null, null, null))
            .toList();
    Changes.Builder added = stockChange(red, 7);
    seven.forEach(row -> added.insert(Table.STOCK_ADJUSTMENTS, row));
    commit(added);
    List<StockAdjustmentRow> seen = new ArrayList<>();
    long after = first - 1;
    List<StockAdjustmentRow> chunk = store.queries().chunk(Table.STOCK_ADJUSTMENTS, after, 3);
    while (!chunk.isEmpty()) {
      assertThat(chunk).hasSizeLessThanOrEqualTo(3);
      seen.addAll(chunk);
      after = chunk.get(chunk.size() - 1).id();
      chunk = store.queries().chunk(Table.STOCK_ADJUSTMENTS, after, 3);
    }
    assertThat(seen).isEqualTo(seven);
  }
}
