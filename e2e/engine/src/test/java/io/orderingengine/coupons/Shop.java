package io.orderingengine.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** A shop in memory with one customer, and the randomness and the log of one run. */
final class Shop implements AutoCloseable {
  private static final long BALANCE = 4_000_000_000_000_000_000L;

  final OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build();
  final List<Product> products = new ArrayList<>();
  final List<Campaign> campaigns = new ArrayList<>();
  final List<String> log = new ArrayList<>();
  final UserId user;

  /** What the finished orders have kept of the customer's balance. */
  long kept;

  private final SplittableRandom random;
  private final Set<String> seen;
  private final long scale;

  /** Creates a shop that adds each kind of call and result to {@code seen}. */
  Shop(long seed, Set<String> seen) {
    this.seen = seen;
    random = new SplittableRandom(seed);
    scale = any(List.of(5L, 3_000L, 3_000L, 5_000_000_000_000_000L));
    user = ShopFixtures.over(engine).user("Ada", BALANCE).id();
    for (int i = 0; i < 4; i++) {
      NewProduct product = NewProduct.named("Product " + i);
      for (String size : List.of("S", "M", "L")) {
        product = product.option(size, Money.of(amount()), 1_000);
      }
      products.add(engine.catalog().add(product).orElseThrow());
    }
    for (int i = 0; i < 5; i++) {
      campaigns.add(new Campaign(this));
    }
  }

  /** Sometimes issues a coupon, or stops issuing one. */
  void market() {
    Campaign campaign = any(campaigns);
    if (oneIn(12)) {
      call("stopIssuing", campaign.id, engine.coupons().stopIssuing(campaign.id), null);
      campaign.isStopped = true;
    } else if (oneIn(3) && campaign.holding == Campaign.Holding.NONE) {
      Outcome<IssuedCoupon> outcome = engine.coupons().issue(campaign.id, user);
      if (call("issue", campaign.id, outcome, campaign.isStopped ? "COUPON_NOT_OPEN" : null)) {
        campaign.holding = Campaign.Holding.HELD;
        campaign.issued = outcome.orElseThrow().id();
      }
    }
  }

  /** Compares the balance and the coupons, while the current order holds the given amount. */
  void compare(long held) {
    assertThat(engine.balances().find(user).orElseThrow().amount().amount())
        .as("the balance")
        .isEqualTo(BALANCE - kept - held);
    for (Campaign campaign : campaigns) {
      IssuedCouponStatus status =
          switch (campaign.holding) {
            case NONE -> null;
            case HELD -> IssuedCouponStatus.ISSUED;
            case CLAIMED, USED -> IssuedCouponStatus.USED;
          };
      assertThat(engine.coupons().findIssued(campaign.id, user).map(IssuedCoupon::status))
          .as("the customer's coupon %s", campaign.id)
          .isEqualTo(Optional.ofNullable(status));
      assertThat(engine.coupons().find(campaign.id).orElseThrow().remaining())
          .as("the quantity of coupon %s", campaign.id)
          .isEqualTo(status == null ? 1 : 0);
    }
  }

  /** Logs a call, compares its rejection code, and returns whether the call took effect. */
  boolean call(String name, Object argument, Outcome<?> outcome, String rejection) {
    String code = outcome.rejection().map(Rejection::code).orElse(null);
    log.add(name + " " + argument + " -> " + code);
    seen.add(code == null ? name : name + " " + code);
    assertThat(code).as("the rejection").isEqualTo(rejection);
    return code == null;
  }

  String newKey() {
    return "key-" + log.size();
  }

  long amount() {
    return oneIn(8) ? 0 : random.nextLong(scale);
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int times) {
    return below(times) == 0;
  }

  <T> T any(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  @Override
  public void close() {
    engine.close();
  }
}
