package io.orderingengine.engine.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that expiry keeps the orders whose open payment has succeeded. */
class ExpiryAfterOutageTest {
  private static final int ORDERS = 120;

  private final AtomicInteger requestsLeft = new AtomicInteger();
  private final TestShop shop = TestShop.open();
  private final OrderingEngine engine = shop.engine();

  @BeforeEach
  void openPaymentsAndStayDown() {
    var cart = Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 10, ORDERS).id(), 1);
    for (int i = 0; i < ORDERS; i++) {
      engine.payments().open(engine.orders().place(cart).orElseThrow().id(), "p" + i).orElseThrow();
    }
    shop.clock().advance(Duration.ofDays(2));
  }

  @AfterEach
  void closeShop() {
    shop.close();
  }

  @Test
  void noPaidOrderExpiresIfProviderLimitsItsRate() {
    MaintenanceSettings.of(engine.maintenance()).paymentCloser(this::answer);
    for (int minute = 0; minute < 10; minute++) {
      requestsLeft.set(25);
      assertThat(expire()).isZero();
      shop.clock().advance(Duration.ofMinutes(1));
    }
    OrderQuery paid = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.orders().count(paid, ORDERS)).isEqualTo(ORDERS);
  }

  @Test
  void ordersExpireOneDayAfterFirstRunWithoutCloser() {
    assertThat(expire()).isZero();
    shop.clock().advance(Duration.ofDays(1));
    assertThat(expire()).isEqualTo(ORDERS);
  }

  private CloseResult answer(CloseRequest request) throws IOException {
    if (requestsLeft.getAndDecrement() <= 0) {
      throw new IOException("429");
    }
    return CloseResult.paid(List.of(PaymentEvent.received(request.paymentId(), Money.of(10))));
  }

  private int expire() {
    return engine.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders();
  }
}
