package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.stripe.MockStripe;
import jakarta.servlet.Filter;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurationSupport;
import org.springframework.web.servlet.view.RedirectView;

/**
 * Tests an application that has its own endpoint at the webhook's path, for example for
 * subscription events.
 */
final class ApplicationWebhookEndpointTest {
  private static final MockStripe ACCOUNT = new MockStripe();
  private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
  private static final String INVOICE = MockStripe.event("invoice.paid", "pi_1");
  private static ConfigurableApplicationContext context;

  @Profile("subscriptions") // hides this class from StripeShopTest's component scan
  @EnableAutoConfiguration
  @RestController
  static class Subscriptions {
    @PostMapping("/stripe/webhook")
    public ResponseEntity<Void> webhook(@RequestBody String body) {
      RECEIVED.add(body);
      if (body.contains("invoice.upcoming")) {
        throw new IllegalStateException("redirected");
      } else if (body.contains("invoice.sent")) {
        throw new IllegalArgumentException("shown as a page");
      } else if (body.contains("invoice.deleted")) {
        throw new AccessDeniedException("sent to the login page");
      } else if (body.contains("invoice.created")) {
        throw new UnsupportedOperationException("acknowledged");
      }
      int status = body.contains("invoice.finalized") ? 403 : 204;
      return ResponseEntity.status(body.contains("invoice.voided") ? 500 : status).build();
    }

    @PostMapping(path = "/stripe/webhook", params = "void")
    public void webhookWithoutStatus(@RequestBody String body) {
      RECEIVED.add(body);
    }

    @PostMapping("/sign-in")
    public String signIn() {
      return "Please sign in";
    }

    /** With the query string {@code page}, shows a login page instead of redirecting to it. */
    @Bean
    Filter loginPage() {
      return (request, response, chain) -> {
        if ("page".equals(((HttpServletRequest) request).getQueryString())) {
          request.getRequestDispatcher("/sign-in").forward(request, response);
        } else {
          chain.doFilter(request, response);
        }
      };
    }

    /** With the query string {@code cached}, reads the body first, as a logging filter does. */
    @Bean
    Filter bodyCache() {
      return (request, response, chain) -> {
        var http = (HttpServletRequest) request;
        chain.doFilter(
            "cached".equals(http.getQueryString()) ? new CachedRequest(http) : http, response);
      };
    }

    @ExceptionHandler(IllegalStateException.class)
    public RedirectView redirect() {
      return new RedirectView("/sorry");
    }

    @ExceptionHandler(IllegalArgumentException.class)
    public String page() {
      return "Sorry";
    }

    @ExceptionHandler(UnsupportedOperationException.class)
    public ResponseEntity<Void> acknowledge() {
      return ResponseEntity.ok().build();
    }

    /**
     * Permits all requests, except in two simulated misconfigurations. With the query string {@code
     * csrf}, the webhook requires a CSRF token. With {@code login}, it requires a login.
     */
    @Bean
    SecurityFilterChain security(HttpSecurity http) throws Exception {
      return http.csrf(
              csrf -> csrf.ignoringRequestMatchers(it -> !"csrf".equals(it.getQueryString())))
          .authorizeHttpRequests(
              all ->
                  all.requestMatchers(it -> "login".equals(it.getQueryString()))
                      .authenticated()
                      .anyRequest()
                      .permitAll())
          .formLogin(login -> {})
          .build();
    }
  }

  private static final class CachedRequest extends HttpServletRequestWrapper {
    private final byte[] body;

    CachedRequest(HttpServletRequest request) throws IOException {
      super(request);
      body = request.getInputStream().readAllBytes();
    }

    @Override
    public ServletInputStream getInputStream() {
      var bytes = new ByteArrayInputStream(body);
      return new ServletInputStream() {
        @Override
        public int read() {
          return bytes.read();
        }

        @Override
        public boolean isFinished() {
          return bytes.available() == 0;
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
          throw new UnsupportedOperationException();
        }
      };
    }
  }

  /**
   * Configures Spring MVC itself, with an interceptor that refuses the query string {@code deny},
   * and sets no status for {@code drop}.
   */
  @Profile("subscriptions")
  @Configuration
  static class OwnMvc extends WebMvcConfigurationSupport implements HandlerInterceptor {
    @Override
    protected void addInterceptors(InterceptorRegistry registry) {
      registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(
        HttpServletRequest request, HttpServletResponse response, Object handler) {
      if ("deny".equals(request.getQueryString())) {
        response.setStatus(403);
        return false;
      }
      return !"drop".equals(request.getQueryString());
    }
  }

  @BeforeAll
  static void start() {
    context = run(Subscriptions.class);
  }

  private static ConfigurableApplicationContext run(Class<?>... sources) {
    return new SpringApplication(sources)
        .run(
            "--spring.profiles.active=subscriptions",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.data.jpa.repositories.enabled=false",
            "--spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
            "--ordering-engine.stripe.api-base=" + ACCOUNT.url(),
            "--ordering-engine.stripe.api-key=" + MockStripe.API_KEY,
            "--ordering-engine.stripe.webhook-secret=" + MockStripe.SECRET,
            "--ordering-engine.stripe.currency=USD");
  }

  @AfterAll
  static void stop() {
    try (ACCOUNT) {
      context.close();
    }
  }

  @BeforeEach
  void clear() {
    RECEIVED.clear();
  }

  @Test
  void eventIsForwardedToApplicationEndpoint() throws Exception {
    String payment = MockStripe.event("payment_intent.succeeded", "pi_unknown");
    String failing = MockStripe.event("invoice.voided", "pi_1");
    assertThat(send("", INVOICE, MockStripe.SECRET)).isEqualTo(204);
    assertThat(send("", payment, MockStripe.SECRET)).isEqualTo(204);
    assertThat(send("", failing, MockStripe.SECRET)).isEqualTo(500);
    assertThat(RECEIVED).containsExactly(INVOICE, payment, failing);
  }

  @Test
  void failureOfApplicationEndpointReachesStripe() throws Exception {
    List<Integer> statuses = new ArrayList<>();
    for (String type : List.of("upcoming", "sent", "deleted", "created")) {
      statuses.add(send("", MockStripe.event("invoice." + type, "pi_1"), MockStripe.SECRET));
    }

    assertThat(statuses).containsExactly(302, 500, 302, 200);
  }

  @Test
  void refusalOfApplicationEndpointReachesStripeBehindAFilterThatReadsTheBody() throws Exception {
    String refused = MockStripe.event("invoice.finalized", "pi_1");

    assertThat(send("", refused, MockStripe.SECRET)).isEqualTo(403);
    assertThat(send("?cached", refused, MockStripe.SECRET)).isEqualTo(403);
  }

  @Test
  void refusalOfApplicationEndpointReachesStripeIfTheApplicationConfiguresMvc() throws Exception {
    String refused = MockStripe.event("invoice.finalized", "pi_1");
    ConfigurableApplicationContext usual = context;
    try (ConfigurableApplicationContext own = run(Subscriptions.class, OwnMvc.class)) {
      context = own;

      assertThat(send("", refused, MockStripe.SECRET)).isEqualTo(403);
      assertThat(send("?cached", refused, MockStripe.SECRET)).isEqualTo(403);
      assertThat(send("?deny", refused, MockStripe.SECRET)).isEqualTo(403);
      assertThat(send("?drop", refused, MockStripe.SECRET)).isEqualTo(503);
    } finally {
      context = usual;
    }
  }

  @Test
  void eventWithWrongSignatureIsNotForwarded() throws Exception {
    assertThat(send("", INVOICE, "whsec_other")).isEqualTo(400);
    assertThat(RECEIVED).isEmpty();
  }

  @Test
  void stripeMustSendAgainWhatSecurityBlocks() throws Exception {
    assertThat(send("?csrf", INVOICE, MockStripe.SECRET)).isIn(302, 403);
    assertThat(send("?login", INVOICE, MockStripe.SECRET)).isEqualTo(302);
    assertThat(send("?page", INVOICE, MockStripe.SECRET)).isEqualTo(503);
    assertThat(RECEIVED).isEmpty();

    assertThat(send("", INVOICE, MockStripe.SECRET)).isEqualTo(204);
    assertThat(RECEIVED).containsExactly(INVOICE);
  }

  @Test
  void endpointThatSetsNoStatusAcknowledgesTheEvent() throws Exception {
    assertThat(send("?void", INVOICE, MockStripe.SECRET)).isEqualTo(200);
    assertThat(RECEIVED).containsExactly(INVOICE);
  }

  private static int send(String query, String body, String secret) throws Exception {
    String port = context.getEnvironment().getProperty("local.server.port");
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/stripe/webhook" + query))
            .header("Content-Type", "application/json; charset=utf-8")
            .header("Stripe-Signature", MockStripe.sign(body, secret, Instant.now()))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    return HttpClient.newHttpClient()
        .send(request.build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }
}
