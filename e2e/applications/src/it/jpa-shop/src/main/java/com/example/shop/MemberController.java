package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MemberController {
  private final MemberRepository members;
  private final OrderingEngine engine;
  private final GreetingService greetings;
  private final MemberService service;

  MemberController(
      MemberRepository members,
      OrderingEngine engine,
      GreetingService greetings,
      MemberService service) {
    this.members = members;
    this.service = service;
    this.engine = engine;
    this.greetings = greetings;
  }

  @GetMapping("/members/{id}")
  Member member(@PathVariable Long id) {
    return members.findById(id).orElseThrow();
  }

  @PostMapping("/members/{id}/orders")
  Order order(@PathVariable Long id, @RequestBody List<CheckoutItem> cart) {
    Member member = members.findById(id).orElseThrow();
    return engine.orders().checkout(cart(member, cart)).orElseThrow();
  }

  /** With open-in-view, the request keeps the member's connection during the search. */
  @PostMapping("/members/{id}/orders-after-search")
  Order searchAndOrder(@PathVariable Long id, @RequestBody List<CheckoutItem> cart) {
    Member member = members.findById(id).orElseThrow();
    if (engine.catalog().search(ProductQuery.all().containing("mug")).total() == 0) {
      throw new IllegalStateException("the search has found no mug");
    }
    return engine.orders().checkout(cart(member, cart)).orElseThrow();
  }

  @PostMapping("/members/{id}/gifts")
  Order gift(
      @PathVariable Long id, @RequestParam String text, @RequestBody List<CheckoutItem> cart) {
    Member member = members.findById(id).orElseThrow();
    return greetings.order(cart(member, cart), text);
  }

  @PostMapping("/members/{id}/unpaid-orders")
  Order place(@PathVariable Long id, @RequestBody List<CheckoutItem> cart) {
    return greetings.place(cart(members.findById(id).orElseThrow(), cart));
  }

  @PostMapping("/members/{id}/orders-by-service")
  Order orderByService(@PathVariable Long id, @RequestBody List<CheckoutItem> cart) {
    return service.order(cart(service.find(id), cart));
  }

  private static Checkout cart(Member member, List<CheckoutItem> cart) {
    return Checkout.by(UserId.of(member.getAccount())).items(cart);
  }
}
