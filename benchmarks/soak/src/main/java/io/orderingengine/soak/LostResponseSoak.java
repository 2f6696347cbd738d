package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.soak.CommitFaultProxy.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Drops commit responses, and cuts, freezes and half-closes connections. Checks that every call
 * returns in time, and that its result matches the stored rows.
 */
final class LostResponseSoak {
  private static final int ENGINES = 6;
  private static final int CALLERS = 8;

  private static final Duration ROUND_TRIP_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The maximum duration of a call. A command has four phases: queueing, reading, committing and
   * querying the outcome. Each phase can overrun its timeout by one round trip.
   */
  private static final Duration MAX_CALL_DURATION =
      COMMAND_TIMEOUT
          .plus(OUTCOME_TIMEOUT)
          .plus(ROUND_TRIP_TIMEOUT.multipliedBy(4))
          .plus(Duration.ofSeconds(1));

  private static final Pattern PORT = Pattern.compile("(?<=//127\\.0\\.0\\.1:)\\d+");

  private static final List<Fault> FAULTS = List.of(Fault.values());

  private final Random random = new Random(1);
  private final int responsesToDrop;
  private final AtomicInteger left;
  private final AtomicInteger others = new AtomicInteger();
  private final AtomicInteger unknown = new AtomicInteger();
  private final AtomicLong longest = new AtomicLong();
  private final AtomicInteger unexpected = new AtomicInteger();

  private LostResponseSoak(int responsesToDrop) {
    this.responsesToDrop = responsesToDrop;
    left = new AtomicInteger(responsesToDrop);
  }

  /** Runs until {@code responsesToDrop} commit responses have been dropped. */
  static SoakResult run(ScriptedDatabaseServer server, int responsesToDrop) throws Exception {
    return new LostResponseSoak(responsesToDrop).run(server);
  }

  private SoakResult run(ScriptedDatabaseServer server) throws Exception {
    Matcher port = PORT.matcher(server.url());
    if (!port.find()) {
      throw new IllegalArgumentException(server.url());
    }
    try (HikariDataSource direct = SoakFixture.pool(server.url());
        var proxy = new CommitFaultProxy(Integer.parseInt(port.group()), this::fault)) {
      SoakFixture shop = SoakFixture.open(direct);
      String url = port.replaceFirst("" + proxy.port());
      // Few connections survive the five executions after which pgjdbc prepares by default.
      boolean prepares = url.startsWith("jdbc:postgresql:");
      String eager = prepares ? url + "&prepareThreshold=1" : url;
      runConcurrently(ENGINES, i -> sell(i % 2 == 0 ? eager : url, shop, "e" + i));
      SoakResult found = shop.compare(JdbiStore.of(direct).build());
      Duration waited = Duration.ofNanos(longest.get());
      return new SoakResult(
          found.passed()
              && shop.acknowledgedCount() > 0
              && left.get() <= 0
              && (!prepares || proxy.preparedFaults() > 0)
              && unexpected.get() == 0
              && waited.compareTo(MAX_CALL_DURATION) <= 0,
          "%,d responses lost, %,d connections cut, frozen or half-closed, %,d faults in prepared commits: %s; %d outcomes unknown, %d unexpected errors; the longest call took %.1f s of %.1f"
              .formatted(
                  responsesToDrop - left.get(),
                  others.get(),
                  proxy.preparedFaults(),
                  found.summary(),
                  unknown.get(),
                  unexpected.get(),
                  waited.toMillis() / 1e3,
                  MAX_CALL_DURATION.toMillis() / 1e3));
    }
  }

  private synchronized Fault fault() {
    Fault fault = FAULTS.get(random.nextInt(FAULTS.size()));
    if (left.get() <= 0) {
      return Fault.NONE;
    }
    if (fault == Fault.SWALLOWED) {
      left.decrementAndGet();
    } else if (fault != Fault.NONE) {
      others.incrementAndGet();
    }
    return fault;
  }

  private void sell(String url, SoakFixture shop, String name) {
    try (HikariDataSource pool = SoakFixture.pool(url);
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(
                    JdbiStore.of(pool)
                        .answerTimeout(ROUND_TRIP_TIMEOUT)
                        .outcomeTimeout(OUTCOME_TIMEOUT)
                        .build())
                .commandTimeout(COMMAND_TIMEOUT)
                .build()) {
      runConcurrently(CALLERS, i -> buy(engine, shop, name + "-" + i + "-"));
    }
  }

  /** Runs {@code call} concurrently on the given number of threads, and waits for all threads. */
  private static void runConcurrently(int calls, IntConsumer call) {
    ExecutorService threads = Executors.newFixedThreadPool(calls);
    try {
      IntStream.range(0, calls)
          .mapToObj(i -> CompletableFuture.runAsync(() -> call.accept(i), threads))
          .toList()
          .forEach(CompletableFuture::join);
    } finally {
      threads.shutdownNow();
    }
  }

  private void buy(OrderingEngine engine, SoakFixture shop, String keyPrefix) {
    Checkout cart = Checkout.by(shop.customer()).item(shop.mug(), 1);
    for (int i = 0; left.get() > 0; i++) {
      String key = keyPrefix + i;
      long begin = System.nanoTime();
      try {
        shop.acknowledge(key, engine.orders().checkout(cart, key).orElseThrow().id().value());
      } catch (OutcomeUnknownException e) {
        unknown.incrementAndGet();
      } catch (StoreException e) {
        shop.deny(key);
      } catch (RuntimeException e) {
        if (unexpected.getAndIncrement() == 0) {
          e.printStackTrace();
        }
      }
      longest.accumulateAndGet(System.nanoTime() - begin, Math::max);
    }
  }
}
