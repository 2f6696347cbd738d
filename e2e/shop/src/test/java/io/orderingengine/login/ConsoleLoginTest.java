package io.orderingengine.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.security.autoconfigure.SecurityProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Adds a login to an application as docs/operations/console.md#access says. */
final class ConsoleLoginTest {
  private final HttpClient client =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
  private ConfigurableApplicationContext application;

  @EnableAutoConfiguration
  static class Shop {
    @Bean
    RouterFunction<ServerResponse> webhook() {
      return RouterFunctions.route().POST("/webhook", any -> ServerResponse.ok().build()).build();
    }
  }

  static class Login {
    // tag::consoleLogin[]
    @Bean
    SecurityFilterChain consoleLogin(HttpSecurity http) throws Exception {
      return http.securityMatcher("/ordering-engine/**")
          .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
          .httpBasic(Customizer.withDefaults())
          .build();
    }
    // end::consoleLogin[]
  }

  @AfterEach
  void stop() {
    application.close();
  }

  @Test
  void loginProtectsOnlyConsole() throws Exception {
    start(Shop.class, Login.class);
    assertThat(send(request("/ordering-engine/orders.csv")).statusCode()).isEqualTo(401);
    assertThat(send(signedIn("/ordering-engine", "wrong")).statusCode()).isEqualTo(401);
    assertThat(send(request("/webhook").POST(BodyPublishers.noBody())).statusCode()).isEqualTo(200);

    String page = send(signedIn("/ordering-engine/audit", password())).body();
    assertThat(page).contains("Signed in as user");
    String token = first("(?=[^<]*name=\"_csrf\")[^<]*value=\"([^\"]+)", page);
    HttpRequest.Builder form =
        signedIn("/ordering-engine/audit", password())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString("_csrf=" + token));
    assertThat(send(form).statusCode()).isEqualTo(303);
  }

  /** The console's 403 page suggests only the dependency and the setting. */
  @Test
  void settingAloneOpensConsoleAndProtectsEveryUrl() throws Exception {
    start(Shop.class);
    assertThat(send(signedIn("/ordering-engine", password())).body()).contains("Signed in as user");
    assertThat(send(request("/webhook").POST(BodyPublishers.noBody())).statusCode()).isEqualTo(401);
  }

  private void start(Class<?>... sources) throws IOException {
    String manual = Files.readString(Path.of("../../docs/operations/console.md"), UTF_8);
    application =
        new SpringApplicationBuilder(sources)
            .properties(first("(?s)## Access.*?```properties\\s(.*?)```", manual).split("\\R"))
            .run(
                "--spring.config.name=none", // leaves out the example shop's settings
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--ordering-engine.stripe.enabled=false",
                "--ordering-engine.console=true");
  }

  /** Returns the password that Spring Boot has generated and logged. */
  private String password() {
    return application.getBean(SecurityProperties.class).getUser().getPassword();
  }

  private HttpRequest.Builder request(String path) {
    String port = application.getEnvironment().getProperty("local.server.port");
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  private HttpRequest.Builder signedIn(String path, String password) {
    return request(path)
        .header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth("user", password, UTF_8));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private static String first(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
