package io.orderingengine.jdbi.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.RoundTripCounter;
import io.orderingengine.jdbi.fixture.StatementRecorder;
import io.orderingengine.jdbi.fixture.TcpProxy;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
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
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Counts the statements and round trips of each command: on a server, they are the same for fifty
 * order lines as for one. Measured on a warm connection and engine.
 */
@Tag("everything")
class StatementCountTest {
  private static final int MANY = 50;

  /**
   * What one more line or order may write. The most is for an expired order: itself, its payment,
   * its units that are back in stock, and its event.
   */
  private static final int ROWS_OF_ONE_MORE = 4;

  private static final int TIMES_BEFORE = 10;
  private static final int TIMES = 2;

  /** A command's cost, commits included. */
  private record Cost(int statements, int roundTrips) {
    Cost minus(Cost other) {
      return new Cost(statements - other.statements, roundTrips - other.roundTrips);
    }
  }

  /** Everything that commands need, and the commands. */
  private static final class Shop {
    private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
    private final OrderingEngine engine;
    private final UserId ada;
    private final List<ProductOptionId> options;

    Shop(JdbiStore store) {
      engine =
          OrderingEngine.builder()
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
      assertThat(engine.orders().expireUnpaid(1_000)).isLessThan(1_000);
      Checkout cart = Checkout.by(ada).item(options.get(0), 1);
      IntStream.range(0, orders).forEach(i -> engine.orders().place(cart).orElseThrow());
      clock.advance(Duration.ofHours(1));
      return () -> assertThat(engine.orders().expireUnpaid(MANY)).isEqualTo(orders);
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

  /** A command ready to be run. */
  private interface Ready {
    Runnable make();
  }

  private static Map<String, Cost> costs(Shop shop, Supplier<Cost> sofar) {
    Map<String, Ready> commands = new LinkedHashMap<>();
    for (int lines : List.of(1, MANY)) {
      commands.put("checkout, lines: " + lines, () -> shop.checkout(lines));
      commands.put("place, lines: " + lines, () -> shop.place(lines));
      commands.put("pay, lines: " + lines, () -> shop.pay(lines));
      commands.put("cancel, lines: " + lines, () -> shop.cancel(lines));
      commands.put("expireUnpaid, orders: " + lines, () -> shop.expire(lines));
    }
    commands.put("top-up", shop::topUp);
    commands.put("issue", shop::issue);
    // All before the first is measured: whatever is made once is made then. The statements of many
    // lines are those of one.
    commands.forEach(
        (name, command) -> {
          if (!name.endsWith(" " + MANY)) {
            IntStream.range(0, TIMES_BEFORE).forEach(i -> command.make().run());
          }
        });
    Map<String, Cost> costs = new LinkedHashMap<>();
    commands.forEach((name, command) -> costs.put(name, cost(command, sofar)));
    return costs;
  }

  /** Takes the minimum of several runs, because some commands also reserve new ids. */
  private static Cost cost(Ready command, Supplier<Cost> sofar) {
    return Stream.generate(command::make)
        .limit(TIMES)
        .map(
            run -> {
              Cost before = sofar.get();
              run.run();
              return sofar.get().minus(before);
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

  /** Many lines may take a few statements more than one, but not one more for each. */
  private static void assertBounded(Map<String, Cost> costs) {
    costs.forEach(
        (name, cost) -> {
          Cost many = withMany(costs, name);
          assertThat(many.roundTrips()).as("%s: round trips", name).isEqualTo(cost.roundTrips());
          assertThat(many.statements()).as("%s: statements", name).isLessThan(MANY);
        });
  }

  private static Cost withMany(Map<String, Cost> costs, String name) {
    return costs.get(name.replace(": 1", ": " + MANY));
  }

  /** No server is asked, and each row is written by itself. */
  @Test
  void onH2() throws SQLException {
    try (var tap =
        new StatementRecorder(H2Databases.dataSource("mem:statements").getConnection())) {
      Schema.in(tap.dataSource()).createIfMissing();
      var shop = new Shop(JdbiStore.of(tap.dataSource()).build());
      Map<String, Cost> costs = costs(shop, () -> new Cost(tap.count(), 0));
      print("H2", costs);
      costs.forEach(
          (name, cost) ->
              assertThat(withMany(costs, name).statements())
                  .as(name)
                  .isLessThanOrEqualTo(cost.statements() + ROWS_OF_ONE_MORE * (MANY - 1)));
      shop.engine.close();
    }
  }

  /** Counts round trips to a server with a proxy on a local port. */
  private static Map<String, Cost> costs(String name, int port, IntFunction<DataSource> server)
      throws SQLException {
    var roundTrips = new RoundTripCounter();
    try (var proxy = new TcpProxy(port, () -> roundTrips);
        var tap = new StatementRecorder(server.apply(proxy.port()).getConnection())) {
      Schema.in(tap.dataSource()).tablePrefix("statements_").createIfMissing();
      var shop = new Shop(SchemaTestSupport.store(tap.dataSource(), "statements_"));
      Map<String, Cost> costs = costs(shop, () -> new Cost(tap.count(), roundTrips.count()));
      print(name, costs);
      assertBounded(costs);
      shop.engine.close();
      return costs;
    }
  }

  @Test
  void onPostgreSql() throws SQLException {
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
  void onMariaDb() throws SQLException {
    int port = MariaDbServer.NEWEST.port();
    String url = MariaDbServer.NEWEST.url();
    Map<String, Cost> costs = costs("MariaDB", port, other -> by(other, port, url));
    costs.forEach(
        (name, cost) -> assertThat(cost.roundTrips()).as(name).isEqualTo(roundTrips(name)));
  }

  private static DataSource by(int other, int port, String url) {
    return DatabaseKind.at(url.replace(":" + port, ":" + other));
  }

  /** With {@code allowMultiQueries} as on the others, without it a trip for each statement. */
  @Test
  @RequiresMySql
  void onMySql() throws SQLException {
    String url = MySqlServer.newUrl();
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    Map<String, Cost> costs = costs("MySQL", port, other -> by(other, port, url));
    costs.forEach(
        (name, cost) -> assertThat(cost.roundTrips()).as(name).isEqualTo(roundTrips(name)));
    costs("MySQL, one by one", port, other -> by(other, port, MySqlServer.oneByOne(url)));
  }

  /**
   * An order of known options needs no read. Others need two, to know which rows are an order's
   * own, or the balance after the commit.
   */
  private static int roundTrips(String command) {
    return switch (command.replaceFirst("[, ].*", "")) {
      case "checkout", "place" -> 1;
      case "issue" -> 2;
      default -> 3;
    };
  }
}
