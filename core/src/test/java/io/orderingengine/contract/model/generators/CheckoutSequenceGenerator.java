package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.Terms;
import io.orderingengine.contract.model.rules.CheckoutRules;
import io.orderingengine.contract.model.rules.ReplacementRules;
import io.orderingengine.payment.PaymentEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Generates a random sequence with metadata, tax, quotes, replacing carts, and coupons on the
 * payment page.
 */
final class CheckoutSequenceGenerator {
  private static final List<String> KEYS =
      List.of("city", "City", "city ", "k".repeat(CheckoutRules.MAX_KEY_LENGTH));
  private static final List<String> VALUES =
      List.of("", "Oslo", "oslo", "1 Main St\n🏠 ", "v".repeat(CheckoutRules.MAX_VALUE_LENGTH));

  private final Random random;
  private final Supplier<Call> other;
  private final List<Call> calls = new ArrayList<>();

  /** The calls with an idempotency key, which later steps repeat. */
  private final List<Call> keyed = new ArrayList<>();

  private long bobsBalance;

  /**
   * Creates a generator.
   *
   * @param other supplies calls that pay, refund or cancel an order
   */
  CheckoutSequenceGenerator(Random random, Supplier<Call> other) {
    this.random = random;
    this.other = other;
  }

  List<Call> sequence() {
    openShop();
    long third = oneIn(10) ? replaceOften() : oneIn(3) ? logIn() : 3;
    for (int steps = 15 + random.nextInt(30); steps > 0; steps--) {
      calls.add(
          step(
              oneIn(25) ? 99 : oneOf(1, 1, 1, 2, 2, 2, third, third, third, third + 1, third + 2)));
    }
    for (long order : List.of(1L, 2L, third)) {
      calls.add(new Call.FindTax(caller(order), order));
    }
    return calls;
  }

  /** Replaces the first order up to the limit or just below it, and returns the last order. */
  private long replaceOften() {
    var order = new Call.Order(false, 1, List.of(line(1)), null, 0, null, null, 3, 0, null);
    long last = 1;
    for (long left = ReplacementRules.MAX_REPLACEMENTS - oneOf(0, 1); left > 0; left--) {
      calls.add(new Call.Cart(order, null, Map.of()).with(Call.Replacing.own(last)));
      last = Math.max(3, last + 1);
    }
    return last;
  }

  /**
   * Lets the first user replace the second user's order and ask for its code, with a double click.
   * Returns the number of the next order.
   */
  private long logIn() {
    calls.add(new Call.ClaimCoupon(null, 2, 3));
    if (random.nextBoolean()) {
      calls.add(oneOf(List.of(new Call.StopIssuing(3), new Call.Erase(2), interruption(2))));
    }
    var order = new Call.Order(oneIn(3), 1, List.of(line(2)), null, 0, null, null, 3, 0, key());
    for (long named : List.of(2L, oneOf(1, 2, 3, 3))) {
      var cart = new Call.Cart(order, 3L, Map.of()).with(Call.Replacing.orderOf(2L, named));
      calls.add(new Call.Quote(cart));
      calls.add(withKey(cart));
    }
    return 3;
  }

  /** Sets up the shop. Each user gets an order, and the issued coupon with the user's number. */
  private void openShop() {
    calls.add(new Call.Register("Ada", null, 500, null));
    bobsBalance = oneOf(2, 9);
    calls.add(new Call.Register("Bob", null, bobsBalance, null));
    Long limit = oneIn(4) ? 4L : null;
    var options =
        List.of(new Call.NewOption(7, 30, null, null), new Call.NewOption(10, 6, null, limit));
    options.forEach(option -> calls.add(new Call.AddProduct(null, List.of(option), null)));
    for (int coupon = 1; coupon <= 3; coupon++) {
      long valid = oneOf(600, 99_999, 99_999);
      Long until = oneIn(3) ? 500L : null;
      calls.add(new Call.CreateCoupon(terms(), oneOf(1, 2), valid, null, until, null, null, null));
    }
    for (long user = 1; user <= 2; user++) {
      calls.add(new Call.Issue(user, user, null));
      var lines = List.of(line(1), line(oneOf(1, 2)));
      var order =
          new Call.Order(
              false, user, lines, null, oneOf(0, 2), null, null, oneOf(0, 0, 3), oneOf(0, 2), null);
      calls.add(new Call.Cart(order, null, metadata()).taxed(rates(order)));
    }
  }

  private Terms terms() {
    long minimum = oneOf(0, 0, 18);
    Call.Scope scope = oneIn(3) ? new Call.Scope(oneOf(1, 2), random.nextBoolean()) : null;
    return random.nextBoolean()
        ? new Terms(oneOf(15, 33, 100), true, oneIn(3) ? 4L : null, minimum, scope)
        : new Terms(oneOf(1, 5, 1_000), false, null, minimum, scope);
  }

  private Call step(long order) {
    return switch (random.nextInt(40)) {
      case 0, 1, 2 -> withKey(cart());
      case 3, 4, 5, 6, 7 -> new Call.Quote(cart());
      case 8, 9, 10 -> new Call.ChangeMetadata(caller(order), order, changes());
      case 11, 12 -> new Call.FindMetadata(caller(order), order);
      case 13, 14, 15, 16, 17 -> new Call.ClaimCoupon(caller(order), order, coupon());
      case 18, 19 -> withKey(new Call.PayWithCoupon(caller(order), order, coupon(), true, key()));
      case 20, 21 -> withKey(new Call.PayWithCoupon(caller(order), order, issued(), false, key()));
      case 22, 23 -> keyed.isEmpty() ? other.get() : repeat(oneOf(keyed));
      case 24 -> new Call.ChangeCoupon(null, order, random.nextBoolean() ? null : issued());
      case 25 -> oneIn(3) ? new Call.ChangeUser(user(), "Zoe", null) : erase();
      case 26, 27 -> other.get();
      case 28, 29, 30, 31, 32, 33 -> withKey(replacing(order));
      case 34, 35 -> new Call.Quote(replacing(order));
      default -> interruption(order);
    };
  }

  /** Erases a user, often after ending what the second user began with. */
  private Call erase() {
    if (oneIn(3)) {
      return new Call.Erase(user());
    }
    calls.add(new Call.Cancel(null, 2, null));
    calls.add(new Call.Withdraw(2, bobsBalance, null));
    return new Call.Erase(2);
  }

  /** Returns a call that changes what a later quote, claim or payment finds. */
  private Call interruption(long order) {
    return switch (random.nextInt(13)) {
      case 0, 1 -> new Call.AdvanceClock(oneOf(600, 600, 1_800));
      case 2 -> new Call.Expire();
      case 3 -> new Call.Cancel(null, order, null);
      case 4, 5 -> payment(order);
      case 6 -> new Call.ChangePrice(2, oneOf(1, 20, Long.MAX_VALUE));
      case 7 -> new Call.SetOnSale(2, random.nextBoolean(), null);
      case 8 -> new Call.PayFromBalance(null, order, oneOf(0, 4, 9));
      case 9 -> new Call.Pay(null, order, key());
      case 10 -> new Call.AcceptUnpaid(order);
      case 11 -> new Call.StopIssuing(coupon());
      default -> new Call.TopUp(2, 20, null);
    };
  }

  private static Call payment(long order) {
    List<String> known = PaymentEventGenerator.REFERENCES;
    String id = known.get((int) (order % known.size()));
    return new Call.RecordEvent(order, PaymentEvent.Type.RECEIVED, id, id, 2);
  }

  private Call withKey(Call call) {
    keyed.add(call);
    return call;
  }

  /** Repeats a call with its key, and sometimes changes one of the new arguments. */
  private Call repeat(Call call) {
    if (random.nextBoolean()) {
      return call;
    } else if (call instanceof Call.Cart c) {
      if (oneIn(3)) {
        return c.taxed(Call.Rates.random(random));
      }
      return c.replacing() == null
          ? new Call.Cart(c.order(), c.claim(), metadata()).taxed(c.rates())
          : c.with(Call.Replacing.orderOf(c.replacing().owner(), oneOf(1, 2, 3, 4)));
    }
    var c = (Call.PayWithCoupon) call;
    return random.nextBoolean()
        ? new Call.PayWithCoupon(c.user(), c.order(), c.coupon(), !c.isClaim(), c.key())
        : new Call.PayWithCoupon(c.user(), c.order(), coupon(), c.isClaim(), c.key());
  }

  /** Returns a cart of the user who usually owns the order, or a cart that names that user. */
  private Call.Cart replacing(long order) {
    long owner = order > 2 || oneIn(8) ? user() : order;
    boolean namesOwner = oneIn(3);
    Call.Cart c = cart(namesOwner ? user() : owner);
    Call.Replacing old =
        namesOwner ? Call.Replacing.orderOf(owner, order) : Call.Replacing.own(order);
    return c.with(old);
  }

  private Call.Cart cart() {
    return cart(user());
  }

  private Call.Cart cart(long user) {
    boolean paysNow = oneIn(3);
    Long issued = oneIn(4) ? issued() : null;
    Long claim = issued == null && oneIn(3) ? coupon() : null;
    var order =
        new Call.Order(
            paysNow,
            claim == null && oneIn(25) ? 9 : user,
            lines(),
            issued,
            oneOf(0, 0, 2, 9),
            oneIn(8) ? "e" : null,
            null,
            oneOf(0, 0, 3),
            paysNow ? oneOf(0, 0, 0, 0, 12) : oneOf(0, 0, 2, 12),
            key(),
            oneIn(10) ? oneOf(7, 10) : null);
    return new Call.Cart(order, claim, metadata()).taxed(rates(order));
  }

  private Call.Rates rates(Call.Order order) {
    return order.lines().stream().anyMatch(line -> line.charge() > 0)
        ? null
        : Call.Rates.random(random);
  }

  /** Returns lines in which one option may have its own price, and rarely two prices. */
  private List<Call.Line> lines() {
    long repriced = oneOf(0, 1, 2);
    long price = oneIn(20) ? oneOf(-1, Long.MAX_VALUE / 2, Long.MAX_VALUE) : oneOf(0, 3, 25);
    return Stream.generate(() -> line(oneIn(25) ? 9 : oneOf(1, 2)))
        .limit(oneOf(1, 2, 3))
        .map(
            l ->
                l.option() != repriced || oneIn(15)
                    ? l
                    : new Call.Line(l.option(), l.quantity(), l.charge(), l.discount(), price))
        .toList();
  }

  private Call.Line line(long option) {
    return new Call.Line(option, oneOf(1, 1, 2), oneOf(0, 0, 2), oneOf(0, 0, 1, 9));
  }

  /** Returns a few keys. Sometimes the keys almost fill an order, or a text is invalid. */
  private Map<String, String> metadata() {
    Map<String, String> metadata = new TreeMap<>();
    for (long keys = oneIn(6) ? CheckoutRules.MAX_KEYS - 1 : 0; keys > 0; keys--) {
      metadata.put("n" + keys, "v");
    }
    for (long keys = metadata.isEmpty() ? oneOf(0, 1, 2, 3) : oneOf(0, 1); keys > 0; keys--) {
      metadata.put(oneOf(KEYS) + (oneIn(30) ? "x" : ""), oneOf(VALUES) + (oneIn(30) ? "x" : ""));
    }
    return metadata;
  }

  private Map<String, String> changes() {
    Map<String, String> changes = metadata();
    for (long keys = oneOf(0, 1, 2); keys > 0 && changes.size() < CheckoutRules.MAX_KEYS; keys--) {
      changes.put(oneOf(KEYS), null);
    }
    return changes;
  }

  /** Returns null or a user, who usually owns the order if it is one of the first two. */
  private Long caller(long order) {
    return random.nextBoolean() ? null : (Long) (order > 2 || oneIn(8) ? user() : order);
  }

  private long user() {
    return oneOf(1, 1, 2);
  }

  private long coupon() {
    return oneIn(15) ? 9 : oneOf(1, 2, 3, 3);
  }

  private long issued() {
    return oneOf(1, 1, 2, 2, 3);
  }

  private String key() {
    return "k" + random.nextInt(12);
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private long oneOf(long... values) {
    return values[random.nextInt(values.length)];
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
