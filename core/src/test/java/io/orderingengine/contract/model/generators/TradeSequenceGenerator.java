package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.payment.PaymentEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Generates a random sequence with exchanges, reductions, store credit, debts, tax and claimed
 * coupons.
 */
record TradeSequenceGenerator(Random random) {
  private static final List<PaymentEvent.Type> EVENTS =
      Stream.of(PaymentEvent.Type.values())
          .filter(type -> type != PaymentEvent.Type.RECEIVED)
          .toList();

  /** Sets up the shop, and places its first order. */
  List<Call> opening() {
    List<Call> calls = new ArrayList<>();
    calls.add(new Call.Register("Ada", null, 500, null));
    calls.add(new Call.Register("Bob", null, 5, null));
    calls.add(new Call.AddProduct(null, List.of(new Call.NewOption(7, 9, null, null)), null));
    calls.add(new Call.AddProduct(null, List.of(new Call.NewOption(10, 5, null, null)), null));
    Call.Scope scope = random.nextInt(3) == 0 ? new Call.Scope(1, false) : null;
    calls.add(
        new Call.CreateCoupon(
            new Call.Terms(33, true, null, 0, scope),
            oneOf(1, 2),
            9_999,
            null,
            3_000L,
            null,
            null,
            null));
    boolean isLimited = random.nextInt(3) == 0;
    if (isLimited) {
      calls.add(new Call.Limit(List.of(1L, 2L), 9L));
    }
    calls.add(claim());
    return calls;
  }

  List<Call> sequence() {
    List<Call> calls = opening();
    boolean isLimited = calls.stream().anyMatch(Call.Limit.class::isInstance);
    calls.add(random.nextBoolean() ? receipt(1) : new Call.AcceptUnpaid(1));
    if (isLimited) {
      calls.add(new Call.Limit(List.of(1L, 2L), oneOf(1, 1, 5)));
    }
    if (random.nextInt(4) == 0) {
      calls.addAll(
          List.of(new Call.Ship(1), new Call.WriteOff(1), exchange(1), new Call.FindDebt(1)));
    }
    for (int steps = 10 + random.nextInt(35); steps > 0; steps--) {
      calls.add(step(oneOf(1, 1, 1, 2)));
    }
    calls.addAll(List.of(new Call.FindDebt(1), new Call.FindTax(null, 1), new Call.FindTax(1L, 2)));
    return calls;
  }

  Call step(long order) {
    return switch (random.nextInt(39)) {
      case 0, 1 -> claim();
      case 2, 3, 4, 5, 6 -> exchange(order);
      case 7, 8 -> new Call.Ship(order);
      case 9, 10 -> maybeCredit(new Call.Refund(order, List.of(units(oneOf(0, 0, 2))), key()));
      case 11 -> maybeCredit(new Call.RefundMoney(order, oneOf(1, 4, 12), key()));
      case 12 ->
          maybeCredit(
              random.nextBoolean()
                  ? new Call.Cancel(null, order, key())
                  : new Call.ReturnAllUnpaid(order));
      case 13, 14 -> receipt(order);
      case 15 ->
          new Call.RecordEvent(
              order, EVENTS.get(random.nextInt(EVENTS.size())), "r" + order, "m", 3);
      case 16 -> new Call.AdvanceClock(oneOf(60, 1_800, 1_800, 86_400));
      case 17 -> new Call.Expire();
      case 18 -> new Call.Issue(1, oneOf(1, 2), null);
      case 19 -> new Call.ChangeCoupon(null, order, random.nextBoolean() ? null : 1L);
      case 20 -> new Call.Pay(null, order, null);
      case 21, 22, 23, 24, 25 -> new CorrectionGenerator(random).ofDebt(order);
      case 26, 27, 28 -> loss(order);
      case 29 -> new Call.Waive(order, oneOf(1, 4), key());
      case 30 -> new Call.SetOnSale(oneOf(1, 2), random.nextBoolean(), null);
      case 31, 32, 33, 34, 35, 36 -> maybeCredit(grantRefund(order));
      case 37 -> new Call.FindRefundable(order);
      default -> new Call.FindAmounts(order);
    };
  }

  private Call claim() {
    var lines = List.of(new Call.Line(1, oneOf(1, 3)), new Call.Line(oneOf(1, 2), 1));
    var order =
        new Call.Order(
            random.nextInt(6) == 0,
            oneOf(1, 1, 2),
            lines,
            null,
            0,
            null,
            null,
            oneOf(0, 3),
            oneOf(0, 0, 4),
            key());
    long coupon = random.nextInt(20) == 0 ? 9 : 1;
    Call.Rates rates = Call.Rates.random(random);
    return rates == null
        ? new Call.Claim(order, coupon)
        : new Call.Cart(order, coupon, Map.of()).taxed(rates);
  }

  private Call.GrantRefund grantRefund(long order) {
    List<Call.Returned> items =
        random.nextInt(3) == 0 ? List.of(units(oneOf(0, 0, 2, 9))) : List.of();
    Map<Long, Long> reductions = new TreeMap<>();
    for (long count = oneOf(0, 1, 1, 1, 2); count > 0; count--) {
      reductions.put(oneOf(1, 1, 2), oneOf(1, 2, 3, 5, 7, 14));
    }
    Long fee = random.nextInt(3) == 0 ? null : (Long) oneOf(0, 0, 0, 1, 2);
    return new Call.GrantRefund(order, items, reductions, fee, key());
  }

  private Call exchange(long order) {
    Call.Returned item = units(random.nextInt(30) == 0 ? 1 : 0);
    return new Call.Exchange(
        order, item, random.nextInt(3) == 0 ? oneOf(1, 1, 2, 2, 9) : 3 - item.option(), key());
  }

  /** Returns an event that can take back most of a payment, or undo such an event. */
  private Call loss(long order) {
    long amount = oneOf(5, 19);
    PaymentEvent.Type type =
        random.nextBoolean()
            ? PaymentEvent.Type.REFUNDED
            : EVENTS.get(random.nextInt(EVENTS.size()));
    return new Call.RecordEvent(order, type, "r" + order, "m" + amount, amount);
  }

  private Call receipt(long order) {
    return new Call.RecordEvent(
        order, PaymentEvent.Type.RECEIVED, "r" + order, "r" + order, oneOf(5, 19, 30));
  }

  private Call.Returned units(long kept) {
    return new Call.Returned(oneOf(1, 2), oneOf(1, 1, 2, 3), random.nextInt(4) > 0, kept);
  }

  private Call maybeCredit(Call.OnOrder refund) {
    return random.nextInt(3) == 0 ? refund : new Call.AsCredit(refund);
  }

  private String key() {
    return "k" + random.nextInt(12);
  }

  private long oneOf(long... values) {
    return values[random.nextInt(values.length)];
  }
}
