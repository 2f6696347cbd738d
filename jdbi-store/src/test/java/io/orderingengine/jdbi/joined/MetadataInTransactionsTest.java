package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL_PLAIN_URL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotErasable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.Table;
import io.orderingengine.user.User;
import io.orderingengine.user.UserErased;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests metadata and quotes beside the application's transactions, and the erasure of many orders.
 */
@Tag("everything")
class MetadataInTransactionsTest {
  private static final String ADDRESS = "12 Analytical Row";

  private TransactionalShopFixture shop;
  private OrderingEngine engine;
  private UserId ada;
  private Checkout cart;

  private void open(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    engine = shop.engine;
    ada = shop.user(0);
    cart =
        Checkout.by(ada)
            .itemAtPrice(shop.option(100_000).id(), 1, Money.ZERO)
            .metadata("address", ADDRESS);
  }

  private static OrderId shipped(Orders orders, Checkout cart) {
    return orders.ship(orders.checkout(cart).orElseThrow().id()).orElseThrow().id();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private long storedValues() {
    String sql = "SELECT COUNT(metadata_value) FROM " + shop.tables.prefix() + "order_metadata";
    return Objects.requireNonNull(shop.jdbc.queryForObject(sql, Long.class));
  }

  @OnEachDatabase
  void metadataCommitsAndRollsBackWithTheTransaction(DatabaseKind kind) {
    open(kind);
    OrderId kept = shop.inTransaction(() -> shipped(engine.orders(), cart));

    assertThatThrownBy(
            () ->
                shop.inTransaction(
                    () -> {
                      OrderId id = shipped(engine.orders(), cart);
                      engine.orders().changeMetadata(kept, Map.of("gift", "yes")).orElseThrow();
                      assertThat(engine.orders().metadata(id)).containsEntry("address", ADDRESS);
                      engine.users().erase(ada).orElseThrow();
                      assertThat(storedValues()).isZero();
                      throw new IllegalStateException("roll back");
                    }))
        .hasMessage("roll back");

    assertThat(storedValues()).isOne();
    assertThat(engine.orders().metadata(kept)).isEqualTo(Map.of("address", ADDRESS));
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL_PLAIN_URL})
  void erasureClearsAnOrderThatIsNewerThanItsSnapshot(DatabaseKind kind) {
    open(kind);
    shop.after(() -> shipped(shop.otherProcess.orders(), cart), () -> engine.users().erase(ada))
        .orElseThrow();
    assertThat(storedValues()).isZero();
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL_PLAIN_URL})
  void erasureIsRejectedForAnOpenOrderThatIsNewerThanItsSnapshot(DatabaseKind kind) {
    open(kind);
    Outcome<User> outcome =
        shop.after(
            () -> shop.otherProcess.orders().checkout(cart).orElseThrow(),
            () -> engine.users().erase(ada));

    assertThat(outcome.rejection()).containsInstanceOf(NotErasable.class);
    assertThat(engine.users().find(ada).orElseThrow().name()).isEqualTo("Ada");
    assertThat(storedValues()).isOne();
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL_PLAIN_URL})
  void erasureSeesAShipmentAndAReasonThatAreNewerThanItsSnapshot(DatabaseKind kind) {
    open(kind);
    OrderId id = engine.orders().checkout(cart).orElseThrow().id();
    Orders other = shop.otherProcess.orders().withReason(ADDRESS);
    shop.after(
            () -> other.ship(id, NewShipment.ofRest().reference(ADDRESS), "k").orElseThrow(),
            () -> engine.users().erase(ada))
        .orElseThrow();

    assertThat(List.of(shop.rows(Table.SHIPMENT_ITEMS), shop.rows(Table.ORDER_REASONS)))
        .allSatisfy(rows -> assertThat(rows).singleElement().asString().doesNotContain(ADDRESS));
  }

  @OnEachDatabase
  void erasureLeavesNoNewerMetadataAtRepeatableRead(DatabaseKind kind) {
    open(kind);
    OrderId old = shipped(engine.orders(), cart);
    Orders other = shop.otherProcess.orders();
    assertClearsOrRefuses(kind, ada, () -> shipped(other, cart));

    UserId bob = shop.user(0);
    OrderId plain =
        shipped(other, Checkout.by(bob).itemAtPrice(shop.option(1).id(), 1, Money.ZERO));
    assertClearsOrRefuses(
        kind, bob, () -> other.changeMetadata(plain, Map.of("address", ADDRESS)).orElseThrow());
    assertThat(engine.orders().metadata(old)).isEmpty();
  }

  /** Erases a user in a transaction whose snapshot is older than {@code change}. */
  private void assertClearsOrRefuses(DatabaseKind kind, UserId user, Runnable change) {
    var transactions =
        new TransactionTemplate(new DataSourceTransactionManager(shop.tables.dataSource()));
    transactions.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    Throwable refusal =
        catchThrowable(
            () ->
                transactions.executeWithoutResult(
                    status -> {
                      assertThat(engine.users().find(user)).isPresent();
                      assertThat(engine.orders().forUser(user).findByKey("none")).isEmpty();
                      assertThat(storedValues()).isNotNegative();
                      change.run();
                      engine.users().erase(user).orElseThrow();
                    }));
    if (refusal != null) {
      assertThat(refusal)
          .isInstanceOf(
              kind == DatabaseKind.H2
                  ? IllegalStateException.class
                  : HostTransactionLostException.class);
      assertThat(engine.users().find(user).orElseThrow().name()).isEqualTo("Ada");
      shop.inTransaction(() -> engine.users().erase(user)).orElseThrow();
    }
    assertThat(storedValues()).isZero();
  }

  @OnEachDatabase
  void violatedConstraintIsNamedWithoutTheValue(DatabaseKind kind) {
    open(kind);
    String alter = "ALTER TABLE " + shop.tables.prefix() + "order_metadata ";
    String name = shop.tables.prefix() + "own";
    engine.orders().checkout(cart).orElseThrow();
    for (String constraint :
        List.of("UNIQUE (metadata_value)", "CHECK (metadata_key <> 'refused')")) {
      shop.jdbc.execute(alter + "ADD CONSTRAINT " + name + " " + constraint);
      Checkout refused = cart.metadata("refused", ADDRESS + "\n'Flat' 2");
      Throwable failure =
          catchThrowable(() -> shop.inTransaction(() -> engine.orders().checkout(refused)));
      shop.jdbc.execute(alter + "DROP CONSTRAINT " + name);

      assertThat(failure.getMessage())
          .containsIgnoringCase(name)
          .doesNotContain("Analytical", "Flat");
    }
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL_PLAIN_URL})
  void cartIsRejectedIfTheErasureIsNewerThanItsSnapshot(DatabaseKind kind) {
    open(kind);
    Outcome<Order> late =
        shop.after(
            () -> shop.otherProcess.users().erase(ada).orElseThrow(),
            () -> engine.orders().checkout(cart));
    assertThat(late.rejection()).contains(new UserErased(ada));
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void changeOnAnOutdatedSnapshotAddsNoSecondRow(DatabaseKind kind) {
    open(kind);
    OrderId id = engine.orders().checkout(cart).orElseThrow().id();
    assertThatThrownBy(
            () ->
                shop.after(
                    () ->
                        shop.otherProcess
                            .orders()
                            .changeMetadata(id, Map.of("gift", "no"))
                            .orElseThrow(),
                    () -> engine.orders().changeMetadata(id, Map.of("gift", "yes"))))
        .isInstanceOf(HostTransactionLostException.class);
    assertThat(storedValues()).isEqualTo(2);
  }

  @OnEachDatabase
  void quoteInATransactionLocksNothing(DatabaseKind kind) {
    open(kind);
    Outcome<Order> meanwhile =
        shop.inTransaction(
            () -> {
              assertThat(engine.orders().quote(cart).problems()).isEmpty();
              return CompletableFuture.supplyAsync(() -> shop.otherProcess.orders().checkout(cart))
                  .join();
            });
    assertThat(meanwhile.rejection()).isEmpty();
  }

  @OnEachDatabase
  void readOnlyTransactionCanQuoteAndReadMetadata(DatabaseKind kind) {
    open(kind);
    OrderId id = engine.orders().checkout(cart).orElseThrow().id();
    var readOnly =
        new TransactionTemplate(
            new DataSourceTransactionManager(Objects.requireNonNull(shop.jdbc.getDataSource())));
    readOnly.setReadOnly(true);
    readOnly.executeWithoutResult(
        status -> {
          assertThat(engine.orders().quote(cart).problems()).isEmpty();
          assertThat(engine.orders().metadata(id)).containsEntry("address", ADDRESS);
        });
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void largestMetadataOfManyCallersFitsIntoTheServersPackets(DatabaseKind kind) {
    open(kind);
    for (int i = 1; i < Checkout.MAX_METADATA_KEYS; i++) {
      cart = cart.metadata("k" + i, "😀".repeat(500));
    }
    checkOutAtOnce(120);
    assertThat(storedValues()).isEqualTo(120 * Checkout.MAX_METADATA_KEYS);
  }

  private void checkOutAtOnce(int orders) {
    Stream.generate(() -> engine.orders().checkoutAsync(cart).toCompletableFuture())
        .limit(orders)
        .toList()
        .forEach(outcome -> outcome.join().orElseThrow());
  }

  @OnEachDatabase
  void failedCommitShowsNoValue(DatabaseKind kind) {
    open(kind);
    engine.orders().checkout(cart).orElseThrow();
    String table = shop.tables.prefix() + "order_metadata";
    shop.jdbc.execute("ALTER TABLE " + table + " RENAME TO " + table + "_gone");

    var trace = new StringWriter();
    catchThrowable(() -> engine.orders().checkout(cart).orElseThrow())
        .printStackTrace(new PrintWriter(trace));
    shop.jdbc.execute("ALTER TABLE " + table + "_gone RENAME TO " + table);

    assertThat(trace.toString())
        .containsIgnoringCase("order_metadata")
        .doesNotContain(
            ADDRESS, HexFormat.of().formatHex(ADDRESS.getBytes(StandardCharsets.UTF_8)));
    assertThat(shop.rows(Table.ORDERS)).hasSize(1);
  }

  @OnEachDatabase(
      value = {POSTGRESQL, MYSQL_PLAIN_URL},
      soakOnly = POSTGRESQL)
  void erasureClearsTenThousandOrders(DatabaseKind kind) {
    open(kind);
    for (int batch = 0; batch < 20; batch++) {
      checkOutAtOnce(500);
    }
    assertThat(storedValues()).isEqualTo(10_000);
    shop.jdbc.execute("UPDATE " + shop.tables.prefix() + "order SET shipped_at = created_at");

    engine.users().erase(ada).orElseThrow();

    assertThat(storedValues()).isZero();
  }
}
