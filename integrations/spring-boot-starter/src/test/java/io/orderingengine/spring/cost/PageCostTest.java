package io.orderingengine.spring.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spring.console.internal.operations.AuditRunner;
import io.orderingengine.spring.console.internal.operations.NightlyAudit;
import io.orderingengine.spring.console.internal.operations.RecentActivity;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.spring.console.internal.web.AccessPolicy;
import io.orderingengine.spring.console.internal.web.ConsoleRoutes;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Counts PostgreSQL's buffers for each page and export of the console, in two shops with the same
 * last month. The older shop has ten times the history, and may cost twice as much. {@code
 * -Dcost.orders} sets the smaller history.
 */
@Tag("everything")
final class PageCostTest {
  private static final int ORDERS = Integer.getInteger("cost.orders", 3_000);

  /** An option that fills just over one page in the younger shop. */
  private static final String SLOW_SELLER = ORDERS < 20_000 ? "2S" : "20S";

  /** On tables this small, the planner may prefer a scan, which a few index lookups exceed. */
  private static final long SLACK = 500;

  private static final String DAY = "first=2026-12-20&last=2026-12-20";
  private static final String MONTH = "first=2026-12-01&last=2026-12-31";

  /** The requests besides each route's plain address. */
  private static final List<String> REQUESTS =
      List.of(
          "payments.csv?" + DAY,
          "journal.csv?" + DAY,
          "invoices.csv?" + DAY,
          "product-sales.csv?" + DAY,
          "orders.csv?" + MONTH,
          "act?do=cancel-orders&option={best}",
          "act?do=cancel-orders&option={slow}",
          "act?do=cancel-orders&coupon={coupon}",
          "act?do=refund-orders&option={best}&" + DAY,
          "orders?option={best}",
          "orders?coupon={coupon}",
          "orders?state=AWAITING_SHIPMENT",
          "orders?state=ON_HOLD",
          "orders?state=AWAITING_PAYMENT",
          "orders?state=SHIPPED",
          "orders?state=EXPIRED",
          "orders?state=CANCELLED&" + MONTH,
          "orders?state=TOPPED_UP",
          "orders?state=REFUNDED&" + MONTH,
          "orders?state=PAYMENT_REVERSED&" + MONTH,
          "orders?state=SHIPPED_UNPAID",
          "find?of=product&q={product}",
          "find?of=coupon&q={coupon}",
          "find?of=customer&q={customer}",
          "find?q=month{order}");

  /** The requests whose answer grows with the history. */
  private static final Set<String> GROWING = Set.of("orders.csv", "coupons");

  private static EmbeddedPostgres server;
  private static Shop young;
  private static Shop old;

  @BeforeAll
  static void fillShops() throws IOException {
    server =
        EmbeddedPostgres.builder()
            .setOverrideWorkingDirectory(Path.of("target", "postgresql").toAbsolutePath().toFile())
            .setServerConfig("shared_preload_libraries", "pg_stat_statements")
            .setServerConfig("autovacuum", "off")
            .setPGStartupWait(Duration.ofMinutes(1))
            .start();
    var admin = new JdbcTemplate(server.getPostgresDatabase());
    admin.execute("CREATE EXTENSION pg_stat_statements");
    admin.execute("CREATE DATABASE seed");
    try (HikariDataSource seed = pool("seed")) {
      Schema.in(seed).migrate();
      OldShop.fill(JdbiStore.of(seed).build(), ORDERS / 10, Math.max(620, ORDERS / 10));
    }
    young = new Shop("young", 10);
    old = new Shop("old", 100);
  }

  @AfterAll
  static void stop() throws IOException {
    Stream.of(young, old).filter(Objects::nonNull).forEach(Shop::close);
    server.close();
  }

  private static HikariDataSource pool(String database) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(server.getJdbcUrl("postgres", database));
    return pool;
  }

  private static long buffersOf(Callable<?> work) throws Exception {
    var admin = new JdbcTemplate(server.getPostgresDatabase());
    admin.execute("SELECT pg_stat_statements_reset()");
    work.call();
    return admin.queryForObject(
        "SELECT SUM(shared_blks_hit + shared_blks_read) FROM pg_stat_statements", Long.class);
  }

  private static final class Shop {
    private final HikariDataSource pool;
    private final JdbcTemplate sql;
    private final OrderingStore store;
    private final OrderingEngine engine;
    private final RouterFunction<ServerResponse> routes;
    private final Map<String, Object> ids = new HashMap<>();

    Shop(String name, int copies) throws IOException {
      new JdbcTemplate(server.getPostgresDatabase())
          .execute("CREATE DATABASE " + name + " TEMPLATE seed");
      var unpooled = new JdbcTemplate(server.getDatabase("postgres", name));
      unpooled.execute(
          new ClassPathResource("multiply-past.sql")
              .getContentAsString(StandardCharsets.UTF_8)
              .replace("${copies}", "" + copies)
              .replace("${opening}", OldShop.OPENING.toString())
              .replace("${month}", OldShop.MONTH.toString()));
      unpooled.execute("VACUUM ANALYZE");
      pool = pool(name);
      sql = new JdbcTemplate(pool);
      store = JdbiStore.of(pool).build();
      Clock clock = Clock.fixed(OldShop.NOW, ZoneOffset.UTC);
      engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(store)
              .clock(clock)
              .events(true)
              .bestSellers(true)
              .build();
      routes =
          new ConsoleRoutes(
                  engine,
                  new RecentActivity(System::nanoTime),
                  new AccessPolicy("ADMIN", request -> true, request -> true),
                  new NightlyAudit(new AuditRunner(engine, clock), clock, ZoneOffset.UTC, null),
                  new MoneyFormat(null),
                  clock,
                  ZoneOffset.UTC,
                  ActionRules.DEFAULT)
              .routes();
      Map.of("best", "0S", "second", "1S", "slow", SLOW_SELLER)
          .forEach((key, sku) -> ids.put(key, id("product_details", sku)));
      ids.put("product", id("product", "p0"));
      ids.put("coupon", id("coupon", "month"));
      ids.put("customer", sql.queryForObject("SELECT MAX(id) FROM ordering_user", Long.class));
      ids.put("order", ORDERS / 10 + 300);
    }

    private long id(String table, String externalId) {
      return sql.queryForObject(
          "SELECT id FROM ordering_" + table + " WHERE external_id = ?", Long.class, externalId);
    }

    /** Repeats a request that a busy machine has kept from finishing. */
    long cost(String request) {
      URI address =
          URI.create(
              "/ordering-engine/"
                  + UriComponentsBuilder.fromUriString(request).build().expand(ids));
      var isComplete = new AtomicBoolean();
      Callable<?> load =
          () -> {
            MockHttpServletResponse response =
                MockMvcBuilders.routerFunctions(routes)
                    .build()
                    .perform(get(address))
                    .andReturn()
                    .getResponse();
            assertThat(response.getStatus()).as(request).isEqualTo(200);
            isComplete.set(
                !Pattern.compile("has not responded|being calculated")
                    .matcher(response.getContentAsString())
                    .find());
            return response;
          };
      return await()
          .pollInSameThread()
          .pollDelay(Duration.ZERO)
          .atMost(Duration.ofMinutes(5))
          .until(() -> buffersOf(load), buffers -> isComplete.get());
    }

    void close() {
      engine.close();
      pool.close();
    }
  }

  static Stream<String> requests() {
    Stream<String> plain =
        Pattern.compile("GET && /ordering-engine/([\\w.-]*)")
            .matcher(young.routes.toString())
            .results()
            .map(route -> route.group(1))
            .filter(path -> !path.matches("act|.*\\.(css|js)"));
    return Stream.concat(plain, REQUESTS.stream()).filter(request -> !GROWING.contains(request));
  }

  @ParameterizedTest(name = "/{0}")
  @MethodSource("requests")
  void tenTimesTheHistoryCostsAtMostTwiceAsMuch(String request) {
    long small = young.cost(request);
    long large = old.cost(request);

    System.out.printf("%,10d %,10d  /%s%n", small, large, request);
    assertThat(large).as("the buffers of /%s", request).isLessThanOrEqualTo(2 * small + SLACK);
  }

  /** An option with fewer than 2,000 items is found through all of them, whatever their times. */
  @ParameterizedTest
  @CsvSource({
    "option={second}, id, second",
    "option={slow}, id, slow",
    "product={product}, product_id, product"
  })
  void ordersOfRareOptionsCostAtMostTheirItems(String filter, String column, String key) {
    long items =
        old.sql.queryForObject(
            """
            SELECT SUM(n) FROM (SELECT COUNT(*) AS n FROM ordering_order_item i
              JOIN ordering_product_details o ON o.id = i.product_detail_id
              WHERE o.%s = ? GROUP BY o.id HAVING COUNT(*) < 2000) AS rare
            """
                .formatted(column),
            Long.class,
            old.ids.get(key));
    long small = young.cost("orders?" + filter);
    long large = old.cost("orders?" + filter);

    System.out.printf("%,10d %,10d  /orders?%s, with %,d items%n", small, large, filter, items);
    assertThat(large).isLessThanOrEqualTo(small + 10 * items);
  }

  @Test
  void idleProbeDoesNotLookUpEachDeadLetter() throws Exception {
    young.sql.execute(
        """
        INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at)
        SELECT x, MOD(x, 13), 'ORDER_PAID', x, 1, 1, 1, now() FROM generate_series(1, 10000) AS x;
        INSERT INTO ordering_event_delay (id, subject_id, event_id, failures, reason, created_at, is_being_tried)
        SELECT x, x, x, 20, 'closed', now(), FALSE FROM generate_series(1, 10000) AS x
        """);
    young.sql.execute("VACUUM ANALYZE ordering_event, ordering_event_delay");
    Callable<List<EventRow>> probe = () -> young.store.queries().events(-EventRow.BUCKETS, 1);
    try {
      long first = buffersOf(probe);
      probe.call();
      long idle = buffersOf(probe);

      System.out.printf(
          "%,10d %,10d  the first and an idle probe with 10,000 dead letters%n", first, idle);
      assertThat(idle).isLessThan(1_000);
      young.sql.execute("DELETE FROM ordering_event_delay WHERE id = 77");
      assertThat(probe.call()).map(EventRow::id).containsExactly(77L);
    } finally {
      young.sql.execute("TRUNCATE ordering_event, ordering_event_delay");
    }
  }
}
