package com.example.shop;

import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import java.util.List;

@Controller("/users/{user}/orders")
@ExecuteOn(TaskExecutors.BLOCKING)
class OrderController {
  private final OrderingEngine engine;

  OrderController(OrderingEngine engine) {
    this.engine = engine;
  }

  @Post
  Order checkout(long user, @Body List<CheckoutItem> cart) {
    return engine.orders().checkout(Checkout.by(UserId.of(user)).items(cart)).orElseThrow();
  }
}
