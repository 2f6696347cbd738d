package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.exceptions.base.MockitoException;

@ExtendWith(OrderingEngineExtension.class)
class MockedOrdersTests {
  @Test
  void equalCartsMatchStubsAndVerifications(TestShop shop) {
    UserId adaId = shop.user("Ada", 50_000).id();
    ProductOptionId mugId = shop.product("Mug", 4_000, 5).id();
    Outcome<Order> paid = shop.engine().orders().checkout(Checkout.by(adaId).item(mugId, 1));

    Orders orders = mock(Orders.class);
    when(orders.checkout(Checkout.by(adaId).item(mugId, 1), "k")).thenReturn(paid);

    assertThat(orders.checkout(Checkout.by(adaId).item(mugId, 1), "k")).isSameAs(paid);
    assertThat(orders.checkout(Checkout.by(adaId).item(mugId, 2), "k")).isNull();
    verify(orders).checkout(Checkout.by(adaId).item(mugId, 1), "k");
  }

  @Test
  void deepStubsNeedDoReturn() {
    Checkout cart = Checkout.by(UserId.of(1)).item(ProductOptionId.of(2), 1);
    OrderingEngine engine = mock(OrderingEngine.class, RETURNS_DEEP_STUBS);
    Orders orders = engine.orders(); // call this before doReturn
    Outcome<Order> soldOut = Outcome.rejected(new OutOfStock(ProductOptionId.of(2), 1, 0));
    doReturn(soldOut).when(orders).checkout(cart, "k");

    assertThat(engine.orders().checkout(cart, "k")).isSameAs(soldOut);
    assertThatThrownBy(() -> engine.orders().checkout(cart, "unstubbed"))
        .isInstanceOf(MockitoException.class);
  }
}
