package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.CloseResponse;
import io.orderingengine.contract.model.Call.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Generates a random sequence that changes the coupons, deadlines and open payments of unpaid
 * orders.
 */
final class UnpaidOrderSequenceGenerator {
  private static final int MAX_STEPS = 30;
  private static final CloseResponse[] RESPONSES = CloseResponse.values();

  private final Random random;
  private final PaymentEventGenerator payments;
  private final List<Call> calls = new ArrayList<>();

  private UnpaidOrderSequenceGenerator(Random random) {
    this.random = random;
    payments = new PaymentEventGenerator(random);
  }

  /**
   * Generates a sequence.
   *
   * @param placed supplies calls that place an order
   * @param other supplies calls that pay, refund or cancel an order
   */
  static List<Call> of(Random random, Supplier<Call> placed, Supplier<Call> other) {
    var sequence = new UnpaidOrderSequenceGenerator(random);
    sequence.openShop();
    sequence.calls.addAll(List.of(placed.get(), placed.get()));
    boolean isAboutCoupons = random.nextBoolean();
    for (int steps = random.nextInt(MAX_STEPS); steps > 0; steps--) {
      long order = random.nextInt(20) == 0 ? 3 : oneOf(random, 1, 1, 2);
      switch (random.nextInt(5)) {
        case 0 -> sequence.calls.add(other.get());
        case 1 -> sequence.step(order, !isAboutCoupons);
        default -> sequence.step(order, isAboutCoupons);
      }
    }
    return sequence.calls;
  }

  /** Sets up the shop. Ada gets issued coupons 1 and 2, and Bob gets issued coupon 3. */
  private void openShop() {
    calls.add(new Call.Register("Ada", null, 500, null));
    calls.add(new Call.Register("Bob", null, 0, null));
    calls.add(new Call.AddProduct(null, List.of(option(), option()), null));
    for (long coupon = 1; coupon <= 2; coupon++) {
      long validSeconds = oneOf(random, 600, 99_999, 99_999);
      calls.add(new Call.CreateCoupon(terms(), 2, validSeconds, null, null, null, null, null));
      calls.add(new Call.Issue(coupon, 1, null));
    }
    calls.add(new Call.Issue(1, 2, null));
  }

  private Call.NewOption option() {
    return new Call.NewOption(oneOf(random, 3, 7, 10), 20, null, null);
  }

  private Terms terms() {
    long minimum = oneOf(random, 0, 0, 15);
    return random.nextBoolean()
        ? new Terms(oneOf(random, 15, 33, 100), true, random.nextBoolean() ? null : 4L, minimum)
        : new Terms(oneOf(random, 1, 5, 1_000), false, null, minimum);
  }

  private void step(long order, boolean isAboutCoupons) {
    if (isAboutCoupons) {
      calls.add(random.nextInt(8) == 0 ? changePrice() : changeCoupon(order));
      return;
    }
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> calls.add(new Call.OpenPayment(order, payments.reference(order)));
      case 4 -> calls.add(new Call.ClosePayment(order, payments.reference(order)));
      case 5, 6 -> calls.add(new Call.ChangeDeadline(order, oneOf(random, -20_000, 0, 60, 1_800)));
      case 7, 8 -> {
        CloseResponse response = RESPONSES[random.nextInt(RESPONSES.length)];
        calls.add(new Call.UseCloser(response, oneOf(random, 2, 14, 60)));
      }
      default -> {
        calls.add(
            new Call.AdvanceClock(oneOf(random, 0, 600, 1_800, 1_800, 10_799, 10_800, 14_400)));
        calls.add(new Call.Expire());
      }
    }
  }

  private Call changePrice() {
    return new Call.ChangePrice(1, oneOf(random, 1, 20));
  }

  private Call changeCoupon(long order) {
    Long user = random.nextBoolean() ? null : (Long) oneOf(random, 1, 1, 1, 2);
    Long coupon = random.nextInt(4) == 0 ? null : (Long) oneOf(random, 1, 1, 2, 2, 2, 3, 9);
    return new Call.ChangeCoupon(user, order, coupon);
  }

  private static long oneOf(Random random, long... values) {
    return values[random.nextInt(values.length)];
  }
}
