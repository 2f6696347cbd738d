package io.orderingengine.jdbi.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.RoundTripCounter;
import io.orderingengine.jdbi.fixture.StatementRecorder;
import io.orderingengine.jdbi.fixture.network.TcpProxy;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.TaxRates;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Counts the statements and round trips of each command, on a warm connection and engine. On a
 * database server, an order with fifty lines must take as many round trips as an order with one
 * line.
 */
@Tag("everything")
class StatementCountTest {
  private static final int MANY = 50;

  /**
   * The maximum number of rows that a command writes for each additional order line or order.
   * Expiring an order writes the most rows: the order, its payment, the restocked option and the
   * event.
   */
  private static final int MAX_ROWS_PER_LINE = 4;

  private static final int WARM_UP_RUNS = 10;
  private static final int MEASURED_RUNS = 2;

  /** The statements and round trips of a command, including its commit. */
  private record Cost(int statements, int roundTrips) {
    Cost minus(Cost other) {
      return new Cost(statements - other.statements, roundTrips - other.roundTrips);
    }
  }

  /** A shop that sets up commands without running them, so that the setup is not measured. */
  private static final class Shop {
    private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
    private final OrderingEngine engine;
    private final UserId ada;
    private final List<ProductOptionId> options;

    Shop(JdbiStore store) {
      engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(store)
              .clock(clock)
              .unpaidOrdersExpireAfter(Duration.ofMinutes(30))
              .build();
      NewUser user = NewUser.named("Ada").openingBalance(Money.of(1_000_000_000));
      ada = engine.users().register(user).orElseThrow().id();
      NewProduct product = NewProduct.of("Acme", "Mug");
      for (int i = 0; i < MANY; i++) {
        product = product.option("colour " + i, Money.of(10), 1_000_000);
      }
      options =
          engine.catalog().add(product).orElseThrow().options().stream()
              .map(ProductOption::id)
              .toList();
    }

    private static String key() {
      return UUID.randomUUID().toString();
    }

    private CouponId coupon() {
      return engine.coupons().create(NewCoupon.of(Money.of(5), 1)).orElseThrow().id();
    }

    private Checkout cart(int lines) {
      IssuedCouponId mine = engine.coupons().issue(coupon(), ada).orElseThrow().id();
      Checkout cart = Checkout.by(ada).coupon(mine);
      for (ProductOptionId option : options.subList(0, lines)) {
        cart = cart.item(option, 1);
      }
      return cart;
    }

    private OrderId placed(int lines) {
      return engine.orders().place(cart(lines), key()).orElseThrow().id();
    }

    Runnable checkout(int lines) {
      Checkout cart = cart(lines);
      return () -> engine.orders().checkout(cart, key()).orElseThrow();
    }

    Runnable place(int lines) {
      Checkout cart = cart(lines);
      return () -> engine.orders().place(cart, key()).orElseThrow();
    }

    Runnable checkoutWithAddress(int lines) {
      Checkout cart = cart(lines).metadata("street", "Mill Road").metadata("city", "Leeds");
      return () -> engine.orders().checkout(cart, key()).orElseThrow();
    }

    Runnable checkoutWithTax(int lines) {
      Checkout cart =
          cart(lines).addFee(Money.of(50)).tax(TaxRates.percentAdded(7).percentForFee(19));
      return () -> engine.orders().checkout(cart, key()).orElseThrow();
    }

    Runnable quote(int lines) {
      Checkout cart = cart(lines);
      return () -> assertThat(engine.orders().quote(cart).problems()).isEmpty();
    }

    Runnable metadata(int orders) {
      Checkout cart = Checkout.by(ada).item(options.get(0), 1).metadata("city", "Leeds");
      List<OrderId> ids =
          Stream.generate(() -> engine.orders().checkout(cart).orElseThrow().id())
              .limit(orders)
              .toList();
      return () -> assertThat(engine.orders().metadata(ids).values()).containsOnly(cart.metadata());
    }

    Runnable pay(int lines) {
      OrderId order = placed(lines);
      return () -> engine.orders().forUser(ada).pay(order, key()).orElseThrow();
    }

    Runnable cancel(int lines) {
      OrderId order = engine.orders().checkout(cart(lines), key()).orElseThrow().id();
      return () -> engine.orders().forUser(ada).cancel(order, key()).orElseThrow();
    }

    Runnable expire(int orders) {
      clock.advance(Duration.ofHours(1));
      assertThat(TestMaintenance.expireOrders(engine)).isLessThan(1_000);
      Checkout cart = Checkout.by(ada).item(options.get(0), 1);
      IntStream.range(0, orders).forEach(i -> engine.orders().place(cart).orElseThrow());
      clock.advance(Duration.ofHours(1));
      return () -> assertThat(TestMaintenance.expireOrders(engine)).isEqualTo(orders);
    }

    Runnable topUp() {
      String key = key();
      return () -> engine.balances().topUp(ada, Money.of(1), key).orElseThrow();
    }

    Runnable issue() {
      CouponId coupon = coupon();
      return () -> engine.coupons().issue(coupon, ada, key()).orElseThrow();
    }
  }

  /** Prepares one run of a command. */
  private interface CommandFactory {
    Runnable prepare();
  }

  private static Map<String, Cost> costs(Shop shop, Supplier<Cost> totalCost) {
    Map<String, CommandFactory> commands = new LinkedHashMap<>();
    for (int lines : List.of(1, MANY)) {
      commands.put("checkout, lines: " + lines, () -> shop.checkout(lines));
      commands.put("place, lines: " + lines, () -> shop.place(lines));
      commands.put("checkout with address, lines: " + lines, () -> shop.checkoutWithAddress(lines));
      commands.put("checkout with tax, lines: " + lines, () -> shop.checkoutWithTax(lines));
      commands.put("quote, lines: " + lines, () -> shop.quote(lines));
      // A single order is read with a plain query, and only two or more as a batch.
      commands.put("metadata, other orders: " + lines, () -> shop.metadata(1 + lines));
      commands.put("pay, lines: " + lines, () -> shop.pay(lines));
      commands.put("cancel, lines: " + lines, () -> shop.cancel(lines));
      commands.put("expiry, orders: " + lines, () -> shop.expire(lines));
    }
    commands.put("top-up", shop::topUp);
    commands.put("issue", shop::issue);
    // Warm up all commands before measuring any, to exclude one-time setup. The variants with many
    // lines are skipped because they use the same statements.
    commands.forEach(
        (name, command) -> {
          if (!name.endsWith(" " + MANY)) {
            IntStream.range(0, WARM_UP_RUNS).forEach(i -> command.prepare().run());
          }
        });
    Map<String, Cost> costs = new LinkedHashMap<>();
    commands.forEach((name, command) -> costs.put(name, cost(command, totalCost)));
    return costs;
  }

  /** Returns the lowest cost among several runs, because some runs also reserve ids. */
  private static Cost cost(CommandFactory command, Supplier<Cost> totalCost) {
    return Stream.generate(command::prepare)
        .limit(MEASURED_RUNS)
        .map(
            run -> {
              Cost before = totalCost.get();
              run.run();
              return totalCost.get().minus(before);
            })
        .min(Comparator.comparingInt(Cost::roundTrips).thenComparingInt(Cost::statements))
        .orElseThrow();
  }

  private static void print(String database, Map<String, Cost> costs) {
    System.out.printf("%-28s %12s %12s%n", database, "statements", "round trips");
    costs.forEach(
        (name, cost) ->
            System.out.printf("%-28s %12d %12d%n", name, cost.statements(), cost.roundTrips()));
  }

  /**
   * Asserts that a large order takes as many round trips as a small one, and has fewer statements
   * than order lines.
   *
   * @param separateReads the round trips that a small order saves by reading all its tables with
   *     one SELECT
   */
  private static void assertBounded(Map<String, Cost> costs, int separateReads) {
    costs.forEach(
        (name, cost) -> {
          Cost many = withMany(costs, name);
          assertThat(many.roundTrips())
              .as("%s: round trips", name)
              .isBetween(cost.roundTrips(), cost.roundTrips() + separateReads);
          assertThat(many.statements()).as("%s: statements", name).isLessThan(MANY);
        });
  }

  private static Cost withMany(Map<String, Cost> costs, String name) {
    return costs.get(name.replace(": 1", ": " + MANY));
  }

  /**
   * H2 is embedded, so it has no round trips, and the store writes each row with its own statement.
   */
  @Test
  void statementCountGrowsAtMostLinearlyOnH2() throws SQLException {
    try (var recorder =
        new StatementRecorder(H2Databases.dataSource("mem:statements").getConnection())) {
      Schema.in(recorder.dataSource()).migrate();
      var shop = new Shop(JdbiStore.of(recorder.dataSource()).sameForAllThreads(true).build());
      Map<String, Cost> costs = costs(shop, () -> new Cost(recorder.count(), 0));
      print("H2", costs);
      costs.forEach(
          (name, cost) ->
              assertThat(withMany(costs, name).statements())
                  .as(name)
                  .isLessThanOrEqualTo(cost.statements() + MAX_ROWS_PER_LINE * (MANY - 1)));
      shop.engine.close();
    }
  }

  @Test
  void withoutRatesOnlyCouponChangeReadsTaxTable() {
    DataSource database = DatabaseKind.H2.newDatabase();
    Schema.in(database).migrate();
    Queue<String> sent = new ConcurrentLinkedQueue<>();
    DataSource recording =
        JdbcProxy.statements(
            database,
            (sql, proceed) -> {
              sent.add(sql);
              return proceed.call();
            });
    var shop = new Shop(JdbiStore.of(recording).sameForAllThreads(true).build());
    try (shop.engine) {
      OrderId order = shop.placed(1);
      sent.clear();
      List.of(shop.quote(2), shop.checkout(2), shop.pay(2), shop.cancel(2)).forEach(Runnable::run);
      assertThat(sent)
          .isNotEmpty()
          .noneMatch(sql -> sql.matches("(?s).*ordering_order(_item)?_tax.*"));

      shop.engine.orders().removeCoupon(order).orElseThrow();
      assertThat(sent)
          .filteredOn(sql -> sql.matches("(?s).*ordering_order(_item)?_tax.*"))
          .singleElement()
          .asString()
          .startsWith("SELECT")
          .contains("ordering_order_tax");
    }
  }

  /** Returns the cost of each command on a server, counting round trips with a local proxy. */
  private static Map<String, Cost> costs(String name, int port, IntFunction<DataSource> server)
      throws SQLException {
    var roundTrips = new RoundTripCounter();
    try (var proxy = new TcpProxy(port, () -> roundTrips);
        var recorder = new StatementRecorder(server.apply(proxy.port()).getConnection())) {
      Schema.in(recorder.dataSource()).tablePrefix("statements_").migrate();
      var shop = new Shop(SchemaTestSupport.store(recorder.dataSource(), "statements_"));
      Map<String, Cost> costs = costs(shop, () -> new Cost(recorder.count(), roundTrips.count()));
      print(name, costs);
      assertBounded(costs, name.endsWith("one by one") ? 6 : 0);
      shop.engine.close();
      return costs;
    }
  }

  @Test
  void roundTripsDoNotGrowWithOrderSizeOnPostgreSql() throws SQLException {
    PGSimpleDataSource dataSource = PostgreSqlServer.NEWEST.dataSource();
    dataSource.setServerNames(new String[] {"127.0.0.1"});
    Map<String, Cost> costs =
        costs(
            "PostgreSQL",
            dataSource.getPortNumbers()[0],
            port -> {
              dataSource.setPortNumbers(new int[] {port});
              return dataSource;
            });
    costs.forEach(
        (name, cost) -> assertThat(cost.roundTrips()).as(name).isEqualTo(roundTrips(name)));
  }

  @Test
  void roundTripsDoNotGrowWithOrderSizeOnMariaDb() throws SQLException {
    int port = MariaDbServer.NEWEST.port();
    String url = MariaDbServer.NEWEST.url();
    Map<String, Cost> costs = costs("MariaDB", port, proxyPort -> viaProxy(proxyPort, port, url));
    costs.forEach(
        (name, cost) -> assertThat(cost.roundTrips()).as(name).isEqualTo(roundTrips(name)));
  }

  private static DataSource viaProxy(int proxyPort, int port, String url) {
    return DatabaseKind.at(url.replace(":" + port, ":" + proxyPort));
  }

  /**
   * With {@code allowMultiQueries}, MySQL needs as many round trips as the other servers. Without
   * it, each takes up to three.
   */
  @Test
  @RequiresMySql
  void roundTripsDoNotGrowWithOrderSizeOnMySql() throws SQLException {
    String url = MySqlServer.newUrl();
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    Map<String, Cost> costs = costs("MySQL", port, proxyPort -> viaProxy(proxyPort, port, url));
    costs.forEach(
        (name, cost) -> assertThat(cost.roundTrips()).as(name).isEqualTo(roundTrips(name)));
    costs(
        "MySQL, plain URL",
        port,
        proxyPort -> viaProxy(proxyPort, port, MySqlServer.withoutMultiQueries(url)));
  }

  /**
   * Returns the expected number of round trips for a command. Placing an order takes one, because
   * its rows are cached. Issuing a coupon takes two: a read and the commit. The other commands take
   * three, because they need a second read, either to find an order's rows or to return the balance
   * after the commit. This pool has no connection reserve, so that read takes a fourth round trip
   * to verify its connection.
   */
  private static int roundTrips(String command) {
    return switch (command.replaceFirst("[, ].*", "")) {
      case "checkout", "place", "quote", "metadata" -> 1;
      case "issue" -> 2;
      case "expiry" -> 8; // also searches for open payments, and for refunds that nobody sends
      default -> 4;
    };
  }
}
