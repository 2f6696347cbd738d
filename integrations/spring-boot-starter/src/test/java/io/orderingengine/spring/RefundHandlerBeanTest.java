package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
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
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** Tests refund tracking and sending, with and without a {@link RefundHandler} bean. */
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
      OrderId order = placed(engine);
      engine.payments().record(order, PaymentEvent.received("pi_" + order, PRICE)).orElseThrow();
      engine.orders().cancel(order).orElseThrow();
    }
  }

  private static List<PendingRefund> pending(OrderingEngine engine) {
    return engine.payments().pendingRefunds(PageRequest.oldestFirst(100)).items();
  }

  /**
   * Places, pays and cancels an order. Pays with the deprecated {@code confirmPayment}, which does
   * not enable refund tracking.
   */
  private static OrderId cancelled(OrderingEngine engine) {
    OrderId order = placed(engine);
    engine.orders().confirmPayment(order, "card").orElseThrow();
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

  /**
   * Simulates a decorator that was written before {@code maintenance()} existed, and therefore
   * inherits the default method.
   */
  @Test
  void refundsAreSentWhenEngineIsWrappedInDecorator() {
    OrderingEngine own =
        OrderingEngine.builder().store(InMemoryStore.create()).events(true).build();
    createPendingRefunds(own, 1);
    OrderingEngine decorator =
        proxy(
            (self, method, arguments) ->
                method.getName().equals("maintenance")
                    ? InvocationHandler.invokeDefault(self, method)
                    : method.invoke(own, arguments));
    withHandler
        .withBean(OrderingEngine.class, () -> decorator)
        .run(
            context -> {
              assertThat(context).hasNotFailed();
              assertThat(sent.poll(30, TimeUnit.SECONDS)).isNotNull();
            });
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
          engine.payments().sendRefunds(down, 1);
          jobs.start();
          engine.payments().retryRefund(pending(engine).get(0).id()).orElseThrow();
          assertThat(sent.poll(30, TimeUnit.SECONDS)).isNotNull();
        });
  }

  @Test
  void handlerBeanEnablesRefundTrackingAndGauges() {
    withHandler
        .withPropertyValues("ordering-engine.jobs=false")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              assertThat(engine.payments().pendingRefunds(cancelled(engine))).hasSize(1);
              var registry = new SimpleMeterRegistry();
              new PendingRefundMetrics(engine, Clock.systemUTC()).bindTo(registry);
              assertThat(registry.get("ordering.engine.repayments.due").gauge().value()).isOne();
            });
  }

  @Test
  void refundTrackingCanBeDisabledEvenIfHandlerBeanExists() {
    withHandler
        .withPropertyValues("ordering-engine.repayments=false")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              assertThat(engine.orders().find(cancelled(engine)).orElseThrow().toReturn())
                  .isEqualTo(PRICE);
              assertThat(context.getBean(MaintenanceLifecycle.class).retry(1)).isFalse();
            });
  }

  @Test
  void refundTrackingDefaultsToSettingStoredInDatabase() {
    application.run(
        context -> {
          OrderingEngine engine = context.getBean(OrderingEngine.class);
          createPendingRefunds(engine, 1);
          assertThat(engine.orders().find(cancelled(engine)).orElseThrow().toReturn())
              .isEqualTo(Money.ZERO);
          assertThat(pending(engine)).hasSize(2);
        });
  }

  @Test
  void startupFailsWithBothRefundHandlerAndRepaymentHandler() {
    withHandler
        .withBean(RepaymentHandler.class, () -> due -> {})
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContaining("both a RefundHandler and a RepaymentHandler"));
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
    Order cancelledAtStartup(OrderingEngine engine) {
      OrderId order = placed(engine);
      engine.orders().confirmPayment(order, "card").orElseThrow();
      return engine.orders().cancel(order).orElseThrow();
    }
  }

  @Test
  void cancellationDuringStartupCreatesTrackedRefund() {
    application
        .withUserConfiguration(EarlyCancellation.class)
        .withPropertyValues("ordering-engine.jobs=false")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              assertThat(context.getBean(Order.class).toReturn()).isEqualTo(Money.ZERO);
              assertThat(engine.maintenance().runOnce().sentRefunds()).isOne();
            });
  }

  @Test
  void handlerBeanIsUsedWhenEngineIsBuiltFromBuilderBean() {
    withHandler.run(
        context -> {
          var builder = context.getBean(OrderingEngineBuilder.class).store(InMemoryStore.create());
          try (OrderingEngine unknownToTheJobs = builder.build()) {
            createPendingRefunds(unknownToTheJobs, 1);
            assertThat(unknownToTheJobs.maintenance().runOnce().sentRefunds()).isOne();
            assertThat(sent).hasSize(1);
          }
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
                Order order = engine.orders().find(cancelled(engine)).orElseThrow();
                assertThat(order.toReturn()).isEqualTo(isPrimary ? Money.ZERO : PRICE);
                assertThat(engine.maintenance().runOnce().failures()).isEmpty();
                assertThat(pending(engine)).hasSize(isPrimary ? 0 : 1);
              });
    }
  }
}
