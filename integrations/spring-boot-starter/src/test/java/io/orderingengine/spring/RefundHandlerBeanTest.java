package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Tests pending refunds and their sending, with and without a {@link RefundHandler} bean. */
final class RefundHandlerBeanTest {
  private static final Money PRICE = Money.of(1_000);

  private final BlockingQueue<RefundRequest> sent = new LinkedBlockingQueue<>();
  private final RefundHandler provider =
      request -> {
        sent.add(request);
        return "re_" + request.key();
      };
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
          .withBean(OrderingStore.class, InMemoryStore::create);
  private final ApplicationContextRunner withHandler =
      application.withBean(RefundHandler.class, () -> provider);

  private static OrderId placed(OrderingEngine engine) {
    UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    NewProduct mugs = NewProduct.named("Mug", PRICE, 1);
    ProductOptionId mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id();
    return engine.orders().place(Checkout.by(ada).item(mug, 1)).orElseThrow().id();
  }

  private static void createPendingRefunds(OrderingEngine engine, int refunds) {
    for (int i = 0; i < refunds; i++) {
      cancelled(engine);
    }
  }

  private static List<PendingRefund> pending(OrderingEngine engine) {
    return engine.payments().pendingRefunds(PageRequest.oldestFirst(100)).items();
  }

  /** Places an order, pays it by card and cancels it. */
  private static OrderId cancelled(OrderingEngine engine) {
    OrderId order = placed(engine);
    engine.payments().record(order, PaymentEvent.received("pi_" + order, PRICE)).orElseThrow();
    return engine.orders().cancel(order).orElseThrow().id();
  }

  @Test
  void jobSendsAllPendingRefundsAfterRestart() {
    withHandler.run(
        context -> {
          OrderingEngine engine = context.getBean(OrderingEngine.class);
          MaintenanceLifecycle jobs = context.getBean(MaintenanceLifecycle.class);
          jobs.stop();
          createPendingRefunds(engine, 6);
          jobs.start();
          for (int i = 0; i < 6; i++) {
            assertThat(sent.poll(30, TimeUnit.SECONDS)).isNotNull();
          }
          jobs.stop();
          assertThat(pending(engine)).isEmpty();
          assertThat(sent).isEmpty();
        });
  }

  @Test
  void manualMaintenanceUsesHandlerBeanWhenJobsAreDisabled() {
    withHandler
        .withPropertyValues("ordering-engine.jobs=false")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              createPendingRefunds(engine, 2);
              assertThat(context.getBean(MaintenanceLifecycle.class).isRunning()).isFalse();
              assertThat(engine.maintenance().runOnce().sentRefunds()).isEqualTo(2);
            });
  }

  @Test
  void engineThatTheApplicationBuildsStartsNoTaskWhenJobsAreDisabled() {
    Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    OrderingEngine own = OrderingEngine.builder().store(InMemoryStore.create()).build();
    List<Thread> starters =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().equals("ordering-engine-maintenance"))
            .filter(thread -> !earlier.contains(thread))
            .toList();
    withHandler
        .withBean(OrderingEngine.class, () -> own)
        .withPropertyValues("ordering-engine.jobs=false")
        .run(
            context -> {
              assertThat(starters).hasSize(1);
              Waits.await("the thread ends").until(() -> !starters.get(0).isAlive());
            });
  }

  @Test
  void refundsAreSentWhenApplicationBuildsItsOwnEngine() {
    withPendingRefund().run(context -> assertThat(sent.poll(30, TimeUnit.SECONDS)).isNotNull());
  }

  @Test
  void applicationStartsWithMockedEngine() {
    var identity = new Object();
    OrderingEngine mock =
        proxy(
            (self, method, arguments) ->
                method.getDeclaringClass() == Object.class
                    ? method.invoke(identity, arguments)
                    : null);
    withHandler
        .withBean(OrderingEngine.class, () -> mock)
        .run(context -> assertThat(context).hasNotFailed());
  }

  private static OrderingEngine proxy(InvocationHandler calls) {
    Class<?>[] types = {OrderingEngine.class};
    return (OrderingEngine) Proxy.newProxyInstance(types[0].getClassLoader(), types, calls);
  }

  @Test
  void manualRetrySkipsBackoff() {
    withHandler.run(
        context -> {
          OrderingEngine engine = context.getBean(OrderingEngine.class);
          MaintenanceLifecycle jobs = context.getBean(MaintenanceLifecycle.class);
          jobs.stop();
          createPendingRefunds(engine, 1);
          RefundHandler down =
              new RefundHandler() {
                @Override
                public String refund(RefundRequest request) {
                  throw new AssertionError("sent although the listing has failed");
                }

                @Override
                public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
                  throw new IOException("no response");
                }
              };
          MaintenanceSettings.of(engine.maintenance()).refundHandler(down);
          assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()).hasSize(1);
          MaintenanceSettings.of(engine.maintenance()).refundHandler(provider);
          jobs.start();
          engine.payments().retryRefund(pending(engine).get(0).id()).orElseThrow();
          assertThat(sent.poll(30, TimeUnit.SECONDS)).isNotNull();
        });
  }

  @Test
  void refundStaysPendingAndIsMeasuredWithoutHandlerBean() {
    application.run(
        context -> {
          OrderingEngine engine = context.getBean(OrderingEngine.class);
          var registry = new SimpleMeterRegistry();
          new PendingRefundMetrics(engine, Clock.systemUTC()).bindTo(registry);
          assertThat(engine.payments().pendingRefunds(cancelled(engine))).hasSize(1);
          assertThat(registry.get("ordering.engine.repayments.due").gauge().value()).isOne();
        });
  }

  /** Returns an application with a handler bean, whose store has a pending refund. */
  private ApplicationContextRunner withPendingRefund() {
    OrderingEngine own =
        OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build();
    cancelled(own);
    return withHandler.withBean(OrderingEngine.class, () -> own);
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "FALSE", "off"})
  void settingThatDisabledTheHandlerStopsTheStartup(String value) {
    withPendingRefund()
        .withInitializer(
            context ->
                context.addBeanFactoryPostProcessor(
                    new LazyInitializationBeanFactoryPostProcessor()))
        .withPropertyValues("ordering-engine.repayments=" + value)
        .run(this::assertRefusesRepaymentsSetting);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ORDERINGENGINE_REPAYMENTS", "ORDERING_ENGINE_REPAYMENTS"})
  void environmentVariableThatDisabledTheHandlerStopsTheStartup(String name) {
    var variables = new SystemEnvironmentPropertySource("systemEnvironment", Map.of(name, "false"));
    withPendingRefund()
        .withInitializer(
            context -> {
              context.getEnvironment().getPropertySources().addFirst(variables);
              ConfigurationPropertySources.attach(
                  context.getEnvironment()); // as SpringApplication does
            })
        .run(this::assertRefusesRepaymentsSetting);
  }

  private void assertRefusesRepaymentsSetting(AssertableApplicationContext context) {
    assertThat(context)
        .getFailure()
        .rootCause()
        .hasMessageContainingAll("ordering-engine.repayments=false", "delete the setting");
    assertThat(sent).isEmpty();
  }

  @Test
  void settingThatAgreesWithTheEngineIsIgnored() {
    withPendingRefund()
        .withPropertyValues("ordering-engine.repayments=true")
        .run(context -> assertThat(sent.poll(30, TimeUnit.SECONDS)).isNotNull());
  }

  /**
   * Declares a refund handler that depends on the engine, and a bean that cancels an order during
   * startup.
   */
  static final class EarlyCancellation {
    @Bean
    RefundHandler handler(OrderingEngine engine) {
      return request -> "re_" + engine.orders().find(request.orderId()).orElseThrow().id();
    }

    @Bean
    OrderId cancelledAtStartup(OrderingEngine engine) {
      return cancelled(engine);
    }
  }

  @Test
  void handlerThatDependsOnTheEngineSendsRefundOfTheStartup() {
    application
        .withUserConfiguration(EarlyCancellation.class)
        .withPropertyValues("ordering-engine.jobs=false")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              assertThat(engine.payments().pendingRefunds(context.getBean(OrderId.class)))
                  .hasSize(1);
              assertThat(engine.maintenance().runOnce().sentRefunds()).isOne();
            });
  }

  static final class EngineFromBuilder {
    @Bean
    OrderingEngine engine(OrderingEngineBuilder builder) {
      return builder.build();
    }
  }

  @Test
  void handlerBeanIsUsedWhenEngineIsBuiltFromBuilderBean() {
    withHandler
        .withUserConfiguration(EngineFromBuilder.class)
        .withPropertyValues("ordering-engine.jobs=false")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              createPendingRefunds(engine, 1);
              assertThat(engine.maintenance().runOnce().sentRefunds()).isOne();
              assertThat(sent).hasSize(1);
            });
  }

  @Test
  void ambiguousHandlerBeansAreIgnoredWhenJobsAreDisabled() {
    for (boolean isPrimary : new boolean[] {false, true}) {
      withHandler
          .withBean(
              "other", RefundHandler.class, () -> provider, bean -> bean.setPrimary(isPrimary))
          .withPropertyValues("ordering-engine.jobs=false")
          .run(
              context -> {
                OrderingEngine engine = context.getBean(OrderingEngine.class);
                cancelled(engine);
                assertThat(engine.maintenance().runOnce().failures()).isEmpty();
                assertThat(pending(engine)).hasSize(isPrimary ? 0 : 1);
              });
    }
  }
}
