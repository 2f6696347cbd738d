package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the advice of docs/integrations/recipes.md#changing-an-order. */
@ExtendWith(OrderingEngineExtension.class)
final class ChangingAnOrderTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final User ada;
  private final ProductOption mug;
  private final ProductOption cup;

  private record OrderForm(String key, Money shown) {}

  ChangingAnOrderTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    ada = shop.user("Ada", 10_000);
    mug = shop.product("Mug", 4_000, 3);
    cup = shop.product("Cup", 3_000, 1);
  }

  // tag::change[]
  /** Replaces an order that the balance has paid, or changes nothing. */
  Outcome<Order> change(OrderId old, Checkout cart, OrderForm form) {
    Checkout changed = cart.replacingEvenIfPaid(old).expectPayment(form.shown());
    return engine.orders().checkout(changed, form.key());
  }

  // end::change[]

  private Checkout mugs(int quantity) {
    return Checkout.by(ada.id()).item(mug.id(), quantity);
  }

  private OrderId payByCard(Checkout cart) {
    Order order = engine.orders().place(cart).orElseThrow();
    PaymentEvent paid = PaymentEvent.received("pi_" + order.id(), order.toPay());
    return engine.payments().record(order.id(), paid).orElseThrow().id();
  }

  @Test
  void orderThatTheBalanceHasPaidChangesOnceAndAtTheAgreedPrice() {
    Order old = engine.orders().checkout(mugs(2)).orElseThrow();
    Checkout cart = mugs(1).item(cup.id(), 1);
    assertThat(change(old.id(), cart, new OrderForm("a", Money.of(6_000))).rejection())
        .containsInstanceOf(PaymentAmountChanged.class);
    assertThat(engine.orders().find(old.id())).contains(old);

    var form = new OrderForm("b", Money.of(7_000));
    JdbiShop.runConcurrently(
        () -> change(old.id(), cart, form).orElseThrow(),
        () -> change(old.id(), cart, form).orElseThrow());

    OrderId changed = change(old.id(), cart, form).orElseThrow().id();
    assertThat(engine.orders().ship(changed).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
    assertThat(List.of(shop.balance(ada), shop.stock(mug))).containsExactly(3_000L, 2L);
  }

  @Test
  void orderThatACardHasPaidIsRefundedExchangedAndSupplemented() {
    Orders orders = engine.orders();
    OrderId order = payByCard(mugs(3));
    assertThat(change(order, mugs(1), new OrderForm("a", Money.of(4_000))).rejection())
        .containsInstanceOf(NotReplaceable.class);

    ReturnedItem one = ReturnedItem.toStock(mug.id(), 1).neverShipped();
    orders.grantRefund(order, NewRefund.empty().item(one), order + "/fewer").orElseThrow();
    orders.exchange(order, one, cup.id(), order + "/other").orElseThrow();
    OrderId more = payByCard(mugs(1));

    assertThat(List.of(order, more))
        .extracting(id -> orders.ship(id).orElseThrow().state())
        .containsOnly(OrderState.SHIPPED);
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(4_000));
    assertThat(List.of(shop.stock(mug), shop.stock(cup))).containsExactly(1L, 0L);
  }
}
