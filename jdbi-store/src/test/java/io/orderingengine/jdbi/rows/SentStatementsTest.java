package io.orderingengine.jdbi.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * Compares the SQL of a coupon issue, a checkout, a refund, a card payment and the queries of an
 * order's page with the reviewed files in {@code docs/reference/statements}. To accept changes, run
 * this test with {@code -Dstatements.accept}.
 */
class SentStatementsTest {
  private static final Path DOCUMENTS = Path.of("..", "docs", "reference", "statements");

  /** Matches timestamps, response tokens and commit numbers, which are masked because they vary. */
  private static final Pattern VARYING =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+|\\d+(?= AS token)|(?<=transaction_number [=<] )\\d+");

  private final Queue<String> sent = new ConcurrentLinkedQueue<>();

  @OnEachDatabase({
    DatabaseKind.H2,
    DatabaseKind.POSTGRESQL,
    DatabaseKind.MARIADB,
    DatabaseKind.MYSQL
  })
  void statementsMatchReviewedFiles(DatabaseKind kind) throws IOException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    DataSource recording =
        JdbcProxy.statements(
            database,
            (sql, proceed) -> {
              sent.add(sql);
              return proceed.call();
            });
    String found = statements(recording);
    Path reviewed = DOCUMENTS.resolve(kind.name().toLowerCase(Locale.ROOT) + ".sql");
    if (System.getProperty("statements.accept") != null) {
      Files.createDirectories(DOCUMENTS);
      Files.writeString(reviewed, found);
    }
    assertThat(found)
        .as("the statements: if the change is right, accept it with -Dstatements.accept")
        .isEqualTo(Files.readString(reviewed));
  }

  private String statements(DataSource database) {
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(JdbiStore.of(database).sameForAllThreads(true).build())
            .clock(SettableClock.at(Instant.parse("2026-03-01T10:00:00Z")))
            .build()) {
      NewProduct mugs =
          NewProduct.of("Acme", "Mug")
              .option("red", Money.of(40), 100)
              .option("blue", Money.of(30), 100);
      List<ProductOption> options = engine.catalog().add(mugs).orElseThrow().options();
      CouponId coupon = engine.coupons().create(NewCoupon.of(Money.of(5), 10)).orElseThrow().id();
      String text = "";
      // The first iteration only fills the row cache and reserves ids. The method returns the
      // statements of the second iteration.
      for (String name : List.of("Ada", "Ben")) {
        NewUser user = NewUser.named(name).openingBalance(Money.of(1_000));
        UserId id = engine.users().register(user).orElseThrow().id();
        sent.clear();
        IssuedCouponId mine = engine.coupons().issue(coupon, id, "coupon").orElseThrow().id();
        String issue = drainStatements("A coupon");
        Checkout cart = Checkout.by(id).coupon(mine);
        for (ProductOption option : options) {
          cart = cart.item(option.id(), 1);
        }
        OrderId order = engine.orders().checkout(cart, "order").orElseThrow().id();
        String checkout = drainStatements("A checkout of two items with a coupon");
        List<ReturnedItem> back = List.of(ReturnedItem.toStock(options.get(0).id(), 1));
        engine
            .orders()
            .grantRefund(order, NewRefund.empty().items(back), "refund of " + name)
            .orElseThrow();
        text = issue + checkout + drainStatements("A refund of one item");
      }
      return text + cardPayment(engine, options.get(0));
    }
  }

  /** The first iteration stores the setting that comes with a shop's first payment. */
  private String cardPayment(OrderingEngine engine, ProductOption option) {
    UserId user = engine.users().register(NewUser.named("Cem")).orElseThrow().id();
    String text = "";
    for (String paymentId : List.of("pi_1", "pi_2")) {
      sent.clear();
      Order order =
          engine.orders().place(Checkout.by(user).item(option.id(), 1), paymentId).orElseThrow();
      text = drainStatements("An order to be paid by card");
      TestPayments.payByCard(engine, order, paymentId);
      text += drainStatements("A card payment");
      assertThat(engine.orders().details(order.id())).isPresent();
      text += drainStatements("An order's details");
      assertThat(engine.orders().history(order.id())).isNotEmpty();
      text += drainStatements("An order's history");
    }
    return text;
  }

  private String drainStatements(String what) {
    String statements = String.join(";\n\n", sent);
    sent.clear();
    return "-- %s\n\n%s;\n\n".formatted(what, VARYING.matcher(statements).replaceAll("..."));
  }
}
