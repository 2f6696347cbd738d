package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.manual.CommandInterceptor;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.Transfer;
import io.orderingengine.report.Invoice;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;

/** A shop on a database, with the tables that the recipe for invoice numbers shows. */
final class InvoicingShop implements AutoCloseable {
  static final ZoneId ZONE = ZoneId.of("Asia/Seoul");
  static final LocalDate FIRST_DAY = LocalDate.ofInstant(TestShop.START, ZONE);

  /** The number of documents that {@link #trade} causes. */
  static final int DOCUMENTS_PER_TRADE = 12;

  private static final Pattern TABLES =
      Pattern.compile("(?s)CREATE TABLE invoice_document.*?(?=```)");
  private static final Money PRICE = Money.of(2_000);

  final SettableClock clock = SettableClock.at(TestShop.START);
  final Jdbi jdbi;
  final Checkout cart;
  OrderingEngine engine;
  private final TestDatabase database;
  private final ProductOptionId mug;

  InvoicingShop(DatabaseKind kind) throws IOException {
    database = kind.take();
    jdbi = Jdbi.create(database.dataSource());
    String page = Files.readString(Path.of("..", "..", "docs", "integrations", "recipes.md"));
    String script = TABLES.matcher(page).results().findFirst().orElseThrow().group();
    jdbi.useHandle(handle -> handle.createScript(script).execute());
    engine = start();
    ShopFixtures fixtures = ShopFixtures.over(engine);
    mug = fixtures.product("Mug", 1_000, 10_000).id();
    cart = Checkout.by(fixtures.user("Ada", 9_000_000).id()).item(mug, 2);
  }

  private OrderingEngine start() {
    return OrderingEngine.builder().manualMaintenance().store(database.open()).clock(clock).build();
  }

  void restart() {
    engine.close();
    engine = start();
  }

  InvoiceNumberJob job() {
    return new InvoiceNumberJob(jdbi, engine.reports(), clock, ZONE);
  }

  /** Returns a job that fails before each statement that the predicate selects. */
  InvoiceNumberJob jobThatFails(Predicate<String> statements) {
    Jdbi faulty = Jdbi.create(database.dataSource());
    faulty.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (statements.test(context.getRenderedSql())) {
              CommandInterceptor.crash();
            }
          }
        });
    return new InvoiceNumberJob(faulty, engine.reports(), clock, ZONE);
  }

  /** Causes every kind of document, and some orders that have none. */
  void trade() {
    Orders orders = engine.orders();
    orders
        .grantRefund(
            paid(),
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    orders.cancel(paid()).orElseThrow();
    orders.waive(shippedUnpaid(), Money.of(100), key()).orElseThrow();
    orders.returnUnpaid(shippedUnpaid()).orElseThrow();
    ShopFixtures.over(engine).payByCard(shippedUnpaid());
    reopenAndPay();

    orders.cancel(placed()).orElseThrow();
    Order topUp = engine.balances().placeTopUp(cart.userId(), PRICE, key()).orElseThrow();
    ShopFixtures.over(engine).payByCard(topUp.id());
  }

  private void reopenAndPay() {
    OrderId id = placed();
    String transfer = key();
    engine.payments().recordTransfer(id, transfer, PRICE).orElseThrow();
    engine.payments().correctPayment(id, Transfer.paymentIdOf(transfer), Money.ZERO).orElseThrow();
    engine.payments().recordTransfer(id, key(), PRICE).orElseThrow();
  }

  private static String key() {
    return UUID.randomUUID().toString();
  }

  private OrderId placed() {
    clock.advance(Duration.ofSeconds(7));
    return engine.orders().place(cart).orElseThrow().id();
  }

  OrderId paid() {
    return engine.orders().pay(placed()).orElseThrow().id();
  }

  OrderId shippedUnpaid() {
    OrderId id = engine.orders().acceptOnTerms(placed(), 30).orElseThrow().id();
    return engine.orders().ship(id).orElseThrow().id();
  }

  /** Returns the keys of a day's documents, oldest first. */
  List<String> issuedOn(LocalDate day) {
    return engine.reports().invoices(day, day, ZONE).map(Invoice::key).toList();
  }

  /** Returns the keys by their numbers, and checks that those count from 1 to the counter. */
  List<String> numbered() {
    long last = column("SELECT last_number FROM invoice_counter", Long.class).get(0);
    String rows = " FROM invoice_document ORDER BY invoice_number";
    assertThat(column("SELECT invoice_number" + rows, Long.class))
        .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
    return column("SELECT document_key" + rows, String.class);
  }

  private <T> List<T> column(String sql, Class<T> type) {
    return jdbi.withHandle(handle -> handle.select(sql).mapTo(type).list());
  }

  void execute(String sql, Object... values) {
    jdbi.useHandle(handle -> handle.execute(sql, values));
  }

  @Override
  public void close() {
    try (database) {
      engine.close();
      execute("DROP TABLE invoice_document");
      execute("DROP TABLE invoice_counter");
    }
  }
}
