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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that async calls complete with any executor that the application provides, and that a
 * callback can call the engine and block. Some test cases are slow, because their executor never
 * runs a task and the engine must time out.
 */
@Tag("everything")
@Execution(ExecutionMode.CONCURRENT)
class ApplicationExecutorsTest {
  private static final int CALLS = 40;
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(4);

  /** Blocks the executors until the test ends. */
  private final Semaphore blocked = new Semaphore(0);

  private final List<ExecutorService> pools = new ArrayList<>();

  @AfterEach
  void endPools() {
    blocked.release(10 * CALLS);
    pools.forEach(ExecutorService::shutdownNow);
  }

  private enum ExecutorKind {
    HAS_ONE_THREAD {
      @Override
      Executor executor(List<ExecutorService> pools, Semaphore blocked) {
        pools.add(Executors.newSingleThreadExecutor());
        return pools.get(0);
      }
    },
    RUNS_IN_PLACE {
      @Override
      Executor executor(List<ExecutorService> pools, Semaphore blocked) {
        return Runnable::run;
      }
    },
    BLOCKS {
      @Override
      Executor executor(List<ExecutorService> pools, Semaphore blocked) {
        return task -> blocked.acquireUninterruptibly();
      }
    },
    NEVER_RUNS_A_TASK {
      @Override
      Executor executor(List<ExecutorService> pools, Semaphore blocked) {
        return task -> {};
      }
    },
    FULL_AND_REFUSES {
      @Override
      Executor executor(List<ExecutorService> pools, Semaphore blocked) {
        return full(pools, blocked, new ThreadPoolExecutor.AbortPolicy());
      }
    },
    FULL_AND_DROPS {
      @Override
      Executor executor(List<ExecutorService> pools, Semaphore blocked) {
        return full(pools, blocked, new ThreadPoolExecutor.DiscardOldestPolicy());
      }
    },
    FULL_AND_RUNS_IN_PLACE {
      @Override
      Executor executor(List<ExecutorService> pools, Semaphore blocked) {
        return full(pools, blocked, new ThreadPoolExecutor.CallerRunsPolicy());
      }
    };

    abstract Executor executor(List<ExecutorService> pools, Semaphore blocked);

    private static Executor full(
        List<ExecutorService> pools, Semaphore blocked, RejectedExecutionHandler policy) {
      var pool =
          new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(1), policy);
      pools.add(pool);
      pool.execute(blocked::acquireUninterruptibly);
      return pool;
    }
  }

  static Stream<Arguments> executors() {
    return Stream.of(ExecutorKind.values())
        .flatMap(
            kind ->
                Stream.of(Grouping.none(), Grouping.of(2, 1_000))
                    .map(grouping -> Arguments.of(kind, grouping)));
  }

  @ParameterizedTest
  @MethodSource("executors")
  void asyncCallsCompleteWithAnyExecutor(ExecutorKind kind, Grouping grouping) throws Exception {
    Executor executor = kind.executor(pools, blocked);
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .grouping(grouping)
            .commandTimeout(COMMAND_TIMEOUT)
            .executor(executor)
            .build()) {
      UserId ada =
          engine
              .users()
              .register(NewUser.named("Ada").openingBalance(Money.of(1_000)))
              .orElseThrow()
              .id();
      NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(1), 3 * CALLS);
      ProductOptionId red = engine.catalog().add(mug).orElseThrow().options().get(0).id();
      Checkout cart = Checkout.by(ada).item(red, 1);
      List<CompletableFuture<Outcome<Order>>> results = new ArrayList<>();
      for (int i = 0; i < CALLS; i++) {
        results.add(engine.orders().checkoutAsync(cart).toCompletableFuture());
        assertThat(engine.orders().checkout(cart).isAccepted()).as("synchronous checkout").isTrue();
      }
      CompletableFuture<Outcome<Order>> again =
          engine
              .orders()
              .checkoutAsync(cart)
              .thenApply(first -> engine.orders().checkoutAsync(cart).toCompletableFuture().join())
              .toCompletableFuture();
      for (CompletableFuture<Outcome<Order>> each : results) {
        assertThat(each.get(2, TimeUnit.MINUTES).isAccepted()).isTrue();
      }
      assertThat(again.get(2, TimeUnit.MINUTES).isAccepted()).isTrue();
      assertThat(engine.catalog().findOption(red).orElseThrow().stock())
          .as("units left")
          .isEqualTo(CALLS - 2);
    }
  }
}
