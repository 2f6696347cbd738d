package io.orderingengine.contract.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ConflictingCount;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@link Catalog#setStockLevels}. */
@Tag("storage")
abstract class StockFeedContract extends StoreContract {
  /** Adds options with ten units each, whose SKUs are "0", "1" and so on. */
  private List<ProductOptionId> options(int count) {
    NewProduct product = NewProduct.of("Acme", "Mug");
    for (int i = 0; i < count; i++) {
      product = product.option(NewProductOption.of("v" + i, Money.of(1), 10).externalId("" + i));
    }
    List<ProductOption> options = engine.catalog().add(product).orElseThrow().options();
    tick();
    return options.stream().map(ProductOption::id).toList();
  }

  private Instant tick() {
    clock.advance(Duration.ofSeconds(1));
    return clock.instant();
  }

  private static List<StockLine> lines(int count, long onHand) {
    return IntStream.range(0, count).mapToObj(i -> StockLine.of("" + i, onHand)).toList();
  }

  /** Returns "on hand/reserved/incoming/shortage", or the rejection's code. */
  private static List<String> figures(Map<String, Outcome<StockLevel>> outcomes) {
    return outcomes.values().stream()
        .map(each -> each.fold(StockFeedContract::figures, Rejection::code))
        .toList();
  }

  private static String figures(StockLevel level) {
    return "%s/%s/%s/%s"
        .formatted(level.onHand(), level.reserved(), level.incoming(), level.shortage());
  }

  private OrderId buy(Checkout cart) {
    return engine.orders().checkout(cart).orElseThrow().id();
  }

  @Test
  void eachLineIsACountOfItsOwn() {
    List<ProductOptionId> ids = options(7);
    UserId ada = user(100);
    buy(cart(ada, ids.get(0), 3).item(ids.get(1), 4));
    OrderId marked = buy(cart(ada, ids.get(2), 2));
    OrderId inParcels = buy(cart(ada, ids.get(3), 3));
    Instant countedAt = tick();
    tick();
    engine.orders().ship(marked).orElseThrow();
    engine.orders().ship(inParcels, NewShipment.of(ids.get(3), 1), "parcel").orElseThrow();
    engine.catalog().adjustStock(ids.get(4), 2).orElseThrow();
    List<StockLine> lines =
        List.of(
            StockLine.of("1", 1),
            StockLine.of("0", 8),
            StockLine.of("2", 8),
            StockLine.of("3", 8),
            StockLine.of("4", 8, 5),
            StockLine.of("5", -1),
            StockLine.of("6", 1),
            StockLine.of("6", 2),
            StockLine.of("unknown", 1),
            StockLine.of("", 1));

    Map<String, Outcome<StockLevel>> outcomes = engine.catalog().setStockLevels(lines, countedAt);

    assertThat(outcomes.keySet()).containsExactly("1", "0", "2", "3", "4", "5", "6", "unknown", "");
    assertThat(figures(outcomes))
        .containsExactly(
            "1/4/0/3",
            "8/3/0/0",
            "6/0/0/0",
            "7/2/0/0",
            "10/0/3/0",
            "INVALID_ITEM",
            "INVALID_ITEM",
            "SKU_NOT_FOUND",
            "INVALID_ITEM");
    assertThat(outcomes.values()).noneMatch(Outcome::wasReplayed);
    reopen();
    Map<String, Outcome<StockLevel>> again = engine.catalog().setStockLevels(lines, countedAt);
    assertThat(again).isEqualTo(outcomes);
    assertThat(again.values()).filteredOn(Outcome::isAccepted).allMatch(Outcome::wasReplayed);
    assertThat(List.of(stock(ids.get(5)), stock(ids.get(6)))).containsOnly(10L);
  }

  @Test
  void timeOfTheFeedDecidesForEachLine() {
    List<ProductOptionId> ids = options(3);
    Instant old = tick();
    clock.advance(Duration.ofDays(8));
    Instant countedAt = tick();
    engine.catalog().setStockOnHand(ids.get(0), 1, countedAt).orElseThrow();
    engine.catalog().setStockOnHand(ids.get(1), 2, tick()).orElseThrow();
    List<StockLine> lines =
        List.of(StockLine.of("0", 5), StockLine.of("1", 5), StockLine.of("2", 5, 1));

    assertThat(figures(engine.catalog().setStockLevels(lines, old)))
        .containsExactly("1/0/0/0", "2/0/0/0", "COUNT_TOO_OLD");
    Map<String, Outcome<StockLevel>> outcomes = engine.catalog().setStockLevels(lines, countedAt);

    assertThat(figures(outcomes)).containsExactly("CONFLICTING_COUNT", "2/0/0/0", "5/0/1/0");
    assertThat(outcomes.get("0").rejection()).contains(new ConflictingCount(ids.get(0), countedAt));
  }

  @Test
  void equalLinesOfTwoWarehousesAreRejectedUnlessTheyAreEmpty() {
    options(2);
    List<StockLine> lines =
        List.of(
            StockLine.of("0", 8), StockLine.of("1", 0), StockLine.of("0", 8), StockLine.of("1", 0));

    assertThat(figures(engine.catalog().setStockLevels(lines, tick())))
        .containsExactly("INVALID_ITEM", "0/0/0/0");
  }

  @Test
  void feedThatIsOlderThanAnOptionCountsOnlyIfNobodyHasStatedItsStock() {
    Instant written = tick();
    clock.advance(Duration.ofHours(1));
    Map<String, ProductOptionId> ids = new HashMap<>();
    Map.of("empty", 0, "opened", 5, "delivered", 0)
        .forEach(
            (sku, stock) -> {
              var option = NewProductOption.only(Money.of(1), stock).externalId(sku);
              ids.put(
                  sku,
                  engine
                      .catalog()
                      .add(NewProduct.named(sku).option(option))
                      .orElseThrow()
                      .onlyOption()
                      .id());
            });
    tick();
    engine.catalog().adjustStock(ids.get("delivered"), 7).orElseThrow();
    List<StockLine> lines =
        Stream.of("empty", "opened", "delivered").map(sku -> StockLine.of(sku, 12)).toList();

    for (int run = 0; run < 2; run++) {
      assertThat(figures(engine.catalog().setStockLevels(lines, written)))
          .containsExactly("12/0/0/0", "5/0/0/0", "7/0/0/0");
    }
  }

  /** With this many old items and few open orders, a SQL store starts from the orders. */
  @Test
  void optionsWithLongHistoriesAreCountedLikeOthers() {
    int count = 150;
    List<ProductOptionId> ids = options(count);
    Checkout all = Checkout.by(user(10_000));
    for (ProductOptionId id : ids) {
      all = all.item(id, 1);
    }
    for (int i = 0; i < 5; i++) {
      engine.orders().ship(buy(all)).orElseThrow();
    }
    OrderId shippedLater = buy(all);
    buy(all);
    engine.orders().place(all).orElseThrow();
    Instant countedAt = tick();
    tick();
    engine.orders().ship(shippedLater).orElseThrow();

    assertThat(figures(engine.catalog().setStockLevels(lines(count, 7), countedAt)))
        .hasSize(count)
        .containsOnly("6/2/0/0");
  }

  @Test
  void saleJustBeforeTheCommitBecomesAShortage() {
    List<ProductOptionId> ids = options(3);
    UserId ada = user(100);
    var racing = new InterleavingStore(store);
    Catalog feed = engine(racing, clock).catalog();
    racing.beforeNextCommit(() -> buy(cart(ada, ids.get(0), 4).item(ids.get(1), 1)));

    assertThat(figures(feed.setStockLevels(lines(3, 2), null)))
        .containsExactly("2/4/0/2", "2/1/0/0", "2/0/0/0");
    assertThat(racing.guardFailures()).isPositive();
  }

  @Test
  void newestOfSeveralFeedsWinsWhileCustomersBuy() {
    int count = 12;
    List<ProductOptionId> ids = options(count);
    List<UserId> buyers = List.of(user(100), user(100));
    List<Instant> times = List.of(tick(), tick());
    tick();

    ConcurrentCallers.run(
        4,
        caller ->
            caller < 2
                ? engine.catalog().setStockLevels(lines(count, 3 + caller), times.get(caller))
                : ids.stream().map(id -> buy(cart(buyers.get(caller - 2), id, 1))).toList());
    reopen();

    assertThat(ids)
        .map(id -> figures(engine.catalog().stockLevel(id).orElseThrow()))
        .containsOnly("4/2/0/0");
  }
}
