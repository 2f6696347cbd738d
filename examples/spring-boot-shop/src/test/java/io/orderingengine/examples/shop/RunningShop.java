package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.payment.PaymentProvider;
import io.orderingengine.examples.shop.payment.PaymentUnavailableException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * The shop on a free port and a new database in memory. It runs without the demo, Stripe and {@code
 * config/application.properties}, so that a test never touches real orders.
 */
final class RunningShop implements AutoCloseable {
  static final String STAFF_PASSWORD = "staff password";

  /** The orders whose payment page the customer has finished. */
  final Set<OrderId> paymentsUnderWay = ConcurrentHashMap.newKeySet();

  volatile boolean isProviderDown;
  final OrderingEngine engine;
  private final ConfigurableApplicationContext context;

  RunningShop(String... settings) {
    ApplicationContextInitializer<GenericApplicationContext> fakes =
        beans -> {
          beans.registerBean(WithoutDemo.class, WithoutDemo::new);
          beans.registerBean(
              PaymentProvider.class, () -> this::paymentPage, bean -> bean.setPrimary(true));
        };
    Stream<String> defaults =
        Stream.of(
            "--spring.config.location=classpath:/",
            "--spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(),
            "--server.port=0",
            "--logging.level.root=warn",
            "--spring.main.banner-mode=off",
            "--ordering-engine.stripe.enabled=false",
            "--ordering-engine.jobs=false",
            "--shop.currency=USD",
            "--shop.delivery=4.00",
            "--shop.tax-percent=8",
            "--shop.staff-password=" + STAFF_PASSWORD);
    context =
        new SpringApplicationBuilder(ShopApplication.class)
            .initializers(fakes)
            .run(Stream.concat(defaults, Stream.of(settings)).toArray(String[]::new));
    engine = context.getBean(OrderingEngine.class);
  }

  private Optional<String> paymentPage(Order order, String orderPage) {
    if (isProviderDown) {
      throw new PaymentUnavailableException("down");
    }
    engine.payments().open(order.id(), "page-" + order.id()).orElseThrow();
    return paymentsUnderWay.contains(order.id())
        ? Optional.empty()
        : Optional.of("https://provider.example/pay/" + order.id());
  }

  HttpBrowser newBrowser() {
    return HttpBrowser.of(
        "http://localhost:" + context.getEnvironment().getProperty("local.server.port"));
  }

  ProductOptionId product(String name, long price, long stock) {
    NewProduct product = NewProduct.named(name, Money.of(price), stock);
    return engine.catalog().add(product).orElseThrow().onlyOption().id();
  }

  @Override
  public void close() {
    context.close();
  }

  private static final class WithoutDemo extends TypeExcludeFilter {
    @Override
    public boolean match(MetadataReader type, MetadataReaderFactory types) {
      return type.getClassMetadata().getClassName().contains(".demo.");
    }
  }
}
