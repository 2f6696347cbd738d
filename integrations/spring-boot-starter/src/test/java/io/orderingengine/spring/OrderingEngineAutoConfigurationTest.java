package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tests the starter's beans and properties. The projects in {@code e2e/applications} test complete
 * applications on each supported Spring Boot version.
 */
final class OrderingEngineAutoConfigurationTest {
  private final JdbcDataSource database = new JdbcDataSource();
  private final ApplicationContextRunner withoutDatabase =
      new ApplicationContextRunner()
          .withClassLoader(new FilteredClassLoader("org.springframework.boot.health"))
          .withConfiguration(
              AutoConfigurations.of(
                  OrderingEngineAutoConfiguration.class, OrderingHealthAutoConfiguration.class));
  private final ApplicationContextRunner application =
      withoutDatabase.withBean(DataSource.class, () -> database);

  OrderingEngineAutoConfigurationTest() {
    database.setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  }

  private static OrderId placed(OrderingEngine engine) {
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(100));
    NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(10), 5);
    ProductOptionId red = engine.catalog().add(mug).orElseThrow().option("red").id();
    Checkout cart = Checkout.by(engine.users().register(ada).orElseThrow().id()).item(red, 1);
    return engine.orders().place(cart).orElseThrow().id();
  }

  private static void awaitStatus(OrderingEngine engine, OrderId order, OrderStatus expected) {
    Waits.await("the order is " + expected)
        .until(() -> engine.orders().find(order).orElseThrow().status() == expected);
  }

  @Test
  void unpaidOrdersExpireWhenAnyInstanceHasJobsEnabled() {
    application
        .withPropertyValues(
            "ordering-engine.unpaid-orders-expire-after=1ms", "ordering-engine.jobs=false")
        .run(
            seller -> {
              OrderId order = placed(seller.getBean(OrderingEngine.class));
              application.run(
                  jobRunner ->
                      awaitStatus(
                          jobRunner.getBean(OrderingEngine.class), order, OrderStatus.CANCELLED));
            });
  }

  @Test
  void schemaPropertyControlsTableCreationAndValidation() {
    application
        .withPropertyValues("ordering-engine.schema=none")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .isInstanceOf(SchemaException.class)
                    .hasMessageContaining("there are no tables"));
    application
        .withPropertyValues("ordering-engine.schema=validate")
        .run(
            context ->
                assertThat(context).getFailure().rootCause().isInstanceOf(SchemaException.class));
    application
        .withPropertyValues("ordering-engine.schema=create", "ordering-engine.table-prefix=shop_")
        .run(context -> assertThat(context).hasNotFailed());
    Schema.in(database).tablePrefix("shop_").validate();
  }

  @Test
  void customStoreBeanNeedsNoDataSource() {
    withoutDatabase
        .withBean(OrderingStore.class, InMemoryStore::create)
        .run(context -> placed(context.getBean(OrderingEngine.class)));
  }

  @Test
  void engineIsClosedWithApplicationContext() {
    OrderingEngine[] engine = new OrderingEngine[1];
    application.run(context -> engine[0] = context.getBean(OrderingEngine.class));
    assertThatThrownBy(() -> placed(engine[0]))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("the engine is closed");
  }

  /** An event handler that calls the engine: it cancels every placed order. */
  private record CancellingHandler(OrderingEngine engine) implements OrderingEventHandler {
    @Override
    public void handle(OrderingEvent event) {
      if (event.type() == EventType.ORDER_PLACED) {
        engine.orders().cancel(event.orderId()).orElseThrow();
      }
    }
  }

  @Test
  void eventHandlerBeanMayCallEngine() {
    application
        .withBean(CancellingHandler.class)
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              awaitStatus(engine, placed(engine), OrderStatus.CANCELLED);
            });
  }

  @Test
  void failingRefundDoesNotBlockOtherRefunds() {
    application
        .withPropertyValues("ordering-engine.jobs=false")
        .run(
            seller -> {
              OrderingEngine engine = seller.getBean(OrderingEngine.class);
              for (String card : List.of("lost card", "card")) {
                OrderId order = placed(engine);
                engine
                    .payments()
                    .record(order, PaymentEvent.received(card, Money.of(10)))
                    .orElseThrow();
                engine.orders().cancel(order).orElseThrow();
              }
              BlockingQueue<String> sent = new LinkedBlockingQueue<>();
              RefundHandler working =
                  request -> {
                    sent.add(request.paymentId());
                    return "re_" + request.key();
                  };
              RefundHandler failing =
                  request -> {
                    if (request.paymentId().equals("lost card")) {
                      throw new RefundRefusedException("no such card");
                    }
                    return working.refund(request);
                  };
              application
                  .withBean(RefundHandler.class, () -> failing)
                  .run(jobRunner -> assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("card"));
              PageRequest all = PageRequest.oldestFirst(9);
              long failed = engine.payments().pendingRefunds(all).items().get(0).id();
              engine.payments().retryRefund(failed).orElseThrow();
              application
                  .withBean(RefundHandler.class, () -> working)
                  .run(
                      jobRunner ->
                          assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("lost card"));
              assertThat(engine.payments().pendingRefunds(all).items()).isEmpty();
            });
  }

  /** A store whose queries block until the test releases a latch. */
  private static final class UnresponsiveStore extends ForwardingStore {
    private final CountDownLatch end;

    volatile boolean hangs;

    UnresponsiveStore(CountDownLatch end) {
      super(InMemoryStore.create());
      this.end = end;
    }

    @Override
    public StoreQueries queries() {
      try {
        if (hangs) {
          end.await();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return super.queries();
    }
  }

  @Test
  @Tag("everything")
  void unresponsiveDatabaseDoesNotBlockHealthOrMetrics() {
    var end = new CountDownLatch(1);
    withoutDatabase
        .withPropertyValues("ordering-engine.events=true", "ordering-engine.jobs=false")
        .withBean(OrderingStore.class, () -> new UnresponsiveStore(end))
        .run(
            context -> {
              context.getBean(UnresponsiveStore.class).hangs = true;
              long begin = System.nanoTime();
              Health health = context.getBean(HealthIndicator.class).health();
              assertThat(health.getStatus().getCode()).isEqualTo("DOWN");
              assertThat(context.getBean(EventBacklog.class).count()).isNaN();
              assertThat(context.getBean(EventBacklog.class).ageMillis()).isNaN();
              assertThat(Duration.ofNanos(System.nanoTime() - begin))
                  .as("the time that monitoring took")
                  .isLessThan(Duration.ofMinutes(1));
              end.countDown();
            });
  }

  @Test
  void healthIndicatorCanBeEnabledOrDisabledByProperties() {
    application
        .withPropertyValues("management.health.defaults.enabled=false")
        .run(context -> assertThat(context).doesNotHaveBean(HealthIndicator.class));
    application
        .withPropertyValues(
            "management.health.defaults.enabled=false",
            "management.health.ordering-engine.enabled=true")
        .run(context -> assertThat(context).hasSingleBean(HealthIndicator.class));
  }

  @Test
  void undeliveredEventsAreReportedAsStuckAfterTenMinutes() {
    var clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
    application
        .withPropertyValues("ordering-engine.events=true")
        .withBean(Clock.class, () -> clock)
        .run(
            context -> {
              HealthIndicator indicator = context.getBean(HealthIndicator.class);
              placed(context.getBean(OrderingEngine.class));
              assertThat(indicator.health().getStatus().getCode()).isEqualTo("UP");
              clock.advance(Duration.ofMinutes(11));
              Health later = indicator.health();
              assertThat(later.getStatus().getCode()).isEqualTo("EVENTS_STUCK");
              assertThat(later.getDetails())
                  .containsEntry("eventsWaiting", 4)
                  .containsEntry("oldestWaitsForSeconds", 660L);
            });
  }

  @Test
  void changeOfMetadataHasAnEventByDefault() {
    application
        .withPropertyValues("ordering-engine.events=true")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              engine
                  .orders()
                  .changeMetadata(placed(engine), Map.of("address", "21 Mill Road"))
                  .orElseThrow();
              List<EventType> types = new CopyOnWriteArrayList<>();
              MaintenanceSettings.of(engine.maintenance())
                  .eventDelivery(Delivery.to(event -> types.add(event.type())));
              engine.maintenance().runOnce(MaintenanceTask.EVENTS).orElseThrow();
              assertThat(types).containsOnlyOnce(EventType.ORDER_METADATA_CHANGED);
            });
  }
}
