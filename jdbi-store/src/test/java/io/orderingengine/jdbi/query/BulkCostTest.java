package io.orderingengine.jdbi.query;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.StatementRecorder;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Tests that no chore sends a request for each item, also if its input is repeated. */
@Tag("everything")
class BulkCostTest {
  private static final List<String> NAMES = IntStream.range(0, 300).mapToObj(i -> "n" + i).toList();
  private static final int ORDERS = 120;

  private final AtomicInteger requests = new AtomicInteger();

  private void assertFewRequests(String chore, Runnable job) {
    for (String run : List.of("first", "second")) {
      requests.set(0);
      job.run();
      assertThat(requests.get()).as("the %s run of %s", run, chore).isBetween(1, 29);
    }
  }

  @OnEachDatabase({POSTGRESQL, MYSQL})
  void choresTakeFewRequests(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        var recorder =
            new StatementRecorder(
                database.dataSource().getConnection(),
                new StatementRecorder.Listener() {
                  @Override
                  public void seen(
                      String sql, List<StatementRecorder.RecordedParameter> arguments) {
                    requests.addAndGet(sql.contains(database.prefix()) ? 1 : 0);
                  }
                });
        var engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(database.store(recorder.dataSource()).build())
                .build()) {
      runChores(engine);
    }
  }

  private void runChores(OrderingEngine engine) {
    assertFewRequests(
        "products",
        () ->
            engine.inBulk(
                NAMES,
                (bulk, sku) ->
                    bulk.addProduct(
                        NewProduct.named(sku)
                            .option(NewProductOption.only(Money.of(1), 3).externalId(sku)),
                        sku),
                (sku, outcome) -> outcome.orElseThrow()));
    assertFewRequests(
        "prices",
        () ->
            engine.inBulk(
                NAMES,
                (bulk, sku) -> bulk.changePriceBySku(sku, Money.of(2)),
                (sku, outcome) -> outcome.orElseThrow()));
    Instant now = Instant.now();
    List<StockLine> feed = NAMES.stream().map(sku -> StockLine.of(sku, 5, 2)).toList();
    assertFewRequests(
        "stock",
        () -> engine.catalog().setStockLevels(feed, now).values().forEach(Outcome::orElseThrow));

    List<UserId> users = new ArrayList<>();
    assertFewRequests(
        "users",
        () ->
            engine.inBulk(
                NAMES,
                (bulk, name) -> bulk.registerUser(NewUser.named(name), name),
                (name, outcome) -> users.add(outcome.orElseThrow().id())));
    var coupon = engine.coupons().create(NewCoupon.of(Money.of(1), NAMES.size())).orElseThrow();
    assertFewRequests(
        "coupons",
        () ->
            engine.inBulk(
                users,
                (bulk, user) -> bulk.issueCoupon(coupon.id(), user, "mailing"),
                (user, outcome) -> outcome.orElseThrow()));

    var mug = ShopFixtures.over(engine).product("Mug", 1, ORDERS);
    Checkout cart = Checkout.by(users.get(0)).item(mug.id(), 1);
    List<OrderId> orders =
        IntStream.range(0, ORDERS)
            .mapToObj(i -> engine.orders().place(cart).orElseThrow().id())
            .toList();
    assertFewRequests(
        "transfers",
        () ->
            engine.inBulk(
                orders,
                (bulk, id) -> bulk.recordTransfer(id, "line-" + id, Money.of(1)),
                (id, outcome) -> outcome.orElseThrow()));

    Checkout scarce = Checkout.by(users.get(0));
    for (String sku : NAMES.subList(0, 60)) {
      scarce = scarce.item(engine.catalog().findOptionByExternalId(sku).orElseThrow().id(), 6);
    }
    OrderId waiting = engine.orders().place(scarce).orElseThrow().id();
    engine.orders().acceptUnpaid(waiting).orElseThrow();
    assertFewRequests(
        "parcels",
        () ->
            engine.inBulk(
                Stream.concat(Stream.of(waiting), orders.stream()).toList(),
                (bulk, id) -> bulk.ship(id, NewShipment.ofRest().ifReady(), "parcel-" + id),
                (id, outcome) -> assertThat(outcome.isAccepted()).isEqualTo(!id.equals(waiting))));
    assertThat(engine.orders().waitingUnits(waiting)).hasSize(60).containsValue(1L);
  }
}
