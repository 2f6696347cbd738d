package io.orderingengine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.FailingTask;
import io.orderingengine.Maintenance;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.simulation.BacklogShop.Loop;
import io.orderingengine.simulation.BacklogShop.Server;
import io.orderingengine.simulation.BacklogShop.Step;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests each background loop with a backlog, slow handlers, restarts and planted failures. {@code
 * -Dbacklog.from} sets the first seed, and {@code -Dbacklog.seeds} the number of seeds.
 */
@Tag("everything")
@ExtendWith(InVirtualTime.class)
class BackgroundLoopsTest {
  private static final long FROM = Long.getLong("backlog.from", 1);
  private static final long SEEDS = Long.getLong("backlog.seeds", 1);
  private static final Logger ENGINE = Logger.getLogger("io.orderingengine");

  @BeforeAll
  static void hideWarnings() {
    ENGINE.setLevel(Level.OFF);
  }

  @AfterAll
  static void showWarnings() {
    ENGINE.setLevel(null);
  }

  private static void simulate(Loop loop, long seed, int orders, Consumer<BacklogShop> scenario) {
    var scheduler = new DeterministicScheduler(seed);
    scheduler.run(
        () -> {
          var shop = new BacklogShop(scheduler, loop, orders);
          try {
            scenario.accept(shop);
          } catch (AssertionError failure) {
            throw new AssertionError(loop + " with -Dbacklog.from=" + seed, failure);
          } finally {
            shop.killAll();
          }
        });
  }

  private static void forEachLoopAndSeed(BiConsumer<Loop, Long> check) {
    for (long seed : LongStream.range(FROM, FROM + SEEDS).toArray()) {
      Assertions.assertAll(Stream.of(Loop.values()).map(loop -> () -> check.accept(loop, seed)));
    }
  }

  @Test
  void everyRestartDeliversTheWaitingEvents() {
    for (long seed = FROM; seed < FROM + 20 * SEEDS; seed++) {
      simulate(
          Loop.EVENTS,
          seed,
          30,
          shop -> {
            Server first = shop.start();
            RushShop.pause(2);
            first.process.kill();
            shop.start();
            shop.assertDrains();
          });
    }
  }

  @Test
  void twoProcessesDrainThousandsThroughCrashes() {
    forEachLoopAndSeed(
        (loop, seed) -> simulate(loop, seed, 2_100, BackgroundLoopsTest::crashInTurns));
  }

  private static void crashInTurns(BacklogShop shop) {
    Queue<Server> running = new ArrayDeque<>(List.of(shop.start(), shop.start()));
    for (double longest = 0.1; longest < 200; longest *= 2) {
      RushShop.pause(DeterministicScheduler.random().nextDouble(longest));
      running.remove().process.kill();
      running.add(shop.start());
    }
    shop.assertDrains();
  }

  @Test
  void workCompletesAfterAnyStepHasFailedOnce() {
    forEachLoopAndSeed(
        (loop, seed) -> {
          assertThat(
                  failEachStep(
                      loop,
                      seed,
                      step -> {
                        throw new OutOfMemoryError("planted");
                      }))
              .isGreaterThan(2);
          assertThat(failEachStep(loop, seed, BackgroundLoopsTest::throwAsAStore)).isGreaterThan(2);
        });
  }

  private static void throwAsAStore(Step step) {
    throw step == Step.AFTER_COMMIT
        ? new OutcomeUnknownException("planted", null)
        : new StoreException("planted");
  }

  /** Runs a small backlog once for each of its steps, and returns the number of steps. */
  private static int failEachStep(Loop loop, long seed, Consumer<Step> fault) {
    for (int failing = 0; ; failing++) {
      var stepsLeft = new AtomicInteger(failing);
      simulate(
          loop,
          seed,
          loop == Loop.EVENTS ? 7 : 2,
          shop -> {
            shop.onStep =
                step -> {
                  if (!shop.isDone() && stepsLeft.getAndDecrement() == 0) {
                    fault.accept(step);
                  }
                };
            shop.start();
            shop.assertDrains();
          });
      if (stepsLeft.get() >= 0) {
        return failing;
      }
    }
  }

  @Test
  void handlersOfAFailedRoundStillCountTowardsTheThreads() {
    simulate(
        Loop.EVENTS,
        FROM,
        600,
        shop -> {
          shop.onStep = step -> RushShop.pause(step == Step.HANDLER ? 5 : 0);
          shop.beforeCommit =
              changes -> {
                if (!changes.inserts(Table.EVENT_DELAYS).isEmpty()) {
                  throw new StoreException("planted");
                }
              };
          shop.start();
          RushShop.pause(20);
          shop.onStep = step -> {};
          shop.beforeCommit = changes -> {};
          shop.assertDrains();
        });
  }

  @Test
  void lockedOrderDelaysNoOtherRefund() {
    simulate(
        Loop.REFUNDS,
        FROM,
        5,
        shop -> {
          long oldest = shop.orders.get(0).value();
          shop.beforeCommit =
              changes -> {
                if (changes.updates(Table.REPAYMENTS).stream()
                    .anyMatch(update -> update.before().orderId() == oldest)) {
                  throw new StoreTimeoutException("locked");
                }
              };
          shop.start();
          RushShop.pause(300);
          assertThat(shop.provider.refunds()).hasSize(4);
          shop.beforeCommit = changes -> {};
          shop.assertDrains();
        });
  }

  /** Events can still be claimed, so most of their rounds find nothing, and throw nothing. */
  @Test
  void loopThatKeepsFailingIsListedUntilItRecovers() {
    forEachLoopAndSeed(
        (loop, seed) ->
            simulate(
                loop,
                seed,
                3,
                shop -> {
                  shop.beforeCommit =
                      changes -> {
                        if (changes.updates(Table.EVENT_BUCKETS).stream()
                            .allMatch(
                                update -> update.after().leasedUntil().equals(Instant.EPOCH))) {
                          throw new StoreException("planted");
                        }
                      };
                  Maintenance maintenance = shop.start().engine.maintenance();
                  RushShop.pause(loop == Loop.EVENTS ? 100 : 1_300);
                  assertThat(maintenance.failingTasks())
                      .map(FailingTask::task)
                      .containsExactly(loop.task);
                  assertThat(maintenance.failingTasks().get(0).lastFailure())
                      .hasMessageEndingWith("planted");

                  shop.beforeCommit = changes -> {};
                  shop.assertDrains();
                  RushShop.pause(15);
                  assertThat(maintenance.failingTasks()).isEmpty();
                }));
  }
}
