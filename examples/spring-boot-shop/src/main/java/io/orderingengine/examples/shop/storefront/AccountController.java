package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.account.Accounts;
import io.orderingengine.examples.shop.account.Customer;
import io.orderingengine.user.UserId;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Size;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.springframework.security.web.savedrequest.RequestCache;
import org.springframework.security.web.savedrequest.SavedRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages around the login. Spring Security handles the login and the logout themselves. */
@PageController
@RequestMapping("/store")
final class AccountController {

  /** The limit of bcrypt. */
  private static final int MAX_PASSWORD_BYTES = 72;

  private final Accounts accounts;
  private final Visit visit;
  private final Forms forms;
  private final StoreCredit credit;
  private final RequestCache requestedPages;

  AccountController(
      Accounts accounts,
      Visit visit,
      Forms forms,
      StoreCredit credit,
      RequestCache requestedPages) {
    this.accounts = accounts;
    this.visit = visit;
    this.forms = forms;
    this.credit = credit;
    this.requestedPages = requestedPages;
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
  String welcome(HttpServletRequest request, HttpServletResponse response) {
    Customer customer = visit.customer();
    if (customer == null) {
      SavedRequest requested = requestedPages.getRequest(request, response);
      String console = requested == null ? "/ordering-engine" : requested.getRedirectUrl();
      return visit.isStaff() ? "redirect:" + console : "redirect:/store/login";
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

  private record SignUpForm(
      @Text String name,
      @Text @Email(message = "Enter your email address.") String email,
      @Size(min = 8, message = "Choose a password of at least {min} characters.")
          String password) {}

  @PostMapping("/sign-up")
  String signUp(
      @RequestParam String name, @RequestParam String email, @RequestParam String password) {
    forms.check(new SignUpForm(name.strip(), email.strip(), password));
    if (password.getBytes(StandardCharsets.UTF_8).length > MAX_PASSWORD_BYTES) {
      throw new CustomerException(Map.of("password", "Choose a shorter password."));
    }
    if (!accounts.signUp(name.strip(), email.strip(), password)) {
      throw new CustomerException(
          Map.of("email", "This email address has an account already. Log in instead."));
    }
    return "redirect:/store/login?created";
  }
}
