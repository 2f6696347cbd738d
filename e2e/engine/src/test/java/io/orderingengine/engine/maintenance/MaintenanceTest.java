package io.orderingengine.engine.maintenance;

import static io.orderingengine.MaintenanceTask.BEST_SELLER_COMPACTION;
import static io.orderingengine.MaintenanceTask.EVENTS;
import static io.orderingengine.MaintenanceTask.EXPIRY;
import static io.orderingengine.MaintenanceTask.KEY_PURGE;
import static io.orderingengine.MaintenanceTask.REFUNDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.Maintenance;
import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceReport.Failure;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.RunningMaintenance;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the engine's maintenance, both as a single run and in the background. */
@Timeout(30)
final class MaintenanceTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final RefundHandler PROVIDER = request -> "re_" + request.key();

  private final TestShop shop = TestShop.open();
  private final OrderingEngine engine = shop.engine();
  private final Maintenance maintenance = engine.maintenance();
  private final MaintenanceSettings settings = MaintenanceSettings.of(maintenance);
  private final ProductOption mug = shop.product("Mug", 1_000, 100_000);
  private final Checkout cart = Checkout.by(shop.user("Ada", 1_000_000).id()).item(mug.id(), 1);

  @AfterEach
  void close() {
    shop.close();
  }

  private OrderId placed() {
    return engine.orders().place(cart).orElseThrow().id();
  }

  private void createPendingRefund() {
    OrderId order = placed();
    PaymentEvent received = PaymentEvent.received("pi_" + order, Money.of(1_000));
    engine.payments().record(order, received).orElseThrow();
    engine.orders().cancel(order).orElseThrow();
  }

  private List<PendingRefund> pending() {
    return engine.payments().pendingRefunds(PageRequest.oldestFirst(10)).items();
  }

  @Test
  void allTasksAreExecutedInOneRun() {
    settings.refundHandler(PROVIDER).forgetKeysAfter(DAY).eventDelivery(Delivery.to(event -> {}));
    createPendingRefund();
    engine.orders().place(cart, "cart-1").orElseThrow();
    long waiting = engine.events().waiting().count();
    shop.clock().advance(DAY.multipliedBy(2));

    MaintenanceReport report = shop.runMaintenance();

    assertThat(List.of(report.expiredOrders(), report.sentRefunds(), report.purgedKeys()))
        .containsExactly(1, 1, 1);
    assertThat((long) report.deliveredEvents()).isGreaterThan(waiting);
    assertThat(engine.events().waiting().count()).isZero();
    assertThat(shop.stock(mug)).isEqualTo(100_000);
    assertThat(shop.runMaintenance())
        .isEqualTo(new MaintenanceReport(0, 0, 0, 0, 0, false, List.of()));
  }

  @Test
  void idempotencyKeysAreKeptByDefault() {
    OrderId first = engine.orders().checkout(cart, "cart-1").orElseThrow().id();
    shop.clock().advance(DAY.multipliedBy(1_000));
    assertThat(shop.runMaintenance().purgedKeys()).isZero();
    assertThat(engine.orders().checkout(cart, "cart-1").orElseThrow().id()).isEqualTo(first);
  }

  @Test
  void onlyRequestedTasksAreExecuted() {
    settings.refundHandler(PROVIDER);
    createPendingRefund();
    placed();
    shop.clock().advance(DAY);
    assertThat(maintenance.runOnce(EXPIRY).expiredOrders()).isOne();
    assertThat(pending()).hasSize(1);
    assertThatIllegalStateException()
        .isThrownBy(() -> maintenance.start(KEY_PURGE))
        .withMessageContaining("forgetKeysAfter");
  }

  @Test
  void remainingWorkIsReportedWhenRunReachesLimit() {
    for (int i = 0; i < 10_001; i++) {
      placed();
    }
    shop.clock().advance(DAY);
    MaintenanceReport first = maintenance.runOnce(EXPIRY);
    MaintenanceReport second = maintenance.runOnce(EXPIRY);
    assertThat(List.of(first.expiredOrders(), second.expiredOrders())).containsExactly(10_000, 1);
    assertThat(List.of(first.hasMore(), second.hasMore())).containsExactly(true, false);
  }

  @Test
  void otherRefundsAreSentWhenHandlerThrowsError() {
    var missing = new NoClassDefFoundError("com/example/Gateway");
    var calls = new AtomicInteger();
    settings.refundHandler(
        request -> {
          if (calls.getAndIncrement() == 0) {
            throw missing;
          }
          return PROVIDER.refund(request);
        });
    createPendingRefund();
    createPendingRefund();

    MaintenanceReport report = maintenance.runOnce();

    assertThat(report.sentRefunds()).isOne();
    assertThat(report.failures()).containsExactly(new Failure(REFUNDS, missing));
    assertThat(pending())
        .extracting(PendingRefund::lastError)
        .containsExactly(missing.getMessage());
  }

  /** Throws any throwable without declaring it, as Kotlin code can. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void throwUnchecked(Throwable thrown) throws T {
    throw (T) thrown;
  }

  @Test
  void throwableFromEventHandlerIsStoredAndRethrownByTestShop() {
    var thrown = new Throwable("neither an exception nor an error");
    Delivery delivery =
        Delivery.to(event -> MaintenanceTest.<RuntimeException>throwUnchecked(thrown));
    settings.eventDelivery(delivery.timeout(Duration.ofSeconds(2)));
    assertThatIllegalStateException().isThrownBy(shop::runMaintenance).withCause(thrown);
    assertThat(engine.events().delayed(PageRequest.oldestFirst(10)).items())
        .isNotEmpty()
        .allSatisfy(delayed -> assertThat(delayed.reason()).isEqualTo(thrown.toString()));
  }

  @Test
  void failureIsReportedWhenEventHandlerTimesOut() {
    var end = new CompletableFuture<Boolean>();
    settings.eventDelivery(Delivery.to(event -> end.join()).timeout(Duration.ofMillis(1)));
    List<Failure> failures = maintenance.runOnce(EVENTS).failures();
    end.complete(true);
    assertThat(failures).map(Failure::cause).singleElement().isInstanceOf(TimeoutException.class);
  }

  @Test
  void failedTaskDoesNotStopLaterTasks() {
    settings.refundHandler(PROVIDER);
    createPendingRefund();
    var calls = new AtomicInteger();
    shop.store()
        .failAll(
            message -> {
              calls.incrementAndGet();
              shop.store().recover();
              throw new NoClassDefFoundError("org/example/Driver");
            });
    MaintenanceReport report = maintenance.runOnce();
    assertThat(calls).hasValue(1);
    assertThat(report.failures()).extracting(Failure::task).containsExactly(EXPIRY);
    assertThat(report.sentRefunds()).isOne();
  }

  @Test
  void maintenanceCompactsOldSalesRows() {
    for (int i = 0; i < 200; i++) {
      engine.orders().checkout(cart).orElseThrow();
    }
    shop.clock().advance(DAY.multipliedBy(3));
    assertThat(maintenance.runOnce(BEST_SELLER_COMPACTION).compactedRows()).isEqualTo(199);
    assertThat(engine.catalog().bestSellers(DAY.multipliedBy(4), 1))
        .extracting(BestSeller::units)
        .containsExactly(200L);
    shop.clock().advance(DAY.multipliedBy(70));
    assertThat(maintenance.runOnce(BEST_SELLER_COMPACTION).compactedRows()).isOne();
  }

  private static <T> T proxy(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @Test
  void purgeReadsIdempotencyKeysInBatches() {
    OrderingStore real = InMemoryStore.create();
    List<Integer> batches = new ArrayList<>();
    StoreQueries queries =
        proxy(
            StoreQueries.class,
            (self, method, arguments) -> {
              Object result = method.invoke(real.queries(), arguments);
              if (method.getName().equals("keys")) {
                batches.add(((List<?>) result).size());
              }
              return result;
            });
    OrderingStore store =
        proxy(
            OrderingStore.class,
            (self, method, arguments) ->
                method.getName().equals("queries") ? queries : method.invoke(real, arguments));
    SettableClock clock = shop.clock();
    try (OrderingEngine other =
        OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build()) {
      for (int i = 0; i < 10_001; i++) {
        other.users().register(NewUser.named("Ada"), "key-" + i).orElseThrow();
      }
      clock.advance(DAY.multipliedBy(2));
      other.users().register(NewUser.named("Bob"), "young").orElseThrow();
      assertThat(TestMaintenance.purgeKeys(other, DAY)).isEqualTo(10_001);
    }
    assertThat(batches).containsExactly(10_000, 1);
  }

  @Test
  void stuckRefundHandlerDoesNotDelayExpiryOrEvents() throws InterruptedException {
    var stuck = new CountDownLatch(1);
    var end = new CountDownLatch(1);
    var cancelled = new CountDownLatch(1);
    createPendingRefund();
    OrderId unpaid = placed();
    shop.clock().advance(DAY);
    settings
        .refundHandler(
            request -> {
              stuck.countDown();
              end.await();
              return PROVIDER.refund(request);
            })
        .eventDelivery(
            Delivery.to(
                event -> {
                  if (unpaid.equals(event.orderId()) && event.type() != EventType.ORDER_PLACED) {
                    cancelled.countDown();
                  }
                }));
    maintenance.start(REFUNDS);
    stuck.await();
    maintenance.start();
    assertThat(cancelled.await(20, SECONDS)).isTrue();
    end.countDown();
  }

  @Test
  void closingEngineStopsMaintenanceThatWasStartedTwice() throws InterruptedException {
    BlockingQueue<Thread> senders = new LinkedBlockingQueue<>();
    settings.refundHandler(
        request -> {
          senders.add(Thread.currentThread());
          return PROVIDER.refund(request);
        });
    createPendingRefund();
    maintenance.start();
    Thread sender = senders.take();
    maintenance.start();
    engine.close();
    assertThat(sender.isAlive()).isFalse();
    assertThatIllegalStateException().isThrownBy(maintenance::start);
    assertThatIllegalStateException().isThrownBy(maintenance::runOnce);
  }

  @Test
  void refundIsSentPromptlyAfterManualRetry() throws InterruptedException {
    BlockingQueue<String> sent = new LinkedBlockingQueue<>();
    settings.refundHandler(
        request -> {
          sent.add(request.paymentId());
          return PROVIDER.refund(request);
        });
    createPendingRefund();
    maintenance.start();
    String first = sent.take();
    createPendingRefund();
    for (PendingRefund refund : pending()) {
      // The retry is rejected if the refund is already being sent.
      var unused = engine.payments().retryRefund(refund.id());
    }
    assertThat(sent.poll(20, SECONDS)).isNotNull().isNotEqualTo(first);
  }

  @Test
  void maintenanceStopsAfterCurrentRefundAndCanRestart() throws Exception {
    var running = new CompletableFuture<RunningMaintenance>();
    BlockingQueue<Thread> senders = new LinkedBlockingQueue<>();
    settings.refundHandler(
        request -> {
          running.get().close();
          senders.add(Thread.currentThread());
          return PROVIDER.refund(request);
        });
    createPendingRefund();
    createPendingRefund();
    running.complete(maintenance.start(REFUNDS));
    senders.take().join();
    assertThat(pending()).hasSize(1);
    maintenance.start(REFUNDS);
    senders.take().join();
    assertThat(pending()).isEmpty();
  }

  @Test
  void stuckHandlerIsInterruptedWhenEngineCloses() throws InterruptedException {
    BlockingQueue<Thread> senders = new LinkedBlockingQueue<>();
    RefundHandler stuck =
        request -> {
          senders.add(Thread.currentThread());
          return new LinkedBlockingQueue<String>().take();
        };
    Thread sender;
    try (TestShop other =
        TestShop.open(it -> it.refundHandler(stuck).commandTimeout(Duration.ofMillis(200)))) {
      Checkout cup = Checkout.by(other.user("Bo", 0).id()).item(other.product("Cup", 1, 1).id(), 1);
      OrderId order = other.engine().orders().place(cup).orElseThrow().id();
      other
          .engine()
          .payments()
          .record(order, PaymentEvent.received("pi", Money.of(2)))
          .orElseThrow();
      other.engine().maintenance().start();
      sender = senders.take();
    }
    sender.join(20_000);
    assertThat(sender.isAlive()).isFalse();
  }
}
