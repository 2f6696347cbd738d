package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.account.Accounts;
import io.orderingengine.examples.shop.account.Customer;
import io.orderingengine.user.UserId;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages around the login. Spring Security handles the login and the logout themselves. */
@PageController
@RequestMapping("/store")
final class AccountController {

  private final Accounts accounts;
  private final Visit visit;
  private final FormRules rules;
  private final StoreCredit credit;

  AccountController(Accounts accounts, Visit visit, FormRules rules, StoreCredit credit) {
    this.accounts = accounts;
    this.visit = visit;
    this.rules = rules;
    this.credit = credit;
  }

  @GetMapping("/login")
  String loginPage() {
    return "login";
  }

  @PostMapping("/login/failed")
  String loginFailed(HttpServletRequest request, RedirectAttributes next) {
    PageErrors.keepText(request, next);
    return "redirect:/store/login?error";
  }

  /** Follows each login. */
  @GetMapping("/welcome")
  String welcome() {
    Customer customer = visit.customer();
    if (customer == null) {
      return visit.isStaff() ? "redirect:/ordering-engine" : "redirect:/store/login";
    }
    for (UserId user : visit.users()) {
      if (!user.equals(customer.id())) {
        accounts.linkGuest(user, customer.id());
      }
    }
    credit.moveToAccount(customer.id());
    boolean isEmpty = visit.cart().checkout().items().isEmpty();
    return isEmpty ? "redirect:/store/orders" : "redirect:/store/checkout";
  }

  @GetMapping("/sign-up")
  String signUpPage() {
    return "sign-up";
  }

  @PostMapping("/sign-up")
  String signUp(
      @RequestParam String name, @RequestParam String email, @RequestParam String password) {
    rules.check(Map.of("name", name.strip(), "email", email.strip(), "password", password));
    if (!accounts.signUp(name.strip(), email.strip(), password)) {
      throw new CustomerException(
          Map.of("email", "This email address has an account already. Log in instead."));
    }
    return "redirect:/store/login?created";
  }
}
