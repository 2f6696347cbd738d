package io.orderingengine.examples.shop.storefront;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.examples.shop.account.Accounts;
import io.orderingengine.examples.shop.account.Customer;
import io.orderingengine.user.UserId;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages around the login. Spring Security handles the login and the logout themselves. */
@PageController
@RequestMapping("/store")
final class AccountController {
  private static final int MIN_PASSWORD_LENGTH = 8;

  /** The limit of bcrypt. */
  private static final int MAX_PASSWORD_BYTES = 72;

  private final Accounts accounts;
  private final Visit visit;

  AccountController(Accounts accounts, Visit visit) {
    this.accounts = accounts;
    this.visit = visit;
  }

  @GetMapping("/login")
  String loginPage() {
    return "login";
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
    if (password.length() < MIN_PASSWORD_LENGTH
        || password.getBytes(UTF_8).length > MAX_PASSWORD_BYTES) {
      throw new CustomerException(
          password.length() < MIN_PASSWORD_LENGTH
              ? "Choose a password of at least 8 characters."
              : "Choose a shorter password.");
    }
    if (!accounts.signUp(name.strip(), Contact.checkEmail(email.strip()), password)) {
      throw new CustomerException("This email address has an account already. Log in instead.");
    }
    return "redirect:/store/login?created";
  }
}
