package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchyImpl;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.servlet.function.RouterFunction;

/** Tests access to the console with mock requests, which come from localhost. */
final class AccessPolicyTest {
  private final ConsoleFixture console = new ConsoleFixture();

  @Test
  void pageHeaderShowsSignedInUser() throws Exception {
    console.user = "<vera>";
    console.role = "ADMIN";
    assertThat(console.page("orders")).contains("Signed in as &lt;vera&gt;");
  }

  @Test
  void everyPageExportAndFormRequiresRole() throws Exception {
    List<String> paths =
        ConsoleFixture.paths(console.routes).stream()
            .filter(path -> !path.matches(".*\\.(css|js)"))
            .toList();
    assertThat(paths).contains("", "act", "orders.csv");
    console.role = "CUSTOMER";
    for (String user : Arrays.asList(null, "ada")) {
      console.user = user;
      for (String path : paths) {
        assertThat(console.send(get("/ordering-engine/" + path)).getStatus())
            .as("%s opens %s", user, path)
            .isEqualTo(403);
      }
      for (String form : List.of("act", "audit")) {
        assertThat(console.send(post("/ordering-engine/" + form)).getStatus())
            .as("%s submits %s", user, form)
            .isEqualTo(403);
      }
    }
  }

  @Test
  void roleAdmitsUserFromAnyAddress() throws Exception {
    console.role = "ADMIN";
    assertThat(console.send(get("/ordering-engine").remoteAddress("192.0.2.7")).getStatus())
        .isEqualTo(200);
  }

  @Test
  void anonymousRequestIsToldHowToAddLogin() throws Exception {
    console.user = null;
    assertThat(console.send(get("/ordering-engine")).getContentAsString())
        .contains(
            "Sign in as a user with the role ADMIN.",
            "spring-boot-starter-security",
            "spring.security.user.roles=ADMIN",
            "docs/operations/console.md#access")
        .doesNotContain("Signed in");
  }

  @Test
  void signedInUserIsToldOnlyTheMissingRole() throws Exception {
    console.role = "CUSTOMER";
    assertThat(console.send(get("/ordering-engine")).getContentAsString())
        .contains("Sign in as a user with the role ADMIN.")
        .doesNotContain("spring-boot-starter-security");
  }

  @Test
  void accessIsGrantedToHigherRoleInHierarchy() {
    new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(ConsoleAutoConfiguration.class))
        .withPropertyValues("ordering-engine.console=true")
        .withBean(
            OrderingEngine.class,
            () ->
                OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build())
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
