package io.orderingengine.examples.shop.storefront;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseCookie;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.HtmlUtils;
import org.springframework.web.util.WebUtils;

/**
 * Turns new visitors away while the shop is busy, so that the others can finish their purchases. It
 * is no fair queue, and no defence against bots; see
 * docs/operations/production.md#admitting-visitors.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 10) // after the metrics, before sessions and security
final class Entrance extends OncePerRequestFilter {
  private static final Pattern SHOPPING = Pattern.compile("/store(/(products|cart|checkout).*)?");
  private static final ResponseCookie PASS =
      ResponseCookie.from("admitted", "yes").path("/").httpOnly(true).maxAge(5 * 60).build();
  private static final String BUSY_PAGE =
      """
      <!doctype html><html lang="en"><title>One moment, please · %1$s</title>
      <meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
      <main style="max-width: 28em; margin: auto; padding: 20vh 1em; font: 18px/1.5 system-ui">
      <p><b>%1$s</b></p>
      <h1>We are very busy</h1><p>Please keep this page open. It tries again by itself.</p></main>
      """;

  private final AtomicInteger running = new AtomicInteger();
  private final int limit;
  private final String busyPage;

  Entrance(@Value("${entrance.limit:128}") int limit, @Value("${shop.name}") String shopName) {
    this.limit = limit;
    busyPage = BUSY_PAGE.formatted(HtmlUtils.htmlEscape(shopName, "UTF-8"));
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (SHOPPING.matcher(request.getServletPath()).matches()) {
      if (running.get() >= limit && beginsVisit(request)) {
        askToWait(request, response);
        return;
      }
      response.addHeader("Set-Cookie", PASS.toString());
    }
    running.incrementAndGet();
    try {
      chain.doFilter(request, response);
    } finally {
      running.decrementAndGet();
    }
  }

  /** A form always passes, because its text would be lost. */
  private static boolean beginsVisit(HttpServletRequest request) {
    return request.getMethod().equals("GET") && WebUtils.getCookie(request, PASS.getName()) == null;
  }

  void askToWait(HttpServletRequest request, HttpServletResponse response) throws IOException {
    int seconds = ThreadLocalRandom.current().nextInt(5, 16);
    response.setStatus(429);
    response.setIntHeader("Retry-After", seconds);
    // Without a URL, a browser at an address with a fragment would only scroll.
    String query = Objects.requireNonNullElse(request.getQueryString(), "");
    response.setHeader("Refresh", seconds + "; url=?" + query);
    response.setHeader("Cache-Control", "no-store");
    if (request.getProtocol().startsWith("HTTP/1")) { // HTTP/2 forbids the header
      response.setHeader("Connection", "close"); // a waiting visitor holds no socket
    }
    response.setContentType("text/html;charset=UTF-8");
    response.getWriter().write(busyPage);
  }
}
