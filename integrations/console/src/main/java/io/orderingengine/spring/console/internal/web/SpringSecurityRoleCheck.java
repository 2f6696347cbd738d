package io.orderingengine.spring.console.internal.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.function.Predicate;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.authorization.AuthorityAuthorizationManager;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.core.Authentication;

/**
 * Tests whether a request's user has a Spring Security role, directly or through the role
 * hierarchy.
 */
public final class SpringSecurityRoleCheck implements Predicate<HttpServletRequest> {
  private final String role;
  private final AuthorizationManager<HttpServletRequest> rule;

  public SpringSecurityRoleCheck(String role, String prefix, RoleHierarchy hierarchy) {
    this.role = role;
    AuthorityAuthorizationManager<HttpServletRequest> withRole =
        AuthorityAuthorizationManager.hasAuthority(role.startsWith(prefix) ? role : prefix + role);
    withRole.setRoleHierarchy(hierarchy);
    rule = withRole;
  }

  @Override
  public boolean test(HttpServletRequest request) {
    return request.isUserInRole(role)
        || (request.getUserPrincipal() instanceof Authentication user && isGranted(user, request));
  }

  private boolean isGranted(Authentication user, HttpServletRequest request) {
    AuthorizationResult result = rule.authorize(() -> user, request);
    return result != null && result.isGranted();
  }
}
