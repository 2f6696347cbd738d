package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("everything")
class ShopImportTest {
  private final DataSource old = database();

  private static DataSource database() {
    var dataSource = new JdbcDataSource();
    dataSource.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    return dataSource;
  }

  private void run(String script) {
    Jdbi.create(old).useHandle(handle -> handle.createScript(script).execute());
  }

  /**
   * Returns an import that is configured to accept the default solution for every problem that
   * would otherwise block it.
   */
  private ShopImport importAcceptingDefaults() {
    String[] questions =
        Arrays.stream(ImportProblem.values())
            .filter(problem -> problem.defaultHandling() != null)
            .map(ImportProblem::name)
            .toArray(String[]::new);
    return ShopImport.from(old)
        .zone(ZoneId.systemDefault())
        .decimals(2)
        .stockTaken(StockTaken.AT_ORDER)
        .means("COMPLETED", OrderStatus.PAID)
        .accept(questions);
  }

  /** Creates a source shop with a wide range of data problems, none of which prevents a copy. */
  private void createBrokenShop() throws IOException {
    run(Files.readString(Path.of("src/test/resources/broken-shop.sql")));
  }

  @Test
  void storeCreditMustBeImportedAsATopUp() {
    ShopImport shopImport = ShopImport.from(new JdbcDataSource());
    assertThatThrownBy(() -> shopImport.means("CREDIT", BalanceEntryType.STORE_CREDIT))
        .hasMessageContaining("must be TOP_UP");
  }

  @Test
  void dryRunReportsEveryNonBlockingProblem() throws Exception {
    createBrokenShop();
    run("UPDATE users SET name = CHAR(0) || name, created_at = '1066-10-14 09:00:00' WHERE id = 3");
    run("UPDATE orders SET status = 'SHIPPED' WHERE id = 6");
    List<ImportFinding> all = new ArrayList<>();
    ImportReport report = importAcceptingDefaults().onFinding(all::add).check();
    assertThat(report.isReady()).isTrue();
    assertThat(report.findings()).containsExactlyInAnyOrderElementsOf(all);
    List<String> problems = all.stream().map(ImportFinding::problem).toList();
    assertThat(Arrays.stream(ImportProblem.values()).filter(problem -> !problem.isQuestion()))
        .filteredOn(
            problem -> problem != ImportProblem.STOCK_SHORT) // requires AT_PAYMENT or AT_SHIPMENT
        .allSatisfy(problem -> assertThat(problems).contains(problem.of().text()));
  }

  @Test
  void ambiguousDataBlocksTheCopy() throws Exception {
    createBrokenShop();
    run("UPDATE orders SET status = 'ON_HOLD', payment_amount = 12.505 WHERE id = 15");
    run("ALTER TABLE order_item ALTER COLUMN quantity DECIMAL(9, 3)");
    run("UPDATE order_item SET quantity = 1.5, unit_price = 9e16 WHERE id = 16");
    run("ALTER TABLE users ADD COLUMN external_id VARCHAR_IGNORECASE(9)");
    run("UPDATE users SET external_id = CASE id WHEN 3 THEN 'A' ELSE 'a' END");
    ShopImport twoDecimals = importAcceptingDefaults();
    ImportReport report = twoDecimals.check();
    assertThat(report.isReady()).isFalse();
    assertThat(report.findings().stream().filter(ImportFinding::isOpen))
        .extracting(finding -> finding.row() + " " + finding.value())
        .containsExactlyInAnyOrder(
            "order 15 status = ON_HOLD",
            "order 15 payment_amount = 12.505",
            "order_item 16 quantity = 1.500",
            "order_item 16 unit_price = 90000000000000000.000",
            "user 2 external_id = a",
            "user 4 external_id = a");
    OrderingStore store = InMemoryStore.create();
    assertThatThrownBy(() -> twoDecimals.copyTo(store)).hasMessageContaining("ON_HOLD");
    assertThat(store.queries().chunk(Table.PRODUCTS, 0, 1)).isEmpty();
    run("UPDATE order_item SET quantity = 1, unit_price = 12.505 WHERE id = 16");
    run("UPDATE users SET external_id = id");
    assertThat(twoDecimals.decimals(3).means("on_hold", OrderStatus.PLACED).check())
        .matches(ImportReport::isReady);
  }

  /**
   * Returns an order's status, payment amount and payment reference. The reference is null if the
   * order was paid from the balance.
   */
  private static String paid(OrderingEngine engine, long order) {
    Order found = engine.orders().find(OrderId.of(order)).orElseThrow();
    return found.status() + " " + found.paymentAmount() + " " + found.payment().reference();
  }

  @Test
  void importPreservesPaymentsAndBalances() throws Exception {
    createBrokenShop();
    Instant today = Instant.now().truncatedTo(ChronoUnit.DAYS);
    Instant recent = today.minus(Duration.ofDays(60)).minus(Duration.ofMinutes(20));
    run("UPDATE order_item SET created_at = '" + Timestamp.from(recent) + "' WHERE id = 1");
    OrderingStore store = InMemoryStore.create();
    importAcceptingDefaults().copyTo(store);
    try (var engine =
        OrderingEngine.builder().manualMaintenance().store(store).bestSellers(true).build()) {
      assertThat(paid(engine, 1)).as("from the balance").isEqualTo("PAID 2400 null");
      assertThat(paid(engine, 2)).as("at the second try").isEqualTo("PAID 1150 payment 3");
      assertThat(paid(engine, 3)).as("twice").isEqualTo("PAID 1150 payment 4");
      assertThat(paid(engine, 8)).as("returned").isEqualTo("PAID 1250 payment 9");
      assertThat(paid(engine, 10)).as("less than the items").isEqualTo("PAID 1000 payment 10");
      assertThat(paid(engine, 16)).as("in parts").isEqualTo("PAID 1250 payment 16");
      assertThat(engine.orders().cancel(OrderId.of(8)).isAccepted()).as("shipped").isFalse();
      assertThat(engine.balances().find(UserId.of(4)).orElseThrow().amount())
          .isEqualTo(Money.of(5_000));
      assertThat(engine.catalog().bestSellers(recent, recent.plusSeconds(1), 5))
          .extracting(BestSeller::units)
          .containsExactly(2L);
    }
  }

  /** A store whose n-th commit fails. */
  private static final class FailingStore extends ForwardingStore {
    private int left;

    FailingStore(OrderingStore store, int commit) {
      super(store);
      left = commit;
    }

    @Override
    public void commit(Changes changes) {
      if (--left == 0) {
        throw new StoreUnavailableException("the cable", new IllegalStateException());
      }
      super.commit(changes);
    }
  }

  @Test
  void interruptedCopyCanBeResumed() throws Exception {
    createBrokenShop();
    run(
        """
        INSERT INTO orders (id, user_id, status, payment_amount)
          SELECT 100 + x, 100 + MOD(x, 40), 'PAID', 25 FROM SYSTEM_RANGE(1, 3000);
        CREATE INDEX order_id ON orders (id);
        INSERT INTO order_item (id, order_id, product_detail_id, unit_price, quantity)
          SELECT 100 + x, 100 + x, 1, 12.50, 2 FROM SYSTEM_RANGE(1, 3000);
        """);
    ShopImport shop = importAcceptingDefaults();
    for (int commit = 1; commit <= 3; commit++) {
      OrderingStore store = InMemoryStore.create();
      var failing = new FailingStore(store, commit);
      assertThatThrownBy(() -> shop.copyTo(failing)).hasMessage("the cable");
      assertThat(shop.copyTo(store).audit()).as("commit " + commit).matches(AuditReport::isClean);
      assertThat(store.queries().chunk(Table.ORDERS, 0, 5_000)).hasSize(3_022);

      try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
        engine.catalog().adjustStock(ProductOptionId.of(1), 5).orElseThrow();
      }
      assertThatThrownBy(() -> shop.copyTo(store)).hasMessageContaining("product_details 1");
    }
  }
}
