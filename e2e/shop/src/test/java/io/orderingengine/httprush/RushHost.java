package io.orderingengine.httprush;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.examples.shop.ShopApplication;
import io.orderingengine.examples.shop.WithoutDemo;
import io.orderingengine.examples.shop.payment.PaymentProvider;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** The example shop with a fake provider and one product. Prints its port and the product's ids. */
public final class RushHost {
  public static void main(String[] args) {
    ApplicationContextInitializer<GenericApplicationContext> withoutDemo =
        beans -> beans.registerBean(WithoutDemo.class, WithoutDemo::new);
    var shop =
        new SpringApplicationBuilder(ShopApplication.class, RushHost.class)
            .initializers(withoutDemo)
            .run(args);
    NewProduct mug = NewProduct.named("Mug", Money.of(19_00), 100_000_000);
    Product added = shop.getBean(OrderingEngine.class).catalog().add(mug).orElseThrow();
    System.out.printf(
        "READY %s %s %s%n",
        shop.getEnvironment().getProperty("local.server.port"),
        added.id(),
        added.onlyOption().id());
  }

  /** Takes a second if the buyer's request asks for that. */
  @Bean
  @Primary
  PaymentProvider provider(OrderingEngine engine, HttpServletRequest request) {
    return (order, orderPage) -> {
      if (Boolean.parseBoolean(request.getParameter("slow"))) {
        Buyer.pause(1);
      }
      engine.payments().open(order.id(), "pi_" + order.id()).orElseThrow();
      return Optional.of("/provider");
    };
  }

  /** Uses GET, which needs no CSRF token. */
  @Bean
  RouterFunction<ServerResponse> webhook(OrderingEngine engine) {
    return RouterFunctions.route()
        .GET(
            "/webhook",
            request -> {
              var order = OrderId.of(number(request, "order"));
              var paid = PaymentEvent.received("pi_" + order, Money.of(number(request, "amount")));
              return ServerResponse.ok()
                  .body(engine.payments().record(order, paid).orElseThrow().state().name());
            })
        .build();
  }

  private static long number(ServerRequest request, String name) {
    return Long.parseLong(request.param(name).orElseThrow());
  }
}
