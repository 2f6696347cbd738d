package io.orderingengine.examples.shop.storefront;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Money;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.SessionAttribute;

/** The cart, the login and the checkout. */
@Controller
@RequestMapping("/store")
final class CartController {
  private static final String CART = "redirect:/store/cart";

  private final Carts carts;

  CartController(Carts carts) {
    this.carts = carts;
  }

  @GetMapping("/cart")
  String cart(@SessionAttribute Visit visit, Model model) {
    Cart cart = carts.refresh(visit);
    carts
        .bill(visit, cart)
        .ifPresent(
            bill ->
                model
                    .addAttribute("quote", bill.quote())
                    .addAttribute("tax", bill.tax())
                    .addAttribute("problems", Problems.of(bill.quote())));
    model.addAttribute("units", cart.units()).addAttribute("changing", cart.changing());
    model.addAttribute("hasCode", cart.checkout().claimedCouponId() != null);
    model.addAttribute("engraving", cart.engraving()).addAttribute("key", cart.key());
    return "cart";
  }

  @PostMapping("/cart/items")
  String add(
      @SessionAttribute Visit visit,
      @RequestParam ProductOptionId option,
      @RequestParam(defaultValue = "1") int units) {
    carts.add(visit, option, units);
    return CART;
  }

  @PostMapping("/cart/code")
  String enterCode(@SessionAttribute Visit visit, @RequestParam(defaultValue = "") String code) {
    carts.enterCode(visit, code);
    return CART;
  }

  @PostMapping("/cart/engraving")
  String engrave(@SessionAttribute Visit visit, @RequestParam String text) {
    carts.engrave(visit, text);
    return CART;
  }

  @PostMapping("/cart/empty")
  String empty(@SessionAttribute Visit visit) {
    carts.empty(visit);
    return CART;
  }

  @GetMapping("/login")
  String loginPage() {
    return "login";
  }

  @PostMapping("/login")
  String logIn(
      @SessionAttribute Visit visit, @RequestParam String name, HttpServletRequest request) {
    carts.logIn(visit, name);
    request.changeSessionId();
    return visit.cart.units() == 0 ? "redirect:/store/orders" : "redirect:/store/checkout";
  }

  @GetMapping("/checkout")
  String checkoutPage(@SessionAttribute Visit visit, Model model) {
    String cart = cart(visit, model);
    model.addAttribute("email", visit.email).addAttribute("address", visit.address);

    return model.containsAttribute("quote") ? "checkout" : cart;
  }

  @PostMapping("/checkout")
  String checkOut(
      @SessionAttribute Visit visit,
      @RequestParam String key,
      @RequestParam Money amount,
      @RequestParam String email,
      @RequestParam Map<String, String> fields) {
    var form = new CheckoutForm(key, amount, email.strip(), Address.of(fields));
    return "redirect:/store/orders/" + carts.checkOut(visit, form).id();
  }
}
