package io.orderingengine.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteLine;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;

/** Takes the customer from a random cart to a paid or cancelled order. */
final class Purchase {
  private final Shop shop;
  private final Orders orders;
  private Order order;
  private Cart cart;
  private Campaign coupon;

  /** What the balance has paid for the order. */
  private long paid;

  Purchase(Shop shop) {
    this.shop = shop;
    orders = shop.engine.orders();
  }

  void run() {
    while (order == null || order.status() == OrderStatus.PLACED) {
      shop.market();
      switch (order == null ? 0 : shop.below(8)) {
        case 0, 1 -> submitCart();
        case 2, 3, 4 -> changeCoupon(/* pays= */ false);
        case 5 -> changeCoupon(/* pays= */ true);
        case 6 -> removeCoupon();
        default -> payOrCancel();
      }
      shop.compare(paid);
    }
    if (order.status() == OrderStatus.PAID) {
      new Returns(shop, order, coupon).run();
    }
  }

  private void submitCart() {
    Cart next = Cart.random(shop);
    Campaign chosen = shop.oneIn(8) ? null : shop.any(shop.campaigns);
    boolean isCheckout = shop.oneIn(3);
    long points = shop.oneIn(3) ? shop.amount() : 0;
    Checkout checkout = checkout(next, chosen);
    checkout = isCheckout ? checkout : checkout.fromBalance(Money.of(points));
    Quote quote = isCheckout ? orders.quote(checkout) : orders.quotePlace(checkout);
    Outcome<Order> outcome = isCheckout ? orders.checkout(checkout) : orders.place(checkout);
    String name = order != null ? "replacing" : isCheckout ? "checkout" : "place";
    String rejection = chosen == null ? null : chosen.rejection(next, coupon);
    if (shop.call(name, checkout, outcome, rejection)) {
      cart = next;
      book(outcome.orElseThrow(), chosen, quote, isCheckout ? Long.MAX_VALUE : points);
    } else {
      next.check(quote, null);
    }
    assertThat(quote.problems().stream().findFirst()).isEqualTo(outcome.rejection());
  }

  private Checkout checkout(Cart items, Campaign chosen) {
    Checkout checkout = items.toCheckout(shop.user);
    if (chosen != null) {
      checkout = isById(chosen) ? checkout.coupon(chosen.issued) : checkout.claimCoupon(chosen.id);
    }
    return order == null ? checkout : checkout.replacing(order.id());
  }

  private boolean isById(Campaign chosen) {
    return chosen.isOwned() && !shop.oneIn(3);
  }

  private void changeCoupon(boolean pays) {
    Campaign chosen = shop.any(shop.campaigns);
    Quote quote = orders.quotePlace(checkout(cart, chosen));
    boolean isById = isById(chosen);
    OrderId id = order.id();
    Outcome<Order> outcome;
    if (pays) {
      outcome =
          isById
              ? orders.payWithCoupon(id, chosen.issued, shop.newKey())
              : orders.payWithCoupon(id, chosen.id, shop.newKey());
    } else {
      outcome = isById ? orders.applyCoupon(id, chosen.issued) : orders.claimCoupon(id, chosen.id);
    }
    String name = pays ? "payWithCoupon" : isById ? "applyCoupon" : "claimCoupon";
    if (shop.call(name, chosen.id, outcome, chosen.rejection(cart, coupon))) {
      book(outcome.orElseThrow(), chosen, quote, pays ? Long.MAX_VALUE : paid);
    } else {
      assertThat(orders.find(id)).as("the untouched order").contains(order);
    }
  }

  private void removeCoupon() {
    Quote quote = orders.quotePlace(checkout(cart, null));
    Outcome<Order> outcome = orders.removeCoupon(order.id());
    shop.call("removeCoupon", order.id(), outcome, null);
    book(outcome.orElseThrow(), null, quote, paid);
  }

  private void payOrCancel() {
    if (shop.oneIn(2)) {
      Quote quote = orders.quotePlace(checkout(cart, coupon));
      Outcome<Order> outcome = orders.pay(order.id());
      shop.call("pay", order.id(), outcome, null);
      book(outcome.orElseThrow(), coupon, quote, Long.MAX_VALUE);
      return;
    }
    Outcome<Order> outcome = orders.cancel(order.id());
    shop.call("cancel unpaid", order.id(), outcome, null);
    order = outcome.orElseThrow();
    paid = 0;
    if (coupon != null) {
      coupon.release();
    }
  }

  /** Checks the quote against the books and the order against the quote, and records the order. */
  private void book(Order next, Campaign chosen, Quote quote, long points) {
    cart.check(quote, chosen);
    assertThat(next.paymentAmount()).as("the order's price").isEqualTo(quote.paymentAmount());
    assertThat(next.discountAmount()).as("the order's discount").isEqualTo(quote.discountAmount());
    assertThat(next.items().stream().map(OrderItem::discountShare).toList())
        .as("the order's shares")
        .isEqualTo(quote.lines().stream().map(QuoteLine::discountShare).toList());
    order = next;
    paid = Math.min(points, quote.paymentAmount().amount());
    boolean isPaid = paid == quote.paymentAmount().amount();
    assertThat(order.status()).isEqualTo(isPaid ? OrderStatus.PAID : OrderStatus.PLACED);
    if (coupon != null) {
      coupon.release();
    }
    coupon = chosen;
    if (coupon != null) {
      coupon.use();
      coupon.issued = order.issuedCouponId();
      coupon.holding = isPaid ? Campaign.Holding.USED : coupon.holding;
    }
  }
}
