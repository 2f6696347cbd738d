package io.orderingengine.contract.races;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.storage.GuardsContract;
import io.orderingengine.contract.storage.MutableColumn;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs race scenarios on stores with seeded bugs, and checks that each scenario fails at the
 * assertion meant to detect that bug. {@link RacesContract} runs the same scenarios without bugs.
 */
public abstract class PlantedBugsContract {
  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  private void assertDetected(
      UnaryOperator<OrderingStore> bug, Consumer<RaceScenarios> race, String assertion) {
    try (StoreFixture fixture = newFixture();
        var races = new RaceScenarios(() -> bug.apply(fixture.open()))) {
      assertThatThrownBy(() -> race.accept(races))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(assertion);
    }
  }

  @Test
  void detectsOversoldStock() {
    assertDetected(
        GuardSkippingStore::new, RaceScenarios::oversellOneSku, RaceScenarios.SOLD_MATCHES_STOCK);
  }

  @Test
  void detectsCouponSpentTwice() {
    assertDetected(
        GuardSkippingStore::new, RaceScenarios::spendSameCoupon, RaceScenarios.COUPON_ONCE);
  }

  @Test
  void detectsExceededPurchaseLimit() {
    assertDetected(
        GuardSkippingStore::new,
        races -> races.exceedPurchaseLimit(64),
        RaceScenarios.WITHIN_LIMIT);
  }

  @Test
  void detectsBalanceSpentTwice() {
    assertDetected(
        GuardSkippingStore::new, RaceScenarios::overdrawBalance, RaceScenarios.SPENT_ONCE);
  }

  @Test
  void detectsCouponsIssuedBeyondQuantity() {
    assertDetected(
        GuardSkippingStore::new,
        races -> races.firstComeFirstServed(400),
        RaceScenarios.ISSUED_TO_LIMIT);
  }

  @Test
  void detectsDuplicateOrderForSameKey() {
    assertDetected(KeyDroppingStore::new, races -> races.sameKey(100), RaceScenarios.ONE_ORDER);
  }

  @Test
  void detectsDoubleCancellation() {
    assertDetected(
        GuardSkippingStore::new, RaceScenarios::cancelAgainstPay, RaceScenarios.CANCELLED_ONCE);
  }

  @Test
  void detectsDoubleExpiry() {
    assertDetected(
        GuardSkippingStore::new, RaceScenarios::concurrentExpiry, RaceScenarios.EXPIRED_ONCE);
  }

  @Test
  void detectsDeadlock() {
    assertDetected(DeadlockingStore::new, RaceScenarios::shuffledCarts, RaceScenarios.NO_DEADLOCK);
  }

  @Test
  void detectsNonAtomicCommit() {
    assertDetected(
        NonAtomicCommitStore::new,
        RaceScenarios::readersAmongWriters,
        RaceScenarios.ATOMIC_COMMITS);
  }

  @Test
  void detectsStaleCounterInCommandResult() {
    assertDetected(
        StaleResultsStore::new,
        RaceScenarios::returnedCounters,
        RaceScenarios.INCLUDES_OWN_INCREMENT);
  }

  /**
   * Returns a store with a seeded bug: it reads the idempotency key before the other rows. To
   * trigger the bug, callers pause after reading the key. The first caller waits until a second
   * caller has read the key, and the other callers wait until the order exists.
   */
  private static OrderingStore readingKeysFirst(OrderingStore store) {
    var keyReads = new CountDownLatch(2);
    var isFirst = new AtomicBoolean(true);
    return new SplitReadStore(
        store,
        true,
        () -> {
          keyReads.countDown();
          if (isFirst.getAndSet(false)) {
            BackgroundCall.await("looks for the key", () -> keyReads.getCount() == 0);
          } else {
            BackgroundCall.await(
                "has made the order", () -> !store.queries().chunk(Table.ORDERS, 0, 1).isEmpty());
          }
        });
  }

  @Test
  void detectsStoreThatReadsIdempotencyKeyFirst() {
    assertDetected(
        PlantedBugsContract::readingKeysFirst,
        races -> races.sameKey(1),
        RaceScenarios.SAME_OUTCOME);
  }

  static Stream<MutableColumn<?>> mutableColumns() {
    return MutableColumn.all();
  }

  /** Also verifies that the optimistic checks on the table's other columns still work. */
  @ParameterizedTest
  @MethodSource("mutableColumns")
  <R extends Row> void detectsSkippedOptimisticCheckOnEachColumn(MutableColumn<R> skipped) {
    try (StoreFixture good = newFixture()) {
      GuardsContract guards =
          new GuardsContract() {
            @Override
            protected StoreFixture newFixture() {
              return () -> new GuardSkippingStore(good.open(), skipped::equals);
            }
          };
      guards.open();
      guards.addRows();
      MutableColumn.of(skipped.table()).stream()
          .filter(column -> !column.equals(skipped))
          .forEach(guards::assertGuarded);
      assertThatThrownBy(() -> guards.assertGuarded(skipped))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(skipped.toString());
      guards.engine.close();
    }
  }
}
