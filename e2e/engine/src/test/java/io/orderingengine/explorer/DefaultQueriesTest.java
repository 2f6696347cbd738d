package io.orderingengine.explorer;

import static io.orderingengine.explorer.ShopAction.PAY_BY_CARD;
import static io.orderingengine.explorer.ShopAction.RETURN_COUPON;
import static io.orderingengine.explorer.ShopAction.RETURN_ONE;
import static io.orderingengine.explorer.ShopAction.SHIP_REST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.contract.support.TestReads;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.report.Charges;
import io.orderingengine.report.Reports;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a store that inherits the default queries, also with data that lacks optional rows. */
class DefaultQueriesTest {
  private final DefaultQueriesStore store = new DefaultQueriesStore();

  /** Searches one step less than {@link ExplorerTest}, because the scans take twice as long. */
  @Test
  @Tag("everything")
  void noSequenceBreaksTheShopkeepersRules() {
    var explorer = new Explorer(DefaultQueriesStore::new);

    assertThat(explorer.explore(Integer.getInteger("explorer.depth", 2) - 1, Duration.ofDays(1)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void historyShowsReturnedCouponOnlyIfTheChangeWasStored(boolean isStored) {
    store.unwritten = isStored ? null : Table.ORDER_CHANGES;
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, store);
    Stream.of(PAY_BY_CARD, SHIP_REST, RETURN_ONE, RETURN_ONE, RETURN_COUPON).forEach(shop::perform);

    assertThat(shop.order().issuedCouponId()).isNull();
    assertThat(shop.orders.history(shop.id))
        .filteredOn(entry -> entry.type() == OrderHistoryType.COUPON_RETURNED)
        .hasSize(isStored ? 1 : 0);
  }

  @Test
  void voidedShipmentEndsWriteOff() {
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    Stream.of(SHIP_REST, ShopAction.WRITE_OFF, ShopAction.VOID_LAST_SHIPMENT, SHIP_REST)
        .forEach(shop::perform);

    assertThat(shop.brokenRules).isEmpty();
    assertThat(TestReads.openInvoices(shop.engine, SmallShop.PAGE).items()).hasSize(1);
  }

  @Test
  void refundThatWasStoredWithoutLinesIsUnallocated() {
    store.unwritten = Table.REFUND_ITEMS;
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    Stream.of(PAY_BY_CARD, SHIP_REST, RETURN_ONE).forEach(shop::perform);
    Money amount = shop.order().refundedAmount();
    LocalDate today = LocalDate.ofInstant(shop.clock.instant(), ZoneOffset.UTC);

    assertThat(amount.amount()).isPositive();
    assertThat(TestReads.creditNotes(shop.engine, shop.id))
        .flatMap(CreditNote::lines)
        .map(CreditNoteLine::type, CreditNoteLine::amount)
        .containsExactly(tuple(CreditNoteLine.Type.ADJUSTMENT, amount));
    assertThat(shop.engine.reports().charges(today, today, ZoneOffset.UTC).get(today))
        .extracting(Charges::refunded, Charges::unallocated)
        .containsExactly(Money.ZERO, amount);
    assertThat(shop.engine.audit().drifts()).isEmpty();
  }

  @Test
  void orderWithoutTaxRatesIsReportedWithoutRate() {
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    Stream.of(PAY_BY_CARD, SHIP_REST, RETURN_ONE).forEach(shop::perform);
    LocalDate today = LocalDate.ofInstant(shop.clock.instant(), ZoneOffset.UTC);

    assertThat(shop.orders.details(shop.id).orElseThrow().tax()).isNull();
    assertThat(shop.engine.reports().taxes(today, today, ZoneOffset.UTC).total())
        .singleElement()
        .extracting(TaxTotals::percent, TaxTotals::sales, TaxTotals::refunds)
        .containsExactly(null, shop.order().paymentAmount(), shop.order().refundedAmount());
  }

  @Test
  void scanOfBalancesReadsSeveralChunks() {
    var shop = new SmallShop(Cart.POINTS_AND_COUPON, store);
    for (int i = 0; i < 1_001; i++) {
      shop.engine.balances().topUp(shop.user, Money.of(1)).orElseThrow();
    }

    assertThat(closingBalances(shop))
        .isEqualTo(shop.engine.balances().find(shop.user).orElseThrow().amount());
  }

  @Test
  void scanOfBalancesReadsOnlyTheSnapshot() {
    var snapshot = new DefaultQueriesStore();
    Money atSnapshot = closingBalances(new SmallShop(Cart.CARD_ONLY, snapshot));
    var shop =
        new SmallShop(
            Cart.CARD_ONLY,
            new ForwardingStore(store) {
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

  @Test
  void answersAfterPlainRefundEqualThoseOfTheInMemoryStore() {
    assertThat(answersAfterPlainRefund(store))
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
        reports.totals(day, day, ZoneOffset.UTC).total(),
        reports.taxes(day, day, ZoneOffset.UTC).total(),
        reports.charges(day, day, ZoneOffset.UTC),
        shop.orders.account(shop.id));
  }

  @Test
  void auditGivesUpAfterFiveConflicts() {
    var shop = new SmallShop(Cart.CARD_ONLY, store);
    var attempts = new AtomicInteger();
    store.beforeQuery =
        arguments -> {
          if (arguments.contains(Table.ORDERS)) {
            throw new StoreConflictException("attempt " + attempts.incrementAndGet(), null);
          }
        };

    assertThatThrownBy(shop.engine::audit).hasMessage("attempt 5");
  }
}
