package io.orderingengine.spring.console.internal.web;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.function.ServerRequest;

/**
 * Decides who may view the console and who may perform actions. An authenticated user needs a role,
 * which the application's security setup checks. An anonymous request is allowed only from
 * localhost.
 *
 * @param role the name of the role needed to view the console
 * @param hasRole tests whether a request's user has {@code role}
 * @param mayAct tests whether a request's user may perform actions
 */
public record AccessPolicy(
    String role, Predicate<HttpServletRequest> hasRole, Predicate<HttpServletRequest> mayAct) {
  private static final Set<String> LOCALHOST =
      Set.of("localhost", "127.0.0.1", "::1", "[::1]", "0:0:0:0:0:0:0:1");

  /**
   * The lower-case names of the headers that only proxies send, apart from {@code X-Forwarded-*}.
   */
  private static final Set<String> PROXY_HEADERS = Set.of("forwarded", "via", "x-real-ip");

  /** Creates a policy that checks roles with the servlet API's {@code isUserInRole}. */
  public AccessPolicy(String role, String operatorRole) {
    this(
        role, request -> request.isUserInRole(role), request -> request.isUserInRole(operatorRole));
  }

  /** Returns whether the user may view the console. An operator can always view it. */
  public boolean isAllowed(ServerRequest request) {
    return hasRole.test(request.servletRequest()) || operator(request) != null;
  }

  /** Returns the user's name if the user may perform actions, otherwise null. */
  @Nullable String operator(ServerRequest request) {
    boolean isAnonymousLocal = request.principal().isEmpty() && isLocal(request);
    return isAnonymousLocal || mayAct.test(request.servletRequest())
        ? request.principal().map(Principal::getName).orElse("localhost")
        : null;
  }

  /**
   * Returns whether the request comes directly from localhost.
   *
   * <p>Proxied requests are not local. HTTP/1.0 requests are treated as proxied, because proxies
   * use that protocol and browsers do not. The server name is checked to prevent DNS rebinding.
   *
   * <p>A proxy header can fake the client address, so the server's own address on the connection
   * must also be a loopback address. Other machines cannot connect to such an address.
   */
  private static boolean isLocal(ServerRequest request) {
    HttpServletRequest original = unwrap(request.servletRequest());
    return !isForwarded(original)
        && !original.getProtocol().equals("HTTP/1.0")
        && LOCALHOST.contains(String.valueOf(original.getServerName()))
        && LOCALHOST.contains(String.valueOf(original.getRemoteAddr()))
        && LOCALHOST.contains(String.valueOf(original.getLocalAddr()));
  }

  /**
   * Returns whether a proxy may have forwarded the request. Checks a Tomcat attribute as well as
   * the headers, because Tomcat replaces trusted forwarding headers with that attribute. Spring
   * Boot enables this behavior on Kubernetes.
   */
  private static boolean isForwarded(HttpServletRequest original) {
    return original.getAttribute("org.apache.tomcat.request.forwarded") != null
        || Collections.list(original.getHeaderNames()).stream()
            .map(name -> name.toLowerCase(Locale.ROOT))
            .anyMatch(name -> name.startsWith("x-forwarded-") || PROXY_HEADERS.contains(name));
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
