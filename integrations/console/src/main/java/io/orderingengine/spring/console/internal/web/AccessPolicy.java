package io.orderingengine.spring.console.internal.web;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.function.ServerRequest;

/**
 * Decides who may view the console and who may perform actions. Both always require a role, which
 * the application's security setup checks. The request's address grants nothing, because a reverse
 * proxy can make any request look local.
 *
 * @param role the name of the role needed to view the console
 * @param hasRole tests whether a request's user has {@code role}
 * @param mayAct tests whether a request's user may perform actions
 */
public record AccessPolicy(
    String role, Predicate<HttpServletRequest> hasRole, Predicate<HttpServletRequest> mayAct) {
  /** Creates a policy that checks roles with the servlet API's {@code isUserInRole}. */
  public AccessPolicy(String role, String operatorRole) {
    this(
        role, request -> request.isUserInRole(role), request -> request.isUserInRole(operatorRole));
  }

  /** Returns whether the user may view the console. An operator can always view it. */
  public boolean isAllowed(ServerRequest request) {
    return hasRole.test(request.servletRequest()) || mayAct.test(request.servletRequest());
  }

  /** Returns the user's name if the user may perform actions, otherwise null. */
  @Nullable String operator(ServerRequest request) {
    return mayAct.test(request.servletRequest())
        ? request.principal().map(Principal::getName).orElse("unknown")
        : null;
  }

  /**
   * Returns the request as the server received it. Removes the wrappers that servlet filters have
   * added, because a wrapper may override the request's values.
   */
  private static HttpServletRequest unwrap(HttpServletRequest request) {
    ServletRequest inner = request;
    while (inner instanceof ServletRequestWrapper wrapper) {
      inner = wrapper.getRequest();
    }
    return inner instanceof HttpServletRequest original ? original : request;
  }

  /**
   * Returns whether a form was submitted from this application's own origin, as a CSRF defense.
   * Browsers send {@code Sec-Fetch-Site} only over HTTPS and to localhost. Without that header,
   * {@code Origin} must match this host. A request with neither header is accepted, because it does
   * not come from a browser.
   */
  static boolean isSameOrigin(ServerRequest request) {
    String site = request.headers().firstHeader("Sec-Fetch-Site");
    String origin = request.headers().firstHeader("Origin");
    if (site != null || origin == null) {
      return site == null || site.equals("same-origin");
    }
    HttpServletRequest servlet = request.servletRequest();
    String authority = origin.replaceFirst("^https?://", "");
    // X-Forwarded-Host is accepted too, because a proxy may rewrite Host. This is safe because a
    // cross-origin page cannot make a browser send that header.
    return Stream.of(
            servlet.getHeader("Host"),
            unwrap(servlet).getHeader("X-Forwarded-Host"),
            servlet.getServerName() + ":" + servlet.getServerPort())
        .anyMatch(authority::equalsIgnoreCase);
  }
}
