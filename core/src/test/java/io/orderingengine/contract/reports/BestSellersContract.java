package io.orderingengine.contract.reports;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the ranking of products by units sold. */
abstract class BestSellersContract extends StoreContract {
  private static final Duration WINDOW = Duration.ofDays(3);
  private static final Instant HOUR = Instant.parse("2026-03-01T10:00:00Z");

  private Product product(String name) {
    NewProduct product =
        NewProduct.of("Acme", name)
            .option("red", Money.of(1), 1_000)
            .option("blue", Money.of(1), 1_000);
    return engine.catalog().add(product).orElseThrow();
  }

  private static ProductOptionId option(Product product, int index) {
    return product.options().get(index).id();
  }

  private OrderId sell(UserId user, Product product, long units) {
    Checkout cart = cart(user, option(product, 0), units);
    return engine.orders().checkout(cart).orElseThrow().id();
  }

  private List<String> top(int limit) {
    return describe(engine.catalog().bestSellers(WINDOW, limit));
  }

  private static List<String> describe(List<BestSeller> products) {
    return products.stream().map(best -> best.product().name() + " " + best.units()).toList();
  }

  @Test
  void productsAreRankedByUnitsSold() {
    UserId ada = user(1_000);
    Product mug = product("mug");
    Product cup = product("cup");
    Product pot = product("pot");
    product("jar");
    sell(ada, cup, 5);
    sell(ada, mug, 3);
    engine.orders().checkout(cart(ada, option(mug, 0), 1).item(option(mug, 1), 2)).orElseThrow();
    engine.orders().place(cart(ada, option(pot, 1), 1)).orElseThrow();
    reopen();
    assertThat(top(5)).containsExactly("mug 6", "cup 5", "pot 1");
    assertThat(top(2)).containsExactly("mug 6", "cup 5");
    Product now = engine.catalog().find(mug.id()).orElseThrow();
    assertThat(engine.catalog().bestSellers(WINDOW, 1)).containsExactly(new BestSeller(now, 6));
  }

  /**
   * If an order was placed before the engine began counting sales, cancelling or refunding the
   * order must not reduce the units sold.
   */
  @Test
  void ordersAreIgnoredIfPlacedBeforeRankingWasEnabled() {
    UserId ada = user(1_000);
    Product mug = product("mug");
    engine.maintenance().switchBestSellersOff();
    OrderId older = sell(ada, mug, 5);
    clock.advance(Duration.ofHours(1));
    OrderId old = sell(ada, mug, 5);
    clock.advance(Duration.ofMinutes(1));
    reopen();
    sell(ada, mug, 2);
    engine.orders().cancel(old).orElseThrow();
    assertThat(top(5)).containsExactly("mug 2");
    clock.advance(Duration.ofHours(2));
    reopen();
    sell(ada, mug, 1);
    engine
        .orders()
        .grantRefund(
            older, NewRefund.empty().item(ReturnedItem.toStock(option(mug, 0), 1)), newKey())
        .orElseThrow();
    assertThat(top(5)).containsExactly("mug 3");
  }

  @Test
  void refundedCancelledAndExpiredUnitsAreSubtracted() {
    UserId ada = user(1_000);
    Product mug = product("mug");
    Product cup = product("cup");
    OrderId partly = sell(ada, mug, 9);
    List<ReturnedItem> some =
        List.of(ReturnedItem.toStock(option(mug, 0), 1), ReturnedItem.discarded(option(mug, 0), 2));
    engine.orders().grantRefund(partly, NewRefund.empty().items(some), newKey()).orElseThrow();
    engine.orders().place(cart(ada, option(cup, 0), 8)).orElseThrow();
    OrderId cancelled = sell(ada, cup, 7);
    assertThat(top(5)).containsExactly("cup 15", "mug 6");
    engine.orders().cancel(cancelled).orElseThrow();
    assertThat(top(5)).containsExactly("cup 8", "mug 6");
    clock.advance(UNPAID_FOR);
    expire(engine);
    assertThat(top(5)).containsExactly("mug 6");
    engine.orders().cancel(partly).orElseThrow();
    assertThat(top(5)).isEmpty();
  }

  /** Both engines start counting sales before the first order is placed. */
  @Test
  void cancelledUnitsAreSubtractedDespiteClockSkew() {
    UserId ada = user(1_000);
    Product mug = product("mug");
    OrderingEngine ahead = engine(store, new ContractClock(START.plusSeconds(5)));
    ahead.users().register(NewUser.named("Bob")).orElseThrow();
    OrderId order = sell(ada, mug, 3);
    assertThat(top(1)).containsExactly("mug 3");
    ahead.orders().cancel(order).orElseThrow();
    assertThat(top(1)).isEmpty();
  }

  /**
   * Also checks that cancelled units are subtracted from the period in which the order was placed,
   * not from the current period.
   */
  @Test
  void ordersOlderThanTheWindowAreExcluded() {
    UserId ada = user(1_000);
    Product mug = product("mug");
    OrderId old = sell(ada, mug, 5);
    clock.set(HOUR.plus(WINDOW).plus(Duration.ofMinutes(59)));
    sell(ada, mug, 2);
    assertThat(top(1)).containsExactly("mug 7");
    clock.advance(Duration.ofMinutes(1));
    assertThat(top(1)).containsExactly("mug 2");
    engine.orders().cancel(old).orElseThrow();
    assertThat(top(1)).containsExactly("mug 2");
  }

  private List<String> between(Instant from, Instant until) {
    return describe(engine.catalog().bestSellers(from, until, 5));
  }

  @Test
  @Tag("storage")
  void salesOutsideTheQueriedPeriodAreExcluded() {
    UserId ada = user(1_000);
    Product mug = product("mug");
    Product cup = product("cup");
    Instant monday = START.truncatedTo(ChronoUnit.DAYS).plus(1, ChronoUnit.DAYS);
    Instant tuesday = monday.plus(1, ChronoUnit.DAYS);
    clock.set(monday.minusSeconds(1));
    sell(ada, mug, 9);
    clock.set(monday);
    OrderId returned = sell(ada, mug, 3);
    clock.set(tuesday.minusSeconds(1));
    sell(ada, cup, 2);
    clock.set(tuesday);
    sell(ada, cup, 7);
    assertThat(between(monday, tuesday)).containsExactly("mug 3", "cup 2");
    assertThat(between(tuesday, tuesday.plus(40_000, ChronoUnit.DAYS))).containsExactly("cup 7");
    assertThat(between(monday.minusSeconds(1), monday.plusSeconds(1))).containsExactly("mug 12");
    assertThat(between(tuesday.plus(2, ChronoUnit.HOURS), tuesday.plus(3, ChronoUnit.HOURS)))
        .isEmpty();
    clock.set(tuesday.plus(20, ChronoUnit.DAYS));
    engine.orders().cancel(returned).orElseThrow();
    assertThat(between(monday, tuesday)).containsExactly("cup 2");
  }

  private void insertSalesRows(int rows, Instant hour, Product product) {
    long first = store.reserveIds(rows);
    var changes = Changes.builder();
    for (int i = 0; i < rows; i++) {
      changes.insert(Table.SALES, new SalesRow(first + i, product.id().value() + ":1", hour));
    }
    store.commit(changes.build());
  }

  /**
   * The second of two concurrent merges must fail its optimistic check, because otherwise each unit
   * would be counted twice.
   */
  @Test
  @Tag("storage")
  void unitsAreCountedOnceWhenSalesRowsAreMergedConcurrently() {
    insertSalesRows(30, HOUR, product("mug"));
    var interleaving = new InterleavingStore(store);
    OrderingEngine slow = engine(interleaving, clock);
    interleaving.beforeNextCommit(() -> assertThat(top(1)).containsExactly("mug 30"));
    assertThat(slow.catalog().bestSellers(WINDOW, 1))
        .extracting(BestSeller::units)
        .containsExactly(30L);
    assertThat(top(1)).containsExactly("mug 30");
  }

  /**
   * Half of the callers place orders, while the other half query the best sellers. The query merges
   * sales rows as a side effect.
   */
  @Test
  void totalStaysCorrectWhenSalesRowsAreMergedDuringCheckouts() {
    UserId ada = user(1_000);
    Product mug = product("mug");
    insertSalesRows(3_000, HOUR, mug);
    insertSalesRows(300, HOUR.minus(WINDOW), mug);
    ConcurrentCallers.run(
        8,
        i -> {
          for (int n = 0; n < 10; n++) {
            if (i % 2 == 0) {
              sell(ada, mug, 1);
            } else {
              clock.advance(Duration.ofMinutes(1));
              assertThat(top(1)).hasSize(1);
            }
          }
          return i;
        });
    clock.advance(Duration.ofMinutes(1));
    assertThat(top(1)).containsExactly("mug 3340");
  }
}
