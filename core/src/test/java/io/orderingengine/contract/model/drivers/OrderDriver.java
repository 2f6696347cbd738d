package io.orderingengine.contract.model.drivers;

import static io.orderingengine.contract.support.TestKeys.newKey;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.UserOrders;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Executes the calls that place, pay, refund, cancel and ship orders on the real engine. */
final class OrderDriver {
  private final Orders orders;
  private final EntityNumbers numbers;

  OrderDriver(Orders orders, EntityNumbers numbers) {
    this.orders = orders;
    this.numbers = numbers;
  }

  Outcome<Order> order(Call.Cart c) {
    return order(c.order(), cart(c));
  }

  Checkout cart(Call.Cart c) {
    Checkout cart = c.rates() == null ? cart(c.order()) : cart(c.order()).tax(rates(c.rates()));
    for (Map.Entry<String, String> entry : c.metadata().entrySet()) {
      cart = cart.metadata(entry.getKey(), entry.getValue());
    }
    for (String name : c.holds()) {
      cart = cart.hold(name);
    }
    if (c.replacing() != null) {
      cart = replacing(cart, c.replacing());
    }
    return c.claim() == null
        ? cart
        : cart.claimCoupon(CouponId.of(numbers.id(Kind.COUPON, c.claim())));
  }

  private Checkout replacing(Checkout cart, Call.Replacing c) {
    OrderId old = id(c.order());
    if (c.owner() != null) {
      return cart.replacingOrderOf(UserId.of(numbers.id(Kind.USER, c.owner())), old);
    }
    return cart.replacing(old);
  }

  private TaxRates rates(Call.Rates r) {
    TaxRates standard =
        r.isIncluded()
            ? TaxRates.percentIncluded(r.standard())
            : TaxRates.percentAdded(r.standard());
    return standard
        .percentFor(option(2), r.ofSecond())
        .percentForFee(r.ofFee())
        .rounding(r.rounding());
  }

  Outcome<Order> claim(Call.Claim c) {
    return order(new Call.Cart(c.order(), c.coupon(), Map.of()));
  }

  Outcome<Order> order(Call.Order c) {
    return order(c, cart(c));
  }

  private Outcome<Order> order(Call.Order c, Checkout cart) {
    return c.paysNow()
        ? EngineDriver.keyed(
            c.key(), () -> orders.checkout(cart), key -> orders.checkout(cart, key))
        : EngineDriver.keyed(c.key(), () -> orders.place(cart), key -> orders.place(cart, key));
  }

  private Checkout cart(Call.Order c) {
    Checkout cart = Checkout.by(user(c.user()));
    for (Call.Line line : c.lines()) {
      cart = with(line, cart);
    }
    cart =
        c.issuedCoupon() == null
            ? cart
            : cart.coupon(IssuedCouponId.of(numbers.id(Kind.ISSUED, c.issuedCoupon())));
    cart = c.discount() == 0 ? cart : cart.addDiscount(Money.of(c.discount()));
    Long seconds = c.payWithinSeconds();
    cart = seconds == null ? cart : cart.payWithin(Duration.ofSeconds(seconds));
    cart = cart.addFee(Money.of(c.fee()));
    cart = c.fromBalance() == 0 ? cart : cart.fromBalance(Money.of(c.fromBalance()));
    cart = c.expectedPayment() == null ? cart : cart.expectPayment(Money.of(c.expectedPayment()));
    return c.externalId() == null ? cart : cart.externalId(c.externalId());
  }

  private Checkout with(Call.Line line, Checkout cart) {
    ProductOptionId option = option(line.option());
    Checkout added =
        line.price() == null
            ? cart.item(option, line.quantity())
            : cart.itemAtPrice(option, line.quantity(), Money.of(line.price()));
    return added
        .addCharge(option, Money.of(line.charge()))
        .addDiscount(option, Money.of(line.discount()));
  }

  Outcome<Order> pay(Call.Pay c) {
    OrderId order = id(c.order());
    if (c.user() == null) {
      return EngineDriver.keyed(c.key(), () -> orders.pay(order), key -> orders.pay(order, key));
    }
    UserOrders own = orders.forUser(user(c.user()));
    return EngineDriver.keyed(c.key(), () -> own.pay(order), key -> own.pay(order, key));
  }

  Outcome<Order> pay(Call.PayFromBalance c) {
    Money amount = Money.of(c.amount());
    return c.user() == null
        ? orders.payFromBalance(id(c.order()), amount)
        : orders.forUser(user(c.user())).payFromBalance(id(c.order()), amount);
  }

  Outcome<Order> acceptUnpaid(Call.AcceptUnpaid c) {
    return orders.acceptUnpaid(id(c.order()));
  }

  Outcome<Order> exchange(Call.Exchange c) {
    return orders.exchange(id(c.order()), returned(c.item()), option(c.replacement()), c.key());
  }

  private ReturnedItem returned(Call.Returned item) {
    return new ReturnedItem(
        option(item.option()), item.quantity(), item.restocked(), Money.of(item.kept()));
  }

  Outcome<Refund> refund(Call.Refund c) {
    OrderId order = id(c.order());
    List<ReturnedItem> items = c.items().stream().map(this::returned).toList();
    return EngineDriver.keyed(
        c.key(),
        () -> orders.grantRefund(order, NewRefund.empty().items(items), newKey()),
        key -> orders.grantRefund(order, NewRefund.empty().items(items), key));
  }

  Outcome<Refund> refund(Call.RefundMoney c) {
    OrderId order = id(c.order());
    Money amount = Money.of(c.amount());
    return EngineDriver.keyed(
        c.key(),
        () -> orders.refundGoodwill(order, amount),
        key -> orders.refundGoodwill(order, amount, key));
  }

  Outcome<Refund> refund(Call.GrantRefund c) {
    NewRefund refund = NewRefund.empty().items(c.items().stream().map(this::returned).toList());
    for (Map.Entry<Long, Long> each : c.reductions().entrySet()) {
      refund = refund.addReduction(option(each.getKey()), Money.of(each.getValue()));
    }
    refund = c.fee() == null ? refund.remainingFee() : refund.fee(Money.of(c.fee()));
    return orders.grantRefund(id(c.order()), refund, c.key());
  }

  String refundable(Call.FindRefundable c) {
    return orders.details(id(c.order())).map(OrderDriver::refundable).orElse(ResultFormat.NOTHING);
  }

  private static String refundable(OrderDetails details) {
    List<Money> lines =
        details.lines().stream().map(OrderLine::refundable).filter(Money::isPositive).toList();
    return ResultFormat.line("refundable", lines, details.refundableFee());
  }

  Outcome<Order> cancel(Call.Cancel c) {
    OrderId order = id(c.order());
    if (c.user() == null) {
      return EngineDriver.keyed(
          c.key(), () -> orders.cancel(order), key -> orders.cancel(order, key));
    }
    UserOrders own = orders.forUser(user(c.user()));
    return EngineDriver.keyed(c.key(), () -> own.cancel(order), key -> own.cancel(order, key));
  }

  Outcome<Refund> waive(Call.Waive c) {
    return c.amount() == null
        ? orders.waive(id(c.order()), c.key())
        : orders.waive(id(c.order()), Money.of(c.amount()), c.key());
  }

  Outcome<Order> returnAllUnpaid(Call.ReturnAllUnpaid c) {
    return orders.returnAllUnpaid(id(c.order()));
  }

  Outcome<Order> ship(Call.Ship c) {
    return orders.ship(id(c.order()));
  }

  Outcome<Order> returnCoupon(Call.ReturnCoupon c) {
    return orders.returnCoupon(id(c.order()));
  }

  private OrderId id(long number) {
    return OrderId.of(numbers.id(Kind.ORDER, number));
  }

  private UserId user(long number) {
    return UserId.of(numbers.id(Kind.USER, number));
  }

  private ProductOptionId option(long number) {
    return ProductOptionId.of(numbers.id(Kind.OPTION, number));
  }
}
