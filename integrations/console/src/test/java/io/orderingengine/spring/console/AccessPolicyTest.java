package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spring.console.internal.web.AccessPolicy;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.valves.RemoteIpValve;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchyImpl;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerRequest;

/** Tests access to the console with mock requests, a real Tomcat and Spring Security. */
final class AccessPolicyTest {
  @TempDir private Path folder;

  /** A servlet that responds with 200 if the console's access check passes, and 403 otherwise. */
  private static final class AccessCheckServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
      response.setStatus(isAllowed(request) ? 200 : 403);
    }
  }

  private static int status(Tomcat tomcat, String... headers) throws Exception {
    var address = URI.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + "/page");
    HttpRequest.Builder request = HttpRequest.newBuilder(address);
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  @Test
  void pageHeaderShowsSignedInUser() throws Exception {
    var console = new ConsoleFixture();
    assertThat(console.page("orders")).doesNotContain("Signed in");
    console.user = "<vera>";
    console.role = "ADMIN";
    assertThat(console.page("orders")).contains("Signed in as &lt;vera&gt;");
  }

  /** Configures Tomcat to trust forwarding headers, as Spring Boot does on Kubernetes. */
  @Test
  void spoofedLocalhostIsForbiddenWhenTomcatTrustsProxyHeaders() throws Exception {
    var tomcat = new Tomcat();
    tomcat.setBaseDir(folder.toString());
    tomcat.setPort(0);
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    Context root = tomcat.addContext("", folder.toString());
    Tomcat.addServlet(root, "page", new AccessCheckServlet());
    root.addServletMappingDecoded("/page", "page");
    tomcat.start();
    try {
      assertThat(status(tomcat)).as("this machine").isEqualTo(200);
      tomcat.getEngine().getPipeline().addValve(new RemoteIpValve());
      assertThat(status(tomcat, "X-Forwarded-For", "127.0.0.1, 10.1.2.3"))
          .as("another machine that claims to be this one")
          .isEqualTo(403);
    } finally {
      tomcat.stop();
      tomcat.destroy();
    }
  }

  @Test
  void connectionToNonLoopbackAddressIsNotLocal() {
    var request = new MockHttpServletRequest();
    assertThat(isAllowed(request)).isTrue();
    request.setLocalAddr("10.1.2.3");
    assertThat(isAllowed(request)).isFalse();
  }

  @Test
  void requestWithProxyHeaderIsNotLocal() {
    for (String header : List.of("X-Forwarded-Host", "x-real-ip", "Via", "Forwarded")) {
      var request = new MockHttpServletRequest();
      request.addHeader(header, "localhost");
      assertThat(isAllowed(request)).as(header).isFalse();
    }
  }

  private static boolean isAllowed(HttpServletRequest request) {
    return new AccessPolicy("ADMIN", "ADMIN").isAllowed(ServerRequest.create(request, List.of()));
  }

  @Test
  void accessIsGrantedToHigherRoleInHierarchy() {
    new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(ConsoleAutoConfiguration.class))
        .withPropertyValues("ordering-engine.console=true")
        .withBean(
            OrderingEngine.class,
            () -> OrderingEngine.builder().store(InMemoryStore.create()).build())
        .withBean(
            RoleHierarchy.class,
            () -> RoleHierarchyImpl.withDefaultRolePrefix().role("OWNER").implies("ADMIN").build())
        .run(
            context -> {
              MockMvc web =
                  MockMvcBuilders.routerFunctions(context.getBean(RouterFunction.class)).build();
              assertThat(status(web, "ROLE_OWNER")).isEqualTo(200);
              assertThat(status(web, "ROLE_ADMIN")).isEqualTo(200);
              assertThat(status(web, "ROLE_CUSTOMER")).isEqualTo(403);
            });
  }

  private static int status(MockMvc web, String authority) throws Exception {
    var user = new TestingAuthenticationToken("ada", "", authority);
    return web.perform(get("/ordering-engine").principal(user))
        .andReturn()
        .getResponse()
        .getStatus();
  }
}
