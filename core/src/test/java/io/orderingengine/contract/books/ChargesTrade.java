package io.orderingengine.contract.books;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.books.trade.RandomTrade;
import io.orderingengine.contract.books.trade.TradeBooks;
import io.orderingengine.contract.books.trade.TradedCard;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Charges;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Random trade over several days, which checks the lines of refunds and the report of charges
 * against {@link ChargedOrder}. The engine decides which calls it accepts; {@link RandomTrade}
 * checks that. Half of the seeds have tiny amounts, which expose rounding.
 */
final class ChargesTrade {
  /** How far the second engine's clock is behind. */
  static final Duration SKEW = Duration.ofHours(1);

  private static final int STEPS_PER_DAY = 25;

  final List<String> calls = new ArrayList<>();
  private final Random random;
  private final List<OrderingEngine> engines;
  private final ContractClock clock;
  private final long scale;

  /** Whether the engines disagree about the date, so that the books cannot predict single days. */
  private final boolean isAtMidnight;

  private final UserId user;
  private final List<ProductOptionId> options = new ArrayList<>();
  private final List<ChargedOrder> orders = new ArrayList<>();
  private final Map<OrderId, Charges> expected = new LinkedHashMap<>();
  private final Map<LocalDate, Charges> days = new TreeMap<>();
  private LocalDate today = TradeBooks.DAY;
  private long counted;

  ChargesTrade(long seed, List<OrderingEngine> engines, ContractClock clock) {
    random = new Random(seed);
    this.engines = engines;
    this.clock = clock;
    scale = seed % 2 == 0 ? 5 : 2_000;
    isAtMidnight = seed % 5 == 0;
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(10_000_000));
    user = engine().users().register(ada).orElseThrow().id();
    for (int i = 0; i < 3; i++) {
      NewProduct shirt = NewProduct.named("Shirt", amount(), 10_000);
      options.add(engine().catalog().add(shirt).orElseThrow().options().get(0).id());
    }
  }

  void run(int dayCount) {
    days.put(today.minusDays(1), Charges.ZERO);
    for (int day = 0; day < dayCount; day++) {
      today = TradeBooks.DAY.plusDays(day);
      clock.set(today.atTime(isAtMidnight ? 0 : 9, 30).toInstant(UTC));
      days.put(today, Charges.ZERO);
      calls.add(today.toString());
      for (int step = 0; step < STEPS_PER_DAY; step++) {
        if (orders.isEmpty() || oneIn(12)) {
          place();
        } else {
          act(oneIn(4) ? any(orders) : orders.get(orders.size() - 1));
        }
        clock.advance(Duration.ofSeconds(random.nextInt(2)));
      }
      verifyDays();
    }
    for (ChargedOrder book : orders) {
      for (OrderItem item : book.order.items()) {
        long withCustomer = item.quantity() - item.refunded() - item.toShip();
        giveBack(book, ReturnedItem.toStock(item.optionId(), Math.max(1, withCustomer)), true);
        giveBack(book, ReturnedItem.toStock(item.optionId(), Math.max(1, item.toShip())), false);
      }
    }
    verifyDays();
    assertThat(engine().audit().drifts()).isEmpty();
  }

  private void giveBack(ChargedOrder book, ReturnedItem item, boolean isShipped) {
    var items = List.of(isShipped ? item.fromCustomer() : item.neverShipped());
    enter(
        book,
        "return " + items,
        engine().orders().grantRefund(book.id, NewRefund.empty().items(items), key()));
  }

  private void place() {
    Checkout cart = Checkout.by(user).addFee(amount()).addDiscount(amount().times(any(0, 1, 4)));
    for (ProductOptionId option : options.subList(random.nextInt(3), 3)) {
      cart = cart.item(option, 1 + random.nextInt(7)).addCharge(option, amount());
    }
    if (oneIn(3)) {
      var coupon = engine().coupons().create(NewCoupon.percent(any(17, 50, 100), 1));
      cart = cart.claimCoupon(coupon.orElseThrow().id());
    }
    ChargedOrder old = orders.isEmpty() || !oneIn(3) ? null : any(orders);
    cart = old == null ? cart : cart.replacing(old.id);
    boolean isCheckout = oneIn(3);
    Outcome<Order> outcome =
        isCheckout
            ? engine().orders().checkout(cart)
            : engine().orders().place(cart.fromBalance(amount()).payWithin(Duration.ofDays(9)));
    if (outcome.isAccepted()) {
      var book = new ChargedOrder(outcome.orElseThrow());
      orders.add(book);
      enter(book, (isCheckout ? "check out " : "place ") + cart, outcome);
      if (old != null) {
        enter(old, "replaced", outcome);
      }
      if (!isCheckout && oneIn(2)) {
        enter(book, "accept", engine().orders().acceptUnpaid(book.id));
      }
    }
  }

  private void act(ChargedOrder book) {
    Orders desk = oneIn(4) ? engine().orders().asStoreCredit() : engine().orders();
    OrderId id = book.id;
    Money amount = oneIn(4) ? book.order.refundableAmount() : amount();
    amount = amount.isPositive() ? amount : Money.of(1);
    switch (random.nextInt(24)) {
      case 0, 1, 2 -> receive(book);
      case 3, 4, 5, 6, 7 -> {
        ReturnedItem one = someUnits(book).keep(oneIn(3) ? amount() : Money.ZERO);
        ReturnedItem other = someUnits(book);
        var items = one.optionId().equals(other.optionId()) ? List.of(one) : List.of(one, other);
        enter(book, "return " + items, desk.grantRefund(id, NewRefund.empty().items(items), key()));
      }
      case 8, 9, 10, 11, 12 -> exchange(book);
      case 13 -> enter(book, "refund " + amount, desk.refundGoodwill(id, amount, key()));
      case 14 -> enter(book, "waive " + amount, engine().orders().waive(id, amount, key()));
      case 15 -> enter(book, "cancel", desk.cancel(id, key()));
      case 16 -> enter(book, "return unpaid", desk.returnAllUnpaid(id));
      case 17 -> enter(book, "accept", engine().orders().acceptUnpaid(id));
      case 18, 19 -> {
        enter(book, "ship", engine().orders().ship(id, NewShipment.ofRest(), key()));
        enter(book, "write off", engine().payments().writeOff(id));
      }
      case 20 -> enter(book, "collect", engine().payments().collect(id, key()));
      default -> moveCardMoney(book);
    }
  }

  private ReturnedItem someUnits(ChargedOrder book) {
    OrderItem item = any(book.order.items());
    long units = 1 + random.nextLong(Math.max(1, item.quantity() - item.refunded()));
    ReturnedItem returned = ReturnedItem.toStock(item.optionId(), oneIn(2) ? 1 : units);
    return item.toShip() > 0 ? returned.neverShipped() : returned.fromCustomer();
  }

  private void exchange(ChargedOrder book) {
    ReturnedItem item = someUnits(book);
    Outcome<Order> outcome = engine().orders().exchange(book.id, item, any(options), key());
    if (outcome.isAccepted()) {
      for (var exchange : engine().orders().details(book.id).orElseThrow().exchanges()) {
        book.exchange(exchange.returnedItemId(), exchange.replacementItemId());
      }
    }
    enter(book, "exchange " + item, outcome);
  }

  private void receive(ChargedOrder book) {
    long due = book.order.toPay().amount();
    book.card.received += oneIn(2) && due > 0 ? due : someOf(due);
    record(book, PaymentEvent.received(book.card.id, Money.of(book.card.received)));
  }

  private void moveCardMoney(ChargedOrder book) {
    TradedCard card = book.card;
    if (card.disputed > 0 && oneIn(2)) {
      long amount = someOf(card.disputed);
      card.disputed -= amount;
      record(book, PaymentEvent.reinstated(card.id, key(), Money.of(amount)));
    } else if (card.held() > 0 && oneIn(2)) {
      long amount = someOf(card.held());
      card.disputed += amount;
      record(book, PaymentEvent.reversed(card.id, key(), Money.of(amount)));
    } else if (card.held() > 0) {
      var refund = PaymentEvent.refunded(card.id, key(), Money.of(someOf(card.held())));
      card.refunds.add(refund);
      record(book, refund);
    }
  }

  private void record(ChargedOrder book, PaymentEvent event) {
    enter(book, event.type() + " " + event.amount(), engine().payments().record(book.id, event));
  }

  /** Enters an accepted call in the order's books and in today's, and compares the order. */
  private void enter(ChargedOrder book, String call, Outcome<?> outcome) {
    if (!outcome.isAccepted()) {
      return;
    }
    calls.add("order " + book.id + ": " + call);
    OrderingEngine engine = engine();
    book.enter(
        engine.orders().find(book.id).orElseThrow(),
        TestReads.creditNotes(engine, book.id),
        outcome.orElseThrow() instanceof Refund refund ? refund : null);
    long before = counted;
    counted = engine.reports().totals(TradeBooks.DAY.minusDays(1), today, UTC).total().orders();
    book.counts = counted == before ? book.counts : counted > before;

    Charges reported = TestReads.charges(engine, book.id);
    long net = engine.orders().account(book.id).orElseThrow().revenue().amount();
    Charges now = book.charges(net, reported);
    assertThat(reported).isEqualTo(now);
    Charges old = expected.getOrDefault(book.id, Charges.ZERO);
    expected.put(book.id, now);
    var change =
        new Charges(
            now.collected().minus(old.collected()),
            now.refunded().minus(old.refunded()),
            now.unallocated().minus(old.unallocated()));
    days.merge(today, change, Charges::plus);
  }

  private void verifyDays() {
    var reports = engine().reports();
    var period = reports.charges(TradeBooks.DAY.minusDays(1), today, UTC);
    if (!isAtMidnight) {
      assertThat(period).as("the days, including the closed ones").containsExactlyEntriesOf(days);
    }
    period.forEach(
        (day, charges) -> assertThat(reports.charges(day, day, UTC)).containsEntry(day, charges));
    expected.forEach(
        (id, charges) -> assertThat(TestReads.charges(engine(), id)).isEqualTo(charges));
    assertThat(period.values().stream().reduce(Charges::plus))
        .as("all days")
        .contains(expected.values().stream().reduce(Charges.ZERO, Charges::plus));
  }

  private OrderingEngine engine() {
    return any(engines);
  }

  private String key() {
    return "call " + random.nextLong();
  }

  private Money amount() {
    return Money.of(oneIn(6) ? 0 : random.nextLong(scale));
  }

  private long someOf(long most) {
    return 1 + random.nextLong(Math.max(1, most));
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private int any(int... values) {
    return values[random.nextInt(values.length)];
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
