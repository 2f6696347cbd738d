package io.orderingengine.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Buys and returns random carts with random coupons through the public API, and compares the engine
 * with independent books after every call. A failure prints its seed and its calls.
 */
class CouponBooksTest {
  private static final long FROM = Long.getLong("coupons.from", 0);
  private static final int DEFAULT_SEEDS = 60;
  private static final int SEEDS = Integer.getInteger("coupons.seeds", DEFAULT_SEEDS);
  private static final int PURCHASES = 8;

  private final Set<String> seen = new TreeSet<>();

  @Test
  void engineMatchesTheBooks() {
    for (long seed = FROM; seed < FROM + SEEDS; seed++) {
      run(seed);
    }
    if (SEEDS >= DEFAULT_SEEDS) {
      for (String call :
          List.of(
              "checkout", "place", "replacing", "applyCoupon", "claimCoupon", "payWithCoupon")) {
        assertThat(seen)
            .contains(call, call + " COUPON_NOT_APPLICABLE", call + " BELOW_MINIMUM_ORDER");
      }
      assertThat(seen)
          .contains("issue COUPON_NOT_OPEN", "place COUPON_NOT_OPEN", "claimCoupon COUPON_NOT_OPEN")
          .contains("removeCoupon", "refundItems", "exchange", "cancel", "cancel unpaid");
    }
  }

  private void run(long seed) {
    try (var shop = new Shop(seed, seen)) {
      try {
        for (int i = 0; i < PURCHASES; i++) {
          new Purchase(shop).run();
        }
        assertThat(shop.engine.audit().drifts()).as("the audit").isEmpty();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError(
            "-Dcoupons.from=%s -Dcoupons.seeds=1: %s, after\n%s"
                .formatted(seed, failure.getMessage(), String.join("\n", shop.log)),
            failure);
      }
    }
  }
}
