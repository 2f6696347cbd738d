package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.examples.shop.storefront.Pricing;
import io.orderingengine.order.TaxRates;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

@SpringBootApplication
public class ShopApplication {
  public static void main(String[] args) {
    var shop = SpringApplication.run(ShopApplication.class, args);
    String port = shop.getEnvironment().getProperty("local.server.port");
    shop.getBean(DemoOrders.class).place();
    System.out.println("The shop is open: http://localhost:" + port + "/store");
  }

  @Bean
  Pricing pricing(OrderingEngine engine, CatalogInitializer catalog) {
    TaxRates rates = TaxRates.percentAdded(8);
    for (ProductOptionId option : catalog.schoolSupplies()) {
      rates = rates.percentFor(option, 5);
    }
    return new Pricing(engine, catalog.namePlate(), rates);
  }

  /** Passes each event to both handlers, because the starter calls only the primary one. */
  @Bean
  @Primary
  OrderingEventHandler allHandlers(DataPlatformEventHandler platform, OrderMails mails) {
    return event -> {
      platform.handle(event);
      mails.handle(event);
    };
  }
}
