package io.orderingengine.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.support.ConfiguredHandlers;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.support.GenericApplicationContext;

/** Tests handler beans beside what the application has set on its engine. */
final class ApplicationSettingsTest {
  private static final Money PRICE = Money.of(1_000);

  private final Set<String> called = ConcurrentHashMap.newKeySet();
  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T12:00:00Z"));
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
          .withPropertyValues("ordering-engine.jobs=false")
          .withBean(Clock.class, () -> clock)
          .withBean(OrderingStore.class, InMemoryStore::create);

  private OrderingEventHandler failing(String name) {
    return event -> {
      called.add(name);
      throw new IOException("no response");
    };
  }

  private RefundHandler refunds(String name) {
    return request -> {
      called.add(name);
      return "re_1";
    };
  }

  private PaymentCloser closer(String name) {
    return request -> {
      called.add(name);
      return CloseResult.cancelled();
    };
  }

  private static ApplicationContextRunner withEngine(
      ApplicationContextRunner runner,
      UnaryOperator<OrderingEngineBuilder> onBuilder,
      Consumer<MaintenanceSettings> afterBuild) {
    return runner.withInitializer(
        context ->
            ((GenericApplicationContext) context)
                .registerBean(
                    OrderingEngine.class,
                    () -> {
                      var builder = context.getBean(OrderingEngineBuilder.class);
                      OrderingEngine engine = onBuilder.apply(builder).build();
                      afterBuild.accept(MaintenanceSettings.of(engine.maintenance()));
                      return engine;
                    }));
  }

  /**
   * Starts an application with its own engine bean, runs a task, and returns the starter's
   * warnings.
   */
  private static List<String> run(
      ApplicationContextRunner runner,
      UnaryOperator<OrderingEngineBuilder> onBuilder,
      Consumer<MaintenanceSettings> afterBuild,
      Consumer<OrderingEngine> task) {
    try (var log = new StarterLogCapture()) {
      withEngine(runner, onBuilder, afterBuild)
          .run(context -> task.accept(context.getBean(OrderingEngine.class)));
      return log.messages();
    }
  }

  private static void assertRefused(ApplicationContextRunner runner, String problem) {
    runner.run(
        context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll(problem, "@Primary"));
  }

  /** Asserts that the delivery has the application's single attempt, and not the default of 20. */
  private static void failOneDelivery(OrderingEngine engine) {
    engine.users().register(NewUser.named("Ada")).orElseThrow();
    engine.maintenance().runOnce();
    assertThat(engine.events().delayed(PageRequest.oldestFirst(10)).items())
        .singleElement()
        .matches(DelayedEvents::isSetAside, "is a dead letter");
  }

  private static OrderId place(OrderingEngine engine) {
    var ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    var mug = engine.catalog().add(NewProduct.named("Mug", PRICE, 1)).orElseThrow().onlyOption();
    return engine.orders().place(Checkout.by(ada).item(mug.id(), 1)).orElseThrow().id();
  }

  private static void sendOneRefund(OrderingEngine engine) {
    OrderId order = place(engine);
    engine.payments().record(order, PaymentEvent.received("pi_1", PRICE)).orElseThrow();
    engine.orders().cancel(order).orElseThrow();
    engine.maintenance().runOnce().orElseThrow();
  }

  private void closeOnePayment(OrderingEngine engine) {
    engine.payments().open(place(engine), "pi_1").orElseThrow();
    clock.advance(Duration.ofHours(1));
    engine.maintenance().runOnce().orElseThrow();
  }

  @Test
  void deliverySettingsOfBuilderAreKept() {
    OrderingEventHandler bean = failing("bean");
    List<String> warnings =
        run(
            application.withBean(OrderingEventHandler.class, () -> bean),
            builder -> builder.eventDelivery(Delivery.to(bean).attempts(1)),
            settings -> {},
            ApplicationSettingsTest::failOneDelivery);
    assertThat(warnings).isEmpty();
  }

  static final class SlowMails {
    @Bean
    OrderingEventHandler mails() {
      return event -> {};
    }

    @Bean
    @Primary
    OrderingEventHandler wrapper(@Qualifier("mails") OrderingEventHandler mails) {
      return event -> mails.handle(requireNonNull(event));
    }

    @Bean
    OrderingEngine engine(OrderingEngineBuilder builder, OrderingEventHandler wrapper) {
      return builder.eventDelivery(Delivery.to(wrapper).timeout(Duration.ofSeconds(60))).build();
    }
  }

  @Test
  void wrapperThatIsABeanKeepsTimeout() {
    application
        .withUserConfiguration(SlowMails.class)
        .run(
            context -> {
              var set = (ConfiguredHandlers) context.getBean(OrderingEngine.class).maintenance();
              assertThat(requireNonNull(set.current(Delivery.class)).timeout()).hasSeconds(60);
            });
  }

  static final class MethodReference {
    @Bean
    RefundHandler cards() {
      return request -> "re_1";
    }

    @Bean
    @SuppressWarnings("UnnecessaryMethodReference") // it loses the bean's other methods
    OrderingEngine engine(OrderingEngineBuilder builder, RefundHandler cards) {
      return builder.refundHandler(cards::refund).build();
    }
  }

  record Controller(OrderingEngine engine, RefundHandler cards) {}

  static final class ForgottenStub {
    @Bean
    RefundHandler cards() {
      return request -> "re_1";
    }

    @Bean
    OrderingEngine engine(OrderingEngineBuilder builder) {
      OrderingEngine engine = builder.build();
      MaintenanceSettings.of(engine.maintenance()).refundHandler(request -> "stub");
      return engine;
    }

    @Bean
    Controller controller(OrderingEngine engine, RefundHandler cards) {
      return new Controller(engine, cards);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {MethodReference.class, ForgottenStub.class})
  void replacedBeanIsRefusedWhereverItIsInjected(Class<?> configuration) {
    assertRefused(application.withUserConfiguration(configuration), "'cards' gets no refunds");
  }

  @Test
  void beanThatRegistersItselfKeepsSettingsButDoesNotReplacePrimaryBean() {
    OrderingEventHandler mails = failing("mails");
    run(
        application
            .withBean("mails", OrderingEventHandler.class, () -> mails)
            .withBean(
                "all",
                OrderingEventHandler.class,
                () -> failing("all"),
                it -> it.setPrimary(true),
                it -> it.setDependsOn("mails")),
        builder -> builder,
        settings -> settings.eventDelivery(Delivery.to(mails).attempts(1)),
        ApplicationSettingsTest::failOneDelivery);
    assertThat(called).containsExactly("all");
  }

  @Test
  void eventHandlerBesideABeanIsRefused() {
    var withBean = application.withBean("mails", OrderingEventHandler.class, () -> failing("bean"));
    Delivery own = Delivery.to(failing("own"));
    assertRefused(
        withEngine(withBean, builder -> builder.eventDelivery(own), settings -> {}),
        "'mails' gets no events");
    assertRefused(
        withEngine(withBean, builder -> builder, settings -> settings.eventDelivery(own)),
        "'mails' gets no events");
  }

  @Test
  void refundHandlerOfBuilderIsKeptWithoutABean() {
    run(
        application,
        builder -> builder.refundHandler(refunds("own")),
        settings -> {},
        ApplicationSettingsTest::sendOneRefund);
    assertThat(called).containsExactly("own");
  }

  @Test
  void refundHandlerOfBuilderBesideABeanIsRefused() {
    assertRefused(
        withEngine(
            application.withBean("cards", RefundHandler.class, () -> refunds("bean")),
            builder -> builder.refundHandler(refunds("own")),
            settings -> {}),
        "'cards' gets no refunds");
  }

  @Test
  void beanOnTheBuilderMustCallThePrimaryBean() {
    RefundHandler wallets = refunds("wallets");
    withEngine(
            application
                .withBean("wallets", RefundHandler.class, () -> wallets)
                .withBean(
                    "cards",
                    RefundHandler.class,
                    () -> refunds("cards"),
                    it -> it.setPrimary(true)),
            builder -> builder.refundHandler(wallets),
            settings -> {})
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasStackTraceContaining("'cards' gets no refunds"));
  }

  @Test
  void closerOfBuilderBesideABeanThatRegistersItselfIsRefused() {
    PaymentCloser bean = closer("bean");
    assertRefused(
        withEngine(
            application.withBean("cards", PaymentCloser.class, () -> bean),
            builder -> builder.paymentCloser(closer("own")),
            settings -> settings.paymentCloser(bean)),
        "'cards' gets no open payments");
  }

  /** A closer bean may create a provider's integration, which registers itself as the closer. */
  @Test
  void closerBeanReplacesCloserThatIsSetAfterBuild() {
    List<String> warnings =
        run(
            application.withBean(PaymentCloser.class, () -> closer("bean")),
            builder -> builder,
            settings -> settings.paymentCloser(closer("integration")),
            this::closeOnePayment);
    assertThat(called).containsExactly("bean");
    assertThat(warnings).singleElement().asString().contains("set with MaintenanceSettings");
  }
}
