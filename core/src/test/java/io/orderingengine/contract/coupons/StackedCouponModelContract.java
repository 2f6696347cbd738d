package io.orderingengine.contract.coupons;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderCoupon;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares random carts of several coupons with a reference model, which prices a line at a time in
 * exact fractions, and counts who has which coupon.
 */
abstract class StackedCouponModelContract extends StoreContract {
  private static final int QUANTITY = 3;

  /**
   * A campaign. It takes a percentage if it has one, and else an amount; a line of -1 means all.
   */
  private record Campaign(CouponId id, int level, int percent, long amount, int line) {}

  private record Purchase(OrderId id, UserId user, List<Campaign> coupons, Set<Campaign> claimed) {}

  private final long[] prices = new long[3];
  private final List<ProductOptionId> options = new ArrayList<>();
  private final List<Campaign> campaigns = new ArrayList<>();
  private final List<Purchase> unpaid = new ArrayList<>();
  private final List<Purchase> paid = new ArrayList<>();

  /** Whether each user who has got a campaign's coupon has used it. */
  private final Map<Campaign, Map<UserId, Boolean>> holders = new HashMap<>();

  private int stacks;

  static IntStream seeds() {
    int from = Integer.getInteger("stacks.from", 0);
    return IntStream.range(from, from + Integer.getInteger("stacks.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("storage")
  void engineAgreesWithTheModel(int seed) {
    var random = new Random(seed);
    openShop(random);
    List<UserId> users = IntStream.range(0, 5).mapToObj(i -> user(10_000_000)).toList();
    for (int step = 0; step < 40; step++) {
      switch (random.nextInt(8)) {
        case 0 -> any(unpaid, random).ifPresent(this::pay);
        case 1 -> any(paid, random).ifPresent(this::editAndCancel);
        case 2 -> expireAll();
        case 3 -> any(unpaid, random).ifPresent(old -> buy(old.user, old, random));
        default -> buy(users.get(random.nextInt(users.size())), null, random);
      }
      compareCoupons();
    }
    assertThat(stacks).as("orders with several coupons").isPositive();
  }

  private void openShop(Random random) {
    for (int i = 0; i < prices.length; i++) {
      prices[i] = random.nextLong(1, 9_999);
      options.add(option(prices[i], 999));
    }
    for (int level : List.of(4, 3, 2, 2, 1)) {
      int percent = random.nextBoolean() ? random.nextInt(1, 101) : 0;
      long amount = random.nextLong(1, 6_000);
      int line = random.nextInt(-2, prices.length);
      NewCoupon coupon =
          percent > 0
              ? NewCoupon.percent(percent, QUANTITY)
              : NewCoupon.of(Money.of(amount), QUANTITY);
      if (line >= 0) {
        coupon =
            coupon.forProducts(
                List.of(engine.catalog().findOption(options.get(line)).orElseThrow().productId()));
      }
      CouponId id = engine.coupons().create(coupon.stackLevel(level)).orElseThrow().id();
      var campaign = new Campaign(id, level, percent, amount, Math.max(-1, line));
      campaigns.add(0, campaign);
      holders.put(campaign, new HashMap<>());
    }
  }

  private static <T> Optional<T> any(List<T> all, Random random) {
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
  }

  private void buy(UserId user, Purchase old, Random random) {
    List<Campaign> chosen = campaigns.stream().filter(each -> random.nextInt(5) < 2).toList();
    List<Campaign> typed = new ArrayList<>(chosen);
    Collections.shuffle(typed, random);
    Checkout cart = old == null ? Checkout.by(user) : Checkout.by(user).replacing(old.id);
    for (ProductOptionId option : options) {
      cart = cart.item(option, 1);
    }
    for (Campaign each : typed) {
      cart = cart.addClaimedCoupon(each.id);
    }
    Outcome<Order> outcome = engine.orders().place(cart.addFee(Money.of(1)));
    boolean isPossible =
        chosen.stream().map(Campaign::level).distinct().count() == chosen.size()
            && chosen.stream()
                .allMatch(
                    each -> (old != null && old.coupons.contains(each)) || isAvailable(each, user));
    assertThat(outcome.isAccepted()).as("%s: %s", chosen, outcome).isEqualTo(isPossible);
    if (!isPossible) {
      return;
    }
    if (old != null) {
      release(old);
    }
    Set<Campaign> claimed =
        chosen.stream()
            .filter(each -> !holders.get(each).containsKey(user))
            .collect(Collectors.toSet());
    chosen.forEach(each -> holders.get(each).put(user, true));
    unpaid.add(new Purchase(outcome.orElseThrow().id(), user, chosen, claimed));
    comparePrice(engine.orders().details(outcome.orElseThrow().id()).orElseThrow(), chosen);
    stacks += chosen.size() > 1 ? 1 : 0;
  }

  private boolean isAvailable(Campaign campaign, UserId user) {
    Boolean hasUsed = holders.get(campaign).get(user);
    return hasUsed == null ? holders.get(campaign).size() < QUANTITY : !hasUsed;
  }

  /** Each coupon may round each line by less than one. */
  private void comparePrice(OrderDetails details, List<Campaign> chosen) {
    double[] costs = LongStream.of(prices).asDoubleStream().toArray();
    assertThat(details.coupons())
        .map(OrderCoupon::couponId)
        .isEqualTo(chosen.stream().map(Campaign::id).toList());
    for (int i = 0; i < chosen.size(); i++) {
      Campaign each = chosen.get(i);
      double base = each.line < 0 ? DoubleStream.of(costs).sum() : costs[each.line];
      double exact =
          each.percent > 0 ? base * each.percent / 100 : Math.min(base, (double) each.amount);
      double discount = (double) details.coupons().get(i).discount().amount();
      assertThat(discount).isCloseTo(exact, Offset.offset(i + 1.0));
      for (int line = 0; line < costs.length && base > 0; line++) {
        costs[line] -= each.line < 0 || each.line == line ? discount * costs[line] / base : 0;
      }
    }
    Order order = details.order();
    for (int line = 0; line < costs.length; line++) {
      assertThat((double) (prices[line] - order.items().get(line).discountShare().amount()))
          .isNotNegative()
          .isCloseTo(costs[line], Offset.offset(chosen.size() + 0.5));
    }
    long discounts = details.coupons().stream().mapToLong(each -> each.discount().amount()).sum();
    assertThat(order.paymentAmount().amount())
        .isEqualTo(LongStream.of(prices).sum() + 1 - discounts);
  }

  private void release(Purchase purchase) {
    unpaid.remove(purchase);
    purchase.coupons.forEach(each -> holders.get(each).put(purchase.user, false));
    purchase.claimed.forEach(each -> holders.get(each).remove(purchase.user));
  }

  private void pay(Purchase purchase) {
    engine.orders().pay(purchase.id).orElseThrow();
    unpaid.remove(purchase);
    paid.add(purchase);
  }

  private void editAndCancel(Purchase purchase) {
    long before = balance(purchase.user);
    Order order = engine.orders().find(purchase.id).orElseThrow();
    NewEdit swap = NewEdit.empty().remove(options.get(0), 1).add(options.get(1), 1).fromBalance();
    engine.orders().edit(purchase.id, swap, newKey()).orElseThrow();
    assertThat(before - balance(purchase.user))
        .isEqualTo(prices[1] - prices[0] + order.items().get(0).discountShare().amount());
    engine.orders().cancel(purchase.id).orElseThrow();
    assertThat(balance(purchase.user) - before).isEqualTo(order.paymentAmount().amount());
    paid.remove(purchase);
    purchase.coupons.forEach(each -> holders.get(each).put(purchase.user, false));
  }

  private void expireAll() {
    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isEqualTo(unpaid.size());
    List.copyOf(unpaid).forEach(this::release);
  }

  private void compareCoupons() {
    for (Campaign campaign : campaigns) {
      assertThat(engine.coupons().find(campaign.id).orElseThrow().remaining())
          .isEqualTo(QUANTITY - holders.get(campaign).size());
    }
  }
}
