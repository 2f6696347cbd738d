package io.orderingengine.jdbi;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static io.orderingengine.jdbi.fixture.TestSql.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.StoreWarningCollector;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.schema.MigrationScript;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jdbi.v3.core.Jdbi;

/** Tests that a process starts only if its database user can use every table. */
class TableGrantsTest {
  private static final String WRITE = "SELECT, INSERT, UPDATE, DELETE";
  private static final String VERSIONS = "ordering_schema_version";
  private static final String SEQUENCE = "ordering_id_block_id_seq";
  private static final List<String> TABLES =
      MigrationScript.of(Dialect.H2.database()).stream()
          .flatMap(MigrationScript::createdColumns)
          .map(column -> "ordering_" + column.table())
          .distinct()
          .toList();

  @OnEachDatabase
  void taxReportIncludesCouponAfterGrantOnOrderTax(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE);
        var shop = new MugShopFixture(JdbiStore.of(clerk.owner).build())) {
      NewProduct table = NewProduct.of("Acme", "Table").option("oak", Money.of(11_900), 1);
      ProductOptionId oak = shop.engine.catalog().add(table).orElseThrow().options().get(0).id();
      Checkout cart = Checkout.by(shop.user).item(oak, 1).tax(TaxRates.percentIncluded(19));
      OrderId id = shop.engine.orders().place(cart).orElseThrow().id();
      Coupons coupons = shop.engine.coupons();
      CouponId half = coupons.create(NewCoupon.percent(50, 1)).orElseThrow().id();
      IssuedCouponId issued = coupons.issue(half, shop.user).orElseThrow().id();
      clerk.revoke(WRITE, "ordering_order_tax");

      execute(clerk.owner, grantsNamedBy(clerk::start, "ordering_order_tax"));

      try (var process = shop.restartedWith(JdbiStore.of(clerk.pool).build())) {
        Order order = process.engine.orders().applyCoupon(id, issued).orElseThrow();
        TestPayments.payByCard(process.engine, id, "pi_1");
        LocalDate day = LocalDate.ofInstant(order.createdAt(), ZoneOffset.UTC);
        assertThat(shop.engine.reports().taxes(day, day, ZoneOffset.UTC).total())
            .filteredOn(row -> row.tax().amount() > 0)
            .extracting(TaxTotals::gross, TaxTotals::tax)
            .containsExactly(tuple(Money.of(5_950), Money.of(950)));
        assertThat(shop.engine.audit().drifts()).isEmpty();
      }
    }
  }

  @OnEachDatabase
  void refundHasItsLinesAfterGrantOnRefundItem(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE);
        var shop = new MugShopFixture(JdbiStore.of(clerk.owner).build())) {
      Checkout cart = Checkout.by(shop.user).item(shop.mug, 5);
      OrderId id = shop.engine.orders().checkout(cart).orElseThrow().id();
      clerk.revoke(WRITE, "ordering_refund_item");

      execute(clerk.owner, grantsNamedBy(clerk::start, "ordering_refund_item"));

      try (var process = shop.restartedWith(JdbiStore.of(clerk.pool).build())) {
        List<ReturnedItem> two = List.of(ReturnedItem.toStock(shop.mug, 2));
        process
            .engine
            .orders()
            .grantRefund(id, NewRefund.empty().items(two), newKey())
            .orElseThrow();
      }
      assertThat(TestReads.creditNotes(shop.engine, id))
          .flatMap(CreditNote::lines)
          .map(CreditNoteLine::type, CreditNoteLine::amount)
          .containsExactly(tuple(CreditNoteLine.Type.RETURN, Money.of(2)));
    }
  }

  @OnEachDatabase
  void everyTableNeedsItsGrant(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE)) {
      for (String table : TABLES) {
        clerk.revoke(WRITE, table);
        execute(clerk.owner, grantsNamedBy(clerk::start, table));
      }
      clerk.assertSells();
    }
  }

  @OnEachDatabase
  void writerNeedsEachRightThatTheEngineUses(DatabaseKind kind) {
    List<String> written = TABLES.stream().filter(table -> !table.equals(VERSIONS)).toList();
    String[] shrinking = {
      "ordering_event",
      "ordering_event_delay",
      "ordering_sales",
      "ordering_command_key",
      "ordering_commit_marker"
    };
    try (var clerk = new DatabaseUser(kind, WRITE)) {
      for (String right : List.of("SELECT", "INSERT", "UPDATE")) {
        for (List<String> half :
            List.of(written.subList(0, 20), written.subList(20, written.size()))) {
          String[] tables = half.toArray(String[]::new);
          clerk.revoke(right, tables);
          execute(clerk.owner, grantsNamedBy(clerk::start, tables));
        }
      }
      clerk.revoke("DELETE", written.toArray(String[]::new));
      execute(clerk.owner, grantsNamedBy(clerk::start, shrinking));
      clerk.assertSells();
    }
  }

  @OnEachDatabase
  void readerNeedsOnlySelectButOnEveryTable(DatabaseKind kind) {
    try (var reader = new DatabaseUser(kind, "SELECT");
        var shop = new MugShopFixture(JdbiStore.of(reader.owner).build())) {
      Order order = shop.buy().orElseThrow();
      reader.revoke("SELECT", "ordering_order_tax");

      String[] grants = grantsNamedBy(reader::start, "ordering_order_tax");
      assertThat(grants).allMatch(grant -> grant.startsWith("GRANT SELECT ON "));
      execute(reader.owner, grants);

      try (var process = shop.restartedWith(JdbiStore.of(reader.pool).build())) {
        assertThat(shop.store.isReadOnly()).isFalse();
        assertThat(process.store.isReadOnly()).isTrue();
        assertThat(process.engine.orders().find(order.id())).contains(order);
        assertThat(process.engine.orders().history(order.id())).isNotEmpty();
        assertThatThrownBy(process::buy).isInstanceOf(DatabaseException.class);
      }
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void readerOnInnoDbMustUpdateTheVersionTable(DatabaseKind kind) {
    try (var reader = new DatabaseUser(kind, "SELECT")) {
      reader.revoke("UPDATE", VERSIONS);
      execute(reader.owner, grantsNamedBy(reader::start, VERSIONS));
      reader.start();
    }
  }

  @OnEachDatabase
  void rightsOfRoleCount(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE)) {
      String role = clerk.name + "_role";
      clerk.revoke(WRITE, "ordering_order_tax");
      execute(
          clerk.owner,
          "CREATE ROLE " + role,
          "GRANT " + WRITE + " ON ordering_order_tax TO " + role,
          "GRANT " + role + " TO " + clerk.name);
      if (clerk.isInnoDb()) {
        execute(
            clerk.owner,
            "SET DEFAULT ROLE " + role + (kind == MARIADB ? " FOR " : " TO ") + clerk.name);
      }
      clerk.assertSells();
    }
  }

  /** With a global right, MariaDB's catalog hides the user's other rights. */
  @OnEachDatabase({MARIADB, MYSQL})
  void rightsOfAllLevelsAddUp(DatabaseKind kind) {
    String role =
        "; GRANT ROLE_NAME TO USER_NAME; SET DEFAULT ROLE ROLE_NAME "
            + (kind == MARIADB ? "FOR" : "TO")
            + " USER_NAME";
    List<String> combinations =
        List.of(
            "GRANT SELECT ON *.* TO USER_NAME; GRANT ALL ON `SHOP`.* TO USER_NAME",
            "GRANT SELECT ON *.* TO USER_NAME; GRANT ALL ON `SHOP%`.* TO USER_NAME",
            "GRANT SELECT ON *.* TO USER_NAME; GRANT INSERT, UPDATE, DELETE ON EACH_TABLE TO USER_NAME",
            "GRANT INSERT ON *.* TO USER_NAME; GRANT SELECT, UPDATE, DELETE ON `SHOP`.* TO USER_NAME",
            "GRANT SELECT ON `SHOP%`.* TO USER_NAME; GRANT ALL ON EACH_TABLE TO USER_NAME",
            "GRANT SELECT ON *.* TO USER_NAME; GRANT ALL ON `SHOP`.* TO ROLE_NAME" + role,
            "GRANT SELECT ON *.* TO ROLE_NAME; GRANT ALL ON `SHOP`.* TO USER_NAME" + role,
            "GRANT SELECT ON `SHOP`.* TO USER_NAME; GRANT ALL ON EACH_TABLE TO ROLE_NAME" + role);
    try (var clerk = new DatabaseUser(kind, "SELECT")) {
      assertAll(
          combinations.stream()
              .map(
                  grants ->
                      () ->
                          assertThatCode(() -> clerk.assertWritesEventsWith(grants))
                              .as(grants)
                              .doesNotThrowAnyException()));
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void globalSelectNeitherHidesNorReplacesAMissingRight(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE)) {
      execute(clerk.owner, "GRANT SELECT ON *.* TO " + clerk.name);
      clerk.revoke("INSERT", "ordering_event");
      execute(clerk.owner, grantsNamedBy(clerk::start, "ordering_event"));
      clerk.assertSells();
    }
  }

  @OnEachDatabase
  void readOnlyStoreSaysSoOnce(DatabaseKind kind) {
    try (var reader = new DatabaseUser(kind, "SELECT");
        var log = new StoreWarningCollector()) {
      try (JdbiStore store = JdbiStore.of(reader.pool).build()) {
        assertThat(store.isReadOnly()).isTrue();
        assertThat(store.isReadOnly()).isTrue();
      }
      assertThat(log.containing("counts as read-only"))
          .filteredOn(line -> line.toLowerCase(Locale.ROOT).contains(reader.name))
          .singleElement(STRING)
          .contains("may insert into none of the tables", "events");
    }
  }

  /** Logical replication copies the rows, but leaves the sequence at its start. */
  @OnEachDatabase(POSTGRESQL)
  void writerNeedsTheSequenceThatAFailoverLeavesBehind(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE)) {
      clerk.assertSells();
      execute(
          clerk.owner,
          "ALTER SEQUENCE " + SEQUENCE + " RESTART",
          "REVOKE ALL ON SEQUENCE " + SEQUENCE + " FROM " + clerk.name);

      execute(clerk.owner, grantsNamedBy(clerk::assertSells, SEQUENCE));
      clerk.assertSells();
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void validationNamesGrantForHiddenTable(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE)) {
      clerk.revoke(WRITE, "ordering_order_tax");
      Schema schema = Schema.in(clerk.pool);
      execute(clerk.owner, grantsNamedBy(schema::validate, "ordering_order_tax"));
      clerk.assertSells();
    }
  }

  @OnEachDatabase
  void pendingUpgradeIsReportedInsteadOfItsGrants(DatabaseKind kind) {
    try (var clerk = new DatabaseUser(kind, WRITE)) {
      clerk.revoke(WRITE, "ordering_incoming_stock");
      execute(
          clerk.owner,
          "DROP TABLE ordering_incoming_stock",
          "DELETE FROM " + VERSIONS + " WHERE ABS(version) >= 15");
      assertThatThrownBy(clerk::start)
          .isInstanceOf(SchemaException.class)
          .hasMessageContainingAll("have version 14", "migrate()");
    }
  }

  @OnEachDatabase
  void droppedTableStopsTheStart(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    execute(database, "DROP TABLE ordering_refund_item");
    assertThatThrownBy(JdbiStore.of(database)::build)
        .isInstanceOf(SchemaException.class)
        .hasMessageContainingAll("missing", "ordering_refund_item")
        .hasMessageNotContaining("GRANT");
  }

  /** Asserts that the call is refused because of exactly these tables, and returns the advice. */
  private static String[] grantsNamedBy(ThrowingCallable call, String... tables) {
    Throwable refusal = catchThrowable(call);
    assertThat(refusal).as("refusal for %s", List.of(tables)).isInstanceOf(SchemaException.class);
    List<String> lines = refusal.getMessage().lines().toList();
    List<String> grants = lines.subList(1, lines.size());
    assertThat(lines.get(0)).contains(tables);
    assertThat(grants)
        .map(grant -> grant.replaceFirst("GRANT .* ON .*\\.(\\w+) TO .*;", "$1"))
        .containsExactlyInAnyOrder(tables);
    return grants.toArray(String[]::new);
  }

  /** A user with the same rights on each table of a new database. */
  private static final class DatabaseUser implements AutoCloseable {
    final String name = "u" + newKey().substring(0, 8);
    final HikariDataSource owner;
    final HikariDataSource pool = new HikariDataSource();
    private final DatabaseKind kind;

    DatabaseUser(DatabaseKind kind, String rights) {
      this.kind = kind;
      String url = newUrl(kind);
      owner = TestDatabase.pool(DatabaseKind.at(url));
      Schema.in(owner).migrate();
      execute(owner, "CREATE USER " + name + (kind == H2 ? " PASSWORD ''" : ""));
      TABLES.forEach(table -> execute(owner, "GRANT " + rights + " ON " + table + " TO " + name));
      if (isInnoDb()) {
        execute(owner, "GRANT UPDATE ON " + VERSIONS + " TO " + name);
      }
      if (kind == POSTGRESQL && rights.equals(WRITE)) {
        execute(owner, "GRANT USAGE ON SEQUENCE " + SEQUENCE + " TO " + name);
      }
      pool.setJdbcUrl(url.replaceAll("(user|password)=[^&]*&?|;DB_CLOSE_DELAY=-1", ""));
      pool.setUsername(name);
      pool.setPassword("");
      pool.setMaximumPoolSize(4);
    }

    private static String newUrl(DatabaseKind kind) {
      return switch (kind) {
        case H2 -> "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        case POSTGRESQL -> PostgreSqlServer.NEWEST.newUrl();
        case MARIADB -> MariaDbServer.WITH_RIGHTS.newUrl();
        case MYSQL -> MySqlServer.newUrl();
        case MYSQL_PLAIN_URL -> MySqlServer.withoutMultiQueries(MySqlServer.newUrl());
      };
    }

    boolean isInnoDb() {
      return kind != H2 && kind != POSTGRESQL;
    }

    void revoke(String rights, String... tables) {
      for (String table : tables) {
        execute(owner, "REVOKE " + rights + " ON " + table + " FROM " + name);
      }
    }

    void start() {
      JdbiStore.of(pool).build().close();
    }

    void assertSells() {
      try (var shop = new MugShopFixture(JdbiStore.of(pool).build())) {
        shop.assertSells();
      }
    }

    /** Creates another user and a role, which have only the given rights. */
    void assertWritesEventsWith(String grants) {
      String user = "u" + UUID.randomUUID().toString().substring(0, 8);
      String schema =
          Jdbi.create(owner)
              .withHandle(handle -> handle.select("SELECT DATABASE()").mapTo(String.class).one());
      execute(owner, "CREATE USER " + user, "CREATE ROLE " + user + "_role");
      for (String grant : grants.split("; ", -1)) {
        String sql =
            grant
                .replace("SHOP", schema)
                .replace("USER_NAME", user)
                .replace("ROLE_NAME", user + "_role");
        execute(
            owner,
            TABLES.stream()
                .map(table -> sql.replace("EACH_TABLE", table))
                .distinct()
                .toArray(String[]::new));
      }
      try (var other = new HikariDataSource()) {
        other.setJdbcUrl(pool.getJdbcUrl());
        other.setUsername(user);
        other.setMaximumPoolSize(4);
        assertWritesEvents(JdbiStore.of(other).build());
      } finally {
        execute(owner, "DROP USER " + user, "DROP ROLE " + user + "_role");
      }
    }

    private static void assertWritesEvents(JdbiStore store) {
      try (OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(store)
              .eventDelivery(Delivery.to(event -> {}))
              .build()) {
        assertThat(store.isReadOnly()).as("read-only").isFalse();
        engine.users().register(NewUser.named("Ada")).orElseThrow();
        assertThat(engine.maintenance().runOnce().deliveredEvents()).isOne();
      }
    }

    @Override
    public void close() {
      pool.close();
      if (isInnoDb()) {
        execute(owner, "DROP USER " + name); // it may have rights on the whole server
      }
      owner.close();
    }
  }
}
