package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.OrderingStore;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

/** Tests the startup check for handler beans that the primary handler cannot call. */
final class UncalledHandlersTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
          .withPropertyValues("ordering-engine.jobs=false")
          .withBean(OrderingStore.class, InMemoryStore::create);
  private final ApplicationContextRunner withMails = application.withBean("mails", Mails.class);

  static class Mails implements OrderingEventHandler {
    @Override
    public void handle(OrderingEvent event) {}
  }

  private static List<String> warnings(ApplicationContextRunner runner) {
    try (var log = new StarterLogCapture()) {
      runner.run(context -> assertThat(context).hasNotFailed());
      return log.messages();
    }
  }

  static final class Unrelated {
    @Bean
    @Primary
    OrderingEventHandler warehouse(OrderingEngine engine) {
      return event -> {};
    }
  }

  static final class UnrelatedPrototype {
    @Bean
    @Primary
    @Scope("prototype")
    OrderingEventHandler warehouse() {
      return event -> {};
    }
  }

  record Newsletter(Mails mails) {}

  @ParameterizedTest
  @ValueSource(classes = {Unrelated.class, UnrelatedPrototype.class})
  void beanThatOnlyAnotherBeanUsesStopsTheStartup(Class<?> primary) {
    assertRefused(withMails.withBean(Newsletter.class).withUserConfiguration(primary));
  }

  private static void assertRefused(ApplicationContextRunner runner) {
    runner.run(
        context ->
            assertThat(context)
                .getFailure()
                .hasRootCauseMessage(
                    "the OrderingEventHandler bean 'mails' gets no events, because the engine calls"
                        + " only 'warehouse': inject 'mails' there and call it, or remove the bean"));
  }

  @Test
  void lazyBeanIsNamedWithoutBeingCreated() {
    assertRefused(
        application
            .withUserConfiguration(Unrelated.class)
            .withBean(
                "mails",
                Mails.class,
                () -> {
                  throw new AssertionError("created");
                },
                bean -> bean.setLazyInit(true)));
  }

  @SuppressWarnings("UnnecessaryMethodReference") // the primary bean must be another object
  private static OrderingEventHandler forwardTo(OrderingEventHandler handler) {
    return handler::handle;
  }

  static final class Direct {
    @Bean
    @Primary
    OrderingEventHandler all(Mails mails) {
      return forwardTo(mails);
    }
  }

  static final class InList {
    @Bean
    @Primary
    OrderingEventHandler all(List<OrderingEventHandler> others) {
      return forwardTo(others.get(0));
    }
  }

  static final class Chain {
    @Bean
    Newsletter newsletter(Mails mails) {
      return new Newsletter(mails);
    }

    @Bean
    @Primary
    OrderingEventHandler all(Newsletter newsletter) {
      return forwardTo(newsletter.mails());
    }
  }

  static final class LazyParameter {
    @Bean
    @Primary
    OrderingEventHandler all(@Lazy Mails mails) {
      return forwardTo(mails);
    }
  }

  @Primary
  record WithProvider(ObjectProvider<Mails> mails) implements OrderingEventHandler {
    @Override
    public void handle(OrderingEvent event) {
      mails.getObject().handle(event);
    }
  }

  @Primary
  static final class LazyField implements OrderingEventHandler {
    @Autowired @Lazy List<Mails> mails = List.of();

    @Override
    public void handle(OrderingEvent event) {
      mails.forEach(each -> each.handle(event));
    }
  }

  static final class Proxied {
    @Bean
    @Primary
    OrderingEventHandler all(Mails mails) {
      return (OrderingEventHandler) new ProxyFactory(mails).getProxy();
    }
  }

  static final class Scoped {
    @Bean
    @Primary
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
    OrderingEventHandler all(Mails mails) {
      return forwardTo(mails);
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Direct.class,
        InList.class,
        Chain.class,
        LazyParameter.class,
        WithProvider.class,
        LazyField.class,
        Proxied.class,
        Scoped.class
      })
  void injectedBeanCausesNoWarning(Class<?> primary) {
    assertThat(warnings(withMails.withUserConfiguration(primary))).isEmpty();
  }

  @Test
  void singleBeanAndDisabledEventsCauseNoWarning() {
    assertThat(warnings(withMails.withBean(RefundHandler.class, () -> request -> "re"))).isEmpty();
    assertThat(
            warnings(
                withMails
                    .withUserConfiguration(Unrelated.class)
                    .withPropertyValues("ordering-engine.events=false")))
        .isEmpty();
  }

  static final class TwoProviders {
    @Bean
    @Primary
    RefundHandler cardRefunds() {
      return request -> "card";
    }

    @Bean
    RefundHandler walletRefunds() {
      return request -> "wallet";
    }

    @Bean
    @Primary
    PaymentCloser cardCloser() {
      return request -> CloseResult.cancelled();
    }

    @Bean
    PaymentCloser walletCloser() {
      return request -> CloseResult.cancelled();
    }
  }

  @Test
  void refundHandlersAndClosersAreCheckedToo() {
    assertThat(warnings(application.withUserConfiguration(TwoProviders.class)))
        .satisfiesExactly(
            refunds -> assertThat(refunds).contains("'walletRefunds' gets no refunds"),
            closer -> assertThat(closer).contains("'walletCloser' gets no open payments"));
  }
}
