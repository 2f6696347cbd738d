package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelRows.Coupon;
import io.orderingengine.contract.model.ModelRows.Issued;
import io.orderingengine.contract.model.ModelRows.Option;
import io.orderingengine.contract.model.ModelRows.Order;
import io.orderingengine.contract.model.ModelRows.User;
import io.orderingengine.payment.PaymentEvent;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A second, simple implementation of the rules, on one thread and plain maps. It is written from
 * the design, not from the engine. Rules that a test replaces with a bug are separate methods.
 */
class Model {
  final ModelRows rows = new ModelRows();
  private final CatalogRules catalogRules = new CatalogRules(this);
  private final UserRules userRules = new UserRules(this);
  private final CouponRules couponRules = new CouponRules(this);
  private final CartRules cartRules = new CartRules(this);
  private final PaymentRules paymentRules = new PaymentRules(this);
  private final RefundRules refundRules = new RefundRules(this, paymentRules);
  private final OrderRules orderRules = new OrderRules(this, refundRules, paymentRules);
  private final SendingRules sendingRules = new SendingRules(this, paymentRules);
  private final UnpaidRules unpaidRules = new UnpaidRules(this, cartRules, paymentRules);
  private final ClosingRules closingRules = new ClosingRules(this, orderRules, paymentRules);
  private final Map<List<Object>, Used> keys = new HashMap<>();
  final Instant start;
  final Duration unpaidFor;
  Instant now;

  /** Whether the engine was built with {@code repayments(true)}. */
  boolean remembers;

  /** Whether the engine was built without a setting for refund tracking. */
  boolean followsShop;

  /** Whether refunds through a provider stay owed until they are reported as sent. */
  boolean tracks;

  /** Whether the engine was built with {@code sharedRefunds(true)}. */
  boolean sharesRefunds;

  /** A key that was used: for what, and what came of it. */
  private record Used(Object content, String result) {}

  Model(Instant start, Duration unpaidFor) {
    this.start = start;
    this.unpaidFor = unpaidFor;
    now = start;
  }

  /** The expected result of a call. */
  final String answer(Call call) {
    String answer = call instanceof Call.OnSending c ? sendingRules.answer(c) : decide(call);
    sendingRules.updatePending();
    closingRules.followOrders();
    return answer;
  }

  private String decide(Call call) {
    if (call instanceof Call.Register c) {
      return userRules.register(c);
    } else if (call instanceof Call.TopUp c) {
      return userRules.topUp(c);
    } else if (call instanceof Call.Withdraw c) {
      return userRules.withdraw(c);
    } else if (call instanceof Call.AddProduct c) {
      return catalogRules.addProduct(c);
    } else if (call instanceof Call.AddOption c) {
      return catalogRules.addOption(c);
    } else if (call instanceof Call.ChangePrice c) {
      return catalogRules.changePrice(c);
    } else if (call instanceof Call.AdjustStock c) {
      return catalogRules.adjustStock(c);
    } else if (call instanceof Call.SetStock c) {
      return catalogRules.setStock(c);
    } else if (call instanceof Call.SetOnSale c) {
      return catalogRules.setForSale(c);
    } else if (call instanceof Call.Rename c) {
      return catalogRules.rename(c);
    } else if (call instanceof Call.Limit c) {
      return catalogRules.limit(c);
    } else if (call instanceof Call.ChangeUser c) {
      return userRules.change(c);
    } else if (call instanceof Call.Erase c) {
      return userRules.erase(c);
    } else if (call instanceof Call.CreateCoupon c) {
      return couponRules.createCoupon(c);
    } else if (call instanceof Call.Extend c) {
      return couponRules.extend(c);
    } else if (call instanceof Call.Stop c) {
      return couponRules.end(c.coupon(), null);
    } else if (call instanceof Call.ChangeEnd c) {
      return couponRules.end(c.coupon(), start.plusSeconds(c.usableUntil()));
    } else if (call instanceof Call.RenameCoupon c) {
      return couponRules.rename(c);
    } else if (call instanceof Call.Issue c) {
      return couponRules.issue(c);
    } else if (call instanceof Call.Order c) {
      return cartRules.order(c);
    } else if (call instanceof Call.Pay c) {
      return onOrder("pay", c.user(), c.order(), c.key(), orderRules::pay);
    } else if (call instanceof Call.PayFromBalance c) {
      return c.amount() < 0
          ? Text.BAD
          : onOrder("pay", c.user(), c.order(), null, order -> orderRules.pay(order, c.amount()));
    } else if (call instanceof Call.AcceptUnpaid c) {
      return onOrder("accept", null, c.order(), null, orderRules::acceptUnpaid);
    } else if (call instanceof Call.Confirm c) {
      return onOrder("confirm", null, c.order(), null, order -> paymentRules.confirm(order, c));
    } else if (call instanceof Call.Report c) {
      return paymentRules.report(c);
    } else if (call instanceof Call.RecordEvent c) {
      return paymentRules.record(c);
    } else if (call instanceof Call.Refund c) {
      return refundRules.refund(c);
    } else if (call instanceof Call.RefundMoney c) {
      return refundRules.refund(c);
    } else if (call instanceof Call.Cancel c) {
      return onOrder("cancel", c.user(), c.order(), c.key(), orderRules::cancel);
    } else if (call instanceof Call.Ship c) {
      return onOrder("ship", null, c.order(), null, orderRules::ship);
    } else if (call instanceof Call.ReturnCoupon c) {
      return onOrder("return", null, c.order(), null, orderRules::returnCoupon);
    } else if (call instanceof Call.Expire c) {
      return closingRules.expire(c.max());
    } else if (call instanceof Call.ChangeCoupon c) {
      return onOrder("coupon", c.user(), c.order(), null, order -> unpaidRules.change(order, c));
    } else if (call instanceof Call.ChangeDeadline c) {
      return onOrder("deadline", null, c.order(), null, order -> unpaidRules.change(order, c));
    } else if (call instanceof Call.OpenPayment c) {
      return onOrder("open", null, c.order(), null, order -> closingRules.open(order, c));
    } else if (call instanceof Call.ClosePayment c) {
      return onOrder("close", null, c.order(), null, order -> closingRules.close(order, c));
    } else if (call instanceof Call.UseCloser c) {
      return closingRules.use(c);
    } else if (call instanceof Call.ShareRefunds) {
      sharesRefunds = true;
      return Text.NOTHING;
    } else if (call instanceof Call.RememberRepayments) {
      remembers = true;
      tracks = true;
      return Text.NOTHING;
    } else if (call instanceof Call.FollowShop) {
      followsShop = true;
      return Text.NOTHING;
    } else if (call instanceof Call.FindDue) {
      return paymentRules.findDue();
    } else if (call instanceof Call.Repaid c) {
      return paymentRules.repaid(c);
    } else if (call instanceof Call.FindMoney c) {
      return onOrder("find", null, c.order(), null, paymentRules::money);
    } else if (call instanceof Call.FindByKey c) {
      Used used = keys.get(List.of("order", c.user(), c.key()));
      return used == null ? Text.NOTHING : used.result();
    }
    now = now.plusSeconds(((Call.PassTime) call).seconds());
    return Text.NOTHING;
  }

  /** Same key, same content: the first result. Rejections are not remembered. */
  final String keyed(
      String kind, long scope, String key, Object content, Supplier<String> command) {
    if (key == null) {
      return command.get();
    }
    List<Object> named = List.of(kind, scope, key);
    Used used = keys.get(named);
    if (used != null) {
      return isSame(used.content(), content) ? used.result() : Text.no("KEY_REUSED", key);
    }
    String result = command.get();
    if (Text.isAccepted(result)) {
      keys.put(named, new Used(content, result));
    }
    return result;
  }

  boolean isSame(Object content, Object other) {
    return content.equals(other);
  }

  /** What the caller cannot see does not exist, whatever key it comes with. */
  private String onOrder(
      String kind, Long caller, long id, String key, Function<Order, String> command) {
    return onOrder(kind, caller, id, key, id, command);
  }

  final String onOrder(
      String kind,
      Long caller,
      long id,
      String key,
      Object content,
      Function<Order, String> command) {
    Order order = rows.orders.get(id);
    if (order == null || !isVisible(order, caller)) {
      return Text.no("ORDER_NOT_FOUND", id);
    }
    return keyed(kind, caller == null ? 0 : caller, key, content, () -> command.apply(order));
  }

  boolean isVisible(Order order, Long caller) {
    return caller == null || order.user.id == caller;
  }

  /** Everything is written at the clock's time; only a row's last change stays the latest. */
  Instant modified(Instant last) {
    return now.isAfter(last) ? now : last;
  }

  boolean isOver(Instant end) {
    return !now.isBefore(end);
  }

  final void write(String what, Object... facts) {
    rows.entries.add(Text.line(what, facts));
  }

  final void write(String event, Order order) {
    writeEvent(event, order, order.amount());
  }

  final void writeEvent(String event, Order order, long amount) {
    rows.entries.add(
        Text.line("event", event, order.id, order.user.id, amount, rows.version(order), now));
  }

  /** Returns everything as lines, to be compared with the rows of a store. */
  final List<String> lines() {
    return Stream.concat(rows.lines().stream(), paymentRules.owed().stream()).sorted().toList();
  }

  /** Returns what the deprecated {@code toReturn()} methods show of an amount. */
  final long toReturn(long amount) {
    return followsShop && tracks ? 0 : amount;
  }

  /** Returns the status of the payment of an order that has refunds. */
  final String refundStatus(Order order) {
    boolean isWhole = order.isReturned() || order.goodwill != null;
    return isWhole && returned(order) == order.amount() ? "REFUNDED" : "PARTLY_REFUNDED";
  }

  final boolean isTaken(String kind, String externalId) {
    return externalId != null && rows.externalIds.containsKey(kind + externalId);
  }

  final void take(String kind, String externalId, long id) {
    if (externalId != null) {
      rows.externalIds.put(kind + externalId, id);
    }
  }

  final String taken(String kind, String externalId) {
    return isTaken(kind, externalId) ? Text.no("EXTERNAL_ID_TAKEN", externalId) : null;
  }

  /** A balance is the sum of its history. */
  final void move(User user, long amount, String type, Long issued, Long order) {
    user.balance += amount;
    user.modified = modified(user.modified);
    write("history", user.id, type, amount, issued, order, now);
  }

  final void move(Option option, long units) {
    option.stock += units;
    option.modified = modified(option.modified);
  }

  /** Puts units of an order back into stock. */
  final void putBack(Order order, Option option, long units) {
    if (units > 0) {
      move(option, units);
      write("adjustment", option.id, units, order.id, now);
    }
  }

  /** Pays for an order from the balance. */
  final void use(Order order, long amount) {
    Long issued = order.issued == null ? null : (Long) order.issued.id;
    move(order.user, -amount, "USE", issued, order.id);
  }

  // what a test bends

  boolean hasLeft(Coupon coupon) {
    return coupon.quantity > 0;
  }

  boolean isOpen(Coupon coupon) {
    return (coupon.openFrom == null || !now.isBefore(coupon.openFrom))
        && (coupon.openUntil == null || now.isBefore(coupon.openUntil));
  }

  boolean suffices(Option option, long quantity) {
    return option.stock >= quantity;
  }

  /** How many units of a limited option the user can still buy. */
  long left(User user, Option option) {
    return Math.max(0, option.perCustomer - rows.bought(user, option.counter));
  }

  /** The option that counts what customers buy of several. */
  Option counter(List<Option> options) {
    return options.get(0);
  }

  boolean reaches(long total, Call.Terms terms) {
    return total >= terms.minimum();
  }

  boolean isShipped(Order order) {
    return order.shippedAt != null;
  }

  /** When an issued coupon expires after its coupon was stopped. */
  Instant end(Issued issued) {
    return CouponRules.earlier(issued.expires, issued.coupon.usableUntil);
  }

  long discount(long price, long total) {
    return Math.min(price, total);
  }

  boolean isOwner(Issued issued, User user) {
    return issued.user == user;
  }

  void giveBack(Issued issued) {
    issued.used = false;
    issued.usedAt = null;
  }

  void refund(Order order, long amount) {
    move(order.user, amount, "REFUND", null, order.id);
  }

  /** What a coupon's percentage looks at: the goods after their discounts, and nothing else. */
  long reduced(long goods, Order order) {
    return goods;
  }

  /** What went back with refunds: of units and without, but never more than was paid. */
  long returned(Order order) {
    BigInteger all =
        order
            .worthOfReturned()
            .add(BigInteger.valueOf(order.goodwill == null ? 0 : order.goodwill));
    return all.min(BigInteger.valueOf(order.amount())).longValueExact() - order.kept;
  }

  /**
   * Returns the part of a sum of refunds that does not go to the balance. Shared refunds are split
   * only after they have lowered the amount due, and the provider's share is rounded down.
   */
  long outside(Order order, long returned) {
    if (!sharesRefunds || returned <= order.deducted) {
      return Math.min(returned, order.outside());
    }
    BigInteger share =
        BigInteger.valueOf(returned - order.deducted)
            .multiply(BigInteger.valueOf(order.outside() - order.deducted))
            .divide(BigInteger.valueOf(order.amount() - order.deducted));
    return order.deducted + share.longValueExact();
  }

  /** How much of a payment was reported before. */
  long known(Ledger payment) {
    return payment.received;
  }

  /** Returns whether a payment's refunds and reversals count. */
  boolean hasEffect(Ledger payment) {
    return payment.received > 0;
  }

  /** Returns the amount due of an order that was paid. */
  long dueAgain(long shortfall, long unsettledReversals) {
    return Math.min(shortfall, unsettledReversals);
  }

  long refunded(Ledger payment) {
    return payment.refunded();
  }

  long reversed(Ledger payment) {
    return Math.max(
        0, payment.sum(PaymentEvent.Type.REVERSED) - payment.sum(PaymentEvent.Type.REINSTATED));
  }

  /** Returns the part of a reported refund that was already marked as sent without an id. */
  long usedUp(Ledger payment, long amount) {
    return Math.min(payment.unnamed, amount);
  }

  long owed(Order order, long surplus) {
    return surplus;
  }

  /** Returns the part of a surplus that repays the balance for covering a chargeback. */
  long released(Order order, long surplus) {
    return Math.min(order.settled, surplus);
  }

  /** Returns what the shop keeps of one line of a return. */
  long kept(long wanted, long worth) {
    return Math.min(wanted, worth);
  }

  boolean isAccepted(Order order) {
    return order.accepted != null;
  }

  /** Returns the application's discount that stays when an order's coupon changes. */
  long ownDiscount(Order order) {
    return order.ownDiscount;
  }

  /** Refunds the points above an order's new amount. */
  void refundExcess(Order order, long excess) {
    refund(order, excess);
  }

  /** Returns how long open payments keep an overdue order. */
  Duration gracePeriod() {
    return ScriptedCloser.GRACE_PERIOD;
  }

  /** Returns the deadline of an order whose payment is in progress. */
  Instant postponed(Order order) {
    return now.plus(ScriptedCloser.CHECK_AGAIN);
  }

  /** Returns the number of attempts after which a refund needs an operator. */
  int maxAttempts() {
    return 10;
  }

  Duration backoff(int attempts) {
    return Duration.ofMinutes(1L << (attempts - 1));
  }

  /** Returns whether an attempt that starts now ends while the provider still has its key. */
  boolean isKeyKept(Instant firstAttempt) {
    return now.plus(ScriptedProvider.LEASE)
        .isBefore(firstAttempt.plus(ScriptedProvider.KEY_LIFETIME));
  }

  /** Returns whether a definite refusal ends its key. */
  boolean endsKey(boolean hasUnknownOutcome) {
    return !hasUnknownOutcome;
  }

  /** Returns whether the key of an earlier attempt is used again. */
  boolean keepsKey() {
    return true;
  }
}
