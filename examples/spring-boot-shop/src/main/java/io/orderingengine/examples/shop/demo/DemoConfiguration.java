package io.orderingengine.examples.shop.demo;

import io.orderingengine.event.OrderingEventHandler;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.Environment;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;

/** Adds the demo's settings, templates, event handlers and sample orders to the shop. */
@Configuration(proxyBeanMethods = false)
@PropertySource("classpath:demo/demo.properties")
final class DemoConfiguration {
  @Bean
  static BeanFactoryPostProcessor noRealPayments(Environment settings) {
    return beans -> {
      if (settings.containsProperty("ordering-engine.stripe.api-key")) {
        throw new IllegalStateException(
            "The demo lets anybody log in as a customer, and pay with fake money. Delete the package"
                + " demo, and run mvn clean, before you set ordering-engine.stripe.api-key.");
      }
    };
  }

  /** Replaces the shop's templates by those of the same name in {@code demo/templates}. */
  @Bean
  ClassLoaderTemplateResolver demoTemplates() {
    var templates = new ClassLoaderTemplateResolver(DemoConfiguration.class.getClassLoader());
    templates.setPrefix("demo/templates/");
    templates.setSuffix(".html");
    templates.setCharacterEncoding("UTF-8");
    templates.setCheckExistence(true);
    templates.setOrder(0);
    return templates;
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

  @Bean
  ApplicationRunner openDemo(DemoOrders orders, DemoLogin login, Environment settings) {
    return arguments -> {
      if (settings.getProperty("demo.orders", Boolean.class, true)) {
        orders.place();
      }
      String address = "http://localhost:" + settings.getProperty("local.server.port");
      System.out.println("The demo shop is open: " + address + "/store");
      System.out.printf(
          "Its console is at %s/ordering-engine%nLog in there as %s, with the password %s%n",
          address, DemoLogin.STAFF, login.staffPassword());
    };
  }
}
