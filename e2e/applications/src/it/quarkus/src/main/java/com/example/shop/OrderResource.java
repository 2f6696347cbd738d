package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;

@Path("/users/{user}/orders")
public class OrderResource {
  private final OrderingEngine engine;

  OrderResource(OrderingEngine engine) {
    this.engine = engine;
  }

  @POST
  public Order checkout(@PathParam("user") long user, List<CheckoutItem> cart) {
    return engine.orders().checkout(Checkout.by(UserId.of(user)).items(cart)).orElseThrow();
  }
}
