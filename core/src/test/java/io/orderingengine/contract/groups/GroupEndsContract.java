package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.groups.GroupInterceptingStore.Step;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Row;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code close()} and the commands that never run: commands that time out in the queue,
 * commands on a closed engine, and reentrant commands.
 */
abstract class GroupEndsContract extends AbstractGroupContract {
  private static final Duration SHORT = Duration.ofSeconds(1);

  private static void assertClosed(Throwable failure) {
    assertThat(failure).isInstanceOf(IllegalStateException.class).hasMessageContaining("closed");
  }

  @Test
  void onlyRunningGroupCommitCompletesWhenEngineIsClosed() {
    harness =
        open(ONE_COMMIT_THREAD, builder -> builder.executor(task -> new Thread(task).start()));
    List<UserId> users = users(4);
    ProductOptionId red = option(0, 5);
    CommitThreadGate commit = harness.blockAt(Step.COMMIT);
    CompletionStage<Outcome<Order>> running =
        harness.engine().orders().checkoutAsync(cart(users.get(0), red, 1));
    commit.awaitBlocked(1);
    BackgroundCall<Outcome<?>> queued = harness.queue(topUp(users.get(1)));
    CompletionStage<Outcome<Order>> queuedAsync =
        harness.engine().orders().checkoutAsync(cart(users.get(2), red, 1));
    BackgroundCall<?> closing = harness.start(this::closeEngine);
    assertClosed(queued.failure());
    assertClosed(failure(queuedAsync));
    assertClosed(harness.start(topUp(users.get(3))).failure());
    assertClosed(failure(harness.engine().orders().checkoutAsync(cart(users.get(3), red, 1))));
    assertThat(anyCompletesQuickly(Stream.of(closing.future(), running.toCompletableFuture())))
        .as("whether the close, or the running command, ends before the commit")
        .isFalse();
    commit.releaseAll();
    assertThat(get(running).isAccepted()).isTrue();
    assertThat(closing.failure()).isNull();
    assertThat(users.stream().map(this::balance)).containsOnly(0L);
    assertThat(stock(red)).as("units left by the one that ran").isEqualTo(4);
  }

  private Void closeEngine() {
    harness.engine().close();
    return null;
  }

  /** {@code close()} must return even if the store hangs. */
  @Test
  void closingWaitsNoLongerThanCommandTimeout() {
    harness = open(ONE_COMMIT_THREAD, builder -> builder.commandTimeout(SHORT));
    CommitThreadGate read = harness.blockAt(Step.READ);
    harness.start(topUp(user(0)));
    read.awaitBlocked(1);
    long start = System.nanoTime();
    assertThat(harness.start(this::closeEngine).failure()).isNull();
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SHORT);
  }

  /** An interrupted thread must block in {@code close()} rather than busy-wait. */
  @Test
  void closingDoesNotBusyWaitWhenThreadIsInterrupted() {
    harness = open(ONE_COMMIT_THREAD, builder -> builder.commandTimeout(SHORT));
    CommitThreadGate read = harness.blockAt(Step.READ);
    harness.start(topUp(user(0)));
    read.awaitBlocked(1);
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    BackgroundCall<Long> closing =
        harness.start(
            () -> {
              long before = threads.getCurrentThreadCpuTime();
              Thread.currentThread().interrupt();
              closeEngine();
              return threads.getCurrentThreadCpuTime() - before;
            });
    assertThat(Duration.ofNanos(closing.result())).as("CPU time").isLessThan(SHORT.dividedBy(2));
    assertThat(closing.isInterrupted()).as("the flag on return").isTrue();
  }

  @Test
  void commandNeverRunsAfterTimingOutInQueue() {
    harness = open(ONE_COMMIT_THREAD, builder -> builder.commandTimeout(SHORT));
    UserId ada = user(10);
    ProductOptionId red = option(1, 5);
    CommitThreadGate gate = harness.blockCommitThread();
    CompletionStage<Outcome<Order>> async =
        harness.engine().orders().checkoutAsync(cart(ada, red, 1));
    BackgroundCall<Outcome<?>> late = harness.queue(topUp(ada));
    List<Row> before = rows();
    assertThat(late.failure())
        .as("the queued call, while the commit thread is blocked")
        .isInstanceOf(StoreTimeoutException.class);
    gate.releaseAll();
    assertThat(failure(async)).isInstanceOf(StoreTimeoutException.class);
    assertThat(harness.store().observedGroups()).as("groups of timed-out commands").isEmpty();
    assertThat(rows()).isEqualTo(before);
    assertCommitThreadWorks();
  }

  @Test
  @Tag("everything")
  void timedOutCommandsDoNotBlockLaterCommands() {
    Duration timeout = Duration.ofSeconds(3);
    harness = open(ONE_COMMIT_THREAD, builder -> builder.commandTimeout(timeout));
    UserId ada = user(10);
    ProductOptionId red = option(1, 5);
    CommitThreadGate gate = harness.blockCommitThread();
    CompletionStage<Outcome<Order>> late =
        harness.engine().orders().checkoutAsync(cart(ada, red, 1));
    assertThat(harness.queue(topUp(ada)).failure()).isInstanceOf(StoreTimeoutException.class);
    CompletionStage<Outcome<Order>> inTime =
        harness.engine().orders().checkoutAsync(cart(ada, red, 2));
    gate.releaseAll();
    assertThat(failure(late)).isInstanceOf(StoreTimeoutException.class);
    assertThat(get(inTime).isAccepted()).isTrue();
    assertThat(stock(red)).isEqualTo(3);
  }

  // Reentrant calls

  /**
   * Submits one blocking and one asynchronous command, and collects the exceptions that they fail
   * with.
   */
  private static void callReentrantly(
      OrderingEngine engine, UserId user, Queue<Throwable> refusals) {
    try {
      engine.balances().topUp(user, Money.of(1)).orElseThrow();
    } catch (IllegalStateException refused) {
      refusals.add(refused);
    }
    Checkout cart = Checkout.by(user).item(ProductOptionId.of(Long.MAX_VALUE), 1);
    engine
        .orders()
        .checkoutAsync(cart)
        .exceptionally(
            refused -> {
              refusals.add(refused);
              return null;
            });
  }

  /**
   * A reentrant command would deadlock, because it would wait for the commit thread that it is
   * running on.
   */
  @Test
  void commandThrowsWhenCalledFromInsideTheStore() {
    Queue<Throwable> refusals = new ConcurrentLinkedQueue<>();
    UserId ada = user(0);
    harness.store().at(Step.COMMIT, any -> callReentrantly(harness.engine(), ada, refusals));
    assertThat(topUp(ada).get().isAccepted()).isTrue();
    assertThat(refusals)
        .hasSize(2)
        .allSatisfy(
            refused ->
                assertThat(refused)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("inside"));
    assertThat(balance(ada)).isEqualTo(1);
  }
}
