package io.orderingengine.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotApplicable;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.Charges;
import io.orderingengine.report.Reports;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests the modules without Spring on the class path. */
final class EngineJacksonModulesTest {
  // tag::jackson2[]
  ObjectMapper jackson2 =
      new ObjectMapper().registerModules(new EngineJackson2Module(), new JavaTimeModule());
  // end::jackson2[]

  // tag::jackson3[]
  JsonMapper jackson3 = JsonMapper.builder().addModule(new EngineJackson3Module()).build();

  // end::jackson3[]

  private List<String> roundTrip(Object value) throws Exception {
    String two = jackson2.writeValueAsString(value);
    String three = jackson3.writeValueAsString(value);
    assertThat(jackson2.readValue(two, value.getClass())).isEqualTo(value);
    assertThat(jackson3.readValue(three, value.getClass())).isEqualTo(value);
    return List.of(two, three);
  }

  @Test
  void moneyAndOrdersAreReadBack() throws Exception {
    assertThat(roundTrip(Money.of(7))).containsOnly("7");
    try (TestShop shop = TestShop.open()) {
      Checkout cart =
          Checkout.by(shop.user("Ada", 90).id()).item(shop.product("Mug", 40, 5).id(), 2);
      assertThat(roundTrip(shop.engine().orders().checkout(cart).orElseThrow()))
          .allMatch(json -> json.contains("\"paymentAmount\":80"));
    }
  }

  @Test
  void refundsAndChargesAreReadBack() throws Exception {
    try (TestShop shop = TestShop.open()) {
      ProductOptionId mug = shop.product("Mug", 40, 5).id();
      Checkout cart =
          Checkout.by(shop.user("Ada", 90).id()).item(mug, 2).addCharge(mug, Money.of(8));
      Order order = shop.engine().orders().checkout(cart).orElseThrow();
      shop.engine().orders().cancel(order.id()).orElseThrow();
      LocalDate day = LocalDate.ofInstant(order.createdAt(), ZoneOffset.UTC);
      Reports reports = shop.engine().reports();

      assertThat(
              roundTrip(
                  shop.engine().orders().details(order.id()).orElseThrow().creditNotes().get(0)))
          .allMatch(json -> json.contains("\"charge\":8"));
      var both =
          new ChargesReport(
              reports.charges(day, day, ZoneOffset.UTC),
              shop.engine().orders().accounts(List.of(order.id())));
      assertThat(roundTrip(both))
          .allMatch(json -> json.contains("\"%s\":{\"collected\":8".formatted(day)))
          .allMatch(json -> json.contains("\"%s\":{\"orderId\":".formatted(order.id())));
    }
  }

  record ChargesReport(Map<LocalDate, Charges> days, Map<OrderId, OrderAccount> orders) {}

  @Test
  void taxesAreReadBack() throws Exception {
    try (TestShop shop = TestShop.open()) {
      Orders orders = shop.engine().orders();
      Checkout plain =
          Checkout.by(shop.user("Ada", 9_000).id()).item(shop.product("Mug", 1_000, 5).id(), 1);
      Checkout cart =
          plain
              .addFee(Money.of(50))
              .tax(TaxRates.percentAdded(new BigDecimal("8.875")).percentForFee(20));
      orders.checkout(plain).orElseThrow();
      Order order = orders.checkout(cart).orElseThrow();
      orders.refundGoodwill(order.id(), Money.of(100)).orElseThrow();

      LocalDate day = LocalDate.ofInstant(order.createdAt(), ZoneOffset.UTC);

      assertThat(roundTrip(orders.quote(cart)))
          .allMatch(
              json -> json.contains("{\"percent\":8.875,\"net\":1000,\"tax\":89,\"gross\":1089}"));
      assertThat(roundTrip(orders.details(order.id()).orElseThrow()))
          .allMatch(json -> json.contains("\"creditNotes\":[{"));
      assertThat(roundTrip(shop.engine().reports().taxes(day, day, ZoneOffset.UTC)))
          .allMatch(json -> json.contains("\"%s\":[{\"percent\":8.875,".formatted(day)))
          .allMatch(json -> json.contains("{\"percent\":20,\"sales\":60,\"salesTax\":10,"))
          .allMatch(json -> json.contains("{\"percent\":null,\"sales\":1000,"));
    }
  }

  @Test
  void productPagesAreReadBack() throws Exception {
    try (TestShop shop = TestShop.open()) {
      shop.product("Mug", 40, 5);
      assertThat(roundTrip(shop.engine().catalog().search(ProductQuery.all())))
          .allMatch(
              json -> json.contains("\"lowestPrice\":40") && json.contains("\"pageCount\":1"));
    }
  }

  @Test
  void rejectionsWithTheSameFactsDifferInTheirCode() throws Exception {
    OrderId id = OrderId.of(7);
    for (Rejection rejection :
        List.of(
            new NotRefundable(id, OrderStatus.PAID), new NotCancellable(id, OrderStatus.PAID))) {
      for (String json : roundTrip(rejection)) {
        assertThat(jackson2.readValue(json, Object.class))
            .isEqualTo(
                Map.of(
                    "code",
                    rejection.code(),
                    "message",
                    rejection.message(),
                    "orderId",
                    7,
                    "status",
                    "PAID"));
      }
      assertThat(
              List.of(
                  jackson2.writeValueAsString(Outcome.rejected(rejection)),
                  jackson3.writeValueAsString(Outcome.rejected(rejection))))
          .allMatch(json -> json.contains("\"code\":\"" + rejection.code()));
    }
  }

  @Test
  void modulesAreDiscovered() throws Exception {
    OrderId id = OrderId.of(7);
    assertThat(new ObjectMapper().findAndRegisterModules().writeValueAsString(id))
        .isEqualTo(JsonMapper.builder().findAndAddModules().build().writeValueAsString(id))
        .isEqualTo("7");
  }

  @Test
  void productsOfACouponAndTheirRejectionAreReadBack() throws Exception {
    assertThat(roundTrip(new CouponProducts(List.of(ProductId.of(7)), true)))
        .containsOnly("{\"ids\":[7],\"excluded\":true}");
    assertThat(roundTrip(new CouponNotApplicable(IssuedCouponId.of(1), CouponId.of(2))))
        .allMatch(json -> json.contains("\"code\":\"COUPON_NOT_APPLICABLE\""));
    try (TestShop shop = TestShop.open()) {
      Coupons coupons = shop.engine().coupons();
      CouponId id = coupons.create(NewCoupon.percent(5, 1)).orElseThrow().id();
      assertThat(roundTrip(coupons.stopIssuing(id).orElseThrow()))
          .noneMatch(json -> json.contains("toppedIssuing"));
    }
  }

  @Test
  void totalsHaveTheirRevenue() throws Exception {
    var totals = (Totals) JsonSamples.of(Totals.class);
    assertThat(jackson2.writeValueAsString(totals))
        .contains("\"revenue\":" + jackson2.writeValueAsString(totals.revenue()));
  }

  @Test
  void checkoutIsNeitherWrittenNorRead() {
    Checkout cart = Checkout.byVisitor().item(ProductOptionId.of(7), 1);
    String request = "{\"fields\": {\"discount\": 5}, \"discount\": 5}";
    assertThat(jackson3.writeValueAsString(cart)).isEqualTo("{}");
    assertThatThrownBy(() -> jackson2.writeValueAsString(cart))
        .hasMessageContaining("No serializer");
    assertThatThrownBy(() -> jackson2.readValue(request, Checkout.class))
        .hasMessageContaining("Cannot construct");
    assertThatThrownBy(() -> jackson3.readValue(request, Checkout.class))
        .hasMessageContaining("Cannot construct");
  }

  @Test
  void runsOnTheVersionsThatTheBuildNames() {
    assertThat(
            com.fasterxml.jackson.databind.cfg.PackageVersion.VERSION
                + " "
                + tools.jackson.databind.cfg.PackageVersion.VERSION)
        .isEqualTo(System.getProperty("tests.jackson"));
  }
}
