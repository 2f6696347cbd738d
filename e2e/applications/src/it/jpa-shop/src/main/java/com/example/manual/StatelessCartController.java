package com.example.manual;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** The JSON API of docs/guide/storefront.md, whose client keeps the cart. */
@RestController
class StatelessCartController {
  private final OrderingEngine engine;
  private final Orders orders;

  StatelessCartController(OrderingEngine engine) {
    this.engine = engine;
    this.orders = engine.orders();
  }

  // tag::statelessCart[]
  record OrderRequest(List<CheckoutItem> items, Money shown) {}

  @PostMapping("/cart/quote")
  Quote quote(@RequestBody List<CheckoutItem> items) {
    return orders.quotePlace(cart(items));
  }

  @PostMapping("/my/orders")
  Order place(@RequestBody OrderRequest request, @RequestHeader("Idempotency-Key") String key) {
    return orders.place(cart(request.items()).expectPayment(request.shown()), key).orElseThrow();
  }

  private Checkout cart(List<CheckoutItem> items) {
    return Checkout.by(loggedInUser()).items(items).addFee(Money.of(500));
  }

  // end::statelessCart[]

  @GetMapping("/my/orders/{id}")
  Order find(@PathVariable OrderId id) {
    var own = orders.forUser(loggedInUser());
    // tag::notFound[]
    return own.find(id).orElseThrow(() -> new RejectedException(new OrderNotFound(id)));
    // end::notFound[]
  }

  /** Stands in for the application's authentication. */
  private UserId loggedInUser() {
    return engine.users().register(NewUser.named("Eve").externalId("eve")).orElseThrow().id();
  }
}
