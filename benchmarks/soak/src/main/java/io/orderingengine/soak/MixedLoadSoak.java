package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.RunningMaintenance;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.HdrHistogram.Recorder;

/**
 * Runs customers, double clicks in joined transactions, price changes, event delivery, audits and
 * maintenance tasks concurrently, and checks that resource usage does not grow.
 */
final class MixedLoadSoak {
  private static final int CUSTOMERS = 16;
  private static final int DOUBLE_CLICKERS = 2;
  private static final int PRODUCTS = 200;
  private static final int SAMPLES = 40;
  private static final Duration UNPAID_FOR = Duration.ofSeconds(5);
  private static final Duration KEYS_KEPT = Duration.ofSeconds(10);
  private static final long MAINTENANCE_INTERVAL = Duration.ofSeconds(1).toNanos();
  private static final long AUDIT_INTERVAL = Duration.ofSeconds(20).toNanos();
  private static final long CLICK_INTERVAL = Duration.ofMillis(250).toNanos();
  private static final long MAX_THINK_TIME = Duration.ofMillis(40).toNanos();

  private final OrderingEngine engine;
  private final HikariDataSource pool;
  private final ExecutorService secondClicks = Executors.newFixedThreadPool(DOUBLE_CLICKERS);
  private final ResourceUsageMonitor footprint;
  private final Recorder visits = new Recorder(3);
  private final AtomicLong visited = new AtomicLong();
  private final AtomicLong doubleClicks = new AtomicLong();
  private final AtomicLong delivered = new AtomicLong();
  private final AtomicInteger audits = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private volatile boolean isOpen = true;

  private MixedLoadSoak(OrderingEngine engine, HikariDataSource pool) {
    this.engine = engine;
    this.pool = pool;
    footprint = new ResourceUsageMonitor(pool);
  }

  static SoakResult run(ScriptedDatabaseServer server, int minutes) throws Exception {
    try (HikariDataSource pool = SoakFixture.pool(server.url())) {
      SoakFixture.open(pool);
      try (OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(JdbiStore.of(pool).joining(DoubleClickingCustomer.TRANSACTIONS).build())
              .unpaidOrdersExpireAfter(UNPAID_FOR)
              .forgetKeysAfter(KEYS_KEPT)
              .events(true)
              .bestSellers(true)
              .build()) {
        return new MixedLoadSoak(engine, pool).run(Duration.ofMinutes(minutes));
      }
    }
  }

  @SuppressWarnings("try") // the relay variable is only needed for closing
  private SoakResult run(Duration time) throws Exception {
    List<ProductOptionId> options = new ArrayList<>();
    for (int i = 0; i < PRODUCTS; i++) {
      NewProduct product = NewProduct.named("Mug " + i, Money.of(1 + i), 1_000_000_000);
      options.add(engine.catalog().add(product).orElseThrow().options().get(0).id());
    }
    List<Thread> threads = new ArrayList<>();
    MaintenanceSettings.of(engine.maintenance())
        .eventDelivery(Delivery.to(event -> delivered.incrementAndGet()));
    try (RunningMaintenance relay = engine.maintenance().start(MaintenanceTask.EVENTS)) {
      for (int i = 0; i < CUSTOMERS; i++) {
        var customer = new SimulatedCustomer(engine, options, i);
        var thinkTimes = new Random(i);
        threads.add(repeat(() -> visit(customer), () -> thinkTimes.nextLong(MAX_THINK_TIME)));
      }
      threads.addAll(startDoubleClicks(options));
      threads.add(repeat(this::runMaintenance, () -> MAINTENANCE_INTERVAL));
      threads.add(repeat(this::audit, () -> AUDIT_INTERVAL));
      try {
        for (int i = 0; i < SAMPLES; i++) {
          LockSupport.parkNanos(time.toNanos() / SAMPLES);
          footprint.sample(visits.getIntervalHistogram().getValueAtPercentile(99));
        }
      } finally {
        isOpen = false;
      }
      for (Thread thread : threads) {
        thread.join();
      }
    } finally {
      secondClicks.shutdown();
    }
    SoakResult growth = footprint.growth();
    return new SoakResult(
        growth.passed() && failures.get() == 0,
        "%d minutes, %,d visits, %,d double clicks, %,d events delivered, %d audits, %d errors: %s"
            .formatted(
                time.toMinutes(),
                visited.get(),
                doubleClicks.get(),
                delivered.get(),
                audits.get(),
                failures.get(),
                growth.summary()));
  }

  /**
   * Starts double clicks on an option whose price keeps changing, so that some guards fail. A
   * customer buys the same option outside of transactions.
   */
  private List<Thread> startDoubleClicks(List<ProductOptionId> others) {
    NewProduct teapot = NewProduct.named("Teapot", Money.of(1), 1_000_000_000);
    ProductOptionId option = engine.catalog().add(teapot).orElseThrow().onlyOption().id();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < DOUBLE_CLICKERS; i++) {
      var customer = new DoubleClickingCustomer(engine, pool, secondClicks, option, i);
      threads.add(repeat(() -> doubleClick(customer), () -> CLICK_INTERVAL));
    }
    var plain =
        new SimulatedCustomer(engine, List.of(option, others.get(0), others.get(1)), CUSTOMERS);
    threads.add(repeat(() -> visit(plain), () -> MAX_THINK_TIME));
    var prices = new Random(0);
    Supplier<?> changePrice =
        () ->
            engine.catalog().changePrice(option, Money.of(1L + prices.nextInt(100))).orElseThrow();
    threads.add(
        repeat(
            () -> DoubleClickingCustomer.inTransaction(pool, changePrice), () -> CLICK_INTERVAL));
    return threads;
  }

  private void doubleClick(DoubleClickingCustomer customer) {
    customer.visit();
    doubleClicks.incrementAndGet();
  }

  /** Starts a thread that repeats {@code work}, with pauses, until the run ends. */
  private Thread repeat(Runnable work, LongSupplier pause) {
    var thread =
        new Thread(
            () -> {
              while (isOpen) {
                try {
                  work.run();
                } catch (RuntimeException e) {
                  if (failures.getAndIncrement() == 0) {
                    e.printStackTrace();
                  }
                }
                LockSupport.parkNanos(pause.getAsLong());
              }
            });
    thread.start();
    return thread;
  }

  private void visit(SimulatedCustomer customer) {
    long begin = System.nanoTime();
    customer.visit();
    visits.recordValue((System.nanoTime() - begin) / 1_000);
    visited.incrementAndGet();
  }

  private void runMaintenance() {
    engine
        .maintenance()
        .runOnce(
            MaintenanceTask.EXPIRY,
            MaintenanceTask.KEY_PURGE,
            MaintenanceTask.BEST_SELLER_COMPACTION)
        .orElseThrow();
    var unused = engine.catalog().bestSellers(Duration.ofDays(3), 5);
  }

  private void audit() {
    AuditReport report = engine.audit();
    if (!report.isClean()) {
      throw new IllegalStateException(report.drifts().toString());
    }
    audits.incrementAndGet();
  }
}
