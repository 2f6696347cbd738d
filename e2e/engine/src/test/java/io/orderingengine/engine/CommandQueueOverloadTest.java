package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests two overloads of the command queue: a queue so long that recursion would overflow the
 * stack, and a full queue.
 */
class CommandQueueOverloadTest {
  private static final int MAX_WAITING = 100_000;
  private static final int TIMEOUT_SECONDS = 120;
  private static final UserId UNKNOWN_USER = UserId.of(Long.MAX_VALUE);
  private static final Checkout CART = Checkout.by(UNKNOWN_USER).item(ProductOptionId.of(1), 1);

  /**
   * A clock that blocks until it is released, so that the first command occupies the commit thread.
   */
  private static final class BlockingClock extends Clock {
    private final CountDownLatch called = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    @Override
    public Instant instant() {
      called.countDown();
      await(released);
      return Instant.EPOCH;
    }

    static void await(CountDownLatch latch) {
      try {
        assertThat(latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public ZoneId getZone() {
      return ZoneId.of("UTC");
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  private final BlockingClock clock = new BlockingClock();

  private OrderingEngine engine(Grouping grouping, Executor executor) {
    OrderingStore store = InMemoryStore.create();
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store)
        .clock(clock)
        .grouping(grouping)
        .executor(executor)
        .commandTimeout(Duration.ofSeconds(TIMEOUT_SECONDS))
        .build();
  }

  /**
   * Submits a command that blocks the commit thread until the test releases the clock. The command
   * is then rejected.
   */
  private CompletableFuture<Outcome<?>> blockCommitThread(OrderingEngine engine) {
    var held = new CompletableFuture<Outcome<?>>();
    new Thread(() -> held.complete(engine.balances().topUp(UNKNOWN_USER, Money.of(1)))).start();
    BlockingClock.await(clock.called);
    return held;
  }

  private static List<CompletableFuture<Outcome<Order>>> flood(OrderingEngine engine, int calls) {
    List<CompletableFuture<Outcome<Order>>> stages = new ArrayList<>(calls);
    for (int i = 0; i < calls; i++) {
      stages.add(engine.orders().checkoutAsync(CART).toCompletableFuture());
    }
    return stages;
  }

  private static void assertAllRejected(List<CompletableFuture<Outcome<Order>>> stages)
      throws Exception {
    Outcome<Order> rejected = Outcome.rejected(new UserNotFound(UNKNOWN_USER));
    Set<Outcome<Order>> outcomes = new HashSet<>();
    for (CompletableFuture<Outcome<Order>> stage : stages) {
      outcomes.add(stage.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }
    assertThat(outcomes).containsExactly(rejected);
  }

  /** Each command is committed separately, and the executor runs tasks on the submitting thread. */
  @Test
  void longQueueDoesNotOverflowStack() throws Exception {
    OrderingEngine engine = engine(Grouping.of(1, 1), Runnable::run);
    CompletableFuture<Outcome<?>> first = blockCommitThread(engine);
    List<CompletableFuture<Outcome<Order>>> stages = flood(engine, 20_000);
    clock.released.countDown();
    assertThat(first.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).isAccepted()).isFalse();
    assertAllRejected(stages);
    engine.close();
  }

  @Test
  @Tag("everything")
  void fullQueueRejectsOnlyCommandsOfItsClass() throws Exception {
    OrderingEngine engine = engine(Grouping.of(1, 1_000), ForkJoinPool.commonPool());
    CompletableFuture<Outcome<?>> first = blockCommitThread(engine);
    List<CompletableFuture<Outcome<Order>>> stages = flood(engine, MAX_WAITING);
    assertThat(engine.orders().checkoutAsync(CART))
        .failsWithin(Duration.ofSeconds(TIMEOUT_SECONDS))
        .withThrowableThat()
        .withCauseInstanceOf(StoreUnavailableException.class);
    assertThatThrownBy(() -> engine.orders().checkout(CART))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("already waiting");
    var other = new FutureTask<>(() -> engine.balances().topUp(UNKNOWN_USER, Money.of(1)));
    var caller = new Thread(other);
    caller.start();
    Waits.await("the other command is queued")
        .until(() -> other.isDone() || caller.getState() == Thread.State.TIMED_WAITING);
    assertThat(stages.stream().anyMatch(CompletableFuture::isDone))
        .as("whether one of those before is answered")
        .isFalse();
    clock.released.countDown();
    assertThat(first.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).isAccepted()).isFalse();
    assertAllRejected(stages);
    assertThat(other.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).isAccepted()).isFalse();
    engine.close();
  }
}
