package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.StatementRecorder;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderFilter;
import io.orderingengine.spi.OrderFilter.Condition;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Position;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Tests that every statement of the store uses an index, regardless of the table sizes when the
 * statement was planned. Takes several seconds to fill the tables.
 */
@Tag("everything")
class IndexUsageTest {
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
  private static final int ROWS = 20_000;
  private static final long FIRST_ID = 10_000_000;
  private static final Pattern SMALL_TABLES =
      Pattern.compile("_(commit_marker|event_bucket\\b)", Pattern.CASE_INSENSITIVE);
  private static final String DIGEST = "0".repeat(43);

  /**
   * The INSERT statements that fill the tables. All tables use the same range of ids, so that
   * references between them are valid.
   */
  private static final List<String> FILL_STATEMENTS =
      List.of(
          "user (id, name, external_id, created_at, modified_at) SELECT x, 'Eve', CONCAT('u', x),"
              + " AT, AT",
          "balance (id, user_id, balance, created_at, modified_at) SELECT x, x, 9, AT, AT",
          "repayment (id, order_id, reason, cause, reference, amount, created_at, modified_at)"
              + " SELECT x, x, 'REFUND', CONCAT('x-', x), CONCAT('x-', x), 9, AT, AT",
          "balance_history (id, balance_id, amount, transaction_type, created_at)"
              + " SELECT x, x, 9, 'TOP_UP', AT",
          "coupon (id, discount_price, quantity, opening_quantity, validity_micros, external_id,"
              + " created_at, modified_at) SELECT x, 1, 1, 2, 1000000, CONCAT('c', x), AT, AT",
          "issued_coupon (id, user_id, coupon_id, status, expired_at, created_at)"
              + " SELECT x, x, x, 'ISSUED', AT, AT",
          "product (id, brand, name, external_id, created_at, modified_at)"
              + " SELECT x, 'Acme', 'Mug', CONCAT('p', x), AT, AT",
          "product_details (id, product_id, option_value, price, stock, on_sale, external_id,"
              + " created_at, modified_at) SELECT x, x, 'red', 1, 1, TRUE, CONCAT('d', x), AT, AT",
          "order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount,"
              + " external_id, expires_at, version, created_at, modified_at)"
              + " SELECT x, x, AT, 'PLACED', 1, 0, 1, CONCAT('o', x), AT, 1, AT, AT",
          "order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share,"
              + " created_at, modified_at) SELECT x, x, x, 1, 1, 0, AT, AT",
          "payment (id, order_id, status, amount, created_at, modified_at)"
              + " SELECT x, x, 'PENDING', 1, AT, AT",
          "outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)"
              + " SELECT x, x, CONCAT('x-', x), 9, FALSE, AT, AT",
          "open_payment (id, order_id, reference, check_at, created_at, modified_at)"
              + " SELECT x, x, CONCAT('x-', x), AT, AT, AT",
          "shipment_item (id, shipment_id, order_id, order_item_id, product_detail_id, quantity,"
              + " reference, created_at) SELECT x, x, x, x, x, 1, CONCAT('t', x), AT",
          "order_change (id, order_id, kind, amount, created_at) SELECT x, x, 'SHIPPED', 0, AT",
          "write_off (id, order_id, amount, reversals, created_at) SELECT x, x, 1, 1, AT",
          "write_off_end (id, order_id, write_off_id, created_at) SELECT x, x, x, AT",
          "store_credit (id, order_id, balance_history_id, repayment_id, amount, created_at)"
              + " SELECT x, x, x, x, 9, AT",
          "item_exchange (id, order_id, returned_item_id, replacement_item_id, quantity, amount,"
              + " created_at) SELECT x, x, x, x, 1, 1, AT",
          "order_metadata (id, order_id, metadata_key, created_at) SELECT x, x, 'k', AT",
          "order_replacement (id, replaced_order_id, order_id, replacements, created_at)"
              + " SELECT x, x, x, 1, AT",
          "coupon_claim (id, issued_coupon_id, coupon_id, created_at) SELECT x, x, x, AT",
          "coupon_product (id, coupon_id, product_id, is_excluded, created_at)"
              + " SELECT x, x, x, FALSE, AT",
          "setting (id, name, created_at) SELECT x, 'unused', AT",
          "order_reason (id, order_id, version, kind, reason, created_at)"
              + " SELECT x, x, 1, 'PLACED', 'by phone', AT",
          "refund (id, order_id, amount, created_at) SELECT x, x, 1, AT",
          "refund_item (id, order_id, refund_id, order_item_id, quantity, price, discount_share,"
              + " charge, withheld, created_at) SELECT x, x, x, x, 1, 1, 0, 0, 0, AT",
          "order_tax (id, order_id, percent_micros, is_default, is_included, rounding, gross_amount,"
              + " tax_amount, created_at) SELECT x, x, 0, TRUE, TRUE, 'HALF_UP', 1, 0, AT",
          "incoming_stock (id, product_detail_id, units, created_at) SELECT x, x, 1000000, AT",
          "order_edit (id, order_id, edit_number, state, added_amount, removed_amount, fee_amount,"
              + " adds_provider, created_at) SELECT x, x, 1, 'DROPPED', 1, 0, 1, FALSE, AT",
          "stacked_coupon (id, order_id, issued_coupon_id, coupon_id, stack_level, discount_amount,"
              + " created_at) SELECT x, x, x, x, 1, 0, AT",
          "refund_part (id, order_id, refund_id, amount, created_at) SELECT x, x, x, 1, AT",
          "order_item_tax (id, order_id, order_item_id, percent_micros, created_at)"
              + " SELECT x, x, x, 0, AT",
          "customer_limit (id, user_id, product_detail_id, most_units, units_left, created_at,"
              + " modified_at) SELECT x, x, x, 5, 5, AT, AT",
          "event (id, bucket, type, subject_id, user_id, amount, version, created_at)"
              + " SELECT x, MOD(x, 13), 'ORDER_PLACED', x, x, 1, 1, AT",
          "event_delay (id, subject_id, event_id, failures, reason, retry_at, created_at)"
              + " SELECT x, x, x, 20, 'closed', AT, AT",
          "stock_adjustment (id, product_detail_id, units, created_at) SELECT x, x, 1, AT",
          "sales (id, units, created_at) SELECT x, CONCAT(x, ':1'),"
              + " CASE MOD(x, 10) WHEN 0 THEN AT ELSE TIMESTAMP '2026-02-20 12:00:00' END",
          "command_key (scope, command, idempotency_key, content, result_id, created_at)"
              + " SELECT x, 'order', CONCAT('k', x), CONTENT, x, AT");

  /**
   * The database-specific SQL expressions that generate the test data: a timestamp, a digest and a
   * series of numbers.
   */
  private record FillSyntax(String timestamp, String content, String numbers) {
    static FillSyntax standard(int rows) {
      return new FillSyntax(
          "TIMESTAMP WITH TIME ZONE '2026-03-01 12:00:00+00'",
          "'" + DIGEST + "'",
          " FROM GENERATE_SERIES(" + FIRST_ID + ", " + (FIRST_ID + rows - 1) + ") AS r(x)");
    }
  }

  private static void fill(Connection connection, String prefix, FillSyntax syntax)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String rows : FILL_STATEMENTS) {
        statement.execute(
            ("INSERT INTO " + prefix + rows)
                    .replaceAll("\\bAT\\b", syntax.timestamp)
                    .replace("CONTENT", syntax.content)
                + syntax.numbers);
      }
    }
  }

  /** Runs each kind of command, with inputs that trigger all of its lookups. */
  private static void runCommands(JdbiStore store, String run) {
    var clock = SettableClock.at(START);
    OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .clock(clock)
            .unpaidOrdersExpireAfter(Duration.ofMinutes(30))
            .events(true)
            .bestSellers(true)
            .build();
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(1_000)).externalId("u-" + run);
    UserId ada = engine.users().register(user, "u-" + run).orElseThrow().id();
    engine.balances().topUp(ada, Money.of(5), "top-up-" + run).orElseThrow();
    NewProductOption red = NewProductOption.of("red", Money.of(4), 90);
    Product mug =
        engine
            .catalog()
            .add(
                NewProduct.of("Acme", "Mug")
                    .option(red.externalId("d-" + run))
                    .externalId("p-" + run))
            .orElseThrow();
    ProductOptionId limited =
        engine.catalog().addOption(mug.id(), red.perCustomer(2)).orElseThrow().id();
    Order first = engine.orders().checkout(Checkout.by(ada).item(limited, 1)).orElseThrow();
    engine.orders().cancel(first.id()).orElseThrow();
    ProductOptionId option = mug.options().get(0).id();
    engine.catalog().changePrice(option, Money.of(7)).orElseThrow();
    engine.catalog().adjustStock(option, 5).orElseThrow();
    engine.catalog().setForSale(option, true).orElseThrow();
    NewCoupon terms = NewCoupon.of(Money.of(1), 9).externalId("c-" + run);
    CouponId coupon = engine.coupons().create(terms).orElseThrow().id();
    IssuedCouponId issued = engine.coupons().issue(coupon, ada).orElseThrow().id();
    Checkout cart = Checkout.by(ada).item(option, 1);
    Order paid =
        engine
            .orders()
            .checkout(cart.coupon(issued).externalId("o-" + run), "k-" + run)
            .orElseThrow();
    Order placed = engine.orders().place(cart).orElseThrow();
    engine.orders().forUser(ada).pay(placed.id()).orElseThrow();
    engine.orders().cancel(paid.id()).orElseThrow();
    TaxRates rates = TaxRates.percentIncluded(7).percentForFee(19);
    Order taxed = engine.orders().place(cart.addFee(Money.of(9)).tax(rates)).orElseThrow();
    engine.orders().applyCoupon(taxed.id(), issued).orElseThrow();
    Order byCard = engine.orders().place(cart).orElseThrow();
    TestPayments.payByCard(engine, byCard, "card-" + run);
    var mugBack = ReturnedItem.toStock(option, 1);
    engine
        .orders()
        .grantRefund(byCard.id(), NewRefund.empty().item(mugBack), "back-" + run)
        .orElseThrow();
    engine.balances().withdraw(ada, Money.of(1), "out-" + run).orElseThrow();
    engine.orders().place(cart).orElseThrow();
    clock.advance(Duration.ofHours(1));
    assertThat(TestMaintenance.expireOrders(engine)).isPositive();
    assertThat(engine.catalog().bestSellers(Duration.ofDays(3), 5)).isNotEmpty();
    engine.close();
  }

  /** Runs every query, and reads rows by every kind of key that a command can use. */
  private static void runQueries(JdbiStore store) {
    StoreQueries queries = store.queries();
    long id = FIRST_ID + 5;
    Table.WITH_ID.forEach(table -> queries.find(table, id));
    queries.product(id);
    queries.order(id);
    queries.searchByExternalId(Table.ORDERS, "O" + id);
    queries.ordersByShipmentReference("T" + id, 20);
    queries.usersByEmail("U" + id + "@example.com", 20);
    List<UniqueKey<?>> keys = new ArrayList<>();
    for (Table<?> table : Table.ALL) {
      if (table.keyColumns().size() == 1) {
        boolean isText = table.keyColumns().get(0).type() == String.class;
        keys.add(table.key(isText ? "x-" + id : (Object) id));
      }
    }
    keys.add(Table.ISSUED_COUPONS.key(id, id));
    keys.add(Table.CUSTOMER_LIMITS.key(id, id));
    keys.add(Table.REPAYMENTS.key("REFUND", "x-" + id));
    keys.add(Table.COMMAND_KEYS.key(id, "order", "k" + id));
    keys.forEach(queries::find);
    queries.ofOrders(Table.ORDER_REASONS, RowIds.of(id));
    queries.ofOrders(Table.OPEN_PAYMENTS, RowIds.of(id));
    queries.dueOpenPayments(START, 3);
    queries.ofOrders(Table.SHIPMENT_ITEMS, RowIds.of(id));
    queries.ofOrders(Table.REFUNDS, RowIds.of(id));
    queries.orderSnapshot(RowIds.of(id), List.of(Table.REFUNDS, Table.REFUND_ITEMS));
    queries.ofOrders(Table.ORDER_CHANGES, RowIds.of(id, id + 1));
    queries.balanceHistory(id, id, START, START);
    queries.balanceEntriesOf(queries.chunk(Table.ORDERS, id, 3), order -> START);
    queries.ofOrders(Table.WRITE_OFF_ENDS, RowIds.of(id, id + 1));
    queries.ofOrders(Table.STORE_CREDITS, RowIds.of(id, id + 1));
    queries.ofOrders(Table.ORDER_METADATA, RowIds.of(id, id + 1));
    queries.ofOrders(Table.ITEM_EXCHANGES, RowIds.of(id, id + 1));
    queries.ofOrders(Table.ORDER_REPLACEMENTS, RowIds.of(id, id + 1));
    queries.findByKeys(Table.ORDER_REPLACEMENTS, RowIds.of(id, id + 1));
    queries.findByKeys(Table.STORE_CREDITS, RowIds.of(id, id + 1));
    queries.findByKeys(Table.COUPON_CLAIMS, RowIds.of(id, id + 1));
    queries.couponProducts(id);
    queries.mayHaveWaitingUnits();
    queries.waitingUnits(RowIds.of(id, id + 1));
    queries.missingUnits(id);

    queries.ofOrders(Table.REFUND_ITEMS, RowIds.of(id, id + 1));
    queries.ofOrders(Table.REFUND_PARTS, RowIds.of(id, id + 1));
    queries.chargeSums(List.of(START, START.plusSeconds(1), START.plusSeconds(2)));
    queries.ofOrders(Table.ORDER_TAXES, RowIds.of(id, id + 1));
    queries.ofOrders(Table.ORDER_ITEM_TAXES, RowIds.of(id, id + 1));
    queries.taxSums(List.of(START, START.plusSeconds(1), START.plusSeconds(2)));
    queries.salesSums(START, START.plusSeconds(2));
    queries.ordersWithUnpaidShipments(START, START.plusSeconds(2));
    queries.ofOrders(Table.REPAYMENTS, RowIds.of(id));
    queries.ofOrders(Table.OUTSIDE_PAYMENTS, RowIds.of(id));
    queries.ofOrders(Table.WRITE_OFFS, RowIds.of(id));
    for (Boolean down : List.of(true, false)) {
      for (Position after : new Position[] {null, new Position(START, 17)}) {
        var keyset = new Keyset(down, after, 3);
        queries.products(keyset);
        queries.coupons(keyset);
        queries.issuedCoupons(id, keyset);
        queries.balanceHistory(id, keyset);
        queries.orders(id, keyset);
        queries.eventDelays(keyset);
        queries.dueRepayments(keyset);
        queries.statement(id, keyset);
        queries.stuckRepayments(START.plusSeconds(99_999), 10, keyset);
        queries.expiredOrders(START, START, keyset);
        queries.shortages(keyset);
        queries.deadLetters(keyset);
        queries.reversedOrders(
            new OrderFilter(null, Set.of(), null, null, null, null, null), keyset);
        queries.orders(OrderStatus.PLACED, keyset);
        queries.holders(id, keyset);
        queries.orders(new OrderFilter(null, Set.of(), null, null, id, null, null), keyset);
        var toShip = Set.of(Condition.NOT_SHIPPED, Condition.NOT_REFUNDED);
        queries.orders(
            new OrderFilter(OrderStatus.PAID, toShip, null, null, null, null, null), keyset);
        queries.issuedCoupons(
            id, IssuedCouponStatus.ISSUED, START, START.plusSeconds(99_999), keyset);
      }
    }
    queries.events(7, 3);
    queries.eventTimes(3);
    queries.dueEventDelays(START, 3);
    queries.orderChunk(id, 3);
    queries.keys(START, START.plusSeconds(1), 3);
    queries.sales(START, START.plusSeconds(1), 3);
    queries.expiredOrders(START.plusSeconds(60), 3);
    Table.WITH_ID.forEach(table -> queries.chunk(table, id, 3));
    RowKeys.Builder named = RowKeys.builder();
    Table.WITH_ID.forEach(table -> named.row(table, id));
    keys.forEach(named::row);
    store.read(named.build());
  }

  /**
   * Returns whether a plan is for a table that can grow large. Only {@code commit_marker} and
   * {@code event_bucket} stay small.
   */
  private static boolean isForLargeTable(String plan) {
    return !SMALL_TABLES.matcher(plan).find();
  }

  /** A listener that runs EXPLAIN for every statement on the store's tables. */
  private abstract static class ExplainListener implements StatementRecorder.Listener {
    private final Connection connection;
    private final String prefix;

    ExplainListener(Connection connection, String prefix) {
      this.connection = connection;
      this.prefix = prefix;
    }

    @Override
    public void seen(String sql, List<StatementRecorder.RecordedParameter> arguments)
        throws SQLException {
      if (!sql.contains(prefix)) {
        return;
      }
      // H2 cannot explain a CALL, but plans its subqueries as in a SELECT.
      String bare =
          sql.replaceFirst("^SET STATEMENT .*? FOR ", "").replaceFirst("^CALL ", "SELECT ");
      // MySQL's EXPLAIN evaluates the marker's guard. The commit has run, so use the next number.
      String next = bare.replace("t.transaction_number < ", "t.transaction_number < 1 + ");
      try (PreparedStatement explain = connection.prepareStatement("EXPLAIN " + next)) {
        arguments.forEach(argument -> argument.set(explain));
        try (ResultSet plan = explain.executeQuery()) {
          while (plan.next()) {
            addPlanRow(bare, plan);
          }
        }
      }
    }

    /** Records one row of an EXPLAIN result. */
    abstract void addPlanRow(String sql, ResultSet plan) throws SQLException;
  }

  /** Collects H2's plans, one string per statement. */
  private static final class H2Plans extends ExplainListener {
    private final List<String> plans = new ArrayList<>();

    H2Plans(Connection connection) {
      super(connection, "ordering_");
    }

    @Override
    void addPlanRow(String sql, ResultSet plan) throws SQLException {
      plans.add(plan.getString(1));
    }
  }

  /**
   * One row of an EXPLAIN result on MariaDB or MySQL, which shows how a statement accesses one
   * table.
   */
  private record Access(
      String sql, String table, String type, String key, String length, String extra) {
    boolean locks() {
      return sql.contains("FOR UPDATE") || sql.startsWith("UPDATE");
    }

    boolean isForRealTable() {
      return table != null && !table.startsWith("<") && !extra.contains("json_table");
    }

    boolean scans() {
      return type.equals("ALL") || type.equals("index");
    }

    boolean isByPrimaryKey() {
      return key.equals("PRIMARY") && List.of("const", "eq_ref", "range").contains(type);
    }
  }

  /** Collects the plans of MariaDB and MySQL, one entry per table of each statement. */
  private static final class InnoDbPlans extends ExplainListener {
    private final List<Access> plans = new ArrayList<>();

    InnoDbPlans(Connection connection) {
      super(connection, "indexes_");
    }

    @Override
    void addPlanRow(String sql, ResultSet plan) throws SQLException {
      if (plan.getString("select_type").equals("INSERT")) {
        return; // the target table of an INSERT is not searched
      }
      plans.add(
          new Access(
              sql,
              plan.getString("table"),
              String.valueOf(plan.getString("type")),
              String.valueOf(plan.getString("key")),
              String.valueOf(plan.getString("key_len")),
              String.valueOf(plan.getString("Extra"))));
    }

    private void assertLocksByPrimaryKey() {
      assertThat(plans)
          .filteredOn(access -> access.locks() && access.isForRealTable())
          .hasSizeGreaterThan(30)
          .anyMatch(access -> access.sql().startsWith("UPDATE indexes_commit_marker"))
          .allMatch(Access::isByPrimaryKey);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("soak")
  void statementsUseIndexesOnH2(boolean hasForeignKeys) throws SQLException {
    Connection connection = H2Databases.dataSource("mem:indexes" + hasForeignKeys).getConnection();
    var plans = new H2Plans(connection);
    try (var recorder = new StatementRecorder(connection, plans)) {
      var setup = new StatementRecorder(connection);
      Schema schema = Schema.in(setup.dataSource());
      (hasForeignKeys ? schema : schema.withoutForeignKeys()).migrate();
      TestSql.execute(setup.dataSource(), "SET REFERENTIAL_INTEGRITY FALSE");
      fill(connection, "ordering_", FillSyntax.standard(ROWS));
      JdbiStore store = SchemaTestSupport.store(recorder.dataSource(), "ordering_");
      plans.plans.clear();
      runCommands(store, "once");
      runQueries(store);
      assertThat(plans.plans).hasSizeGreaterThan(100);
      assertThat(plans.plans)
          .filteredOn(plan -> plan.contains("tableScan"))
          .filteredOn(plan -> !plan.contains("PAID_AT >=")) // H2 has no index for the reports
          .filteredOn(IndexUsageTest::isForLargeTable)
          .isEmpty();
    }
  }

  /**
   * Collects the plans that {@code auto_explain} sends as notices, including the plans of foreign
   * key checks.
   */
  private static final class PostgreSqlPlans implements StatementRecorder.Listener {
    private final List<String> plans = new ArrayList<>();

    @Override
    public void after(PreparedStatement statement) throws SQLException {
      for (SQLWarning notice = statement.getWarnings();
          notice != null;
          notice = notice.getNextWarning()) {
        plans.add(notice.getMessage());
      }
    }

    private List<String> scans() {
      return plans.stream()
          .filter(plan -> plan.contains("Seq Scan"))
          .filter(IndexUsageTest::isForLargeTable)
          .toList();
    }
  }

  /**
   * Tests the worst case, in which PostgreSQL caches its plans while the statistics show almost
   * empty tables.
   */
  @Test
  void postgreSqlUsesIndexesEvenIfPlansWereCachedForSmallTables() throws SQLException {
    PGSimpleDataSource dataSource = PostgreSqlServer.NEWEST.dataSource();
    dataSource.setPrepareThreshold(1);
    Connection connection = dataSource.getConnection();
    var plans = new PostgreSqlPlans();
    try (var recorder = new StatementRecorder(connection, plans);
        Statement statement = connection.createStatement()) {
      statement.execute("LOAD 'auto_explain'");
      statement.execute("SET auto_explain.log_level = notice");
      statement.execute("SET auto_explain.log_nested_statements = on");
      Schema.in(dataSource).tablePrefix("indexes_").migrate();
      JdbiStore store = SchemaTestSupport.store(recorder.dataSource(), "indexes_");
      runCommands(store, "first");
      statement.execute("ANALYZE");
      runCommands(store, "second");
      runQueries(store);
      // Use another connection to fill the tables. Filling them on the connection under test would
      // discard its cached plans.
      try (Connection other = PostgreSqlServer.NEWEST.dataSource().getConnection()) {
        other.createStatement().execute("SET session_replication_role = replica");
        fill(other, "indexes_", FillSyntax.standard(ROWS));
      }
      statement.execute("SET auto_explain.log_min_duration = 0");
      plans.plans.clear();
      runCommands(store, "third");
      runQueries(store);
      assertThat(plans.plans).hasSizeGreaterThan(100);
      assertThat(plans.scans()).filteredOn(IndexUsageTest::isForCommand).isEmpty();
      assertPlannedOnce(statement);
      // ANALYZE, which autovacuum also runs, makes the server plan the queries again.
      statement.execute("ANALYZE");
      plans.plans.clear();
      runCommands(store, "fourth");
      runQueries(store);
      assertThat(plans.plans).hasSizeGreaterThan(100);
      assertThat(plans.scans()).isEmpty();
    }
  }

  /**
   * The test empties, analyzes and refills each table, so the planner assumes that the tables are
   * empty. The planner might then scan a whole table for each row of a join.
   */
  @Test
  void postgreSqlUsesIndexesForJoinsEvenIfStatisticsAreStale() throws SQLException {
    PGSimpleDataSource dataSource = PostgreSqlServer.NEWEST.dataSource();
    Connection connection = dataSource.getConnection();
    var plans = new PostgreSqlPlans();
    try (var recorder = new StatementRecorder(connection, plans);
        Statement statement = connection.createStatement()) {
      Schema.in(dataSource).tablePrefix("emptied_").migrate();
      JdbiStore store = SchemaTestSupport.store(recorder.dataSource(), "emptied_");
      statement.execute("SET session_replication_role = replica");
      fill(connection, "emptied_", FillSyntax.standard(300));
      for (Table<?> table : Table.ALL) {
        statement.execute("DELETE FROM emptied_" + table.name());
        statement.execute("ANALYZE emptied_" + table.name());
      }
      fill(connection, "emptied_", FillSyntax.standard(300));
      statement.execute("LOAD 'auto_explain'");
      statement.execute("SET auto_explain.log_level = notice");
      statement.execute("SET auto_explain.log_min_duration = 0");
      runQueries(store);
      store.atOneMoment(queries -> queries.orderChunk(FIRST_ID, 3));
      assertThat(plans.plans).hasSizeGreaterThan(50);
      // Ignore the plans that look up chargebacks or orders from before schema version 6, because
      // the test data has no such rows.
      assertThat(plans.plans)
          .filteredOn(plan -> plan.contains("Join Filter") && !plan.contains("t.coupon_id IS NULL"))
          .filteredOn(plan -> !plan.contains("'REVERSAL'"))
          .isEmpty();
    }
  }

  /**
   * Returns whether a plan belongs to a command's read or commit. Such statements take array
   * parameters.
   */
  private static boolean isForCommand(String plan) {
    return plan.contains("UNNEST(") || plan.contains("= ANY($");
  }

  private static void assertPlannedOnce(Statement statement) throws SQLException {
    try (ResultSet plans =
        statement.executeQuery(
            "SELECT SUM(custom_plans), SUM(generic_plans) FROM pg_prepared_statements"
                + " WHERE statement LIKE '%UNNEST(%' OR statement LIKE '%= ANY($%'")) {
      plans.next();
      assertThat(plans.getLong(1)).as("plans made for one use").isZero();
      assertThat(plans.getLong(2)).as("uses of plans that are kept").isGreaterThan(100);
    }
  }

  /**
   * A table scan would lock every row that it reads. The test also covers small tables, because
   * MariaDB prefers a scan to an index when a table is small.
   */
  @OnEachDatabase(
      value = {DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MARIADB)
  void statementsUseIndexesOnInnoDb(DatabaseKind kind) throws SQLException {
    assertIndexesAreUsed(kind, Schema::withoutForeignKeys);
  }

  /** Foreign keys only add indexes, which the planner might prefer. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  @Tag("soak")
  void statementsUseIndexesOnInnoDbWithForeignKeys(DatabaseKind kind) throws SQLException {
    assertIndexesAreUsed(kind, UnaryOperator.identity());
  }

  private static void assertIndexesAreUsed(DatabaseKind kind, UnaryOperator<Schema> settings)
      throws SQLException {
    DataSource database = kind.newDatabase();
    Connection connection = database.getConnection();
    var plans = new InnoDbPlans(connection);
    try (var recorder = new StatementRecorder(connection, plans);
        Statement statement = connection.createStatement()) {
      if (kind == DatabaseKind.MYSQL) {
        statement.execute("SET explain_format = 'TRADITIONAL'");
      }
      settings.apply(Schema.in(database)).tablePrefix("indexes_").migrate();
      JdbiStore store = SchemaTestSupport.store(recorder.dataSource(), "indexes_");
      plans.plans.clear();
      runCommands(store, "few");
      runQueries(store);
      plans.assertLocksByPrimaryKey();
      statement.execute("SET foreign_key_checks = 0");
      statement.execute("CREATE TABLE numbers AS SELECT " + FIRST_ID + " AS x");
      for (int rows = 1; rows < ROWS; rows *= 2) {
        statement.execute("INSERT INTO numbers SELECT x + " + rows + " FROM numbers");
      }
      fill(
          connection,
          "indexes_",
          new FillSyntax(
              "TIMESTAMP '2026-03-01 12:00:00'", "'" + DIGEST + "'", " FROM numbers AS r"));
      for (Table<?> table : Table.ALL) {
        statement.execute("ANALYZE TABLE indexes_" + table.name());
      }
      statement.execute("SET foreign_key_checks = 1");
      plans.plans.clear();
      runCommands(store, "many");
      runQueries(store);
      assertThat(plans.plans).hasSizeGreaterThan(100);
      plans.assertLocksByPrimaryKey();
      assertThat(plans.plans)
          .filteredOn(access -> access.isForRealTable() && isForLargeTable(access.sql()))
          .filteredOn(Access::scans)
          .isEmpty();
      // The lookup of issued coupons must use both index columns, because thousands of users may
      // have the same coupon.
      assertThat(plans.plans)
          .filteredOn(access -> access.sql().contains("t.coupon_id = d.coupon_id"))
          .filteredOn(Access::isForRealTable)
          .isNotEmpty()
          .allMatch(access -> access.length().equals(String.valueOf(2 * Long.BYTES)));
    }
  }
}
