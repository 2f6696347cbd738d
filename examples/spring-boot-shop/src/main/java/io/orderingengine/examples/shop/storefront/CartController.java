package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.value.SearchText;
import java.util.Locale;
import java.util.Map;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Changes the cart's items and its codes. */
@PageController
@RequestMapping("/store/cart")
final class CartController {
  private static final String CART = "redirect:/store/cart";
  private static final int MAX_UNITS = 99;

  private final OrderingEngine engine;
  private final Visit visit;
  private final Forms forms;

  CartController(OrderingEngine engine, Visit visit, Forms forms) {
    this.engine = engine;
    this.visit = visit;
    this.forms = forms;
  }

  /** Adds units, or removes them if the number is negative. */
  @PostMapping("/items")
  String add(@RequestParam ProductOptionId option, @RequestParam(defaultValue = "1") int units) {
    if (engine.catalog().findOption(option).isEmpty()) {
      throw new CustomerException("We do not sell this item.");
    }
    visit.changeCart(
        cart ->
            cart.changeQuantity(
                option, Math.max(0, Math.min(cart.quantity(option) + units, MAX_UNITS))));
    return CART;
  }

  /** Adds a code. The cart's page tells if it cannot be combined with another. */
  @PostMapping("/code")
  String enterCode(@RequestParam(defaultValue = "") String code) {
    CouponId coupon = coupon(SearchText.trim(code));
    visit.changeCart(cart -> cart.addClaimedCoupon(coupon));
    return CART;
  }

  @PostMapping("/without")
  String removeCode(@RequestParam CouponId coupon) {
    visit.changeCart(cart -> cart.removeClaimedCoupon(coupon));
    return CART;
  }

  private record CodeForm(@Text String code) {}

  private CouponId coupon(String code) {
    forms.check(new CodeForm(code));
    return engine
        .coupons()
        .findByExternalId(code.toUpperCase(Locale.ROOT))
        .orElseThrow(() -> new CustomerException(Map.of("code", "There is no code " + code + ".")))
        .id();
  }

  /** Removes the items. The next order still replaces an unpaid one, which holds its units. */
  @PostMapping("/empty")
  String empty() {
    if (visit.cart().placed().isEmpty()) {
      visit.startCart();
    } else {
      visit.changeCart(CartController::withoutItems);
    }
    return CART;
  }

  private static Checkout withoutItems(Checkout cart) {
    for (CheckoutItem item : cart.items()) {
      cart = cart.changeQuantity(item.optionId(), 0);
    }
    return cart.removeCoupon();
  }
}
