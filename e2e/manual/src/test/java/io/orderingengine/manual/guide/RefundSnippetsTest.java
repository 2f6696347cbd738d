package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets for a return and a chargeback in docs/guide/refunds.md. */
@ExtendWith(OrderingEngineExtension.class)
final class RefundSnippetsTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final ProductOption mug;

  RefundSnippetsTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    mug = shop.product("Mug", 3_000, 2);
  }

  @Test
  void keysOfTwoCustomersReturnsDoNotCollide() {
    for (OrderId orderId : List.of(shippedOrder("Ada", "pi_1"), shippedOrder("Bob", "pi_2"))) {
      // tag::refund[]
      Orders orders = engine.orders();
      NewRefund returned = NewRefund.empty().item(ReturnedItem.toStock(mug.id(), 1));
      Refund refund = orders.grantRefund(orderId, returned, orderId + "/return-1").orElseThrow();
      // end::refund[]
      assertThat(refund.amount()).isEqualTo(Money.of(3_000));
    }
    assertThat(shop.stock(mug)).isEqualTo(2);
  }

  @Test
  void lostDisputeIsOpenWorkUntilWrittenOff() {
    OrderId orderId = shippedOrder("Ada", "pi_1");
    // tag::chargeback[]
    PaymentEvent chargeback = PaymentEvent.reversed("pi_1", "dp_1", Money.of(3_000));
    Order disputed = engine.payments().record(orderId, chargeback).orElseThrow();
    // end::chargeback[]
    assertThat(disputed.state()).isEqualTo(OrderState.PAYMENT_REVERSED);
    assertThat(reversedOrders()).extracting(Order::toPay).containsExactly(Money.of(3_000));

    Order writtenOff = engine.payments().writeOff(orderId).orElseThrow();

    assertThat(writtenOff.toPay()).isEqualTo(Money.of(3_000));
    assertThat(reversedOrders()).isEmpty();
  }

  private List<Order> reversedOrders() {
    return engine.reports().reversedOrders(PageRequest.oldestFirst(9)).items();
  }

  private OrderId shippedOrder(String customer, String paymentId) {
    Checkout cart = Checkout.by(shop.user(customer, 0).id()).item(mug.id(), 1);
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    engine.payments().record(order, PaymentEvent.received(paymentId, mug.price())).orElseThrow();
    return engine.orders().ship(order).orElseThrow().id();
  }
}
