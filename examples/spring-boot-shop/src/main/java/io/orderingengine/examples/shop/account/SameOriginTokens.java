package io.orderingengine.examples.shop.account;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.security.web.csrf.CsrfTokenRequestHandler;
import org.springframework.security.web.csrf.XorCsrfTokenRequestAttributeHandler;

/**
 * Accepts a CSRF token only from the shop's own pages. The token alone is not enough, because any
 * site on the same domain can set its cookie.
 */
final class SameOriginTokens implements CsrfTokenRequestHandler {
  private final CsrfTokenRequestHandler tokens = new XorCsrfTokenRequestAttributeHandler();

  @Override
  public void handle(
      HttpServletRequest request, HttpServletResponse response, Supplier<CsrfToken> token) {
    tokens.handle(request, response, token);
  }

  @Override
  public @Nullable String resolveCsrfTokenValue(HttpServletRequest request, CsrfToken token) {
    return isSameOrigin(request) ? tokens.resolveCsrfTokenValue(request, token) : null;
  }

  /**
   * Browsers send {@code Sec-Fetch-Site} over HTTPS and to localhost, and {@code Origin} with every
   * form. A proxy may change {@code Host}; another site's page cannot set {@code X-Forwarded-Host}.
   */
  private static boolean isSameOrigin(HttpServletRequest request) {
    String site = request.getHeader("Sec-Fetch-Site");
    if (site != null) {
      return site.equals("same-origin");
    }
    String origin = request.getHeader("Origin");
    return origin == null
        || Stream.of(request.getHeader("Host"), request.getHeader("X-Forwarded-Host"))
            .anyMatch(origin.replaceFirst("^https?://", "")::equalsIgnoreCase);
  }
}
