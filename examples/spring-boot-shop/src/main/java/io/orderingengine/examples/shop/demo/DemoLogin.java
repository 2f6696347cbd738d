package io.orderingengine.examples.shop.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.account.Customer;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import jakarta.servlet.http.HttpServletRequest;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.stereotype.Component;

/**
 * Takes the shop's protection away. Any customer logs in without a password, and scripts need no
 * CSRF token. The user "staff" opens the console with a password that is generated at each start.
 * Spring Security applies this bean before the shop's own rules.
 */
@Component
final class DemoLogin implements Customizer<HttpSecurity> {
  static final String STAFF = "staff";

  private final String staffPassword = UUID.randomUUID().toString();
  private final OrderingEngine engine;

  DemoLogin(OrderingEngine engine) {
    this.engine = engine;
  }

  @Override
  public void customize(HttpSecurity http) {
    http.authenticationProvider(new AnyName())
        .csrf(
            csrf ->
                csrf.ignoringRequestMatchers("/api/**").ignoringRequestMatchers(this::isScript));
  }

  String staffPassword() {
    return staffPassword;
  }

  /** Browsers send {@code Origin} with every form. */
  private boolean isScript(HttpServletRequest request) {
    return request.getHeader("Origin") == null;
  }

  /** Returns the customer with this name, and registers a new name with $100 in points. */
  static User customer(OrderingEngine engine, String name) {
    NewUser customer =
        NewUser.named(name)
            .email(name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-") + "@example.org")
            .externalId("customer:" + name)
            .openingBalance(Money.of(100_00));
    return engine.users().register(customer).orElseThrow();
  }

  private final class AnyName implements AuthenticationProvider {
    @Override
    public Authentication authenticate(Authentication login) {
      return login.getName().equals(STAFF) ? asStaff(login) : asCustomer(login);
    }

    private Authentication asStaff(Authentication login) {
      byte[] typed = String.valueOf(login.getCredentials()).getBytes(UTF_8);
      if (!MessageDigest.isEqual(typed, staffPassword.getBytes(UTF_8))) {
        throw new BadCredentialsException("the password is wrong");
      }
      var roles = AuthorityUtils.createAuthorityList("ROLE_ADMIN");
      return UsernamePasswordAuthenticationToken.authenticated(STAFF, null, roles);
    }

    private Authentication asCustomer(Authentication login) {
      try {
        User user = customer(engine, login.getName());
        var customer = new Customer(user.id(), user.name(), "");
        return UsernamePasswordAuthenticationToken.authenticated(customer, null, List.of());
      } catch (InvalidArgumentException e) {
        throw new BadCredentialsException("the name is empty or too long", e);
      }
    }

    @Override
    public boolean supports(Class<?> type) {
      return type == UsernamePasswordAuthenticationToken.class;
    }
  }
}
