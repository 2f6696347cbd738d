package io.orderingengine.benchmarks.chores;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spring.console.internal.operations.AuditRunner;
import io.orderingengine.spring.console.internal.operations.NightlyAudit;
import io.orderingengine.spring.console.internal.operations.RecentActivity;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.spring.console.internal.web.AccessPolicy;
import io.orderingengine.spring.console.internal.web.ConsoleRoutes;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.util.ContentCachingResponseWrapper;

/** Requests the console's pages as an operator, without a web server. */
final class ConsoleClient {

  private static final String BASE = "/ordering-engine/";
  private static final Pattern HIDDEN =
      Pattern.compile(
          "<input(?=[^>]*type=\"hidden\")(?=[^>]*name=\"([^\"]*)\")[^>]*value=\"([^\"]*)\"");

  /** Collects the body, because the mock response would take it one byte at a time. */
  private static final Filter BUFFER =
      (request, response, chain) -> {
        var buffered = new ContentCachingResponseWrapper((HttpServletResponse) response);
        request.setAttribute(BASE, buffered);
        chain.doFilter(request, buffered);
      };

  private final MockMvc web;

  ConsoleClient(OrderingEngine engine) {
    Clock clock = Clock.systemUTC();
    var routes =
        new ConsoleRoutes(
            engine,
            new RecentActivity(System::nanoTime),
            new AccessPolicy("OPERATOR", "OPERATOR"),
            new NightlyAudit(new AuditRunner(engine, clock), clock, ZoneOffset.UTC, 4),
            new MoneyFormat(null),
            clock,
            ZoneOffset.UTC,
            ActionRules.DEFAULT);
    web = MockMvcBuilders.routerFunctions(routes.routes()).addFilters(BUFFER).build();
  }

  String get(String address) throws Exception {
    return send(MockMvcRequestBuilders.get(URI.create(BASE + address)));
  }

  /** Submits the hidden fields of a page's form, and the typed ones. */
  String submit(String page, Map<String, String> typed) throws Exception {
    Map<String, String> fields = new HashMap<>();
    HIDDEN.matcher(page).results().forEach(field -> fields.put(field.group(1), field.group(2)));
    fields.putAll(typed);
    Stream.of("confirmed", "pressed")
        .filter(button -> page.contains("name=\"" + button + "\""))
        .forEach(button -> fields.put(button, "true"));

    MockHttpServletRequestBuilder request = MockMvcRequestBuilders.post(BASE + "act");
    fields.forEach((name, value) -> request.param(name, value));
    return send(request.header("Sec-Fetch-Site", "same-origin"));
  }

  private String send(MockHttpServletRequestBuilder request) throws Exception {
    request
        .principal(() -> "staff")
        .with(
            sent -> {
              sent.addUserRole("OPERATOR");
              return sent;
            });
    var response =
        (ContentCachingResponseWrapper)
            Objects.requireNonNull(
                web.perform(request).andReturn().getRequest().getAttribute(BASE));
    String body = new String(response.getContentAsByteArray(), StandardCharsets.UTF_8);
    if (response.getStatus() >= 400) {
      throw new IllegalStateException(
          "the console has answered " + response.getStatus() + ": " + body);
    }
    return body;
  }
}
