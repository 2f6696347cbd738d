package io.orderingengine.spring.console;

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
 * Decides who may view the console and who may act in it. Users need a role, checked by the host
 * application's security. A request without a user is allowed only from the server's own machine.
 *
 * @param role the name of the role needed to view the console
 * @param hasRole whether the user of a request has that role
 * @param mayAct whether the user of a request may act
 */
record Access(
    String role, Predicate<HttpServletRequest> hasRole, Predicate<HttpServletRequest> mayAct) {
  private static final Set<String> THIS_MACHINE =
      Set.of("localhost", "127.0.0.1", "::1", "[::1]", "0:0:0:0:0:0:0:1");

  /** Headers that only proxies send, in lower case. */
  private static final Set<String> OF_PROXIES = Set.of("forwarded", "via", "x-real-ip");

  /** Checks the roles with the servlet API's {@code isUserInRole}. */
  Access(String role, String operatorRole) {
    this(
        role, request -> request.isUserInRole(role), request -> request.isUserInRole(operatorRole));
  }

  /** Whether the user may view the console. Operators always may. */
  boolean isAllowed(ServerRequest request) {
    return hasRole.test(request.servletRequest()) || operator(request) != null;
  }

  /** Returns the user's name if the user may act, otherwise null. */
  @Nullable String operator(ServerRequest request) {
    boolean isAlone = request.principal().isEmpty() && isLocal(request);
    return isAlone || mayAct.test(request.servletRequest())
        ? request.principal().map(Principal::getName).orElse("localhost")
        : null;
  }

  /**
   * Whether the request comes from this machine: not through a proxy, and not from another site
   * whose name resolves to this machine (DNS rebinding). HTTP 1.0 is refused because proxies use it
   * and browsers do not. The local address is checked too: the client address may just be a proxy's
   * claim, but the server knows where the connection arrived, and other machines cannot reach the
   * loopback address.
   */
  private static boolean isLocal(ServerRequest request) {
    HttpServletRequest received = received(request.servletRequest());
    return !isForwarded(received)
        && !received.getProtocol().equals("HTTP/1.0")
        && THIS_MACHINE.contains(String.valueOf(received.getServerName()))
        && THIS_MACHINE.contains(String.valueOf(received.getRemoteAddr()))
        && THIS_MACHINE.contains(String.valueOf(received.getLocalAddr()));
  }

  /**
   * Whether a proxy may have forwarded the request. Tomcat can be configured to trust forwarding
   * headers, as Spring Boot does on Kubernetes. It then removes the headers and sets this
   * attribute.
   */
  private static boolean isForwarded(HttpServletRequest received) {
    return received.getAttribute("org.apache.tomcat.request.forwarded") != null
        || Collections.list(received.getHeaderNames()).stream()
            .map(name -> name.toLowerCase(Locale.ROOT))
            .anyMatch(name -> name.startsWith("x-forwarded-") || OF_PROXIES.contains(name));
  }

  /** Returns the request as the server received it, because filters may have changed its values. */
  private static HttpServletRequest received(HttpServletRequest request) {
    ServletRequest inner = request;
    while (inner instanceof ServletRequestWrapper wrapper) {
      inner = wrapper.getRequest();
    }
    return inner instanceof HttpServletRequest received ? received : request;
  }

  /**
   * Returns whether a form comes from a page of this application. Browsers send {@code
   * Sec-Fetch-Site} only to HTTPS and to localhost; elsewhere the {@code Origin} must name this
   * host. A request with neither header is not from a browser.
   */
  static boolean isOwnForm(ServerRequest request) {
    String site = request.headers().firstHeader("Sec-Fetch-Site");
    String origin = request.headers().firstHeader("Origin");
    if (site != null || origin == null) {
      return site == null || site.equals("same-origin");
    }
    HttpServletRequest servlet = request.servletRequest();
    String authority = origin.replaceFirst("^https?://", "");
    // A proxy may replace the host. A foreign page cannot make a browser send the forwarding
    // header.
    return Stream.of(
            servlet.getHeader("Host"),
            received(servlet).getHeader("X-Forwarded-Host"),
            servlet.getServerName() + ":" + servlet.getServerPort())
        .anyMatch(authority::equalsIgnoreCase);
  }
}
