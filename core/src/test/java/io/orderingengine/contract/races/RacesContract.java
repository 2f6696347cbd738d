package io.orderingengine.contract.races;

import io.orderingengine.contract.SuitePart;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the invariants that must hold after concurrent callers have raced, whichever caller wins.
 */
@Tag("storage")
abstract class RacesContract extends SuitePart {

  private void race(Consumer<RaceScenarios> race) {
    try (var races = new RaceScenarios(newFixture())) {
      race.accept(races);
    }
  }

  @Test
  void concurrentCheckoutsDoNotOversell() {
    race(RaceScenarios::oversellOneSku);
  }

  @Test
  void concurrentCheckoutsSpendCouponOnce() {
    race(RaceScenarios::spendSameCoupon);
  }

  @Test
  void concurrentCheckoutsRespectPurchaseLimit() {
    race(races -> races.exceedPurchaseLimit(1_000));
  }

  @Test
  void couponIsUnusableForAllHoldersAfterConcurrentStop() {
    race(RaceScenarios::stoppedCoupon);
  }

  @Test
  @Tag("everything")
  void ordersNeverRevertToOlderProductName() {
    race(RaceScenarios::renamedProduct);
  }

  @Test
  void concurrentCheckoutsDoNotOverdrawBalance() {
    race(RaceScenarios::overdrawBalance);
  }

  @Test
  void concurrentCallersReceiveExactlyTheAvailableCoupons() {
    race(races -> races.firstComeFirstServed(people()));
  }

  @Test
  void concurrentCheckoutsWithSameKeyCreateOneOrder() {
    race(races -> races.sameKey(100));
  }

  @Test
  void concurrentRetriesGetSameOrderEvenIfOnlyOneUnitIsInStock() {
    race(races -> races.sameKey(1));
  }

  @Test
  void returnedBalanceAndStockIncludeTheCallersIncrement() {
    race(RaceScenarios::returnedCounters);
  }

  @Test
  void orderIsCancelledOnceWhenCancellationsRaceWithPayments() {
    race(RaceScenarios::cancelAgainstPay);
  }

  @Test
  void concurrentExpiryTasksExpireEachOrderOnce() {
    race(RaceScenarios::concurrentExpiry);
  }

  @Test
  void cartsWithShuffledLinesDoNotDeadlock() {
    race(RaceScenarios::shuffledCarts);
  }

  @Test
  void readersNeverSeePartialCommits() {
    race(RaceScenarios::readersAmongWriters);
  }
}
