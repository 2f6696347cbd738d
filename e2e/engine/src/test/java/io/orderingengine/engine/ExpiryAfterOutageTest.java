package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.Maintenance;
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
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that every way to expire orders keeps those whose open payment has succeeded. */
@SuppressWarnings("deprecation") // expireUnpaid is one of those ways
class ExpiryAfterOutageTest {
  private static final int ORDERS = 120;

  private final AtomicInteger requestsLeft = new AtomicInteger();
  private final TestShop shop = TestShop.open();
  private final OrderingEngine engine = shop.engine();

  enum Caller {
    MAINTENANCE,
    EXPIRE_UNPAID,
    DECORATOR,
    DECORATOR_WITH_OWN_CLOSER
  }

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

  @ParameterizedTest
  @EnumSource
  void noPaidOrderExpiresIfProviderLimitsItsRate(Caller caller) {
    Maintenance maintenance = maintenance(caller);
    MaintenanceSettings.of(caller == Caller.DECORATOR ? engine.maintenance() : maintenance)
        .paymentCloser(this::answer);
    for (int minute = 0; minute < 10; minute++) {
      requestsLeft.set(25);
      assertThat(expire(caller, maintenance)).isZero();
      shop.clock().advance(Duration.ofMinutes(1));
    }
    OrderQuery paid = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.orders().count(paid, ORDERS)).isEqualTo(ORDERS);
  }

  @ParameterizedTest
  @EnumSource(names = {"MAINTENANCE", "EXPIRE_UNPAID", "DECORATOR"})
  void ordersExpireOneDayAfterFirstRunWithoutCloser(Caller caller) {
    assertThat(expire(caller, maintenance(caller))).isZero();
    shop.clock().advance(Duration.ofDays(1));
    assertThat(expire(caller, maintenance(caller))).isEqualTo(ORDERS);
  }

  private CloseResult answer(CloseRequest request) throws IOException {
    if (requestsLeft.getAndDecrement() <= 0) {
      throw new IOException("429");
    }
    return CloseResult.paid(List.of(PaymentEvent.received(request.paymentId(), Money.of(10))));
  }

  private int expire(Caller caller, Maintenance maintenance) {
    return caller == Caller.EXPIRE_UNPAID
        ? engine.orders().expireUnpaid(1_000)
        : maintenance.runOnce(MaintenanceTask.EXPIRY).expiredOrders();
  }

  private Maintenance maintenance(Caller caller) {
    InvocationHandler decorator =
        (proxy, method, arguments) ->
            method.getName().equals("maintenance") && caller.name().startsWith("DECORATOR")
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(engine, arguments);
    Class<?>[] types = {OrderingEngine.class};
    return ((OrderingEngine) Proxy.newProxyInstance(getClass().getClassLoader(), types, decorator))
        .maintenance();
  }
}
