package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.ScriptedCloser;
import io.orderingengine.contract.model.rules.ModelState.Coupon;
import io.orderingengine.contract.model.rules.ModelState.Issued;
import io.orderingengine.contract.model.rules.ModelState.Option;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.model.rules.ModelState.User;
import io.orderingengine.contract.support.FakeProvider;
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
 * A simple reference implementation of the engine's rules, single-threaded and backed by plain
 * maps. It was written from the design, independently of the engine's code. Some rules are separate
 * methods, so that mutant subclasses can override them to introduce deliberate bugs.
 */
public class ReferenceModel {
  final ModelState rows = new ModelState();
  private final CatalogRules catalogRules = new CatalogRules(this);
  private final UserRules userRules = new UserRules(this);
  final CouponRules couponRules = new CouponRules(this);
  private final CartRules cartRules = new CartRules(this);
  final PaymentRules paymentRules = new PaymentRules(this);
  private final RefundRules refundRules = new RefundRules(this, paymentRules);
  private final OrderRules orderRules = new OrderRules(this, refundRules, paymentRules);
  private final RefundSendingRules sendingRules = new RefundSendingRules(this, paymentRules);
  private final UnpaidOrderRules unpaidRules = new UnpaidOrderRules(this, cartRules, paymentRules);
  private final CheckoutRules checkoutRules =
      new CheckoutRules(this, cartRules, unpaidRules, orderRules, paymentRules);
  private final OpenPaymentRules closingRules =
      new OpenPaymentRules(this, orderRules, paymentRules);
  private final Map<List<Object>, KeyUse> keys = new HashMap<>();
  public final Instant start;
  public final Duration unpaidFor;
  public Instant now;

  /** Whether the engine was built with {@code sharedRefunds(true)}. */
  boolean sharesRefunds;

  /** Whether the current call goes through {@code asStoreCredit()}. */
  boolean isCrediting;

  /** The arguments and result of the first call with an idempotency key. */
  private record KeyUse(Object content, String result) {}

  public ReferenceModel(Instant start, Duration unpaidFor) {
    this.start = start;
    this.unpaidFor = unpaidFor;
    now = start;
  }

  /** Applies a call to the model and returns the result that the engine should return. */
  public final String apply(Call call) {
    String answer = call instanceof Call.OnSending c ? sendingRules.apply(c) : decide(call);
    sendingRules.updatePending();
    closingRules.syncWithOrders();
    new DebtRules(this, orderRules, paymentRules).endWriteOffs();
    return answer;
  }

  private String decide(Call call) {
    if (call instanceof Call.Register c) {
      return userRules.register(c);
    } else if (call instanceof Call.TopUp c) {
      return userRules.topUp(c);
    } else if (call instanceof Call.Withdraw c) {
      return userRules.withdraw(c);
    } else if (call instanceof Call.Transfer c) {
      return userRules.transfer(c);
    } else if (call instanceof Call.AddProduct c) {
      return catalogRules.addProduct(c);
    } else if (call instanceof Call.AddOption c) {
      return catalogRules.addOption(c);
    } else if (call instanceof Call.ChangePrice c) {
      return catalogRules.changePrice(c);
    } else if (call instanceof Call.AdjustStock c) {
      return catalogRules.adjustStock(c);
    } else if (call instanceof Call.AdjustIncoming c) {
      return catalogRules.adjustIncoming(c);
    } else if (call instanceof Call.SetStockLevel c) {
      return catalogRules.setStockLevel(c);
    } else if (call instanceof Call.FindWaiting c) {
      return new IncomingRules(this).find(c);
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
      return userRules.erase(c, new DebtRules(this, orderRules, paymentRules));
    } else if (call instanceof Call.CreateCoupon c) {
      return couponRules.createCoupon(c);
    } else if (call instanceof Call.Extend c) {
      return couponRules.extend(c);
    } else if (call instanceof Call.StopIssuing c) {
      return couponRules.stopIssuing(c.coupon());
    } else if (call instanceof Call.Stop c) {
      return couponRules.end(c.coupon(), null);
    } else if (call instanceof Call.ChangeEnd c) {
      return couponRules.end(c.coupon(), start.plusSeconds(c.usableUntil()));
    } else if (call instanceof Call.RenameCoupon c) {
      return couponRules.rename(c);
    } else if (call instanceof Call.Issue c) {
      return couponRules.issue(c);
    } else if (call instanceof Call.Order c) {
      return cartRules.order(new Call.Cart(c, null, Map.of()));
    } else if (call instanceof Call.Claim c) {
      return cartRules.order(new Call.Cart(c.order(), c.coupon(), Map.of()));
    } else if (call instanceof Call.OnCheckout c) {
      return checkoutRules.apply(c);
    } else if (call instanceof Call.OnDebt c) {
      return new DebtRules(this, orderRules, paymentRules).apply(c);
    } else if (call instanceof Call.OnDispatch c) {
      return new DispatchRules(this, orderRules, unpaidRules).apply(c);
    } else if (call instanceof Call.Exchange c) {
      return new ExchangeRules(this, unpaidRules).exchange(c);
    } else if (call instanceof Call.AsCredit c) {
      isCrediting = true;
      String result = decide(c.refund());
      isCrediting = false;
      return result;
    } else if (call instanceof Call.Pay c) {
      return onOrder("pay", c.user(), c.order(), c.key(), orderRules::pay);
    } else if (call instanceof Call.PayFromBalance c) {
      return c.amount() < 0
          ? ResultFormat.INVALID_ARGUMENT
          : onOrder("pay", c.user(), c.order(), null, order -> orderRules.pay(order, c.amount()));
    } else if (call instanceof Call.AcceptUnpaid c) {
      return onOrder("accept", null, c.order(), null, orderRules::acceptUnpaid);
    } else if (call instanceof Call.ReceiveAmountDue c) {
      return onOrder("record", null, c.order(), null, order -> paymentRules.receive(order, c));
    } else if (call instanceof Call.RecordEvent c) {
      return paymentRules.record(c);
    } else if (call instanceof Call.CorrectPayment c) {
      return onOrder("correct", null, c.order(), null, order -> paymentRules.correct(order, c));
    } else if (call instanceof Call.RecordTransfer c) {
      return onOrder(
          "record", null, c.order(), null, order -> new TransferRules(this).record(order, c));
    } else if (call instanceof Call.FindTransfers c) {
      return new TransferRules(this).find(c);
    } else if (call instanceof Call.Refund c) {
      return refundRules.refund(c);
    } else if (call instanceof Call.GrantRefund c) {
      return refundRules.refund(c);
    } else if (call instanceof Call.FindRefundable c) {
      return refundRules.refundable(c);
    } else if (call instanceof Call.RefundMoney c) {
      return refundRules.refund(c);
    } else if (call instanceof Call.Cancel c) {
      return onOrder(
          "cancel",
          c.user(),
          c.order(),
          c.key(),
          c.user() == null ? orderRules::cancel : orderRules::cancelAsCustomer);
    } else if (call instanceof Call.Waive c) {
      return refundRules.waive(c);
    } else if (call instanceof Call.ReturnAllUnpaid c) {
      return onOrder("return", null, c.order(), null, orderRules::returnUnpaid);
    } else if (call instanceof Call.ChangeExternalId c) {
      return new ExternalIdRules(this, c).apply();
    } else if (call instanceof Call.Ship c) {
      return onOrder("ship", null, c.order(), null, orderRules::ship);
    } else if (call instanceof Call.ReturnCoupon c) {
      return onOrder("return", null, c.order(), null, orderRules::returnCoupon);
    } else if (call instanceof Call.Expire) {
      return closingRules.expire();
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
      return ResultFormat.NOTHING;
    } else if (call instanceof Call.FindPendingRefunds) {
      return paymentRules.findDue();
    } else if (call instanceof Call.OnRows c) {
      return paymentRules.store(c);
    } else if (call instanceof Call.FindAmounts c) {
      return onOrder("find", null, c.order(), null, paymentRules::money);
    } else if (call instanceof Call.FindByKey c) {
      KeyUse used = keys.get(List.of("order", c.user(), c.key()));
      return used == null ? ResultFormat.NOTHING : used.result();
    }
    now = now.plusSeconds(((Call.AdvanceClock) call).seconds());
    return ResultFormat.NOTHING;
  }

  /**
   * Runs a command at most once per idempotency key. A repeat with the same arguments returns the
   * first result. Rejections are not stored.
   */
  final String keyed(
      String kind, long scope, String key, Object content, Supplier<String> command) {
    if (key == null) {
      return command.get();
    }
    List<Object> named = List.of(kind, scope, key);
    KeyUse used = keys.get(named);
    if (used != null) {
      return isSame(used.content(), content)
          ? used.result()
          : ResultFormat.rejection("KEY_REUSED", key);
    }
    String result = command.get();
    if (ResultFormat.isAccepted(result)) {
      keys.put(named, new KeyUse(content, result));
    }
    return result;
  }

  /** Returns whether a user's idempotency key, which may be null, has created an order. */
  final boolean hasCreated(long user, String key, long order) {
    KeyUse used = key == null ? null : keys.get(List.<Object>of("order", user, key));
    return used != null && used.result().equals(ResultFormat.line("order", order));
  }

  final ReplacementRules replacementRules(Call.Cart cart) {
    return new ReplacementRules(this, orderRules, refundRules, unpaidRules, cart);
  }

  public boolean isSame(Object content, Object other) {
    return content.equals(other);
  }

  /**
   * Runs a command on an order. If the order belongs to another user, rejects the call as "not
   * found" before checking the idempotency key.
   */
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
      return ResultFormat.rejection("ORDER_NOT_FOUND", id);
    }
    return keyed(
        kind,
        caller == null ? 0 : caller,
        key,
        List.of(content, isCrediting),
        () -> command.apply(order));
  }

  public boolean isVisible(Order order, Long caller) {
    return caller == null || order.user.id == caller;
  }

  /** Returns a row's new modification time, which never decreases even if the clock moves back. */
  public Instant modified(Instant last) {
    return now.isAfter(last) ? now : last;
  }

  public boolean isOver(Instant end) {
    return !now.isBefore(end);
  }

  final void write(String what, Object... facts) {
    rows.entries.add(ResultFormat.line(what, facts));
  }

  final void write(String event, Order order) {
    writeEvent(event, order, order.amount());
  }

  final void writeEvent(String event, Order order, long amount) {
    rows.entries.add(
        ResultFormat.line(
            "event", event, order.id, order.user.id, amount, rows.version(order), now));
  }

  /** Returns the model's state as sorted text lines, for comparison with a store's rows. */
  public final List<String> lines() {
    return Stream.concat(rows.lines().stream(), paymentRules.owed().stream()).sorted().toList();
  }

  /** Returns the payment status of an order that has refunds. */
  final String refundStatus(Order order) {
    if (order.isWaived && !ExchangeRules.hasReturns(order)) {
      return "PAID";
    }
    boolean isWhole = order.isReturned() || (order.otherRefunds() > 0 && !order.isWaived);
    return isWhole && totalRefunds(order) == order.amount() ? "REFUNDED" : "PARTLY_REFUNDED";
  }

  /** Returns whether refunds have left nothing of an order that was paid at most with points. */
  final boolean isUndone(Order order) {
    return order.paidAt == null
        && order.isReturned()
        && totalRefunds(order) == order.amount()
        && order.providerPart() == order.deducted;
  }

  final boolean isTaken(String kind, String externalId) {
    return externalId != null && rows.externalIds.containsKey(kind + externalId);
  }

  final void claimExternalId(String kind, String externalId, long id) {
    if (externalId != null) {
      rows.externalIds.put(kind + externalId, id);
    }
  }

  final String rejectIfTaken(String kind, String externalId) {
    return isTaken(kind, externalId)
        ? ResultFormat.rejection("EXTERNAL_ID_TAKEN", externalId)
        : null;
  }

  /** Changes a user's balance and writes the matching history entry. */
  final void move(User user, long amount, String type, Long issued, Long order) {
    user.balance += amount;
    user.modified = modified(user.modified);
    write("history", user.id, type, amount, issued, order, now);
  }

  final void move(Option option, long units) {
    option.stock += units;
    option.modified = modified(option.modified);
  }

  /** Restocks units of an order. */
  final void restock(Order order, Option option, long units) {
    if (units > 0) {
      new IncomingRules(this).add(option, units, order.id);
    }
  }

  /** Pays for an order from the balance. */
  final void payFromBalance(Order order, long amount) {
    Long issued = order.issued == null ? null : (Long) order.issued.id;
    move(order.user, -amount, "USE", issued, order.id);
  }

  // Mutant subclasses override the methods below to introduce deliberate bugs.

  public boolean hasLeft(Coupon coupon) {
    return coupon.quantity > 0;
  }

  public boolean isOpen(Coupon coupon) {
    return (coupon.openFrom == null || !now.isBefore(coupon.openFrom))
        && (coupon.openUntil == null || now.isBefore(coupon.openUntil));
  }

  public boolean hasStock(Option option, long quantity) {
    return option.stock >= quantity;
  }

  /** Returns how many more units the user can buy under the option's purchase limit. */
  public long remainingAllowance(User user, Option option) {
    return Math.max(0, option.perCustomer - rows.bought(user, option.counter));
  }

  /**
   * Returns the product option that stores the purchase count for a group of options that share one
   * purchase limit.
   */
  public Option counter(List<Option> options) {
    return options.get(0);
  }

  public boolean reachesMinimum(long total, Call.Terms terms) {
    return total >= terms.minimum();
  }

  public boolean isShipped(Order order) {
    return order.shippedItems > 0;
  }

  /** Returns an issued coupon's expiry time, capped at the end date of its campaign. */
  public Instant end(Issued issued) {
    return CouponRules.earlier(issued.expires, issued.coupon.usableUntil);
  }

  public long discount(long price, long total) {
    return Math.min(price, total);
  }

  public boolean isOwner(Issued issued, User user) {
    return issued.user == user;
  }

  public void releaseCoupon(Issued issued) {
    if (issued.claimedBy != null
        && (issued.claimedBy.paidAt == null || issued.claimedBy.isSaleTakenBack)) {
      issued.isReleased = true;
      issued.usedAt = null;
      issued.coupon.quantity++;
      issued.coupon.modified = modified(issued.coupon.modified);
      return;
    }
    issued.used = false;
    issued.usedAt = null;
  }

  public void refund(Order order, long amount) {
    move(order.user, amount, "REFUND", null, order.id);
  }

  /**
   * Returns the amount that a percentage coupon applies to: the discounted price of the goods,
   * without fees or charges.
   */
  public long percentageBase(long goods, Order order) {
    return goods;
  }

  /**
   * Returns the sum of an order's item refunds and amount-only refunds, capped at the order's
   * price.
   */
  public long totalRefunds(Order order) {
    BigInteger all = order.worthOfReturned().add(BigInteger.valueOf(order.otherRefunds()));
    return all.min(BigInteger.valueOf(order.amount())).longValueExact() - order.withheld;
  }

  /**
   * Returns the part of an order's total refunds that is paid through the provider. The rest is
   * credited to the customer's balance. If {@code sharesRefunds} is set, refunds are split in
   * proportion to how the order was paid, and the provider's part is rounded down. Refunds that
   * only lowered the amount due of an unpaid order are not split.
   */
  public long providerShare(Order order, long returned) {
    if (!sharesRefunds || returned <= order.deducted) {
      return Math.min(returned, order.providerPart());
    }
    BigInteger share =
        BigInteger.valueOf(returned - order.deducted)
            .multiply(BigInteger.valueOf(order.providerPart() - order.deducted))
            .divide(BigInteger.valueOf(order.amount() - order.deducted));
    return order.deducted + share.longValueExact();
  }

  /** Returns what a payment has received after the provider has reported a total. */
  public long receivedAfter(ModelPayment payment, long total) {
    return Math.max(payment.received, total);
  }

  /** Returns the part of a refused payment's net amount that counts towards its order. */
  public long shareOfRefused(long held) {
    return Math.min(0, held);
  }

  /** Returns the refunds that the customer owes like a chargeback, because they may be one. */
  public long possiblyReversed(ModelPayment payment) {
    return payment.untyped();
  }

  /**
   * Returns whether the payment has been received. Until then, its refunds and reversals are
   * ignored.
   */
  public boolean hasEffect(ModelPayment payment) {
    return payment.received > 0;
  }

  /**
   * Returns the amount due on an order that was already paid. That amount is zero unless there was
   * a chargeback or a double refund.
   */
  public long dueAfterChargeback(long shortfall, long unsettledReversals) {
    return Math.min(shortfall, unsettledReversals);
  }

  public long refunded(ModelPayment payment) {
    return payment.refunded();
  }

  public long reversed(ModelPayment payment) {
    return Math.max(
        0, payment.sum(PaymentEvent.Type.REVERSED) - payment.sum(PaymentEvent.Type.REINSTATED));
  }

  /**
   * Returns how much of the refunds that were marked as sent without a refund id is replaced by a
   * new refund event.
   */
  public long matchedAmount(ModelPayment payment, long amount) {
    if (payment.completesSum(amount)) {
      return payment.sentWithoutId;
    }
    long unrefunded = payment.received - payment.sentWithoutId - payment.refunded();
    return amount > unrefunded ? Math.min(payment.sentWithoutId, amount) : 0;
  }

  public long owed(Order order, long surplus) {
    return surplus;
  }

  /**
   * Returns how much of an overpayment is credited to the customer's balance. The credit is capped
   * at the amount that the customer paid from the balance to cover chargebacks.
   */
  public long released(Order order, long surplus) {
    return Math.min(order.settled, surplus);
  }

  /** Returns the amount that the shop withholds from the refund of one returned line. */
  public long withheld(long wanted, long worth) {
    return Math.min(wanted, worth);
  }

  /** Returns the share of an item's reduction that belongs to some of its remaining units. */
  public long reductionShare(long reduction, long value, long remainingValue) {
    return reduction == 0 ? 0 : Math.multiplyExact(reduction, value) / remainingValue;
  }

  public long remainingFee(Order order) {
    return order.fee - order.refundedFee;
  }

  public boolean isAccepted(Order order) {
    return order.accepted != null;
  }

  /** Returns the discount that the application added. Changing the coupon does not affect it. */
  public long ownDiscount(Order order) {
    return order.ownDiscount;
  }

  /** Refunds the part of a balance payment that exceeds the order's new price. */
  public void refundExcess(Order order, long excess) {
    refund(order, excess);
  }

  /** Returns how long open payments can delay the expiry of an overdue order. */
  public Duration gracePeriod() {
    return ScriptedCloser.GRACE_PERIOD;
  }

  /** Returns the new deadline for an order whose payment is still in progress. */
  public Instant postponed(Order order) {
    return now.plus(ScriptedCloser.CHECK_AGAIN);
  }

  /** Returns the number of attempts after which a refund needs an operator. */
  public int maxAttempts() {
    return 10;
  }

  public Duration backoff(int attempts) {
    return Duration.ofMinutes(1L << (attempts - 1));
  }

  /**
   * Returns whether an attempt that starts now would end before the provider's idempotency key
   * expires.
   */
  public boolean isKeyStillValid(Instant firstAttempt) {
    return now.plus(FakeProvider.LEASE).isBefore(firstAttempt.plus(FakeProvider.KEY_LIFETIME));
  }

  /** Returns whether a new idempotency key is needed after the provider refuses a refund. */
  public boolean needsNewKeyAfterRefusal(boolean hasUnknownOutcome) {
    return !hasUnknownOutcome;
  }

  /** Returns whether a refund that an application's job has claimed has an unknown outcome. */
  public boolean mayHaveSentClaimed() {
    return true;
  }

  /** Returns whether a retry reuses the previous attempt's idempotency key. */
  public boolean reusesKeyOnRetry() {
    return true;
  }
}
