package com.example.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrderingEngineExtension.class)
final class TestingKitTest {
  private final TestShop shop;
  private final ProductOption mug;

  TestingKitTest(TestShop shop) {
    this.shop = shop;
    mug = shop.product("Mug", 4_000, 5);
  }

  private Outcome<Order> buy(User buyer) {
    return shop.engine().orders().checkout(Checkout.by(buyer.id()).item(mug.id(), 1));
  }

  @BeforeEach
  void prepare(TestShop shop) {
    assertSame(this.shop, shop);
  }

  @Test
  void extensionInjectsSameShopThroughoutTest(TestShop shop) {
    assertSame(this.shop, shop);
    shop.store().failCommit(2);
    User ada = shop.user("Ada", 10_000);
    assertThrows(StoreException.class, () -> buy(ada));
    assertEquals(5, shop.stock(mug));
  }

  @Test
  void concurrentBuyersCannotOversell() {
    assertEquals(5, shop.race(20).run(this::buy).accepted());
  }
}
