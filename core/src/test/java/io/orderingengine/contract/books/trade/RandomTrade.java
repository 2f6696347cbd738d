package io.orderingengine.contract.books.trade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.books.EngineShopFacade;
import io.orderingengine.contract.books.ShopFacade.Cart;
import io.orderingengine.contract.books.ShopFacade.Line;
import io.orderingengine.contract.books.ShopFacade.Voucher;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentNeedsKey;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Random trade with exchanges, store credit, coupons and debts, over several days. Each call goes
 * to any of several engines, and {@link TradeBooks} predicts whether the call is accepted, and its
 * money and units.
 */
public final class RandomTrade {
  private static final int STEPS_PER_DAY = 40;

  private final TradeSession trade;
  private final Random random;
  private final TradeBooks books;
  private final TradeDays days = new TradeDays();
  private LocalDate today = TradeBooks.DAY;
  private TradedOrder order;

  public RandomTrade(TradeSession trade) {
    this.trade = trade;
    random = trade.random;
    books = trade.books;
  }

  public void run(int steps) {
    for (int step = 1; step <= steps; step++) {
      if (order == null || random.nextInt(order.isCancelled || !order.hasUnits() ? 7 : 30) == 0) {
        place();
      } else {
        select(random.nextInt(12) == 0 ? any(books.orders) : order);
        act();
      }
      verify();
      if (step % STEPS_PER_DAY == 0) {
        closeDay();
      }
    }
    for (TradedOrder each : books.orders) {
      select(each);
      new TradePayments(trade, order).finish();
      verify();
    }
    assertThat(books.outstanding(any -> true)).as("outstanding at the end").isEmpty();
    closeDay();
  }

  private void select(TradedOrder next) {
    if (next != order) {
      trade.calls.add("order " + next.id + ":");
    }
    order = next;
  }

  private void verify() {
    trade.count(TradeSituation.COLLECTION_RETURNED, order.release() > 0);
    order.settle();
    order.writeOff.noteDue(order.due(), order.isUnpaid());
    TradeBooks.verify(trade.engine(), order);
    books.verifyMoney(trade.engine());
    days.verify(trade.engine(), books, today);
    trade.clock.advance(Duration.ofSeconds(1));
  }

  private void closeDay() {
    books.verify(trade.engine(), today);
    today = today.plusDays(1);
    trade.clock.set(today.atStartOfDay(ZoneOffset.UTC).toInstant());
    trade.calls.add(today.toString());
  }

  private <T> T any(List<T> values) {
    return trade.any(values);
  }

  private Orders orders() {
    return trade.engine().orders();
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
          new Line(
              option.value(), books.prices.get(option), trade.someOf(4), 0, any(List.of(0, 77)));
      lines.add(line);
      cart = cart.item(option, line.units()).addCharge(option, Money.of(line.charge()));
      isPossible &= line.units() <= books.available(option);
    }
    Outcome<Order> placed =
        orders().place(claims ? cart.claimCoupon(books.code) : cart, trade.key());
    if (trade.expect(isPossible, (claims ? "claim " : "place ") + cart, placed)) {
      var terms = new Cart(user.value(), lines, discount, fee, null, points, null, null);
      select(new TradedOrder(placed.orElseThrow().id(), terms));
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
    if (trade.expect(mayUseCode(), "claim the code", orders().claimCoupon(order.id, books.code))) {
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
        new EngineShopFacade(trade.engine())
            .issue(order.user.value(), any(List.of(200, 20_000)), 0);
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
    String key = trade.key();
    long due = order.dueWith(coupon);
    if (isPossible && due > 0 && random.nextInt(3) == 0) {
      Money spare = Money.of(books.balance(order.user) - due + 1);
      trade.engine().balances().withdraw(order.user, spare).orElseThrow();
      trade.expect(false, "pay with too little and " + coupon, call.apply(key));
      trade.engine().balances().topUp(order.user, spare).orElseThrow();
    } else if (trade.expect(isPossible, "pay with " + coupon, call.apply(key))) {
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
    var payments = new TradePayments(trade, order);
    if (order.isCancelled && random.nextInt(4) > 0) {
      payments.act();
      return;
    }
    if (order.isUnpaid() && !order.parcels.isEmpty() && random.nextInt(4) == 0) {
      shipRest();
      payments.writeOff();
      return;
    }
    int choices = order.isPaid ? 36 : order.isConfirmed() || random.nextInt(4) == 0 ? 25 : 5;
    switch (random.nextInt(choices)) {
      case 0, 1 -> payments.receive();
      case 2, 3 ->
          order.isAccepted |=
              trade.expect(!order.isCancelled, "accept", orders().acceptUnpaid(order.id));
      case 4 -> end();
      case 5, 6, 7, 8, 9, 10 -> exchange();
      case 11, 12, 13 -> shipPart();
      case 14 -> shipRest();
      case 15 -> voidShipment();
      case 16, 17, 18 -> giveBack();
      case 19 -> grant();
      case 20 -> waive();
      default -> payments.act();
    }
  }

  private ReturnedItem someUnits() {
    ProductOptionId option = any(order.lines).option;
    boolean isShipped = order.units(option, true) > 0 && random.nextInt(3) > 0;
    long units = trade.someOf(order.units(option, isShipped));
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
    ProductOptionId other = any(books.options);
    boolean isRefunded = orders().find(order.id).orElseThrow().state() == OrderState.REFUNDED;
    assertThat(isRefunded && order.hasUnits() && order.net() > 0)
        .as("refunded too early")
        .isFalse();
    boolean isInStock =
        books.available(other) >= item.quantity()
            || (other.equals(item.optionId()) && item.restocked());
    boolean isPossible = order.mayShip() && !isRefunded && has(item) && isInStock;
    String key = trade.key();
    boolean isLowered = random.nextInt(4) == 0;
    books.limit(trade.engine(), isLowered ? 1 : TradeBooks.HIGH_LIMIT);
    Outcome<Order> outcome = orders().exchange(order.id, item, other, key);
    books.limit(trade.engine(), TradeBooks.HIGH_LIMIT);
    if (trade.expect(isPossible, "exchange " + item + " for " + other, outcome)) {
      trade.count(TradeSituation.EXCHANGED_FOR_SAME_OPTION, other.equals(item.optionId()));
      trade.count(TradeSituation.EXCHANGED_UNDER_LOWERED_LIMIT, isLowered && item.quantity() > 1);
      trade.count(TradeSituation.EXCHANGED_ON_WRITTEN_OFF_INVOICE, order.writtenOff() > 0);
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
    if (trade.expect(
        isPossible,
        (isCredit ? "credit " : "") + name,
        call.apply(isCredit ? orders().asStoreCredit() : orders()))) {
      entry.run();
      order.release();
      order.credited += isCredit ? order.owed() - owed : 0;
    }
  }

  private void giveBack() {
    ReturnedItem item = someUnits().keep(Money.of(any(List.of(0, 0, 50, 700))));
    refund(
        order.isConfirmed() && has(item),
        "return " + item,
        orders -> orders.grantRefund(order.id, NewRefund.empty().item(item), trade.key()),
        () -> {
          order.giveBack(item);
          countLoss(item);
        });
  }

  private void grant() {
    long left = order.price - order.granted();
    long amount = trade.someOf(any(List.of(left / 4, left, left + 1)));
    refund(
        order.isConfirmed() && amount <= left,
        "goodwill " + amount,
        orders -> orders.refundGoodwill(order.id, Money.of(amount), trade.key()),
        () -> order.grant(amount));
  }

  private void waive() {
    long amount = trade.someOf(order.unpaidPrice());
    if (trade.expect(
        !order.isPaid && !order.isCancelled,
        "waive " + amount,
        orders().waive(order.id, Money.of(amount), trade.key()))) {
      trade.count(TradeSituation.WAIVED, true);
      order.grant(amount);
    }
  }

  private void end() {
    if (order.isCancelled) {
      return;
    }
    if (!order.isConfirmed() && random.nextBoolean()) {
      trade.expect(
          true, "expire", orders().changeDeadline(order.id, trade.clock.instant().minusSeconds(1)));
      trade.engine().maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();
      order.isCancelled = true;
    } else if (order.isPaid || order.parcels.isEmpty()) {
      refund(
          order.parcels.isEmpty(),
          "cancel",
          orders -> orders.cancel(order.id, trade.key()),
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
    long units = trade.someOf(left);
    Outcome<Shipment> parcel = orders().ship(order.id, NewShipment.of(option, units), trade.key());
    if (trade.expect(order.mayShip() && left > 0, "ship " + units + " of " + option, parcel)) {
      order.ship(parcel.orElseThrow().id(), option, units);
    }
  }

  private void shipRest() {
    if (order.lines.stream().anyMatch(line -> line.toShip > 0)
        && trade.expect(order.mayShip(), "ship the rest", shipRest(order.id))) {
      List<Shipment> all = orders().details(order.id).orElseThrow().shipments();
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
    if (trade.expect(
        isWhole && !order.isCancelled, "void " + id, orders().voidShipment(order.id, id))) {
      order.parcels.remove(id).forEach((line, units) -> line.ship(-units));
      order.writeOff.end();
    }
  }

  private Outcome<?> shipRest(OrderId id) {
    Outcome<Order> plain = orders().ship(id);
    return plain.rejection().orElse(null) instanceof ShipmentNeedsKey
        ? orders().ship(id, NewShipment.ofRest(), trade.key())
        : plain;
  }
}
