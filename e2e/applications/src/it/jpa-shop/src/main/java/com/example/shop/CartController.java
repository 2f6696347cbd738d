package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Quote;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The cart page, the order and the payment page of an ordinary shop, without a transaction. */
@RestController
@RequestMapping("/members/{id}/cart")
class CartController {
  private final MemberRepository members;
  private final OrderingEngine engine;

  record OrderForm(List<CheckoutItem> items, String address, Money shown) {}

  record PaymentForm(OrderId order, CouponId code) {}

  CartController(MemberRepository members, OrderingEngine engine) {
    this.members = members;
    this.engine = engine;
  }

  @PostMapping("/quote")
  Quote quote(@PathVariable Long id, @RequestBody List<CheckoutItem> items) {
    return engine.orders().quotePlace(cart(id, items));
  }

  @PostMapping("/order")
  Order order(
      @PathVariable Long id,
      @RequestHeader("Idempotency-Key") String key,
      @RequestBody OrderForm form) {
    Checkout cart = cart(id, form.items()).metadata("address", form.address());
    return engine.orders().place(cart.expectPayment(form.shown()), key).orElseThrow();
  }

  @PostMapping("/payment")
  Order pay(
      @PathVariable Long id,
      @RequestHeader("Idempotency-Key") String key,
      @RequestBody PaymentForm form) {
    return engine
        .orders()
        .forUser(account(id))
        .payWithCoupon(form.order(), form.code(), key)
        .orElseThrow();
  }

  private Checkout cart(Long member, List<CheckoutItem> items) {
    return Checkout.by(account(member)).items(items).addFee(Money.of(5));
  }

  private UserId account(Long member) {
    return UserId.of(members.findById(member).orElseThrow().getAccount());
  }
}
