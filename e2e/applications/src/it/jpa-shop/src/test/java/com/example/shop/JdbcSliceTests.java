package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.spring.AutoConfigureOrderingEngine;
import io.orderingengine.testing.ShopFixtures;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.jdbc.JdbcTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.transaction.AfterTransaction;

@JdbcTest
@AutoConfigureOrderingEngine
class JdbcSliceTests {
  @Autowired private OrderingEngine engine;
  @Autowired private JdbcTemplate database;

  @Test
  void orderIsVisibleInTheTestTransaction() {
    ShopFixtures shop = ShopFixtures.over(engine);
    Checkout cart = Checkout.by(shop.user("Ada", 10).id()).item(shop.product("Mug", 4, 5).id(), 1);

    engine.orders().checkout(cart, "k").orElseThrow();

    assertThat(orders()).isOne();
  }

  @AfterTransaction
  void orderIsRolledBack() {
    assertThat(orders()).isZero();
  }

  private long orders() {
    return database.queryForObject("SELECT COUNT(*) FROM ordering_order", Long.class);
  }
}
