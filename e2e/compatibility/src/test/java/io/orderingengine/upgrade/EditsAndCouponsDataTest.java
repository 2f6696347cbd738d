package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderCoupon;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.TaxRates;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/**
 * Reads the edits and stacked coupons that version 17 has stored, and finishes their work. With
 * {@code -Ddata.store=v17}, it first writes those dumps.
 */
@Tag("everything")
class EditsAndCouponsDataTest {
  private static final Path FOLDER = Path.of("released", "v17", "edits-and-coupons");

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);

  /** Each order has two coats at 1,000 with 19% tax, less 10% and 200, and a card has paid it. */
  private void sell(DataSource database) {
    Schema.in(database).migrate();
    try (OrderingEngine engine = SampleShopData.engine(database, clock)) {
      ShopFixtures shop = ShopFixtures.over(engine);
      ProductOptionId coat = shop.product("Coat", 1_000, 9).id();
      ProductOptionId large = shop.product("Large coat", 1_300, 9).id();
      TaxRates rates = TaxRates.percentIncluded(19);
      CouponId first =
          engine.coupons().create(NewCoupon.percent(10, 9).stackLevel(1)).orElseThrow().id();
      CouponId second =
          engine.coupons().create(NewCoupon.of(Money.of(200), 9).stackLevel(2)).orElseThrow().id();
      for (Edit.State state : Edit.State.values()) {
        Checkout cart =
            Checkout.by(shop.user("Ada", 0).id())
                .item(coat, 2)
                .addClaimedCoupon(first)
                .addClaimedCoupon(second)
                .tax(rates)
                .externalId(state.name());
        OrderId id = shop.payByCard(engine.orders().place(cart).orElseThrow().id()).id();
        clock.advance(Duration.ofMinutes(1));
        engine
            .orders()
            .edit(id, NewEdit.empty().remove(coat, 1).add(large, 1).tax(rates), state.name())
            .orElseThrow();
        if (state == Edit.State.APPLIED) {
          shop.payByCard(id);
        } else if (state == Edit.State.DROPPED) {
          engine.orders().dropEdit(id).orElseThrow();
        }
      }
    }
  }

  @OnEachDatabase(
      value = {DatabaseKind.H2, DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void storedEditsAndCouponsKeepTheirAmounts(DatabaseKind kind) throws IOException, SQLException {
    Path dump = ReleasedDataTest.dump(FOLDER, kind);
    if ("v17".equals(System.getProperty("data.store"))) {
      DataSource first = kind.newDatabase();
      sell(first);
      Files.createDirectories(FOLDER);
      Files.writeString(dump, SqlDump.of(first));
    }
    DataSource database = kind.newDatabase();
    SqlDump.load(database, Files.readString(dump));
    Schema.in(database).migrate();

    try (OrderingEngine engine =
        SampleShopData.engine(database, SettableClock.at(SampleShopData.OPENED.plusSeconds(600)))) {
      for (Edit.State state : Edit.State.values()) {
        Order order = engine.orders().findByExternalId(state.name()).orElseThrow();
        OrderDetails details = engine.orders().details(order.id()).orElseThrow();
        assertThat(details.coupons())
            .map(OrderCoupon::discount)
            .containsExactly(Money.of(200), Money.of(200));
        assertThat(details.edits())
            .extracting(Edit::state, Edit::difference)
            .containsExactly(tuple(state, Money.of(500)));
      }
      OrderId pending = engine.orders().findByExternalId("PENDING").orElseThrow().id();
      ShopFixtures.over(engine).payByCard(pending);
      engine
          .orders()
          .cancel(engine.orders().findByExternalId("APPLIED").orElseThrow().id())
          .orElseThrow();

      var day = LocalDate.ofInstant(SampleShopData.OPENED, ZoneOffset.UTC);
      assertThat(
              engine
                  .reports()
                  .totals(day, day.plusDays(1), ZoneOffset.UTC)
                  .total()
                  .revenue()
                  .total())
          .isEqualTo(Money.of(2_100 + 1_600));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }
}
