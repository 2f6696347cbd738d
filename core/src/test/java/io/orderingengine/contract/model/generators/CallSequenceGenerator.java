package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.AcceptUnpaid;
import io.orderingengine.contract.model.Call.AddOption;
import io.orderingengine.contract.model.Call.AddProduct;
import io.orderingengine.contract.model.Call.AdjustStock;
import io.orderingengine.contract.model.Call.AdvanceClock;
import io.orderingengine.contract.model.Call.Cancel;
import io.orderingengine.contract.model.Call.ChangeEnd;
import io.orderingengine.contract.model.Call.ChangePrice;
import io.orderingengine.contract.model.Call.ChangeUser;
import io.orderingengine.contract.model.Call.CreateCoupon;
import io.orderingengine.contract.model.Call.Erase;
import io.orderingengine.contract.model.Call.Expire;
import io.orderingengine.contract.model.Call.Extend;
import io.orderingengine.contract.model.Call.FindAmounts;
import io.orderingengine.contract.model.Call.FindByKey;
import io.orderingengine.contract.model.Call.FindPendingRefunds;
import io.orderingengine.contract.model.Call.Issue;
import io.orderingengine.contract.model.Call.Limit;
import io.orderingengine.contract.model.Call.Line;
import io.orderingengine.contract.model.Call.MarkRefundsSent;
import io.orderingengine.contract.model.Call.NewOption;
import io.orderingengine.contract.model.Call.Order;
import io.orderingengine.contract.model.Call.Pay;
import io.orderingengine.contract.model.Call.PayFromBalance;
import io.orderingengine.contract.model.Call.Refund;
import io.orderingengine.contract.model.Call.RefundMoney;
import io.orderingengine.contract.model.Call.Register;
import io.orderingengine.contract.model.Call.Rename;
import io.orderingengine.contract.model.Call.RenameCoupon;
import io.orderingengine.contract.model.Call.ReturnCoupon;
import io.orderingengine.contract.model.Call.Returned;
import io.orderingengine.contract.model.Call.SetOnSale;
import io.orderingengine.contract.model.Call.SetStock;
import io.orderingengine.contract.model.Call.Ship;
import io.orderingengine.contract.model.Call.Stop;
import io.orderingengine.contract.model.Call.Terms;
import io.orderingengine.contract.model.Call.TopUp;
import io.orderingengine.contract.model.Call.Withdraw;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Generates a seeded sequence of calls that sets up a small shop and then acts at random. There are
 * few users, options, keys and external ids, so that calls often collide. Some calls refer to
 * missing entities or to another user's entities, and some have huge or invalid arguments.
 */
public final class CallSequenceGenerator {
  private static final int MAX_CALLS = 40;
  private static final long HUGE = Long.MAX_VALUE;

  private final Random random;
  private final PaymentEventGenerator payments;
  private final CorrectionGenerator corrections;

  /** Whether most calls pay, refund and cancel the same few orders. */
  private final boolean isAboutMoney;

  /** The edge-case value that {@link #isEdgeCase} chose last. */
  private long edgeValue;

  private CallSequenceGenerator(long seed) {
    random = new Random(seed);
    payments = new PaymentEventGenerator(random);
    corrections = new CorrectionGenerator(random);
    isAboutMoney = random.nextBoolean();
  }

  /** The feature that most calls of a sequence exercise. */
  public enum Topic {
    ANYTHING,
    SENDING,
    UNPAID,
    TRADE,
    CHECKOUT,
    PRE_ORDERS,
    TRANSFERS,
    HOLDS;

    public static Topic of(long seed) {
      if (seed % 16 == 10) {
        return CHECKOUT;
      } else if (seed % 16 == 6) {
        return PRE_ORDERS;
      } else if (seed % 16 == 14) {
        return TRANSFERS;
      } else if (seed % 16 == 3) {
        return HOLDS;
      }
      return seed % 8 == 0 ? SENDING : seed % 8 == 4 ? UNPAID : seed % 16 == 2 ? TRADE : ANYTHING;
    }
  }

  /** Returns the sequence for a seed. Every third seed enables shared refunds. */
  public static List<Call> of(long seed) {
    var random = new CallSequenceGenerator(seed);
    List<Call> calls =
        switch (Topic.of(seed)) {
          case ANYTHING -> random.sequence();
          case PRE_ORDERS -> new PreOrderSequenceGenerator(random.random).sequence();
          case TRANSFERS -> new TransferSequenceGenerator(random.random).sequence();
          case HOLDS -> new HoldSequenceGenerator(random.random).sequence();
          case SENDING -> RefundSequenceGenerator.of(random.random);
          case TRADE -> new TradeSequenceGenerator(random.random).sequence();
          case CHECKOUT ->
              new CheckoutSequenceGenerator(random.random, random::aboutMoney).sequence();
          case UNPAID ->
              UnpaidOrderSequenceGenerator.of(random.random, random::placed, random::aboutMoney);
        };
    if (seed % 3 == 0) {
      calls.add(0, new Call.ShareRefunds());
    }
    return calls;
  }

  private List<Call> sequence() {
    List<Call> calls = new ArrayList<>();
    boolean isPercent = random.nextInt(3) == 0;
    calls.add(new Register("Ada", null, 500, null));
    calls.add(new Register("Bob", "e1", 30, null));
    calls.add(new AddProduct(null, List.of(option(), option()), null));
    calls.add(
        new CreateCoupon(
            new Terms(isPercent ? 33 : 5, isPercent, null, oneOf(0, 0, 8)),
            2,
            oneOf(60, 1_800, 9_999),
            null,
            null,
            null,
            null,
            null));
    calls.add(new Issue(1, 1, null));
    if (random.nextInt(8) == 0) {
      calls.addAll(returned());
    }
    if (isAboutMoney) {
      calls.add(placed());
      calls.add(placed());
      switch (random.nextInt(6)) {
        case 0 -> calls.addAll(payments.chargeback());
        case 1 -> calls.add(new AcceptUnpaid(1));
        case 2 -> calls.addAll(corrections.refusedInvoice(this::aboutMoney));
        case 3 -> calls.addAll(List.of(new Call.ReceiveAmountDue(1, "r1"), payments.untyped(1)));
        default -> {}
      }
    }
    Stream.generate(this::call).limit(random.nextInt(MAX_CALLS)).forEach(calls::add);
    return calls;
  }

  private Call call() {
    return isAboutMoney && random.nextInt(4) > 0 ? aboutMoney() : any();
  }

  private Call aboutMoney() {
    return switch (random.nextInt(29)) {
      case 26, 27, 28 -> corrections.ofOrder(order());
      case 19, 20, 21, 22, 23, 24 -> payments.event(order());
      case 25 -> random.nextBoolean() ? payments.receipt(order()) : payments.untyped(order());
      case 16, 18 -> payFromBalance();
      case 17 -> new AcceptUnpaid(order());
      case 0, 1 -> placed();
      case 2, 3, 4 -> paidByCard();
      case 5 -> new Pay(null, order(), key());
      case 6, 7 -> refund();
      case 8, 9, 10 -> refundedMoney();
      case 11 -> new Cancel(null, order(), key());
      case 12, 13 -> new MarkRefundsSent(order());
      case 14 -> new FindPendingRefunds();
      default -> new FindAmounts(order());
    };
  }

  private Call any() {
    return switch (random.nextInt(57)) {
      case 55, 56 -> corrections.transfer();
      case 51, 52, 53 -> corrections.externalId();
      case 54 -> corrections.ofOrder(order());
      case 49, 50 -> payments.event(order());
      case 48 ->
          new SetStock(
              option(3), oneOf(4, 9, 20), isEdgeCase(-1, HUGE) ? edgeValue : oneOf(0, 2, 9));
      case 46 -> payFromBalance();
      case 47 -> new AcceptUnpaid(order());
      case 0 ->
          new Register(
              "Eve", externalId(), isEdgeCase(-1, HUGE) ? edgeValue : oneOf(0, 5, 50), key());
      case 1 ->
          new TopUp(user(), isEdgeCase(-1, 0, HUGE - 60) ? edgeValue : oneOf(1, 7, 90), key());
      case 2 -> new AddProduct(externalId(), List.of(option()), key());
      case 3 -> new AddOption(1L + random.nextInt(2), option(), key());
      case 4 -> new ChangePrice(option(3), isEdgeCase(-1, HUGE) ? edgeValue : oneOf(0, 3, 7));
      case 5 -> new AdjustStock(option(3), isEdgeCase(0, -9) ? edgeValue : oneOf(-1, 1, 4), key());
      case 6 -> new SetOnSale(option(3), random.nextInt(4) > 0, key());
      case 7 -> createCoupon();
      case 8, 9, 10 -> new Issue(1L + random.nextInt(2), user(), key());
      case 11, 12, 13, 14 -> order(true);
      case 15, 16, 17 -> order(false);
      case 18, 19 -> new Pay(caller(), order(), key());
      case 20, 21 -> new Cancel(caller(), order(), key());
      case 22 -> new Expire();
      case 23 -> new FindByKey(user(), "k" + random.nextInt(3));
      case 24 -> new Withdraw(user(), isEdgeCase(-1, 0, HUGE) ? edgeValue : oneOf(1, 9, 40), key());
      case 25, 26 -> paidByCard();
      case 27, 28 -> refund();
      case 29 -> new Extend(coupon(), isEdgeCase(0, -9, HUGE) ? edgeValue : oneOf(-1, 1, 3), key());
      case 30 -> changedCoupon();
      case 31 -> new Rename(1L + random.nextInt(3), random.nextBoolean() ? "Mug" : "Cup");
      case 32 -> new ChangeUser(user(), "Zoe", random.nextBoolean() ? "z@example.com" : null);
      case 33 -> new Erase(user());
      case 34, 35 -> random.nextBoolean() ? new Ship(order()) : new ReturnCoupon(order());
      case 36, 37 -> refundedMoney();
      case 38, 39 -> new MarkRefundsSent(order());
      case 40 -> new FindPendingRefunds();
      case 41 -> new FindAmounts(order());
      case 42, 43 -> limit();
      // A clock never catches up, because the model does not date a command after skewed rows.
      default -> new AdvanceClock(oneOf(-3_000_000, 1, 60, 600, 1_799, 1_800, 4_000));
    };
  }

  private Call limit() {
    List<Long> options = Stream.generate(() -> option(2)).limit(oneOf(1, 2, 2)).toList();
    return new Limit(options, random.nextInt(4) == 0 ? null : (Long) oneOf(1, 2, 3));
  }

  private Call order(boolean paysNow) {
    List<Line> lines =
        Stream.generate(
                () ->
                    new Line(
                        option(2),
                        isEdgeCase(0, HUGE) ? edgeValue : oneOf(1, 1, 1, 2, 2, 3),
                        occasionalAmount(5, 1, 2, 7),
                        occasionalAmount(5, 1, 4, 30)))
            .limit(random.nextInt(40) == 0 ? 0 : 1 + random.nextInt(3))
            .toList();
    Long coupon = random.nextInt(2) == 0 ? (Long) (1L + random.nextInt(3)) : null;
    Long expected = random.nextInt(8) == 0 ? (Long) oneOf(3, 6, 7, 10) : null;
    String externalId = random.nextInt(8) == 0 ? externalId() : null;
    long discount = random.nextInt(8) == 0 ? oneOf(-1, 1, 4, 9, HUGE) : 0;
    Long payWithin = random.nextInt(4) == 0 ? (Long) oneOf(60, 4_000) : null;
    return new Order(
        paysNow,
        user(),
        lines,
        coupon,
        discount,
        externalId,
        payWithin,
        occasionalAmount(3, 1, 3, 20),
        occasionalAmount(paysNow ? 20 : 2, 1, 2, 5, 50),
        key(),
        expected);
  }

  /**
   * Returns one of {@code amounts} with a probability of about 1 in {@code oneIn}, and zero
   * otherwise. Very rarely returns a negative or huge amount instead.
   */
  private long occasionalAmount(int oneIn, long... amounts) {
    if (random.nextInt(200) == 0) {
      return oneOf(-1, HUGE);
    }
    return random.nextInt(oneIn) == 0 ? oneOf(amounts) : 0;
  }

  /**
   * Returns a call that places an order. The order is usually valid, and often has charges,
   * discounts, a fee and a partial balance payment.
   */
  private Call placed() {
    List<Line> lines =
        Stream.iterate(1L, option -> option + 1)
            .map(
                option ->
                    new Line(
                        option,
                        oneOf(1, 2, 3),
                        occasionalAmount(2, 1, 2, 7),
                        occasionalAmount(2, 1, 4, 30)))
            .limit(oneOf(1, 2))
            .toList();
    long fee = occasionalAmount(2, 1, 3, 20);
    long discount = occasionalAmount(3, 2, 5);
    Long coupon = random.nextInt(4) == 0 ? (Long) 1L : null;
    return new Order(
        false,
        1,
        lines,
        coupon,
        discount,
        null,
        null,
        fee,
        occasionalAmount(2, 1, 2, 5, 50),
        key());
  }

  /**
   * Returns calls that buy with a coupon, ship the order, refund its units and return the coupon.
   */
  private static List<Call> returned() {
    List<Line> two = List.of(new Line(1, 2));
    return List.of(
        new Order(true, 1, two, 1L, 0, null, null, 0, 0, null),
        new Ship(1),
        new Refund(1, List.of(new Returned(1, 2, true)), null),
        new ReturnCoupon(1));
  }

  private Call paidByCard() {
    long order = order();
    return switch (random.nextInt(8)) {
      case 0 -> payments.receipt(order);
      case 1 -> payments.refused(order);
      default -> new Call.ReceiveAmountDue(order, payments.reference(order));
    };
  }

  private Call payFromBalance() {
    return new PayFromBalance(
        caller(), order(), isEdgeCase(-1, HUGE) ? edgeValue : oneOf(0, 1, 4, 9, 60));
  }

  private Call refundedMoney() {
    return new RefundMoney(
        order(), isEdgeCase(-1, 0, HUGE) ? edgeValue : oneOf(1, 2, 5, 12), key());
  }

  private Call refund() {
    List<Returned> items =
        Stream.generate(
                () ->
                    new Returned(
                        option(2),
                        isEdgeCase(0, HUGE) ? edgeValue : oneOf(1, 1, 2),
                        random.nextBoolean(),
                        occasionalAmount(4, 1, 3, 40)))
            .limit(random.nextInt(40) == 0 ? 0 : 1 + random.nextInt(2))
            .toList();
    return new Refund(order(), items, key());
  }

  private Call createCoupon() {
    Long from = random.nextInt(4) == 0 ? (Long) oneOf(-60, 0, 60) : null;
    Long until = random.nextInt(4) == 0 ? (Long) oneOf(61, 3_600) : null;
    Long end = random.nextInt(4) == 0 ? (Long) oneOf(90, 2_000) : null;
    long quantity = isEdgeCase(0) ? edgeValue : oneOf(1, 2, 3);
    return new CreateCoupon(
        terms(), quantity, oneOf(0, 60, 1_800, 9_999), from, until, end, externalId(), key());
  }

  private Call changedCoupon() {
    return switch (random.nextInt(4)) {
      case 0 -> random.nextInt(3) == 0 ? new Call.StopIssuing(coupon()) : new Stop(coupon());
      case 1 -> new RenameCoupon(coupon(), random.nextBoolean() ? "Winter" : "Spring");
      default -> new ChangeEnd(coupon(), oneOf(0, 60, 90, 2_000, 12_000));
    };
  }

  private Terms terms() {
    boolean isPercent = random.nextBoolean();
    long fixed = isEdgeCase(0) ? edgeValue : oneOf(1, 5, 7, 1_000);
    long percent = isEdgeCase(0, 101) ? edgeValue : oneOf(1, 15, 33, 100);
    Long atMost = isPercent && random.nextBoolean() ? (Long) oneOf(1, 4) : null;
    long minimum = random.nextInt(3) == 0 ? oneOf(8, 15) : 0;
    return new Terms(isPercent ? percent : fixed, isPercent, atMost, minimum);
  }

  private long coupon() {
    return 1L + random.nextInt(isEdgeCase() ? 9 : 2);
  }

  private NewOption option() {
    long price = isEdgeCase(0, HUGE) ? edgeValue : oneOf(3, 7, 10);
    Long perCustomer = random.nextInt(6) == 0 ? (Long) oneOf(1, 2, 3) : null;
    return new NewOption(
        price, isEdgeCase(0, 1) ? edgeValue : oneOf(4, 9, 20), externalId(), perCustomer);
  }

  /**
   * Returns a random option number up to {@code max}. Occasionally uses a wider range, which can
   * include options that do not exist.
   */
  private long option(int max) {
    return 1L + random.nextInt(isEdgeCase() ? 9 : max);
  }

  private long user() {
    return 1L + random.nextInt(isEdgeCase() ? 5 : 2);
  }

  private Long caller() {
    return random.nextBoolean() ? null : (Long) user();
  }

  private long order() {
    return 1L + random.nextInt(isEdgeCase() ? 20 : isAboutMoney ? 2 : 4);
  }

  private String key() {
    return random.nextInt(4) == 0 ? "k" + random.nextInt(4) : null;
  }

  private String externalId() {
    return random.nextInt(4) == 0 ? "e" + random.nextInt(4) : null;
  }

  private long oneOf(long... values) {
    return values[random.nextInt(values.length)];
  }

  /**
   * Returns true with a probability of 1 in 16. When it returns true, it also stores one of {@code
   * values} in {@link #edgeValue}.
   */
  private boolean isEdgeCase(long... values) {
    boolean now = random.nextInt(16) == 0;
    if (now && values.length > 0) {
      edgeValue = oneOf(values);
    }
    return now;
  }
}
