package com.example.manual;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.web.servlet.WebMvcTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.web.servlet.MockMvc;

/** Tests the controller in a {@code @WebMvcTest} slice, with an in-memory engine. */
@TestPropertySource(properties = "spring.config.name=manual")
@WebMvcTest(OrderController.class)
class OrderControllerTests {
  @TestConfiguration
  static class InMemory {
    @Bean
    TestShop shop() {
      return TestShop.open();
    }

    @Bean
    OrderingEngine engine(TestShop shop) {
      return shop.engine();
    }
  }

  @Autowired private MockMvc web;
  @Autowired private TestShop shop;

  @Test
  void jsonFormatAndProblemDetailsApplyInWebMvcSlice() throws Exception {
    User ada = shop.user("Ada", 10_000);
    ProductOption mug = shop.product("Mug", 4_000, 5);
    shop.engine().orders().place(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow();

    web.perform(get("/users/{user}/orders", ada.id()))
        .andExpect(status().isOk())
        .andExpect(jsonPath("$.items[0].paymentAmount").value(4_000));
    web.perform(get("/users/ada/orders"))
        .andExpect(status().isBadRequest())
        .andExpect(jsonPath("$.field").value("userId"));
  }
}
