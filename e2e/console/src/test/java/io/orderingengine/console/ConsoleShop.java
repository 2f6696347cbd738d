package io.orderingengine.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** A shop with the console, six products, a coupon, and handlers that always succeed. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class ConsoleShop {
  public static void main(String[] args) {
    SpringApplication.run(ConsoleShop.class, args);
  }

  /** Fills the catalog. The keys prevent duplicates when a second process starts. */
  @Bean
  ApplicationRunner catalog(OrderingEngine engine) {
    return arguments -> {
      for (String name : List.of("Mug", "Teapot", "Notebook", "Poster", "Tote bag", "Pencils")) {
        NewProduct product =
            NewProduct.of("Acme", name)
                .option("red", Money.of(12_00), 40)
                .option("blue", Money.of(12_00), 25);
        engine.catalog().add(product, name).orElseThrow();
      }
      NewCoupon coupon = NewCoupon.of(Money.of(5_00), 100).minimumOrder(Money.of(10_00));
      engine.coupons().create(coupon.externalId("welcome"), "welcome").orElseThrow();
    };
  }

  /** Authenticates every request, without CSRF protection. */
  @Bean
  Filter login() {
    return (request, response, chain) ->
        chain.doFilter(
            new HttpServletRequestWrapper((HttpServletRequest) request) {
              @Override
              public Principal getUserPrincipal() {
                return () -> "olga";
              }

              @Override
              public boolean isUserInRole(String role) {
                return true;
              }
            },
            response);
  }

  @Bean
  OrderingEventHandler events() {
    return event -> {};
  }

  @Bean
  RefundHandler refunds() {
    return new RefundHandler() {
      @Override
      public String refund(RefundRequest request) {
        return "re_" + request.key();
      }

      @Override
      public Duration keyLifetime() {
        return Duration.ofDays(1);
      }
    };
  }
}
