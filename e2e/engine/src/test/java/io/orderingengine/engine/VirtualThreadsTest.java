package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Grouping;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;

/** Checks that virtual threads do not pin their carrier threads while they wait in the engine. */
@EnabledForJreRange(min = JRE.JAVA_21)
class VirtualThreadsTest {
  private static final int CALLERS = 200;
  private static final String PINNED = "jdk.VirtualThreadPinned";

  /**
   * Creates the executor by reflection, because the sources target a Java release without virtual
   * threads.
   */
  private static ExecutorService virtualThreads() throws ReflectiveOperationException {
    return (ExecutorService)
        Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
  }

  private static List<RecordedEvent> pinnedDuring(Path file, Runnable work) throws Exception {
    try (var recording = new Recording()) {
      recording.enable(PINNED).withThreshold(Duration.ZERO).withStackTrace();
      recording.start();
      work.run();
      recording.stop();
      recording.dump(file);
    }
    return RecordingFile.readAllEvents(file).stream()
        .filter(event -> event.getEventType().getName().equals(PINNED))
        .toList();
  }

  @Test
  void concurrentCheckoutsDoNotPinCarrierThreads(@TempDir Path folder) throws Exception {
    var store = new GroupCommitStore(InMemoryStore.create(), Grouping.of(1, 1_000));
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000));
      UserId ada = engine.users().register(rich).orElseThrow().id();
      NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(1), CALLERS / 2);
      ProductOptionId red = engine.catalog().add(mug).orElseThrow().options().get(0).id();
      // Warm up first, because class loading pins threads. JFR must record during the warm-up,
      // because the engine loads some classes only while JFR is recording.
      Checkout tooMany = Checkout.by(ada).item(red, CALLERS);
      pinnedDuring(
          folder.resolve("warm-up.jfr"),
          () -> assertThat(checkOut(engine, tooMany)).noneMatch(Outcome::isAccepted));
      int before = store.commits();
      List<Outcome<Order>> outcomes = new ArrayList<>();
      List<RecordedEvent> pinned =
          pinnedDuring(
              folder.resolve("pinned.jfr"),
              () -> outcomes.addAll(checkOut(engine, Checkout.by(ada).item(red, 1))));
      assertThat(outcomes.stream().filter(Outcome::isAccepted)).hasSize(CALLERS / 2);
      assertThat(outcomes).hasSize(CALLERS);
      assertThat(store.commits() - before).as("commits").isLessThanOrEqualTo(CALLERS);
      if (Runtime.version().feature() >= 25) {
        assertThat(pinned).as("virtual threads that pinned their carrier").isEmpty();
      }
    }
  }

  private static List<Outcome<Order>> checkOut(OrderingEngine engine, Checkout cart) {
    List<Outcome<Order>> outcomes = new ArrayList<>();
    try {
      ExecutorService threads = virtualThreads();
      List<Future<Outcome<Order>>> calls = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        calls.add(threads.submit(() -> engine.orders().checkout(cart)));
      }
      for (Future<Outcome<Order>> call : calls) {
        outcomes.add(call.get(2, TimeUnit.MINUTES));
      }
      threads.shutdown();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
    return outcomes;
  }

  /**
   * Java 21 to 23 pin a virtual thread inside {@code synchronized}, and Java 25 does so with {@code
   * -XX:LockingMode=1}. In this test, the waiting callers pin the only carrier thread.
   */
  @Test
  void checkoutsCompleteWhenSoleCarrierThreadIsPinned() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:LockingMode=1",
                "-Djdk.virtualThreadScheduler.parallelism=1",
                "-Djdk.virtualThreadScheduler.maxPoolSize=1",
                "-cp",
                System.getProperty("java.class.path"),
                PinnedMain.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("whether all are answered").isTrue();
      assertThat(process.inputReader().lines()).contains(PinnedMain.DONE);
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * Runs checkouts on a platform thread and on virtual threads. Each virtual thread holds a monitor
   * while it waits.
   */
  static final class PinnedMain {
    static final String DONE = "all are answered";

    private PinnedMain() {}

    public static void main(String[] arguments) throws Exception {
      try (OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(InMemoryStore.create())
              .grouping(Grouping.of(2, 1_000))
              .build()) {
        NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000));
        UserId ada = engine.users().register(rich).orElseThrow().id();
        NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(1), 1_000);
        ProductOptionId red = engine.catalog().add(mug).orElseThrow().options().get(0).id();
        Checkout cart = Checkout.by(ada).item(red, 1);
        ExecutorService threads = virtualThreads();
        List<Future<Outcome<Order>>> calls = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
          Object monitor = new Object();
          calls.add(
              threads.submit(
                  () -> {
                    synchronized (monitor) {
                      return engine.orders().checkout(cart);
                    }
                  }));
          engine.orders().checkout(cart).orElseThrow();
        }
        for (Future<Outcome<Order>> call : calls) {
          call.get().orElseThrow();
        }
        System.out.println(DONE);
      }
    }
  }

  /** Verifies that the pinning check works, using a thread that parks in a class initializer. */
  @Test
  void pinnedThreadIsDetectedByJfr(@TempDir Path folder) throws Exception {
    List<RecordedEvent> pinned =
        pinnedDuring(
            folder.resolve("pinned.jfr"),
            () -> {
              try {
                ExecutorService threads = virtualThreads();
                threads.submit(VirtualThreadsTest::parkInAClassInitializer).get();
                threads.shutdown();
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            });
    assertThat(pinned).isNotEmpty();
  }

  private static int parkInAClassInitializer() {
    return ParkingInitializer.DONE;
  }

  /**
   * Parks in its class initializer, which pins a virtual thread because a native frame is on the
   * stack.
   */
  private static final class ParkingInitializer {
    static final int DONE = park();

    private static int park() {
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
      return 1;
    }
  }
}
