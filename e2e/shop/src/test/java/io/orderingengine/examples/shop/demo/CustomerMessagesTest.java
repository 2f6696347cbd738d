package io.orderingengine.examples.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.examples.shop.ShopApplication;
import io.orderingengine.examples.shop.demo.CancellationReasons.Reason;
import io.orderingengine.examples.shop.demo.CustomerController.Basket;
import io.orderingengine.examples.shop.demo.CustomerController.CustomerOverview;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.ProblemDetail;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** Tests the example shop's payment flows, and the error messages that customers see. */
final class CustomerMessagesTest {
  private static final String GOOD = "4242";
  private static final String DECLINED = "0002";
  private static ConfigurableApplicationContext shop;
  private static OrderingEngine engine;
  private static RestClient http;

  private final UserId ada =
      engine
          .users()
          .register(NewUser.named("Ada").openingBalance(Money.of(10_00)))
          .orElseThrow()
          .id();

  @BeforeAll
  static void open() {
    shop =
        SpringApplication.run(
            ShopApplication.class, "--server.port=0", "--ordering-engine.jobs=false");
    engine = shop.getBean(OrderingEngine.class);
    String port = shop.getEnvironment().getProperty("local.server.port");
    http = RestClient.create("http://localhost:" + port + "/api/customers");
  }

  @AfterAll
  static void close() {
    shop.close();
  }

  private static ProductOption clock(long price, long stock) {
    NewProduct clock = NewProduct.of("Acme", "Clock").option("round", Money.of(price), stock);
    return engine.catalog().add(clock).orElseThrow().onlyOption();
  }

  private IssuedCoupon coupon(NewCoupon coupon) {
    Coupon created = engine.coupons().create(coupon).orElseThrow();
    return engine.coupons().issue(created.id(), ada).orElseThrow();
  }

  private static Basket basket(
      ProductOption option, long quantity, @Nullable IssuedCouponId coupon, @Nullable String card) {
    Money discount = coupon == null ? Money.ZERO : Money.of(5_00);
    Money total = option.price().times(quantity).plus(CatalogInitializer.DELIVERY).minus(discount);
    List<CheckoutItem> items = List.of(new CheckoutItem(option.id(), quantity));
    return new Basket(items, coupon, total, Money.of(10_00), card);
  }

  /**
   * Sends a request as the page does. Returns the error message for the customer, or null on
   * success.
   */
  private static @Nullable String send(String path, Object body) {
    return http.post()
        .uri(path)
        .header("Idempotency-Key", UUID.randomUUID().toString())
        .body(body)
        .exchange(
            (request, response) ->
                response.getStatusCode().isError()
                    ? response.bodyTo(ProblemDetail.class).getDetail()
                    : null);
  }

  private @Nullable String buy(Basket basket) {
    return send("/" + ada + "/orders", basket);
  }

  @Test
  void customerAddsPoints() {
    assertThat(send("/" + ada + "/points?amount=100", "")).isNull();
    assertThat(engine.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(11_00));
  }

  @Test
  void storefrontsCustomersAreHidden() {
    UserId customer = DemoLogin.customer(engine, "Hedy").id();
    Order order =
        engine.orders().checkout(Checkout.by(customer).item(clock(1_00, 1).id(), 1)).orElseThrow();
    String path = "/" + customer;

    assertThatThrownBy(() -> http.get().uri(path).retrieve().toBodilessEntity())
        .isInstanceOf(HttpClientErrorException.NotFound.class);
    for (String action : List.of("/orders/" + order.id() + "/cancel", "/points?amount=100")) {
      var request = http.post().uri(path + action).header("Idempotency-Key", "key");
      assertThatThrownBy(() -> request.retrieve().toBodilessEntity())
          .isInstanceOf(HttpClientErrorException.NotFound.class);
    }
    assertThat(engine.orders().find(order.id())).contains(order);
  }

  private Order lastOrder() {
    return engine
        .orders()
        .forUser(ada)
        .page(OrderQuery.all(), PageRequest.newestFirst(1))
        .items()
        .get(0);
  }

  @Test
  void splitPaymentIsRefundedToPointsAndCard() {
    assertThat(buy(basket(clock(20_00, 1), 1, null, GOOD))).isNull();
    assertThat(lastOrder().status()).isEqualTo(OrderStatus.PAID);
    assertThat(lastOrder().paymentAmount()).isEqualTo(Money.of(24_00));
    assertThat(lastOrder().balanceAmount()).isEqualTo(Money.of(10_00));

    assertThat(send("/" + ada + "/orders/" + lastOrder().id() + "/cancel", "")).isNull();
    assertThat(engine.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(10_00));
    assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()).isEmpty();
    assertThat(engine.payments().history(lastOrder().id()))
        .extracting(each -> each.event().type(), each -> each.event().amount())
        .containsExactly(
            tuple(PaymentEvent.Type.RECEIVED, Money.of(14_00)),
            tuple(PaymentEvent.Type.REFUNDED, Money.of(14_00)));
    assertThat(send("/" + ada + "/orders/" + lastOrder().id() + "/cancel", ""))
        .isEqualTo("That did not work, and nothing was changed. Reload the page, and try again.");
  }

  @Test
  void orderCanBePaidWithAnotherCardAfterDecline() {
    ProductOption clock = clock(20_00, 1);
    IssuedCoupon coupon = coupon(NewCoupon.of(Money.of(5_00), 1));
    assertThat(buy(basket(clock, 1, coupon.id(), DECLINED)))
        .isEqualTo(
            "Your card was declined. We keep your order: pay it with another card, or cancel it.");
    assertThat(lastOrder().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(engine.catalog().findOption(clock.id()).orElseThrow().stock()).isZero();

    String pay = "/" + ada + "/orders/" + lastOrder().id() + "/pay?card=" + GOOD;
    assertThat(send(pay, "")).isNull();
    assertThat(send(pay, "")).as("a second click").isNull();
    assertThat(lastOrder().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.payments().history(lastOrder().id()))
        .extracting(each -> each.event().amount())
        .containsExactly(Money.of(9_00));
  }

  @Test
  void insufficientBalanceMessageShowsMissingAmount() {
    assertThat(buy(basket(clock(18_00, 1), 1, null, null)))
        .isEqualTo("You need $12.00 more in points. Add some, or pay the rest by card.");
  }

  @Test
  void outOfStockMessageShowsProductAndRemainingUnits() {
    assertThat(buy(basket(clock(20_00, 0), 1, null, GOOD)))
        .isEqualTo("Clock, round is sold out. Remove it from your basket.");
    assertThat(buy(basket(clock(20_00, 2), 5, null, GOOD)))
        .isEqualTo("We have only 2 × Clock, round left. Remove 3 from your basket.");
  }

  @Test
  void checkoutIsRejectedWithExplanationWhenPriceChanges() {
    ProductOption clock = clock(20_00, 1);
    engine.catalog().changePrice(clock.id(), Money.of(25_00)).orElseThrow();
    assertThat(buy(basket(clock, 1, null, GOOD)))
        .startsWith("Prices have changed, and you have paid nothing.");
    assertThat(
            engine.orders().forUser(ada).page(OrderQuery.all(), PageRequest.newestFirst(1)).items())
        .isEmpty();
  }

  private @Nullable Reason whyCancelled() {
    CustomerOverview overview = shop.getBean(CustomerController.class).overview(ada);
    return overview.cancelled().get(lastOrder().id());
  }

  @Test
  void cancellationReasonShowsWhyOrderWasCancelled() {
    ProductOption clock = clock(5_00, 9);
    assertThat(buy(basket(clock, 1, null, null))).isNull();
    assertThat(whyCancelled()).isNull();
    assertThat(send("/" + ada + "/orders/" + lastOrder().id() + "/cancel", "")).isNull();
    assertThat(whyCancelled()).isEqualTo(Reason.CUSTOMER);

    Checkout cart = Checkout.by(ada).item(clock.id(), 1);
    engine.orders().place(cart).orElseThrow();
    engine.orders().cancel(lastOrder().id()).orElseThrow();
    assertThat(whyCancelled()).isEqualTo(Reason.SHOP);

    engine.orders().place(cart.payWithin(Duration.ofMillis(1))).orElseThrow();
    await("the order has expired")
        .dontCatchUncaughtExceptions()
        .until(
            () -> {
              assertThat(engine.maintenance().runOnce(MaintenanceTask.EXPIRY).failures()).isEmpty();
              return lastOrder().state() == OrderState.EXPIRED;
            });
    assertThat(whyCancelled()).isEqualTo(Reason.NOT_PAID_IN_TIME);
  }

  @Test
  void unusableCouponIsExplainedAtCheckout() {
    NewCoupon five = NewCoupon.of(Money.of(5_00), 1);
    IssuedCoupon big = coupon(five.minimumOrder(Money.of(30_00)));
    assertThat(buy(basket(clock(20_00, 1), 1, big.id(), GOOD)))
        .isEqualTo(
            "Your coupon needs an order of $30.00 or more. Add something for $10.00, or untick it.");

    IssuedCoupon used = coupon(five);
    assertThat(buy(basket(clock(20_00, 1), 1, used.id(), GOOD))).isNull();
    IssuedCoupon stopped = coupon(five);
    engine.coupons().stop(stopped.couponId()).orElseThrow();
    for (IssuedCoupon old : List.of(used, stopped)) {
      assertThat(buy(basket(clock(20_00, 1), 1, old.id(), GOOD)))
          .isEqualTo("Your coupon is no longer valid. Order without it.");
    }
  }

  @Test
  void rejectedCouponClaimIsExplained() {
    IssuedCoupon mine = coupon(NewCoupon.of(Money.of(5_00), 1));
    assertThat(send("/" + ada + "/coupons/" + mine.couponId(), ""))
        .isEqualTo("You already got this coupon. If you have not used it, it is in your basket.");
    UserId bob = engine.users().register(NewUser.named("Bob")).orElseThrow().id();
    assertThat(send("/" + bob + "/coupons/" + mine.couponId(), ""))
        .isEqualTo("All coupons are gone. You can still order without one.");
  }

  @Test
  void unknownCustomerIsAskedToReloadPage() {
    assertThat(send("/987654321/points?amount=5000", ""))
        .isEqualTo("The shop was restarted. Reload the page to go on.");
  }
}
