package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests serialized carts, and the rows that a version 11 process has left in orders with tax rates.
 */
@Tag("everything")
class TaxAfterUpgradeTest {

  @Test
  void cartThatVersion11SerializedIsReplayedAndAcceptsRates() throws Exception {
    assertIsReplayedAndAcceptsRates(
        StoredShop.text("v11/cart.txt").strip(), StoredShop.load("v11/cart"));
  }

  @Test
  void cartThatThePreviousReleaseSerializedIsReplayedAndAcceptsRates() throws Exception {
    DataSource database = DatabaseKind.H2.newDatabase();
    assertIsReplayedAndAcceptsRates(
        Release.PREVIOUS.run(PlaceCart.class, database).get(0), database);
  }

  private static void assertIsReplayedAndAcceptsRates(String session, DataSource database)
      throws Exception {
    try (var in =
            new ObjectInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(session)));
        OrderingEngine engine = open(database)) {
      var cart = (Checkout) in.readObject();
      assertThat(cart.taxRates()).isNull();
      assertThat(engine.orders().place(cart, "key").wasReplayed()).isTrue();

      Checkout taxed = cart.tax(TaxRates.percentAdded(10));
      assertThat(engine.orders().place(taxed).orElseThrow().paymentAmount())
          .isEqualTo(Money.of(2_200));
    }
  }

  @Test
  void refundOfVersion11HasTaxAndItsCouponChangeIsAudited() {
    try (OrderingEngine engine = open(StoredShop.load("v11/changed-tax"))) {
      OrderId paid = engine.orders().findByExternalId("paid").orElseThrow().id();
      OrderId unpaid = engine.orders().findByExternalId("unpaid").orElseThrow().id();

      assertThat(TestReads.creditNotes(engine, paid).stream().map(CreditNote::tax))
          .extracting(TaxBreakdown::tax)
          .containsExactly(Money.of(200));
      assertThat(engine.audit().drifts())
          .contains(new Drift("taxed amount of order", unpaid.value(), 1_000, 2_000));
    }
  }

  @Test
  void rollbackToVersion11KeepsTheTaxForTheNextUpgrade() {
    LocalDate day = LocalDate.now(StoredShop.EVENING);
    try (OrderingEngine engine = open(StoredShop.load("v11/finished-tax"))) {
      assertThat(engine.reports().taxes(day, day.plusDays(1), ZoneOffset.UTC).total())
          .singleElement()
          .extracting(TaxTotals::salesTax, TaxTotals::refundsTax)
          .containsExactly(Money.of(400), Money.of(300));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  private static OrderingEngine open(DataSource database) {
    Schema.in(database).migrate();
    return OrderingEngine.builder()
        .manualMaintenance()
        .clock(StoredShop.EVENING)
        .store(JdbiStore.of(database).build())
        .events(true)
        .build();
  }

  /** Places a cart of 2,000, and returns its serialized form in Base64. */
  public static final class PlaceCart implements Function<DataSource, List<String>> {
    @Override
    public List<String> apply(DataSource database) {
      var bytes = new ByteArrayOutputStream();
      try (OrderingEngine engine = open(database);
          var out = new ObjectOutputStream(bytes)) {
        NewUser ada = NewUser.named("Ada").openingBalance(Money.of(9_000));
        NewProduct mugs = NewProduct.named("Mug", Money.of(1_200), 9);
        Checkout cart =
            Checkout.by(engine.users().register(ada).orElseThrow().id())
                .itemAtPrice(
                    engine.catalog().add(mugs).orElseThrow().onlyOption().id(), 2, Money.of(1_000))
                .metadata("city", "Leeds");
        engine.orders().place(cart, "key").orElseThrow();
        out.writeObject(cart);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return List.of(Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }
  }
}
