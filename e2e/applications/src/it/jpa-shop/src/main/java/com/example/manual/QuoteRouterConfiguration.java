package com.example.manual;

import io.orderingengine.order.CheckoutItem;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Declares a {@code RouterFunction} endpoint that reads a cart. */
@Configuration
class QuoteRouterConfiguration {
  @Bean
  RouterFunction<ServerResponse> quote() {
    var cart = new ParameterizedTypeReference<List<CheckoutItem>>() {};
    return RouterFunctions.route()
        .POST("/quote", request -> ServerResponse.ok().body(request.body(cart)))
        .build();
  }
}
