package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.payment.PaymentProvider;
import io.orderingengine.examples.shop.payment.PaymentUnavailableException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.TaxRates;
import io.orderingengine.value.Money;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * The shop on a free port and a new database in memory. It runs without the demo, Stripe and {@code
 * config/application.properties}, so that a test never touches real orders. It has its own settings
 * and prices, so that you can change {@code shop.yml} and {@code Pricing}. It stops with the JVM.
 */
final class RunningShop {
  static final String STAFF_PASSWORD = "staff password";

  /** The orders whose payment page the customer has finished. */
  final Set<OrderId> paymentsUnderWay = ConcurrentHashMap.newKeySet();

  /** Failures that the next calls to price a cart throw, in place of the engine's. */
  final Queue<RuntimeException> checkoutFailures = new ConcurrentLinkedQueue<>();

  /** Actions that the next calls to price a cart run, in the middle of their request. */
  final Queue<Runnable> interruptions = new ConcurrentLinkedQueue<>();

  volatile boolean isProviderDown;
  final OrderingEngine engine;
  private final ConfigurableApplicationContext context;

  RunningShop(String... moreSettings) {
    ApplicationContextInitializer<GenericApplicationContext> fakes =
        beans -> {
          beans.registerBean(WithoutDemo.class, WithoutDemo::new);
          beans.registerBean(FixedPricing.class, FixedPricing::new, bean -> bean.setPrimary(true));
          beans.registerBean(
              PaymentProvider.class, () -> this::paymentPage, bean -> bean.setPrimary(true));
        };
    Stream<String> settings =
        Stream.of(
            "--spring.config.location=classpath:/",
            "--spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(),
            "--server.port=0",
            "--entrance.limit=128",
            "--logging.level.root=warn",
            "--spring.main.banner-mode=off",
            "--ordering-engine.stripe.enabled=false",
            "--ordering-engine.jobs=false",
            "--shop-file=classpath:test-shop.yml",
            "--shop.staff-password=" + STAFF_PASSWORD);
    context =
        new SpringApplicationBuilder(ShopApplication.class)
            .initializers(fakes)
            .run(Stream.concat(settings, Stream.of(moreSettings)).toArray(String[]::new));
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

  void whileFull(Runnable visits) {
    Crowd.fill(context, visits);
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  private final class FixedPricing implements UnaryOperator<Checkout> {
    @Override
    public Checkout apply(Checkout cart) {
      Optional.ofNullable(interruptions.poll()).ifPresent(Runnable::run);
      RuntimeException failure = checkoutFailures.poll();
      if (failure != null) {
        throw failure;
      }
      return cart.addFee(Money.of(4_00)).tax(TaxRates.percentAdded(8));
    }
  }
}
