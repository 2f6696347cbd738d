package io.orderingengine.contract;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests the invariants that must hold after concurrent callers have raced, whichever caller wins.
 */
public abstract class RacesContract {
  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  /**
   * Returns the number of users who race for 100 coupons. Override with a smaller number if
   * registering users is slow.
   */
  protected int people() {
    return 10_000;
  }

  private void race(Consumer<Races> race) {
    try (var races = new Races(newFixture())) {
      race.accept(races);
    }
  }

  @Test
  void concurrentCheckoutsDoNotOversell() {
    race(Races::oneSku);
  }

  @Test
  void concurrentCheckoutsSpendCouponOnce() {
    race(Races::oneCoupon);
  }

  @Test
  void concurrentCheckoutsRespectPurchaseLimit() {
    race(races -> races.oneCustomer(1_000));
  }

  @Test
  void couponStoppedDuringUseIsUnusableForAllHolders() {
    race(Races::stoppedCoupon);
  }

  @Test
  void ordersNeverRevertToOlderProductName() {
    race(Races::renamedProduct);
  }

  @Test
  void concurrentCheckoutsDoNotOverdrawBalance() {
    race(Races::oneBalance);
  }

  @Test
  void concurrentRequestsIssueExactlyTheCouponQuantity() {
    race(races -> races.firstComeFirstServed(people()));
  }

  @Test
  void concurrentCheckoutsWithSameKeyCreateOneOrder() {
    race(races -> races.equalKeys(100));
  }

  @Test
  void concurrentRetriesForLastUnitAllReturnSameOrder() {
    race(races -> races.equalKeys(1));
  }

  @Test
  void returnedCounterIncludesCallersOwnIncrement() {
    race(Races::shownCounters);
  }

  @Test
  void cancellationsRacingWithPaymentsCancelOrderOnce() {
    race(Races::cancelAgainstPay);
  }

  @Test
  void concurrentExpiryTasksExpireEachOrderOnce() {
    race(Races::twoExpirers);
  }

  @Test
  void cartsWithShuffledLinesDoNotDeadlock() {
    race(Races::shuffledCarts);
  }

  @Test
  void readersNeverSeePartialCommits() {
    race(Races::readersAmongWriters);
  }
}
