package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

  private void assertFound(
      UnaryOperator<OrderingStore> bug, Consumer<Races> race, String assertion) {
    try (StoreFixture fixture = newFixture();
        var races = new Races(() -> bug.apply(fixture.open()))) {
      assertThatThrownBy(() -> race.accept(races))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(assertion);
    }
  }

  @Test
  void detectsOversoldStock() {
    assertFound(GuardForgettingStore::new, Races::oneSku, Races.SOLD_IS_TAKEN);
  }

  @Test
  void detectsCouponSpentTwice() {
    assertFound(GuardForgettingStore::new, Races::oneCoupon, Races.COUPON_ONCE);
  }

  @Test
  void detectsExceededPurchaseLimit() {
    assertFound(GuardForgettingStore::new, races -> races.oneCustomer(64), Races.WITHIN_LIMIT);
  }

  @Test
  void detectsBalanceSpentTwice() {
    assertFound(GuardForgettingStore::new, Races::oneBalance, Races.SPENT_ONCE);
  }

  @Test
  void detectsCouponsIssuedBeyondQuantity() {
    assertFound(
        GuardForgettingStore::new, races -> races.firstComeFirstServed(400), Races.ISSUED_TO_LIMIT);
  }

  @Test
  void detectsDuplicateOrderForSameKey() {
    assertFound(KeyForgettingStore::new, races -> races.equalKeys(100), Races.ONE_ORDER);
  }

  @Test
  void detectsDoubleCancellation() {
    assertFound(GuardForgettingStore::new, Races::cancelAgainstPay, Races.CANCELLED_ONCE);
  }

  @Test
  void detectsDoubleExpiry() {
    assertFound(GuardForgettingStore::new, Races::twoExpirers, Races.EXPIRED_ONCE);
  }

  @Test
  void detectsDeadlock() {
    assertFound(DisorderlyStore::new, Races::shuffledCarts, Races.NO_DEADLOCK);
  }

  @Test
  void detectsNonAtomicCommit() {
    assertFound(TearingStore::new, Races::readersAmongWriters, Races.WHOLE);
  }

  @Test
  void detectsStaleCounterInCommandResult() {
    assertFound(DecidedResultsStore::new, Races::shownCounters, Races.SHOWN_AFTERWARDS);
  }

  /**
   * Returns a store that reads the idempotency key before the other rows. To force the bug, the
   * first caller pauses until a second caller has also missed the key, and all later callers pause
   * until the order exists.
   */
  private static OrderingStore readingKeysFirst(OrderingStore store) {
    var bothHaveLooked = new CountDownLatch(2);
    var isFirst = new AtomicBoolean(true);
    return new SplitReadStore(
        store,
        true,
        () -> {
          bothHaveLooked.countDown();
          if (isFirst.getAndSet(false)) {
            Calling.await("looks for the key", () -> bothHaveLooked.getCount() == 0);
          } else {
            Calling.await(
                "has made the order", () -> !store.queries().chunk(Table.ORDERS, 0, 1).isEmpty());
          }
        });
  }

  @Test
  void detectsIdempotencyKeyReadBeforeOtherRows() {
    assertFound(
        PlantedBugsContract::readingKeysFirst, races -> races.equalKeys(1), Races.EQUAL_ANSWERS);
  }

  static Stream<MutableColumn<?>> mutableColumns() {
    return MutableColumn.all();
  }

  /** Also checks that the guards of the table's other columns still work. */
  @ParameterizedTest
  @MethodSource("mutableColumns")
  <R extends Row> void detectsSkippedGuardOfEachColumn(MutableColumn<R> forgotten) {
    try (StoreFixture good = newFixture()) {
      GuardsContract guards =
          new GuardsContract() {
            @Override
            protected StoreFixture newFixture() {
              return () -> new GuardForgettingStore(good.open(), forgotten::equals);
            }
          };
      guards.open();
      guards.addRows();
      MutableColumn.of(forgotten.table()).stream()
          .filter(column -> !column.equals(forgotten))
          .forEach(guards::assertGuarded);
      assertThatThrownBy(() -> guards.assertGuarded(forgotten))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(forgotten.toString());
      guards.engine.close();
    }
  }
}
