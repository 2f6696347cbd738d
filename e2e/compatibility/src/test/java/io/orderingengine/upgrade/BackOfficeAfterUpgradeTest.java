package io.orderingengine.upgrade;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.SalesInvariants;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests holds, terms and the items' tax in the rows of schema version 15, and in stored dumps. */
@Tag("everything")
class BackOfficeAfterUpgradeTest {
  private static final Path DUMPS = Path.of("released", "v16", "back-office");
  private static final LocalDate DAY = LocalDate.of(2026, 3, 1);

  @OnEachDatabase({H2, POSTGRESQL, MARIADB, MYSQL})
  void ordersThatVersion15PlacesOrRepricesHaveTheirItemsTax(DatabaseKind kind) {
    try (OrderingEngine engine = Shop.open(StoredShop.load("v15/item-tax", kind))) {
      ProductSales sales = engine.reports().salesByProduct(DAY, DAY, UTC);
      assertThat(sales.options().values())
          .containsExactly(sold(3, 3_210, 210), sold(6, 3_000, 600));
      assertThat(sales.fees()).isEqualTo(sold(0, 360, 60));
      assertThat(open(engine)).extracting(OpenInvoice::dueOn).containsExactly(DAY.plusDays(30));
      SalesInvariants.assertHold(engine, DAY, DAY, UTC);
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @OnEachDatabase({H2, POSTGRESQL, MARIADB, MYSQL})
  void storedHoldsTermsAndInvoiceKeysStayAsTheyAre(DatabaseKind kind)
      throws IOException, SQLException {
    Path dump = ReleasedDataTest.dump(DUMPS, kind);
    if ("v16".equals(System.getProperty("data.store"))) {
      store(dump, kind.newDatabase());
    }
    DataSource database = kind.newDatabase();
    SqlDump.load(database, Files.readString(dump));

    try (OrderingEngine engine = Shop.open(database)) {
      Order held = engine.orders().findByExternalId("held").orElseThrow();
      OrderId invoice = engine.orders().findByExternalId("invoice").orElseThrow().id();
      long waiver = TestReads.creditNotes(engine, invoice).get(0).id();

      assertThat(held.state()).isEqualTo(OrderState.ON_HOLD);
      assertThat(held.holds()).containsExactly("address", "review");
      assertThat(open(engine)).extracting(OpenInvoice::dueOn).containsExactly(DAY.plusDays(30));
      assertThat(engine.reports().invoices(DAY, DAY, UTC))
          .extracting(Invoice::key, document -> document.gross().amount())
          .containsExactlyInAnyOrder(
              tuple(held.id() + "-1", 2_190L),
              tuple(invoice + "-1", 2_190L),
              tuple(invoice + "-1-" + waiver, -90L));
      assertThat(engine.reports().salesByProduct(DAY, DAY, UTC).options().values())
          .containsExactly(sold(1, 1_070, 70), sold(2, 1_000, 200));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  private static void store(Path dump, DataSource database) throws IOException, SQLException {
    try (OrderingEngine engine = Shop.open(database)) {
      Orders orders = engine.orders();
      Checkout cart = Shop.cart(engine);
      OrderId held =
          orders.checkout(cart.externalId("held").hold("review").hold("stock")).orElseThrow().id();
      orders.withReason("No house number").hold(held, "address").orElseThrow();
      orders.releaseHold(held, "stock").orElseThrow();
      OrderId invoice = orders.place(cart.externalId("invoice")).orElseThrow().id();
      orders.acceptOnTerms(invoice, 14).orElseThrow();
      orders.acceptOnTerms(invoice, 30).orElseThrow();
      orders
          .ship(invoice, NewShipment.of(cart.items().get(0).optionId(), 1), "parcel")
          .orElseThrow();
      orders.waive(invoice, Money.of(90), "waiver").orElseThrow();
    }
    Files.createDirectories(dump.getParent());
    Files.writeString(dump, SqlDump.of(database));
  }

  private static List<OpenInvoice> open(OrderingEngine engine) {
    return engine.reports().openInvoices(UTC, PageRequest.oldestFirst(9)).items();
  }

  private static SalesFigures sold(long units, long amount, long tax) {
    return new SalesFigures(units, 0, Money.of(amount), Money.ZERO, Money.ZERO, Money.of(tax));
  }

  /** The shop of the stored dumps. */
  static final class Shop {
    private Shop() {}

    static OrderingEngine open(DataSource database) {
      Schema.in(database).migrate();
      return OrderingEngine.builder()
          .manualMaintenance()
          .store(JdbiStore.of(database).build())
          .clock(Clock.fixed(Instant.parse("2026-03-01T10:00:00Z"), UTC))
          .build();
    }

    /** Returns a cart of 2,190, with 200 of tax in two mugs, 70 in a plate and 20 in the fee. */
    static Checkout cart(OrderingEngine engine) {
      NewUser ada = NewUser.named("Ada").openingBalance(Money.of(90_000));
      ProductOptionId plate = option(engine, "Plate", 1_070);
      return Checkout.by(engine.users().register(ada, "ada").orElseThrow().id())
          .item(option(engine, "Mug", 500), 2)
          .item(plate, 1)
          .addFee(Money.of(120))
          .tax(TaxRates.percentIncluded(25).percentFor(plate, 7).percentForFee(20));
    }

    private static ProductOptionId option(OrderingEngine engine, String name, long price) {
      NewProduct product = NewProduct.named(name, Money.of(price), 99);
      return engine.catalog().add(product, name).orElseThrow().onlyOption().id();
    }
  }
}
