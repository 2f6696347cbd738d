package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.web.servlet.function.ServerResponse.ok;

import io.orderingengine.order.CheckoutItem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.http.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Tests which request bodies are limited, and to what size. */
final class CartSizeLimitTest {
  private static final int MEGABYTE = 1 << 20;

  private final WebApplicationContextRunner application =
      new WebApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JacksonAutoConfiguration.class,
                  HttpMessageConvertersAutoConfiguration.class,
                  WebMvcAutoConfiguration.class,
                  OrderingWebAutoConfiguration.class))
          .withBean(Shop.class)
          .withBean(RouterFunction.class, CartSizeLimitTest::routes);

  record Basket(List<Basket> parts, List<CheckoutItem> items) {}

  record Tree(List<Tree> children) {}

  @RestController
  static final class Shop {
    @PostMapping("/cart")
    int cart(@RequestBody List<CheckoutItem> cart) {
      return cart.size();
    }

    @PostMapping("/baskets")
    int baskets(@RequestBody Basket[] baskets) {
      return baskets.length;
    }

    @PostMapping("/trees")
    int trees(@RequestBody List<Tree> trees) {
      return trees.size();
    }
  }

  private static RouterFunction<ServerResponse> routes() {
    var cart = new ParameterizedTypeReference<List<CheckoutItem>>() {};
    return RouterFunctions.route()
        .POST("/fn/cart/{user}", in -> ok().body(in.pathVariable("user") + in.body(cart)))
        .POST("/fn/baskets", in -> ok().body(in.body(Basket[].class).length))
        .POST("/fn/trees", in -> ok().body(in.body(Tree[].class).length))
        .build();
  }

  private static MockHttpServletResponse post(WebApplicationContext context, String path, int bytes)
      throws Exception {
    String json = "[" + " ".repeat(bytes - 2) + "]";
    return MockMvcBuilders.webAppContextSetup(context)
        .build()
        .perform(
            MockMvcRequestBuilders.post(path).contentType(MediaType.APPLICATION_JSON).content(json))
        .andReturn()
        .getResponse();
  }

  @Test
  void sizeLimitAppliesOnlyToBodiesWithCheckoutItems() {
    application.run(
        context -> {
          assertThat(post(context, "/cart", MEGABYTE).getContentAsString()).isEqualTo("0");
          MockHttpServletResponse refused = post(context, "/cart", MEGABYTE + 1);
          assertThat(refused.getStatus()).isEqualTo(413);
          assertThat(refused.getContentAsString()).contains("CART_TOO_LARGE");
          assertThat(post(context, "/baskets", MEGABYTE + 1).getStatus()).isEqualTo(413);
          assertThat(post(context, "/trees", MEGABYTE + 1).getStatus()).isEqualTo(200);
        });
  }

  @Test
  void sizeLimitAlsoAppliesToRouterFunctions() {
    application.run(
        context -> {
          assertThat(post(context, "/fn/cart/7", MEGABYTE).getContentAsString()).isEqualTo("7[]");
          MockHttpServletResponse refused = post(context, "/fn/cart/7", MEGABYTE + 1);
          assertThat(refused.getStatus()).isEqualTo(413);
          assertThat(refused.getContentAsString()).contains("CART_TOO_LARGE");
          assertThat(post(context, "/fn/baskets", MEGABYTE + 1).getStatus()).isEqualTo(413);
          assertThat(post(context, "/fn/trees", MEGABYTE + 1).getStatus()).isEqualTo(200);
        });
  }

  @Test
  void customLimitAppliesEvenIfProblemDetailsAreDisabled() {
    application
        .withPropertyValues(
            "ordering-engine.max-cart-size=10B", "ordering-engine.problem-details=false")
        .run(
            context -> {
              assertThat(post(context, "/cart", 10).getStatus()).isEqualTo(200);
              assertThat(post(context, "/cart", 11).getStatus()).isEqualTo(413);
              assertThat(post(context, "/fn/cart/7", 11).getStatus()).isEqualTo(413);
            });
  }
}
