package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests serialized carts, and the rows that a version 11 process has left in orders with tax rates.
 */
@Tag("everything")
class TaxAfterUpgradeTest {

  private final DataSource database = DatabaseKind.H2.newDatabase();

  @ParameterizedTest
  @EnumSource(names = {"VERSION_11", "PREVIOUS"})
  void serializedCartIsReplayedAndAcceptsRates(Release release) throws Exception {
    Checkout cart = cartOf(release);
    try (OrderingEngine engine = open(database)) {
      assertThat(cart.taxRates()).isNull();
      assertThat(engine.orders().place(cart, "key").wasReplayed()).isTrue();

      Checkout taxed = cart.tax(TaxRates.percentAdded(10));
      assertThat(engine.orders().place(taxed).orElseThrow().paymentAmount())
          .isEqualTo(Money.of(2_200));
    }
  }

  @Test
  void refundOfVersion11HasTaxAndItsCouponChangeIsAudited() throws Exception {
    Checkout cart = cartOf(Release.VERSION_11).tax(TaxRates.percentIncluded(25));
    try (OrderingEngine engine = open(database)) {
      CouponId code = engine.coupons().create(NewCoupon.percent(50, 1)).orElseThrow().id();
      OrderId paid = engine.orders().checkout(cart.externalId("paid")).orElseThrow().id();
      OrderId unpaid =
          engine.orders().place(cart.externalId("unpaid").claimCoupon(code)).orElseThrow().id();

      Release.VERSION_11.run(ChangeOrders.class, database);

      assertThat(TestReads.creditNotes(engine, paid).stream().map(CreditNote::tax))
          .extracting(TaxBreakdown::tax)
          .containsExactly(Money.of(200));
      assertThat(engine.audit().drifts())
          .contains(new Drift("taxed amount of order", unpaid.value(), 1_000, 2_000));
    }
  }

  @Test
  void rollbackToVersion11KeepsTheTaxForTheNextUpgrade() throws Exception {
    Checkout cart = cartOf(Release.VERSION_11).tax(TaxRates.percentAdded(10));
    LocalDate day = LocalDate.now(ZoneOffset.UTC);
    try (OrderingEngine engine = open(database)) {
      engine.orders().checkout(cart.externalId("paid")).orElseThrow();
      engine.orders().place(cart.externalId("unpaid")).orElseThrow();
    }

    Release.VERSION_11.run(FinishOrders.class, database);

    try (OrderingEngine engine = open(database)) {
      assertThat(engine.reports().taxes(day, day.plusDays(1), ZoneOffset.UTC).total())
          .singleElement()
          .extracting(TaxTotals::salesTax, TaxTotals::refundsTax)
          .containsExactly(Money.of(400), Money.of(300));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  private Checkout cartOf(Release release) throws Exception {
    String session = release.run(PlaceCart.class, database).get(0);
    try (var in =
        new ObjectInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(session)))) {
      return (Checkout) in.readObject();
    }
  }

  private static OrderingEngine open(DataSource database) {
    Schema.in(database).migrate();
    return AnyRelease.builder().store(JdbiStore.of(database).build()).events(true).build();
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

  /** Cancels one order, and pays and partly refunds another. */
  public static final class FinishOrders implements Function<DataSource, List<String>> {
    @Override
    public List<String> apply(DataSource database) {
      Schema.in(database).validate();
      try (OrderingEngine engine = open(database)) {
        Orders orders = engine.orders();
        orders.cancel(orders.findByExternalId("paid").orElseThrow().id()).orElseThrow();
        Order order =
            orders.pay(orders.findByExternalId("unpaid").orElseThrow().id()).orElseThrow();
        ReturnedItem one = ReturnedItem.toStock(order.items().get(0).optionId(), 1);
        RenamedCalls.refundItems(orders, order.id(), List.of(one), newKey()).orElseThrow();
        return List.of();
      }
    }
  }

  /** Refunds a unit of one order, and removes the coupon of another. */
  public static final class ChangeOrders implements Function<DataSource, List<String>> {
    @Override
    public List<String> apply(DataSource database) {
      try (OrderingEngine engine = open(database)) {
        Orders orders = engine.orders();
        Order paid = orders.findByExternalId("paid").orElseThrow();
        ReturnedItem one = ReturnedItem.toStock(paid.items().get(0).optionId(), 1);
        RenamedCalls.refundItems(orders, paid.id(), List.of(one), newKey()).orElseThrow();
        orders.removeCoupon(orders.findByExternalId("unpaid").orElseThrow().id()).orElseThrow();
        return List.of();
      }
    }
  }
}
