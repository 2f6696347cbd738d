package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.testing.ShopFixtures;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

// tag::springBootTest[]
@SpringBootTest(properties = "ordering-engine.jobs=false")
class FlashSaleTests {
  @Autowired OrderingEngine engine;

  @AfterEach
  void cleanUp(@Autowired DataSource database) {
    Schema.in(database).deleteAllRows();
  }

  @Test
  void sellsOnlyTheStock() {
    ShopFixtures shop = ShopFixtures.over(engine);
    ProductOptionId mugId = shop.product("Mug", 4_000, 5).id();

    var race =
        shop.race(40).run(user -> engine.orders().place(Checkout.by(user.id()).item(mugId, 1)));

    assertThat(race.accepted()).isEqualTo(5);
  }
}
// end::springBootTest[]
