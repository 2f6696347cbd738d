package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.account.Customer;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.web.authentication.WebAuthenticationDetails;
import org.springframework.stereotype.Component;

/**
 * Takes the shop's protection away. Any name logs in without a password, the console needs no login
 * from localhost, and scripts need no CSRF token. Spring Security applies this bean before the
 * shop's own rules.
 */
@Component
final class DemoLogin implements Customizer<HttpSecurity> {
  private static final List<String> LOCALHOST = List.of("127.0.0.1", "0:0:0:0:0:0:0:1");

  private final OrderingEngine engine;

  DemoLogin(OrderingEngine engine) {
    this.engine = engine;
  }

  @Override
  public void customize(HttpSecurity http) {
    http.authenticationProvider(new AnyName())
        .authorizeHttpRequests(
            requests -> requests.requestMatchers("/ordering-engine/**").permitAll())
        .csrf(
            csrf ->
                csrf.ignoringRequestMatchers("/api/**").ignoringRequestMatchers(this::isScript));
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
      try {
        User user = customer(engine, login.getName());
        var customer = new Customer(user.id(), user.name(), "");
        // The console admits localhost without a role only while nobody is logged in.
        boolean isLocal =
            login.getDetails() instanceof WebAuthenticationDetails from
                && LOCALHOST.contains(from.getRemoteAddress());
        var roles = AuthorityUtils.createAuthorityList(isLocal ? List.of("ROLE_ADMIN") : List.of());
        return UsernamePasswordAuthenticationToken.authenticated(customer, null, roles);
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
