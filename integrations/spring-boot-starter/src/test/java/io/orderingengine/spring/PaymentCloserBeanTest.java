package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Tests how open payments work with {@link PaymentCloser} beans and with Spring transactions. */
final class PaymentCloserBeanTest {
  private final ApplicationContextRunner starter =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
          .withPropertyValues("ordering-engine.jobs=false");
  private final ApplicationContextRunner application =
      starter.withBean(OrderingStore.class, InMemoryStore::create);

  /** An application's closer that depends on the engine, and reports every payment as paid. */
  record ApplicationCloser(OrderingEngine engine) implements PaymentCloser {
    @Override
    public CloseResult close(CloseRequest request) {
      Money due = engine.orders().find(request.orderId()).orElseThrow().toPay();
      return CloseResult.paid(List.of(PaymentEvent.received(request.paymentId(), due)));
    }
  }

  /**
   * A closer that registers itself with the engine, like a provider integration, and cancels every
   * payment.
   */
  static final class SelfRegisteringCloser implements PaymentCloser {
    SelfRegisteringCloser(OrderingEngine engine) {
      MaintenanceSettings.of(engine.maintenance()).paymentCloser(this);
    }

    @Override
    public CloseResult close(CloseRequest request) {
      return CloseResult.cancelled();
    }
  }

  private static Order place(OrderingEngine engine, User user) {
    var mug = ShopFixtures.over(engine).product("Mug", 1_000, 1);
    return engine.orders().place(Checkout.by(user.id()).item(mug.id(), 1)).orElseThrow();
  }

  /**
   * Runs the maintenance on an order that has an open payment and is one hour overdue, and asserts
   * the order's resulting state.
   */
  private static void assertOverdueOrderIs(OrderState state, ApplicationContextRunner runner) {
    runner.run(
        context -> {
          OrderingEngine engine = context.getBean(OrderingEngine.class);
          OrderId order = place(engine, ShopFixtures.over(engine).user("Ada", 0)).id();
          engine.payments().open(order, "pay-1").orElseThrow();
          Instant anHourAgo = Instant.now().minus(Duration.ofHours(1));
          engine.orders().changeDeadline(order, anHourAgo).orElseThrow();
          context.getBeansOfType(PaymentCloser.class); // creates the lazy beans
          engine.maintenance().runOnce().orElseThrow(); // without a closer, begins the grace period
          engine.maintenance().runOnce().orElseThrow();
          assertThat(engine.orders().find(order).orElseThrow().state()).isEqualTo(state);
        });
  }

  @Test
  void paymentCloserBeanMayDependOnEngine() {
    assertOverdueOrderIs(
        OrderState.AWAITING_SHIPMENT, application.withBean(ApplicationCloser.class));
  }

  @Test
  void paymentCloserBeanMayRegisterItself() {
    assertOverdueOrderIs(OrderState.EXPIRED, application.withBean(SelfRegisteringCloser.class));
  }

  @Test
  void primaryBeanIsUsedEvenIfLazyBeanRegistersItself() {
    assertOverdueOrderIs(
        OrderState.AWAITING_SHIPMENT,
        application.withInitializer(
            context -> {
              var beans = (GenericApplicationContext) context;
              beans.registerBean(ApplicationCloser.class, bean -> bean.setPrimary(true));
              beans.registerBean(SelfRegisteringCloser.class, bean -> bean.setLazyInit(true));
            }));
  }

  @Test
  void multipleCloserBeansFailStartupOnlyIfJobsAreEnabled() {
    ApplicationContextRunner several =
        application
            .withBean("own", ApplicationCloser.class)
            .withBean("module", SelfRegisteringCloser.class);
    several.run(context -> assertThat(context).hasNotFailed());
    several
        .withPropertyValues("ordering-engine.jobs=true")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasStackTraceContaining(
                        "one PaymentCloser, but there are several: [own, module]"));
  }

  @Test
  void overdueOrderExpiresAfterGracePeriodIfNoPaymentCloserExists() {
    assertOverdueOrderIs(OrderState.AWAITING_PAYMENT, application);
    assertOverdueOrderIs(
        OrderState.EXPIRED,
        application.withPropertyValues("ordering-engine.open-payment-grace-period=1us"));
  }

  static class PaymentPage {
    private final OrderingEngine engine;

    PaymentPage(OrderingEngine engine) {
      this.engine = engine;
    }

    @Transactional
    public void begin(Order order, IssuedCouponId coupon, Runnable ownWork) {
      engine.orders().forUser(order.userId()).applyCoupon(order.id(), coupon).orElseThrow();
      engine.payments().open(order.id(), "pay-1").orElseThrow();
      ownWork.run();
    }
  }

  @EnableTransactionManagement
  static final class Database {
    @Bean
    DataSource dataSource() {
      return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @Bean
    DataSourceTransactionManager transactionManager(DataSource dataSource) {
      return new DataSourceTransactionManager(dataSource);
    }
  }

  @Test
  void couponAndOpenPaymentAreRolledBackWithTransaction() {
    starter
        .withUserConfiguration(Database.class, PaymentPage.class)
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              PaymentPage page = context.getBean(PaymentPage.class);
              User ada = ShopFixtures.over(engine).user("Ada", 0);
              IssuedCouponId coupon = ShopFixtures.over(engine).coupon(ada, 300).id();
              Order first = place(engine, ada);
              Runnable failure =
                  () -> {
                    assertThat(engine.payments().openPayments(first.id())).containsExactly("pay-1");
                    throw new IllegalStateException("own work failed");
                  };
              assertThatIllegalStateException()
                  .isThrownBy(() -> page.begin(first, coupon, failure))
                  .withMessage("own work failed");
              assertThat(engine.orders().find(first.id())).contains(first);
              assertThat(engine.payments().openPayments(first.id())).isEmpty();

              Order second = place(engine, ada);
              page.begin(second, coupon, () -> {});
              assertThat(engine.orders().find(second.id()).orElseThrow().toPay())
                  .isEqualTo(Money.of(700));
              assertThat(engine.payments().openPayments(second.id())).containsExactly("pay-1");
              assertThat(engine.audit().drifts()).isEmpty();
            });
  }
}
