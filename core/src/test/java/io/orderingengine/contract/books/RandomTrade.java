package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.ContractClock;
import io.orderingengine.contract.books.ShopFacade.Cart;
import io.orderingengine.contract.books.ShopFacade.Line;
import io.orderingengine.contract.books.ShopFacade.Voucher;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Random trade with exchanges, store credit, claimed coupons and payments with a coupon. Each call
 * goes to any of several engines, and {@link TradeBooks} predicts whether the call is accepted, and
 * its money and units.
 */
final class RandomTrade {
  /** The calls so far, for the message of a failure. */
  final List<String> calls = new ArrayList<>();

  private final Random random;
  private final List<OrderingEngine> engines;
  private final ContractClock clock;
  private final TradeBooks books;
  private TradedOrder order;

  RandomTrade(long seed, List<OrderingEngine> engines, ContractClock clock) {
    random = new Random(seed);
    this.engines = engines;
    this.clock = clock;
    books = new TradeBooks(engines.get(0));
  }

  void run(int steps) {
    for (int step = 1; step <= steps; step++) {
      clock.advance(Duration.ofSeconds(1));
      List<TradedOrder> orders = books.orders;
      if (order == null || random.nextInt(order.isCancelled || !order.hasUnits() ? 3 : 40) == 0) {
        place();
      } else {
        order = random.nextInt(12) == 0 ? any(orders) : order;
        act();
      }
      order.settle();
      TradeBooks.verify(any(engines), order);
      if (step % 50 == 0) {
        books.verify(any(engines));
      }
    }
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private Orders orders() {
    return any(engines).orders();
  }

  private String key() {
    return "call " + calls.size();
  }

  private long someOf(long most) {
    return most < 1 ? 1 : random.nextInt(3) == 0 ? most : 1 + random.nextLong(most);
  }

  private boolean expect(boolean isAccepted, String call, Outcome<?> outcome) {
    calls.add(
        "%s%s, order %s"
            .formatted(
                outcome.isAccepted() ? "" : "rejected ", call, order == null ? null : order.id));
    assertThat(outcome.isAccepted()).as("%s", outcome).isEqualTo(isAccepted);
    return isAccepted;
  }

  private void place() {
    UserId user = any(books.users);
    long points = any(List.of(0L, 0L, 0L, 150L, 150L, 9_999L));
    long fee = any(List.of(0, 250));
    long discount = any(List.of(0, 101));
    Checkout cart =
        Checkout.by(user)
            .addFee(Money.of(fee))
            .addDiscount(Money.of(discount))
            .fromBalance(Money.of(points))
            .payWithin(Duration.ofDays(9));
    boolean claims = random.nextBoolean();
    boolean isPossible = !claims || books.mayClaim(user);
    List<Line> lines = new ArrayList<>();
    for (ProductOptionId option :
        Stream.of(any(books.options), any(books.options)).distinct().toList()) {
      var line =
          new Line(option.value(), books.prices.get(option), someOf(4), 0, any(List.of(0, 77)));
      lines.add(line);
      cart = cart.item(option, line.units(), Money.of(line.charge()));
      isPossible &= line.units() <= books.available(option);
    }
    Outcome<Order> placed = orders().place(claims ? cart.claimCoupon(books.code) : cart, key());
    if (expect(isPossible, (claims ? "claim " : "place ") + cart, placed)) {
      var terms = new Cart(user.value(), lines, discount, fee, null, points, null, null);
      order = new TradedOrder(placed.orElseThrow().id(), terms);
      if (claims) {
        enterCode();
      }
      books.orders.add(order);
    }
  }

  /** Enters in the books that the order has the limited coupon. */
  private void enterCode() {
    if (!order.hasCoupon) {
      order.hasClaimedCoupon = !books.couponHolders().contains(order.user);
      order.hasCoupon = true;
      order.apply(TradeBooks.CODE_TERMS);
    }
  }

  private boolean mayUseCode() {
    return order.hasCoupon
        ? !order.isCancelled
        : order.mayChangeCoupon() && books.mayClaim(order.user);
  }

  private void claimCode() {
    if (expect(mayUseCode(), "claim the code", orders().claimCoupon(order.id, books.code))) {
      enterCode();
    }
  }

  private void payWithCode() {
    payWithCoupon(
        mayUseCode() && !order.isPaid,
        TradeBooks.CODE_TERMS,
        key -> orders().payWithCoupon(order.id, books.code, key),
        this::enterCode);
  }

  /** Pays with a newly issued coupon, which can cover all goods, and replaces the code. */
  private void payWithVoucher() {
    Voucher voucher =
        new EngineShopFacade(any(engines)).issue(order.user.value(), any(List.of(200, 20_000)), 0);
    payWithCoupon(
        order.mayChangeCoupon(),
        voucher,
        key -> orders().payWithCoupon(order.id, IssuedCouponId.of(voucher.id()), key),
        () -> {
          order.hasCoupon = false;
          order.hasClaimedCoupon = false;
          order.apply(voucher);
        });
  }

  private void payWithCoupon(
      boolean isPossible, Voucher coupon, Function<String, Outcome<Order>> call, Runnable entry) {
    String key = key();
    long due = order.dueWith(coupon);
    if (isPossible && due > 0 && random.nextInt(3) == 0) {
      Money spare = Money.of(books.balance(order.user) - due + 1);
      any(engines).balances().withdraw(order.user, spare).orElseThrow();
      expect(false, "pay with too little and " + coupon, call.apply(key));
      any(engines).balances().topUp(order.user, spare).orElseThrow();
    } else if (expect(isPossible, "pay with " + coupon, call.apply(key))) {
      assertThat(call.apply(key).wasReplayed()).isTrue();
      entry.run();
      order.points += due;
    }
  }

  private void act() {
    if (random.nextInt(order.isPaid || order.isCancelled ? 25 : 5) == 0) {
      any(List.<Runnable>of(this::claimCode, this::payWithCode, this::payWithVoucher)).run();
      return;
    }
    switch (random.nextInt(order.isConfirmed() || random.nextInt(4) == 0 ? 24 : 5)) {
      case 0, 1 -> receive();
      case 2, 3 ->
          order.isAccepted |= expect(!order.isCancelled, "accept", orders().acceptUnpaid(order.id));
      case 4 -> end();
      case 5, 6, 7, 8, 9, 10 -> exchange();
      case 11, 12, 13 -> shipPart();
      case 14 -> shipRest();
      case 15 -> voidShipment();
      case 16, 17, 18 -> giveBack();
      case 19 -> grant();
      case 20 -> waive();
      default -> moveCardMoney();
    }
  }

  private void record(PaymentEvent event) {
    expect(
        true, event.type() + " " + event.amount(), any(engines).payments().record(order.id, event));
  }

  private void receive() {
    order.received += random.nextBoolean() && order.due() > 0 ? order.due() : someOf(200);
    record(PaymentEvent.received(order.card(), Money.of(order.received)));
  }

  private void moveCardMoney() {
    if (order.disputed > 0 && random.nextBoolean()) {
      record(PaymentEvent.reinstated(order.card(), key(), Money.of(order.disputed)));
      order.disputed = 0;
    } else if (order.owed() > 0 && random.nextBoolean()) {
      Payments payments = any(engines).payments();
      payments
          .pendingRefunds(order.id)
          .forEach(refund -> expect(true, "send", payments.recordManualRefund(refund.id())));
      order.sentToCard += order.owed();
    } else if (order.isPaid && order.onCard() > 0) {
      long amount = someOf(order.onCard() / any(List.of(1, 5, 9)));
      if (random.nextBoolean()) {
        order.disputed += amount;
        record(PaymentEvent.reversed(order.card(), key(), Money.of(amount)));
      } else {
        order.sentToCard += amount;
        record(PaymentEvent.refunded(order.card(), key(), Money.of(amount)));
      }
    }
  }

  private ReturnedItem someUnits() {
    ProductOptionId option = any(order.lines).option;
    boolean isShipped = order.units(option, true) > 0 && random.nextInt(3) > 0;
    long units = someOf(order.units(option, isShipped));
    ReturnedItem item =
        random.nextInt(6) == 0
            ? ReturnedItem.discarded(option, units)
            : ReturnedItem.toStock(option, units);
    return isShipped ? item.fromCustomer() : item.neverShipped();
  }

  private boolean has(ReturnedItem item) {
    return order.units(item.optionId(), item.origin() == ReturnedItem.Origin.FROM_CUSTOMER)
        >= item.quantity();
  }

  private void countLoss(ReturnedItem item) {
    books.supply.merge(item.optionId(), item.restocked() ? 0 : -item.quantity(), Long::sum);
  }

  private void exchange() {
    ReturnedItem item = someUnits();
    ProductOptionId other =
        any(books.options.stream().filter(option -> !option.equals(item.optionId())).toList());
    boolean isRefunded = orders().find(order.id).orElseThrow().state() == OrderState.REFUNDED;
    assertThat(isRefunded && order.hasUnits() && order.net() > 0)
        .as("refunded too early")
        .isFalse();
    boolean isPossible =
        order.mayShip() && !isRefunded && has(item) && books.available(other) >= item.quantity();
    String key = key();
    if (expect(
        isPossible,
        "exchange " + item + " for " + other,
        orders().exchange(order.id, item, other, key))) {
      assertThat(orders().exchange(order.id, item, other, key).wasReplayed()).isTrue();
      order.lines.addAll(order.take(item, other));
      countLoss(item);
    }
  }

  /** Makes a refund, to the card or as store credit, and enters it in the books. */
  private void refund(
      boolean isPossible, String name, Function<Orders, Outcome<?>> call, Runnable entry) {
    boolean isCredit = random.nextBoolean();
    long owed = order.owed();
    if (expect(
        isPossible,
        (isCredit ? "credit " : "") + name,
        call.apply(isCredit ? orders().asStoreCredit() : orders()))) {
      entry.run();
      order.credited += isCredit ? order.owed() - owed : 0;
    }
  }

  private void giveBack() {
    ReturnedItem item = someUnits().keep(Money.of(any(List.of(0, 0, 50, 700))));
    refund(
        order.isConfirmed() && has(item),
        "return " + item,
        orders -> orders.refundItems(order.id, List.of(item), key()),
        () -> {
          order.giveBack(item);
          countLoss(item);
        });
  }

  private void grant() {
    long left = order.price - order.granted();
    long amount = someOf(any(List.of(left / 4, left, left + 1)));
    refund(
        order.isConfirmed() && amount <= left,
        "goodwill " + amount,
        orders -> orders.refund(order.id, Money.of(amount), key()),
        () -> order.grant(amount));
  }

  private void waive() {
    long amount = someOf(order.due());
    if (expect(
        !order.isPaid && !order.isCancelled,
        "waive " + amount,
        orders().waive(order.id, Money.of(amount), key()))) {
      order.grant(amount);
    }
  }

  private void end() {
    if (order.isCancelled) {
      return;
    }
    if (!order.isConfirmed() && random.nextBoolean()) {
      expect(true, "expire", orders().changeDeadline(order.id, clock.instant().minusSeconds(1)));
      any(engines).maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();
      order.isCancelled = true;
    } else if (order.isPaid || order.parcels.isEmpty()) {
      refund(
          order.parcels.isEmpty(),
          "cancel",
          orders -> orders.cancel(order.id, key()),
          () -> order.isCancelled = true);
    } else {
      refund(
          true,
          "refuse",
          orders -> orders.returnAllUnpaid(order.id),
          () -> order.isCancelled = true);
    }
  }

  private void shipPart() {
    ProductOptionId option = any(order.lines).option;
    long left = order.units(option, false);
    long units = someOf(left);
    Outcome<Shipment> parcel = orders().ship(order.id, NewShipment.of(option, units), key());
    if (expect(order.mayShip() && left > 0, "ship " + units + " of " + option, parcel)) {
      order.ship(parcel.orElseThrow().id(), option, units);
    }
  }

  private void shipRest() {
    if (order.lines.stream().anyMatch(line -> line.toShip > 0)
        && expect(order.mayShip(), "ship the rest", orders().ship(order.id))) {
      List<Shipment> all = orders().shipments(order.id);
      books.options.forEach(
          option -> order.ship(all.get(all.size() - 1).id(), option, Long.MAX_VALUE));
    }
  }

  private void voidShipment() {
    if (order.parcels.isEmpty()) {
      return;
    }
    long id = any(List.copyOf(order.parcels.keySet()));
    boolean isWhole =
        order.parcels.get(id).entrySet().stream()
            .allMatch(part -> part.getKey().withCustomer >= part.getValue());
    if (expect(isWhole && !order.isCancelled, "void " + id, orders().voidShipment(order.id, id))) {
      order.parcels.remove(id).forEach((line, units) -> line.ship(-units));
    }
  }
}
