package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;

/** A shipped order whose double refund of 600 was written off, and then collected after all. */
record EndedWriteOffScenario(OrderingEngine engine, OrderId id) {
  static EndedWriteOffScenario create(OrderingEngine engine) {
    Money price = Money.of(1_000);
    var user = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    var mug = engine.catalog().add(NewProduct.named("Mug", price, 1)).orElseThrow();
    Checkout cart = Checkout.by(user).item(mug.options().get(0).id(), 1);
    OrderId id = engine.orders().place(cart).orElseThrow().id();
    engine.payments().record(id, PaymentEvent.received("card", price)).orElseThrow();
    engine.orders().ship(id).orElseThrow();
    engine.orders().asStoreCredit().refundGoodwill(id, price).orElseThrow();
    var scenario = new EndedWriteOffScenario(engine, id);
    scenario.refundInDashboard(600);
    engine.payments().writeOff(id).orElseThrow();
    engine.payments().collect(id, "collect").orElseThrow();
    return scenario;
  }

  void refundInDashboard(long amount) {
    var refund = PaymentEvent.refunded("card", "refund " + amount, Money.of(amount));
    engine.payments().record(id, refund).orElseThrow();
  }

  void assertOutstanding(long amount) {
    assertThat(engine.orders().account(id).orElseThrow().outstanding()).isEqualTo(Money.of(amount));
    assertThat(engine.reports().reversedOrders(PageRequest.oldestFirst(1)).items())
        .extracting(Order::id)
        .containsExactly(id);
  }
}
