package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.Grouping;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests that a request or a thread that is stuck does not stop the other readers. */
@Tag("everything")
class StuckCallersTest {
  private static final int READERS = 128;
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** No timeout of the store ends a wait during a test. */
  private static final Duration NEVER = Duration.ofHours(1);

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL})
  void hangingRequestStopsAtMostOneReader(DatabaseKind kind) {
    var hang = new AtomicReference<CountDownLatch>();
    try (TestDatabase database = kind.take();
        var pool =
            Storefront.pool(
                JdbcProxy.statements(
                    database.unpooled(),
                    (sql, proceed) -> {
                      CountDownLatch resume =
                          sql.contains(database.prefix()) ? hang.getAndSet(null) : null;
                      if (resume != null) {
                        resume.await();
                      }
                      return proceed.call();
                    }));
        var shop = new Storefront(database.store(pool).answerTimeout(NEVER).build())) {
      for (String name : List.of("product", "details")) {
        var resume = new CountDownLatch(1);
        var count = new AtomicInteger();
        var stop = new AtomicBoolean();
        List<FutureTask<Object>> readers =
            Storefront.start(
                READERS,
                () -> {
                  Object result = shop.reads.get(name).get();
                  count.incrementAndGet();
                  while (!stop.get()) {
                    result = shop.reads.get(name).get();
                  }
                  return result;
                });
        try {
          Waits.await("all are reading").until(() -> count.get() == READERS);
          hang.set(resume);
          Waits.await("a request hangs").until(() -> hang.get() == null);
          stop.set(true);

          Waits.await("the others get their " + name)
              .atMost(LIMIT)
              .until(() -> readers.stream().filter(FutureTask::isDone).count() >= READERS - 1);
        } finally {
          stop.set(true);
          resume.countDown();
        }
        Object expected = shop.reads.get(name).get();
        readers.forEach(each -> assertThat(each).succeedsWithin(LIMIT).isEqualTo(expected));
      }
    }
  }

  /** On a worker of a fork-join pool, a future's own waits run the worker's other async tasks. */
  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void waitingReaderRunsNoOtherTask(DatabaseKind kind) throws Exception {
    assertMainEnds(kind, CommonPoolMain.class, System.getProperty("java.home"));
  }

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  @EnabledIfSystemProperty(named = "jdk21.home", matches = ".+")
  void pinnedVirtualThreadsGetTheirAnswers(DatabaseKind kind) throws Exception {
    assertMainEnds(kind, PinnedMain.class, System.getProperty("jdk21.home"));
  }

  private static void assertMainEnds(DatabaseKind kind, Class<?> main, String jdk)
      throws Exception {
    String prefix = kind.newPrefix();
    Schema.in(kind.dataSource()).tablePrefix(prefix).migrate();
    Path log = Path.of("target", main.getSimpleName() + ".log");
    ProcessBuilder builder = ChildJvm.of(main, kind.url(), prefix);
    builder.command().set(0, Path.of(jdk, "bin", "java").toString());
    builder.command().add(1, "-Djava.util.concurrent.ForkJoinPool.common.parallelism=3");
    builder.command().add(1, "-Djdk.virtualThreadScheduler.parallelism=2");
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).as(Files.readString(log)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  private static Storefront open(String[] arguments) {
    DataSource pool = Storefront.pool(DatabaseKind.at(arguments[0]));
    return new Storefront(
        JdbiStore.of(pool).tablePrefix(arguments[1]).answerTimeout(NEVER).build());
  }

  static final class CommonPoolMain {
    private static final Set<Thread> READING = ConcurrentHashMap.newKeySet();

    private CommonPoolMain() {}

    public static void main(String[] arguments) {
      Storefront shop = open(arguments);
      shop.reads.forEach(
          (name, read) ->
              assertThat(
                      CompletableFuture.completedFuture(read)
                          .thenComposeAsync(CommonPoolMain::fanOut))
                  .as(name)
                  .succeedsWithin(LIMIT));
    }

    private static CompletableFuture<Void> fanOut(Supplier<Object> read) {
      Runnable task =
          () -> {
            assertThat(READING.add(Thread.currentThread())).as("the thread's only read").isTrue();
            assertThat(read.get()).isNotNull();
            READING.remove(Thread.currentThread());
          };
      return CompletableFuture.allOf(
          Stream.generate(() -> CompletableFuture.runAsync(task))
              .limit(20)
              .toArray(CompletableFuture<?>[]::new));
    }
  }

  /** Half of the callers pin their carriers, so the other half cannot run while those wait. */
  static final class PinnedMain {
    private PinnedMain() {}

    public static void main(String[] arguments) throws Exception {
      assertThat(Runtime.version().feature()).as("a JDK that pins").isBetween(21, 23);
      var threads =
          (ExecutorService)
              Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
      Storefront shop = open(arguments);
      Orders orders = shop.engine.orders();
      OrderId unpaid = orders.place(shop.cart).orElseThrow().id();
      shop.reads.put("a command's lookup", () -> orders.ship(unpaid));
      shop.reads.put("a list", () -> shop.engine.catalog().page(PageRequest.newestFirst(5)));
      for (int callers : new int[] {8, 64}) {
        shop.reads.forEach(
            (name, read) ->
                IntStream.range(0, callers)
                    .mapToObj(
                        i -> threads.submit(() -> repeat(read, 256 / callers, i >= callers / 2)))
                    .toList()
                    .forEach(call -> assertThat(call).as(name).succeedsWithin(LIMIT)));
      }
    }

    @SuppressWarnings("UnnecessaryAsync") // this map's computeIfAbsent pins the thread
    private static void repeat(Supplier<Object> read, int times, boolean isCached) {
      Map<Integer, Object> cache = new ConcurrentHashMap<>();
      for (int i = 0; i < times; i++) {
        assertThat(isCached ? cache.computeIfAbsent(i, key -> read.get()) : read.get()).isNotNull();
      }
    }
  }

  @OnEachDatabase(DatabaseKind.H2)
  void timeoutBehindAnExhaustedPoolNamesThePool(DatabaseKind kind) {
    var connections = new Semaphore(Integer.MAX_VALUE);
    try (TestDatabase database = kind.take()) {
      DataSource gated =
          JdbcProxy.of(
              DataSource.class,
              database.dataSource(),
              (method, proceed) -> {
                connections.acquire(method.equals("getConnection") ? 1 : 0);
                return proceed.call();
              });
      try (OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(database.store(gated).reserveConnections(false).build())
              .grouping(Grouping.of(1, 100))
              .commandTimeout(Duration.ofSeconds(3))
              .build()) {
        Callable<?> topUp = () -> engine.balances().topUp(UserId.of(1), Money.of(1));
        int permits = connections.drainPermits();
        Future<?> running = Storefront.start(1, topUp).get(0);
        Waits.await("the commit thread waits").until(connections::hasQueuedThreads);

        assertThatThrownBy(topUp::call).hasMessageEndingWith("a connection from the pool");
        connections.release(permits);
        assertThat(running).succeedsWithin(LIMIT);
      }
    }
  }
}
