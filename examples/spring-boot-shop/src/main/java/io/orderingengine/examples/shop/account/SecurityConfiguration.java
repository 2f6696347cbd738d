package io.orderingengine.examples.shop.account;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.SimpleUrlAuthenticationSuccessHandler;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.savedrequest.HttpSessionRequestCache;
import org.springframework.security.web.savedrequest.RequestCache;

/**
 * Requires a CSRF token for every form, and staff for the console. Guests may use the storefront,
 * so its controllers check who owns an order. Stripe's webhook is verified by its signature, before
 * these rules apply.
 */
@Configuration(proxyBeanMethods = false)
final class SecurityConfiguration {
  @Bean
  SecurityFilterChain security(HttpSecurity http) {
    return http.authorizeHttpRequests(
            requests ->
                requests
                    .requestMatchers("/ordering-engine/**")
                    .hasRole("ADMIN")
                    .anyRequest()
                    .permitAll())
        // With the token in a cookie, a visitor who only looks needs no session.
        .csrf(csrf -> csrf.csrfTokenRepository(new CookieCsrfTokenRepository()))
        .csrf(csrf -> csrf.csrfTokenRequestHandler(new SameOriginTokens()))
        // A provider's form that returns the customer to her order is only redirected.
        .csrf(csrf -> csrf.ignoringRequestMatchers("/store/orders/*", "/store/orders/*/"))
        // A login moves to a new session. If it only changed the id, an overlapping request would
        // write the old id back.
        .sessionManagement(sessions -> sessions.sessionFixation(login -> login.migrateSession()))
        .formLogin(
            login ->
                login
                    .loginPage("/store/login")
                    .usernameParameter("name")
                    .failureForwardUrl("/store/login/failed")
                    .successHandler(new SimpleUrlAuthenticationSuccessHandler("/store/welcome")))
        .logout(logout -> logout.logoutUrl("/store/logout").logoutSuccessUrl("/store"))
        .build();
  }

  /** Remembers the console's page that asked for the login, but not a script's request. */
  @Bean
  RequestCache requestedPages() {
    var pages = new HttpSessionRequestCache();
    pages.setRequestMatcher(
        request ->
            request.getMethod().equals("GET")
                && String.valueOf(request.getHeader("Accept")).contains("text/html"));
    return pages;
  }

  @Bean
  PasswordEncoder passwords() {
    return PasswordEncoderFactories.createDelegatingPasswordEncoder();
  }
}
