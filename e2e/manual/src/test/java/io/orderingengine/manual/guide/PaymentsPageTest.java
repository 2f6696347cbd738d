package io.orderingengine.manual.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the snippets of docs/guide/payments.md and docs/guide/refunds.md that no example program
 * has.
 */
final class PaymentsPageTest {
  // tag::settings[]
  @RegisterExtension
  static final OrderingEngineExtension SHOP =
      new OrderingEngineExtension(engine -> engine.sharedRefunds(true));

  // end::settings[]

  private final OrderingEngine engine;
  private final Gateway gateway = new Gateway();
  private final TestShop shop;
  private final ProductOption mug;
  private final Checkout cart;

  PaymentsPageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    mug = shop.product("Mug", 4_000, 5);
    cart = Checkout.by(shop.user("Ada", 1_000).id()).item(mug.id(), 2).fromBalance(Money.of(1_000));
  }

  private enum Status {
    OPEN,
    AUTHORIZED,
    PROCESSING,
    PAID,
    CANCELLED
  }

  /** A fake payment provider whose idempotency keys can expire. */
  private static final class Gateway {
    private final Map<String, Money> charges = new HashMap<>();
    private final List<PaymentEvent> refunds = new ArrayList<>();
    private final Map<String, String> refundIdsByKey = new HashMap<>();
    private boolean losesResponse;
    private volatile Status status = Status.OPEN;

    String begin(OrderId order, Money amount) {
      charge(order, amount);
      return "card-" + order;
    }

    Status status(String paymentId) {
      assertTrue(charges.containsKey(paymentId));
      return status;
    }

    Money amount(String paymentId) {
      return Objects.requireNonNull(charges.get(paymentId));
    }

    void cancel(String paymentId) {
      assertNotEquals(Status.PAID, status(paymentId));
      status = Status.CANCELLED;
    }

    void charge(OrderId order, Money amount) {
      charges.put("card-" + order, amount);
    }

    String refund(String paymentId, Money amount, String idempotencyKey) {
      if (refundIdsByKey.putIfAbsent(idempotencyKey, "refund-" + refunds.size()) == null) {
        refunds.add(PaymentEvent.refunded(paymentId, refundIdsByKey.get(idempotencyKey), amount));
      }
      if (losesResponse) {
        throw new IllegalStateException("no response");
      }
      return refundIdsByKey.get(idempotencyKey);
    }

    List<PaymentEvent> events(String paymentId) {
      return refunds.stream().filter(each -> each.paymentId().equals(paymentId)).toList();
    }
  }

  private Order placeOrder() {
    String requestId = "request-1";
    // tag::place[]
    Order order = engine.orders().place(cart, requestId).orElseThrow();
    if (order.state() == OrderState.AWAITING_PAYMENT) { // a retry may find it paid or cancelled
      gateway.charge(order.id(), order.toPay());
    }
    // end::place[]
    return order;
  }

  private Order recordPayment(Order placed, long total) {
    OrderId orderId = placed.id();
    String paymentId = "card-" + orderId;
    // tag::report[]
    PaymentEvent event = PaymentEvent.received(paymentId, Money.of(total));
    Order order = engine.payments().record(orderId, event).orElseThrow();
    // end::report[]
    return order;
  }

  @Test
  void placedOrderCanBePartlyPaidFromBalance() {
    Order order = placeOrder();
    // tag::points[]
    Order chosen = engine.orders().payFromBalance(order.id(), Money.of(500)).orElseThrow();
    if (chosen.toPay().isPositive()) { // the points may have paid everything
      gateway.charge(chosen.id(), chosen.toPay());
    }
    // end::points[]
    assertEquals(Money.of(7_500), chosen.toPay());
  }

  // tag::closer[]
  class CardCloser implements PaymentCloser {
    @Override
    public CloseResult close(CloseRequest request) {
      String id = request.paymentId();
      Status status = gateway.status(id);
      if (status == Status.PAID) {
        return CloseResult.paid(List.of(PaymentEvent.received(id, gateway.amount(id))));
      }
      if (status == Status.PROCESSING || (status == Status.AUTHORIZED && request.isWanted())) {
        return CloseResult.inProgress(Duration.ofHours(6)); // keeps the order until then
      }
      gateway.cancel(id); // must throw if the customer has paid meanwhile
      return CloseResult.cancelled();
    }
  }

  // end::closer[]

  private OrderId placeOrderWithOpenPayment() {
    MaintenanceSettings.of(engine.maintenance()).paymentCloser(new CardCloser());
    Order order = engine.orders().place(cart).orElseThrow();
    // tag::open[]
    String paymentId = gateway.begin(order.id(), order.toPay());
    engine.payments().open(order.id(), paymentId).orElseThrow();
    // end::open[]
    return order.id();
  }

  private OrderState stateAfterADay(OrderId order) {
    shop.clock().advance(Duration.ofDays(1));
    engine.maintenance().runOnce().orElseThrow();
    return engine.orders().find(order).orElseThrow().state();
  }

  @Test
  void orderDoesNotExpireWhilePaymentIsInProgress() {
    OrderId order = placeOrderWithOpenPayment();
    gateway.status = Status.PROCESSING;
    assertEquals(OrderState.AWAITING_PAYMENT, stateAfterADay(order));
    gateway.status = Status.AUTHORIZED;
    assertEquals(OrderState.AWAITING_PAYMENT, stateAfterADay(order));
    gateway.status = Status.PAID;
    assertEquals(OrderState.AWAITING_SHIPMENT, stateAfterADay(order));
  }

  @Test
  void orderExpiresOneDayAfterFirstFailedCheck() {
    OrderId order = placeOrderWithOpenPayment();
    gateway.charges.clear(); // makes the closer throw
    for (int hours = 0; hours <= 24; hours++) {
      assertEquals(OrderState.AWAITING_PAYMENT, engine.orders().find(order).orElseThrow().state());
      shop.clock().advance(Duration.ofHours(1));
      engine.maintenance().runOnce();
    }
    assertEquals(OrderState.EXPIRED, engine.orders().find(order).orElseThrow().state());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void orderIsKeptForTwoHoursAfterAnOutage(boolean doesProviderRecover) {
    OrderId order = placeOrderWithOpenPayment();
    gateway.charges.clear(); // makes the closer throw
    assertEquals(OrderState.AWAITING_PAYMENT, stateAfterHours(1, order), "Monday, 12:00");
    assertEquals(OrderState.AWAITING_PAYMENT, stateAfterHours(45, order), "Wednesday, 09:00");
    assertEquals(OrderState.AWAITING_PAYMENT, stateAfterHours(1, order), "Wednesday, 10:00");
    if (doesProviderRecover) {
      gateway.charge(order, Money.of(7_000));
      gateway.status = Status.PAID;
    }
    OrderState expected = doesProviderRecover ? OrderState.AWAITING_SHIPMENT : OrderState.EXPIRED;
    assertEquals(expected, stateAfterHours(1, order), "Wednesday, 11:00");
  }

  private OrderState stateAfterHours(int hours, OrderId order) {
    shop.clock().advance(Duration.ofHours(hours));
    engine.maintenance().runOnce();
    return engine.orders().find(order).orElseThrow().state();
  }

  @Test
  void abandonedPaymentIsCancelledBeforeOrderExpires() {
    assertEquals(OrderState.EXPIRED, stateAfterADay(placeOrderWithOpenPayment()));
    assertEquals(Status.CANCELLED, gateway.status);
  }

  @Test
  void cardAuthorizationIsReleasedWhenOrderIsCancelled() {
    OrderId order = placeOrderWithOpenPayment();
    gateway.status = Status.AUTHORIZED;
    engine.orders().cancel(order).orElseThrow();
    engine.maintenance().runOnce().orElseThrow();
    assertEquals(Status.CANCELLED, gateway.status);
  }

  @ParameterizedTest
  @ValueSource(longs = {500, 8_000})
  void orderIsPaidAfterCouponIsApplied(long discount) {
    User buyer = shop.user("Bob", 8_000);
    UserId userId = buyer.id();
    Checkout cart = Checkout.by(userId).item(shop.product("Pot", 8_000, 1).id(), 1);
    Order order = engine.orders().place(cart).orElseThrow();
    IssuedCouponId couponId = shop.coupon(buyer, discount).id();
    // tag::coupon[]
    order =
        engine.orders().forUser(userId).payWithCoupon(order.id(), couponId, "pay-1").orElseThrow();
    // end::coupon[]
    assertEquals(OrderState.AWAITING_SHIPMENT, order.state());
    assertEquals(discount, shop.balance(buyer));
  }

  @Test
  void refusedCashOnDeliveryOrderIsCancelled() {
    OrderId orderId = placeOrder().id();
    // tag::accept[]
    engine.orders().acceptUnpaid(orderId).orElseThrow(); // now AWAITING_SHIPMENT
    engine.orders().ship(orderId, NewShipment.ofRest(), orderId + "/parcel-1").orElseThrow();
    // end::accept[]
    assertEquals(Money.of(7_000), engine.orders().find(orderId).orElseThrow().toPay());
    Order refused = engine.orders().returnUnpaid(orderId).orElseThrow();
    assertEquals(OrderStatus.CANCELLED, refused.status());
  }

  @Test
  void amountDueIsReducedWhenItemIsReturnedBeforePayment() {
    OrderId order = placeOrder().id();
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    List<ReturnedItem> oneMug = List.of(ReturnedItem.toStock(mug.id(), 1));
    Refund refund =
        engine
            .orders()
            .grantRefund(order, NewRefund.empty().items(oneMug), "return-5")
            .orElseThrow();
    assertEquals(Money.of(4_000), refund.deducted());
    assertEquals(Money.of(3_000), engine.orders().find(order).orElseThrow().toPay());
  }

  // tag::job[]
  class CardRefunds implements RefundHandler {
    @Override
    public String refund(RefundRequest request) { // returns the provider's refund id
      return gateway.refund(request.paymentId(), request.amount(), request.key());
    }

    @Override
    public Optional<List<PaymentEvent>> events(String paymentId) {
      return Optional.of(gateway.events(paymentId));
    }

    @Override
    public Duration keyLifetime() {
      return Duration.ofDays(1);
    }
  }

  // end::job[]

  private void sendRefunds() {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(new CardRefunds());
    engine.maintenance().runOnce();
  }

  @Test
  void latePaymentIsRefundedOnceDespiteDuplicateWebhook() {
    Order order = placeOrder();
    engine.orders().cancel(order.id()).orElseThrow();
    for (int i = 0; i < 2; i++) {
      assertEquals(OrderStatus.CANCELLED, recordPayment(order, 7_000).status());
      sendRefunds();
    }
    assertEquals(List.of(Money.of(7_000)), refundedAmounts());
  }

  private List<Money> refundedAmounts() {
    return gateway.refunds.stream().map(PaymentEvent::amount).toList();
  }

  @Test
  void refundIsNotDuplicatedAfterIdempotencyKeyExpires() {
    Order order = placeOrder();
    assertEquals(Money.of(3_000), recordPayment(order, 4_000).toPay());
    assertEquals(OrderStatus.PAID, recordPayment(order, 7_000).status());
    engine.orders().refundGoodwill(order.id(), Money.of(1_600)).orElseThrow();
    engine.orders().cancel(order.id()).orElseThrow();
    gateway.losesResponse = true;
    sendRefunds();
    assertEquals("no response", engine.payments().pendingRefunds(order.id()).get(0).lastError());
    gateway.losesResponse = false;
    gateway.refundIdsByKey.clear();
    shop.clock().advance(Duration.ofDays(2));
    sendRefunds();
    assertEquals(Money.of(7_000), refundedAmounts().stream().reduce(Money.ZERO, Money::plus));
    assertEquals(List.of(), engine.payments().pendingRefunds(order.id()));
  }

  @Test
  void chargebackCanBePaidFromBalance() {
    OrderId order = recordPayment(placeOrder(), 7_000).id();
    PaymentEvent chargeback = PaymentEvent.reversed("card-" + order, "dp_1", Money.of(7_000));
    Order disputed = engine.payments().record(order, chargeback).orElseThrow();
    assertEquals(Money.of(7_000), disputed.toPay());
    engine.balances().topUp(disputed.userId(), Money.of(7_000)).orElseThrow();
    assertEquals(Money.ZERO, engine.orders().pay(order).orElseThrow().toPay());

    PaymentEvent won = PaymentEvent.reinstated("card-" + order, "dp_1", Money.of(7_000));
    engine.payments().record(order, won).orElseThrow();
    assertEquals(Money.of(7_000), engine.balances().find(disputed.userId()).orElseThrow().amount());
    assertEquals(List.of(), engine.payments().pendingRefunds(order));
  }
}
