package io.orderingengine.explorer;

import static io.orderingengine.explorer.ShopAction.PAY_BY_CARD;
import static io.orderingengine.explorer.ShopAction.REMOVE_COUPON;
import static io.orderingengine.explorer.ShopAction.RETURN_COUPON;
import static io.orderingengine.explorer.ShopAction.RETURN_ONE;
import static io.orderingengine.explorer.ShopAction.SHIP_REST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.Charges;
import io.orderingengine.report.Reports;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a released call needs no table or column that is newer than the call. */
class FixedTablesStoreTest {
  /** Versions 6 and 7 repeat the search with fewer calls, so only longer runs include them. */
  static IntStream exploredVersions() {
    boolean isLong =
        Boolean.getBoolean("tests.full") || Integer.getInteger("explorer.depth") != null;
    return isLong ? IntStream.of(6, 7, 8) : IntStream.of(8);
  }

  @ParameterizedTest
  @MethodSource("exploredVersions")
  @Tag("everything")
  void releasedCallsKeepTheShopkeepersRules(int version) {
    var explorer = new Explorer(() -> new FixedTablesStore(version));
    assertThat(explorer.explore(Integer.getInteger("explorer.depth", 2), Duration.ofDays(1)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void onlyOlderStoreGetsLessDetailedHistory(int version) {
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, new FixedTablesStore(version));
    Stream.of(PAY_BY_CARD, SHIP_REST, RETURN_ONE, RETURN_ONE, RETURN_COUPON).forEach(shop::perform);
    assertThat(shop.order().issuedCouponId()).isNull();
    assertThat(history(shop).contains(OrderHistoryType.COUPON_RETURNED)).isEqualTo(version == 7);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void onlyOlderStoreKeepsWriteOffAfterVoidedShipment(int version) {
    var shop =
        new SmallShop(
            Cart.CARD_ONLY, version == 8 ? new FixedTablesStore(8) : InMemoryStore.create());
    Stream.of(SHIP_REST, ShopAction.WRITE_OFF, ShopAction.VOID_LAST_SHIPMENT, SHIP_REST)
        .forEach(shop::perform);
    assertThat(shop.brokenRules).isEmpty();
    assertThat(shop.engine.reports().unpaidInvoices(SmallShop.PAGE).items())
        .hasSize(version == 8 ? 0 : 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7, 8})
  void olderStoreRefusesCreditExchangesAndClaims(int version) {
    var shop = new SmallShop(Cart.CARD_ONLY, new FixedTablesStore(version));
    shop.perform(PAY_BY_CARD);
    CouponId code = shop.engine.coupons().create(NewCoupon.percent(10, 1)).orElseThrow().id();
    String before = shop.state();
    List<Runnable> calls =
        List.of(
            () -> shop.orders.asStoreCredit().cancel(shop.id).orElseThrow(),
            () -> new ServiceDesk(shop).exchange(false),
            () ->
                shop.orders
                    .place(Checkout.by(shop.user).item(shop.mug, 1).claimCoupon(code))
                    .orElseThrow());
    for (Runnable call : calls) {
      assertThatThrownBy(call::run).isInstanceOf(UnsupportedOperationException.class);
    }
    assertThat(shop.state()).isEqualTo(before);
    new WayOut(shop, WayOut.Ending.WRITE_OFF).follow();
    assertThat(shop.brokenRules).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7, 8})
  void olderStoreRefusesToCreditPendingRefund(int version) {
    var shop = new SmallShop(Cart.CARD_ONLY, new FixedTablesStore(version));
    Stream.of(PAY_BY_CARD, ShopAction.CANCEL).forEach(shop::perform);
    String before = shop.state();
    assertThatThrownBy(new Cashier(shop)::creditRefund)
        .isInstanceOf(UnsupportedOperationException.class);
    assertThat(shop.state()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 9})
  void olderStoreRefusesOnlyCartsWithMetadata(int version) {
    var shop = new SmallShop(Cart.CARD_ONLY, new FixedTablesStore(version));
    Checkout cart = Checkout.by(shop.user).item(shop.mug, 1);

    assertThatThrownBy(() -> shop.orders.place(cart.metadata("a", "b")))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("order_metadata");
    assertThat(shop.orders.quotePlace(cart).problems()).isEmpty();
    assertThat(shop.orders.metadata(shop.orders.place(cart).orElseThrow().id())).isEmpty();
    assertThat(shop.engine.users().erase(shop.user).orElseThrow().name()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6, false", "10, false", "10, true"})
  void olderStoreRefusesOnlyCartsThatReplaceAnOrder(int version, boolean forwardsPresence) {
    var store = new FixedTablesStore(version);
    store.forwardsPresence = forwardsPresence;
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    Checkout cart = Checkout.by(shop.user).item(shop.mug, 1).replacing(shop.id);
    String before = shop.state();
    List<Supplier<?>> calls =
        List.of(
            () -> shop.orders.place(cart).orElseThrow(),
            () -> shop.orders.checkout(cart, "key").orElseThrow(),
            () -> shop.orders.quote(cart),
            () -> shop.orders.quotePlace(cart));
    for (Supplier<?> call : calls) {
      assertThatThrownBy(call::get)
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining("order_replacement");
    }
    assertThat(shop.state()).isEqualTo(before);

    shop.perform(ShopAction.CANCEL);
    assertThat(history(shop)).containsExactly(OrderHistoryType.PLACED, OrderHistoryType.CANCELLED);
    assertThat(shop.orders.forUser(shop.user).successors(List.of(shop.id))).isEmpty();
    assertThat(shop.engine.audit().drifts()).isEmpty();
    assertThat(shop.brokenRules).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6, false", "10, false", "10, true"})
  void olderStoreRefusesOnlyCouponsThatListProducts(int version, boolean forwardsPresence) {
    var store = new FixedTablesStore(version);
    store.forwardsPresence = forwardsPresence;
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, store);
    Coupons coupons = shop.engine.coupons();
    ProductId mugs = shop.engine.catalog().findOption(shop.mug).orElseThrow().productId();
    NewCoupon terms = NewCoupon.percent(10, 1);

    assertThatThrownBy(() -> coupons.create(terms.forProducts(List.of(mugs))).orElseThrow())
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("coupon_product");

    assertThat(coupons.page(SmallShop.PAGE).items()).hasSize(1);
    CouponId ordinary = coupons.create(terms.exceptProducts(List.of())).orElseThrow().id();
    assertThat(coupons.products(ordinary)).contains(CouponProducts.ALL);
    assertThat(coupons.stopIssuing(ordinary).orElseThrow().hasStoppedIssuing()).isTrue();
    assertThat(shop.engine.audit().drifts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6, false", "10, false", "10, true"})
  void olderStoreRefundsWithoutLines(int version, boolean forwardsPresence) {
    var store = new FixedTablesStore(version);
    store.forwardsPresence = forwardsPresence;
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    Stream.of(PAY_BY_CARD, SHIP_REST, RETURN_ONE).forEach(shop::perform);
    Money amount = shop.order().refundedAmount();
    LocalDate today = LocalDate.ofInstant(shop.clock.instant(), ZoneOffset.UTC);

    assertThat(amount.amount()).isPositive();
    assertThat(shop.orders.refunds(shop.id))
        .singleElement()
        .extracting(ItemizedRefund::lines, ItemizedRefund::unallocated)
        .containsExactly(List.of(), amount);
    assertThat(shop.engine.reports().charges(today, today, ZoneOffset.UTC).get(today))
        .extracting(Charges::refunded, Charges::unallocated)
        .containsExactly(Money.ZERO, amount);
    assertThat(shop.engine.audit().drifts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6, false", "11, false", "11, true"})
  void olderStoreRefusesOnlyCartsWithTaxRates(int version, boolean forwardsPresence) {
    var store = new FixedTablesStore(version);
    store.forwardsPresence = forwardsPresence;
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    Checkout cart = Checkout.by(shop.user).item(shop.mug, 1).tax(TaxRates.percentIncluded(19));
    String before = shop.state();
    List<Supplier<?>> calls =
        List.of(
            () -> shop.orders.place(cart),
            () -> shop.orders.checkout(cart, "key"),
            () -> shop.orders.quote(cart));
    for (Supplier<?> call : calls) {
      assertThatThrownBy(call::get)
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining("order_tax");
    }
    assertThat(shop.state()).isEqualTo(before);

    Stream.of(PAY_BY_CARD, SHIP_REST, RETURN_ONE).forEach(shop::perform);
    LocalDate today = LocalDate.ofInstant(shop.clock.instant(), ZoneOffset.UTC);
    assertThat(shop.orders.taxes(List.of(shop.id))).isEmpty();
    assertThat(shop.engine.reports().taxes(today, today, ZoneOffset.UTC).total())
        .singleElement()
        .extracting(TaxTotals::percent, TaxTotals::sales, TaxTotals::refunds)
        .containsExactly(null, shop.order().paymentAmount(), shop.order().refundedAmount());
    assertThat(shop.engine.audit().drifts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 11})
  void olderStoreMayDeclareEveryTablePresent(int version) {
    var store = new FixedTablesStore(version);
    store.presence = table -> TablePresence.PRESENT;
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, store);
    Stream.of(REMOVE_COUPON, PAY_BY_CARD, SHIP_REST, RETURN_ONE).forEach(shop::perform);

    assertThat(shop.orders.refunds(shop.id).get(0).lines()).hasSize(version == 10 ? 0 : 1);
    assertThat(history(shop)).contains(OrderHistoryType.COUPON_CHANGED);
    assertThat(shop.engine.audit().drifts()).isEmpty();
    assertThat(shop.brokenRules).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6, false", "8, true", "9, false"})
  void olderStoreReportsBalancesOfSeveralChunks(int version, boolean forwardsPresence) {
    var store = new FixedTablesStore(version);
    store.forwardsPresence = forwardsPresence;
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, store);
    for (int i = 0; i < 1_001; i++) {
      shop.engine.balances().topUp(shop.user, Money.of(1)).orElseThrow();
    }

    assertThat(closingBalances(shop))
        .isEqualTo(shop.engine.balances().find(shop.user).orElseThrow().amount());
  }

  @Test
  void scanOfBalancesReadsOnlyTheSnapshot() {
    var older = new FixedTablesStore(9);
    var snapshot = new FixedTablesStore(9);
    Money atSnapshot = closingBalances(new SmallShop(Cart.CARD_ONLY, snapshot));
    var shop =
        new SmallShop(
            Cart.CARD_ONLY,
            new ForwardingStore(older) {
              @Override
              public <R> R atOneMoment(Function<StoreQueries, R> reads) {
                return snapshot.atOneMoment(reads);
              }
            });
    shop.engine.balances().topUp(shop.user, Money.of(1)).orElseThrow();

    assertThat(closingBalances(shop)).isEqualTo(atSnapshot);
  }

  private static Money closingBalances(SmallShop shop) {
    LocalDate day = SmallShop.FIRST_DAY;
    return shop.engine.reports().balances(day, day, ZoneOffset.UTC).total().closing();
  }

  /** What a store of version 12 declares about the newer tables. */
  enum Declaration {
    NOTHING,
    FORWARDED,
    ANY_TABLE,
    ALL_LISTED_TABLES;

    FixedTablesStore store() {
      var store = new FixedTablesStore(12);
      store.forwardsPresence = this == FORWARDED;
      store.presence =
          switch (this) {
            case NOTHING, FORWARDED -> null;
            case ANY_TABLE -> table -> TablePresence.PRESENT;
            case ALL_LISTED_TABLES ->
                table -> Table.ALL.contains(table) ? TablePresence.PRESENT : TablePresence.ABSENT;
          };
      return store;
    }
  }

  @ParameterizedTest
  @EnumSource
  void callsAfterPlainRefundNeedNoRefundParts(Declaration declaration) {
    assertThat(answersAfterPlainRefund(declaration.store()))
        .isEqualTo(answersAfterPlainRefund(InMemoryStore.create()));
  }

  private static List<Object> answersAfterPlainRefund(OrderingStore store) {
    var shop = new SmallShop(Cart.TAX_INCLUDED, store);
    Stream.of(
            PAY_BY_CARD,
            SHIP_REST,
            ShopAction.REFUND_SOME,
            RETURN_ONE,
            ShopAction.EXCHANGE_DELIVERED)
        .forEach(shop::perform);
    Explorer.inspect(shop);
    OrderDetails details = shop.orders.details(shop.id).orElseThrow();
    assertThat(details.creditNotes()).hasSize(2);
    assertThat(details.exchanges()).isNotEmpty();
    assertThat(shop.engine.audit().drifts()).isEmpty();
    assertThat(shop.brokenRules).isEmpty();
    LocalDate day = SmallShop.FIRST_DAY;
    Reports reports = shop.engine.reports();
    return List.of(
        details,
        shop.orders.refunds(shop.id),
        shop.orders.taxes(List.of(shop.id)),
        reports.totals(day, day, ZoneOffset.UTC).total(),
        reports.taxes(day, day, ZoneOffset.UTC).total(),
        reports.charges(day, day, ZoneOffset.UTC),
        reports.charges(List.of(shop.id)));
  }

  @ParameterizedTest
  @EnumSource(names = {"NOTHING", "FORWARDED", "ANY_TABLE"})
  void olderStoreRefusesOnlyReductionsAndFees(Declaration declaration) {
    var shop = new SmallShop(Cart.TAX_ADDED, declaration.store());
    shop.perform(PAY_BY_CARD);
    String before = shop.state();
    NewRefund unit = NewRefund.empty().item(ReturnedItem.toStock(shop.mug, 1));

    for (NewRefund refund :
        List.of(unit.remainingFee(), unit.addReduction(shop.mug, Money.of(1)))) {
      assertThatThrownBy(() -> shop.orders.grantRefund(shop.id, refund, "key"))
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining("refund_part");
    }

    assertThat(shop.state()).isEqualTo(before);
    assertThat(shop.orders.grantRefund(shop.id, unit, "key").orElseThrow().amount())
        .isEqualTo(Money.of(Cart.UNIT_PRICE));
  }

  @Test
  void failureOfTableThatStoreKnowsIsError() {
    var store = new FixedTablesStore(11);
    var shop = new SmallShop(Cart.CARD_ONLY, store);

    store.presence = table -> TablePresence.PRESENT;
    store.beforeQuery = failing(Table.ORDER_CHANGES, () -> new StoreException("damaged"));
    assertThatThrownBy(() -> history(shop)).hasMessage("damaged");

    store.presence = InMemoryStore.create().queries()::presenceOf;
    store.beforeQuery = failing(Table.ORDER_REPLACEMENTS, () -> new StoreException("damaged"));
    assertThatThrownBy(() -> history(shop)).hasMessageStartingWith("damaged");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failureThatMayMeanMissingTableNamesRemedy(boolean listsAllTables) {
    var store = new FixedTablesStore(11);
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, store);
    store.presence =
        table ->
            listsAllTables && !Table.ALL.contains(table)
                ? TablePresence.ABSENT
                : TablePresence.PRESENT;
    var cause = new SQLException("no table", listsAllTables ? "42P01" : "42000");
    store.beforeQuery = failing(Table.ORDER_TAXES, () -> new StoreException("failed", cause));

    List<Supplier<?>> calls = List.of(() -> shop.orders.removeCoupon(shop.id), shop.engine::audit);
    for (Supplier<?> call : calls) {
      assertThatThrownBy(call::get)
          .isInstanceOf(StoreException.class)
          .hasMessageContainingAll("failed", "order_tax", "presenceOf", "ABSENT")
          .hasCause(cause);
    }
  }

  @Test
  void auditGivesUpAfterFiveConflicts() {
    var store = new FixedTablesStore(10);
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    var attempts = new AtomicInteger();
    store.beforeQuery =
        failing(
            Table.ORDERS,
            () -> new StoreConflictException("attempt " + attempts.incrementAndGet(), null));

    assertThatThrownBy(shop.engine::audit).hasMessage("attempt 5");
  }

  private static Consumer<List<Object>> failing(Table<?> table, Supplier<StoreException> failure) {
    return arguments -> {
      if (arguments.contains(table)) {
        throw failure.get();
      }
    };
  }

  @Test
  void outageIsNotMistakenForMissingTable() {
    var store = new FixedTablesStore(7);
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, store);
    var isDown = new AtomicBoolean();
    store.beforeQuery =
        arguments -> {
          if (arguments.contains(Table.ORDER_CHANGES) || isDown.get()) {
            isDown.set(true);
            throw new StoreException("connection refused");
          }
        };
    assertThatThrownBy(() -> shop.orders.removeCoupon(shop.id)).hasMessage("connection refused");
    isDown.set(false);
    assertThatThrownBy(() -> history(shop)).hasMessage("connection refused");

    var failures = new AtomicInteger(5);
    store.beforeQuery =
        arguments -> {
          if (arguments.contains(Table.ORDER_CHANGES) && failures.getAndDecrement() > 0) {
            throw new StoreUnavailableException("this table's server is down");
          }
        };
    shop.perform(REMOVE_COUPON);
    assertThat(history(shop)).containsOnlyOnce(OrderHistoryType.COUPON_CHANGED);
  }

  private static List<OrderHistoryType> history(SmallShop shop) {
    return shop.orders.history(shop.id).stream().map(OrderHistoryEntry::type).toList();
  }

  @ParameterizedTest
  @EnumSource
  void olderStoreRefusesOnlyIncomingUnits(Declaration declaration) {
    var shop = new SmallShop(Cart.CARD_ONLY, declaration.store());
    Catalog catalog = shop.engine.catalog();
    shop.perform(PAY_BY_CARD);

    catalog.setStockOnHand(shop.mug, 4).orElseThrow();
    catalog.adjustStock(shop.mug, 1).orElseThrow();
    shop.orders.refundItems(shop.id, List.of(ReturnedItem.discarded(shop.mug, 1))).orElseThrow();

    assertThat(catalog.setStockOnHand(shop.mug, 4).orElseThrow())
        .isEqualTo(new StockLevel(shop.mug, 4, 1, 3, 0));
    assertThat(catalog.incoming(List.of(shop.mug))).isEmpty();
    assertThat(shop.orders.waitingForStock(List.of(shop.id))).isEmpty();
    assertThat(shop.orders.readyToShip(OrderQuery.all(), PageRequest.oldestFirst(9)).items())
        .hasSize(1);
    assertThat(catalog.setStockLevel(shop.mug, 0, 0, null).orElseThrow().shortage()).isOne();
    assertThat(shop.orders.missingUnits(shop.mug)).containsOnlyKeys(shop.id);
    assertThatThrownBy(() -> catalog.setStockLevel(shop.mug, 0, 1, null).orElseThrow())
        .hasMessageContaining("incoming_stock");
    assertThatThrownBy(() -> catalog.adjustIncoming(shop.mug, 1, "po").orElseThrow())
        .hasMessageContaining("incoming_stock");
  }
}
