package io.orderingengine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A shop in virtual time with a backlog for one background loop. Its store takes up to 40 ms per
 * request, and its handlers take up to 700 ms and ignore interrupts, like a call on a socket.
 */
final class BacklogShop {
  /** A quarter of these are reserved for retries. */
  private static final int HANDLER_THREADS = 8;

  enum Loop {
    EVENTS(MaintenanceTask.EVENTS),
    REFUNDS(MaintenanceTask.REFUNDS),
    CLOSING(MaintenanceTask.EXPIRY),
    EXPIRY(MaintenanceTask.EXPIRY),
    BEST_SELLERS(MaintenanceTask.BEST_SELLER_COMPACTION),
    KEYS(MaintenanceTask.KEY_PURGE);

    final MaintenanceTask task;

    Loop(MaintenanceTask task) {
      this.task = task;
    }
  }

  /** A point at which a round can fail. */
  enum Step {
    CLOCK,
    READ,
    BEFORE_COMMIT,
    AFTER_COMMIT,
    HANDLER,
    THREAD_START
  }

  Consumer<Step> onStep = step -> {};
  Consumer<Changes> beforeCommit = changes -> {};
  final List<OrderId> orders = new ArrayList<>();
  final FakeProvider provider = new FakeProvider();

  private final DeterministicScheduler scheduler;
  private final Loop loop;
  private final Clock clock;
  private final OrderingStore store = InMemoryStore.create();
  private final List<Server> servers = new ArrayList<>();
  private final Map<Long, Queue<Long>> undelivered = new HashMap<>();
  private final Set<String> closedPayments = new HashSet<>();
  private final Set<String> violations = new TreeSet<>();

  BacklogShop(DeterministicScheduler scheduler, Loop loop, int size) {
    this.scheduler = scheduler;
    this.loop = loop;
    clock = scheduler.clock(Instant.parse("2026-03-01T10:00:00Z"));
    var earlier =
        ShopFixtures.over(builder(store, Clock.offset(clock, Duration.ofDays(-2))).build());
    Checkout cart =
        Checkout.by(earlier.user("Ada", 0).id()).item(earlier.product("Mug", 10, size).id(), 1);
    for (int i = 0; i < size; i++) {
      orders.add(earlier.engine().orders().place(cart, "cart-" + i).orElseThrow().id());
      addWork(earlier, orders.get(i));
    }
    rows(Table.EVENTS)
        .forEach(
            event ->
                undelivered
                    .computeIfAbsent(event.subjectId(), none -> new ArrayDeque<>())
                    .add(event.id()));
    provider.beforeRequest = request -> callOut();
    assertThat(isDone()).isFalse();
  }

  private OrderingEngineBuilder builder(OrderingStore rows, Clock time) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(rows)
        .clock(time)
        .events(loop == Loop.EVENTS)
        .bestSellers(true);
  }

  private void addWork(ShopFixtures shop, OrderId order) {
    Payments payments = shop.engine().payments();
    if (loop == Loop.CLOSING) {
      payments.open(order, "pi_" + order).orElseThrow();
    } else if (loop != Loop.EXPIRY) {
      payments
          .record(order, provider.add(PaymentEvent.received("pi_" + order, Money.of(10))))
          .orElseThrow();
    }
    if (loop == Loop.REFUNDS || loop == Loop.EVENTS) {
      shop.engine().orders().cancel(order).orElseThrow();
    }
  }

  private <R extends Row> List<R> rows(Table<R> table) {
    return store.queries().chunk(table, 0, 100_000);
  }

  boolean isDone() {
    return switch (loop) {
      case EVENTS -> rows(Table.EVENTS).isEmpty();
      case REFUNDS -> rows(Table.REPAYMENTS).stream().allMatch(refund -> refund.doneAt() != null);
      case CLOSING, EXPIRY ->
          rows(Table.ORDERS).stream().allMatch(order -> order.status() == OrderStatus.CANCELLED);
      case BEST_SELLERS -> rows(Table.SALES).size() == 1;
      case KEYS -> store.queries().keys(Instant.EPOCH, clock.instant(), 1).isEmpty();
    };
  }

  /** Waits for the end of the backlog, and checks that each item was handled as promised. */
  void assertDrains() {
    assertThat(DeterministicScheduler.poll(this::isDone, Duration.ofMinutes(45).toNanos()))
        .as("the backlog has drained")
        .isTrue();
    OrderingEngine engine = builder(store, clock).build();
    assertThat(violations).isEmpty();
    assertThat(engine.audit().isClean()).isTrue();
    switch (loop) {
      case EVENTS -> assertThat(undelivered.values()).allMatch(Queue::isEmpty);
      case REFUNDS -> assertThat(orders).allMatch(order -> provider.refunds(order).size() == 1);
      case CLOSING -> assertThat(closedPayments).hasSameSizeAs(orders);
      case BEST_SELLERS ->
          assertThat(engine.catalog().bestSellers(Duration.ofDays(9), 1).get(0).units())
              .isEqualTo(orders.size());
      case EXPIRY, KEYS -> {}
    }
  }

  private void callOut() {
    onStep.accept(Step.HANDLER);
    RushShop.pause(DeterministicScheduler.random().nextDouble(0.7));
  }

  /** Starts a process whose clock is up to five seconds ahead, and waits until its loop runs. */
  Server start() {
    var server = new Server();
    servers.add(server);
    scheduler.start(new Thread(server::boot), server.process);
    assertThat(DeterministicScheduler.poll(() -> server.isUp, Duration.ofMinutes(1).toNanos()))
        .isTrue();
    return server;
  }

  void killAll() {
    servers.forEach(server -> server.process.kill());
  }

  final class Server {
    final DeterministicScheduler.ServerProcess process = new DeterministicScheduler.ServerProcess();
    OrderingEngine engine;
    private final List<Long> runningSubjects = new ArrayList<>();
    private boolean isUp;

    private void boot() {
      long ahead = DeterministicScheduler.random().nextLong(5_000);
      InstantSource time =
          () -> {
            step(Step.CLOCK);
            return clock.instant().plusMillis(ahead);
          };
      engine = builder(new SlowStore(), time.withZone(ZoneOffset.UTC)).build();
      MaintenanceSettings.of(engine.maintenance())
          .eventDelivery(Delivery.to(this::handle).threads(HANDLER_THREADS))
          .refundHandler(provider)
          .paymentCloser(this::close)
          .forgetKeysAfter(Duration.ofDays(1));
      engine.maintenance().start(loop.task);
      scheduler.beforeThreadStart = () -> step(Step.THREAD_START);
      isUp = true;
    }

    private void step(Step step) {
      if (isUp) {
        onStep.accept(step);
      }
    }

    private CloseResult close(CloseRequest request) {
      callOut();
      closedPayments.add(request.paymentId());
      return CloseResult.cancelled();
    }

    private void handle(OrderingEvent event) {
      Long subject = event.subjectId();
      Queue<Long> expected = undelivered.get(subject);
      if (!expected.isEmpty() && expected.element() < event.id()) {
        violations.add("an event has passed an earlier event of its order");
      }
      if (servers.stream()
          .anyMatch(each -> !each.process.isKilled() && each.runningSubjects.contains(subject))) {
        violations.add("two events of one order run at once");
      }
      if (runningSubjects.size() >= HANDLER_THREADS) {
        violations.add("the handler has more calls than threads");
      }
      runningSubjects.add(subject);
      try {
        callOut();
        expected.remove(event.id());
      } finally {
        runningSubjects.remove(subject);
      }
    }

    private final class SlowStore extends ForwardingStore {
      SlowStore() {
        super(store);
      }

      private void request(Step step) {
        RushShop.pause(DeterministicScheduler.random().nextDouble(0.04));
        step(step);
      }

      @Override
      public Rows read(RowKeys keys) {
        request(Step.READ);
        return super.read(keys);
      }

      @Override
      public StoreQueries queries() {
        request(Step.READ);
        return super.queries();
      }

      /** Slow, so that handlers move on while a round collects their results. */
      @Override
      public long reserveIds(int count) {
        RushShop.pause(DeterministicScheduler.random().nextDouble(0.5));
        request(Step.READ);
        return super.reserveIds(count);
      }

      @Override
      public void commit(Changes changes) {
        request(Step.BEFORE_COMMIT);
        beforeCommit.accept(changes);
        super.commit(changes);
        step(Step.AFTER_COMMIT);
      }
    }
  }
}
