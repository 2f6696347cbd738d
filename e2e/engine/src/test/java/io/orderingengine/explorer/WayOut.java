package io.orderingengine.explorer;

import static io.orderingengine.explorer.Shopkeeper.has;
import static io.orderingengine.explorer.SmallShop.PAGE;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.CouponNotApplicable;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TooManyReplacements;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.Reports;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Ends an order from any state, with the calls that the documents advise.
 *
 * <p>First the customer pays nothing more, and the shop must still get rid of all open work and of
 * every outstanding amount, in the way that its {@link Ending} names. Then the shop wins its
 * disputes and the customer pays what the engine asks for. After that, the shop must have the price
 * of the goods that the customer keeps, less what it chose to give away.
 */
final class WayOut {
  /** How the shop ends an outstanding amount. */
  enum Ending {
    WRITE_OFF,
    COLLECT_WHOLE,
    /** Collects a third and then the rest, after the day has closed. */
    COLLECT_IN_PARTS
  }

  private static final OpenWork NO_WORK = new OpenWork(0, 0, 0, 0, 0, 0, 0);

  private final SmallShop shop;
  private final Ending ending;
  private final List<Object> debts = new ArrayList<>();

  WayOut(SmallShop shop, Ending ending) {
    this.shop = shop;
    this.ending = ending;
  }

  /** Describes the debts that {@link #follow} has met. Without any, all endings are alike. */
  List<Object> debts() {
    return debts;
  }

  void follow() {
    recordEverything();
    resolveOpenWork();
    finishOrder();
    stopPursuing();
    checkEnd();
    if (collectLateMoney()) {
      checkEnd();
    }
    checkGoodsAndMoney();
    new Shopkeeper(shop).checkClosedDays();
    orderWithStaleSession();
  }

  /**
   * Orders another product with a session that names the ended order, as each rejection advises.
   */
  private void orderWithStaleSession() {
    NewProduct plate = NewProduct.named("Plate", Money.of(Cart.UNIT_PRICE), 1);
    var option = shop.engine.catalog().add(plate).orElseThrow().options().get(0).id();
    Checkout cart = Checkout.by(shop.user).item(option, 1);
    if (shop.cart == Cart.CLAIMED_COUPON) {
      tryCodeForMugs(cart);
    }
    Order ended = shop.order();
    Outcome<Order> outcome = shop.orders.place(cart.replacing(shop.id));
    Rejection rejection = outcome.rejection().orElse(null);
    if (rejection instanceof AlreadyReplaced replaced) {
      outcome = shop.orders.place(cart.replacing(replaced.successorId()));
    } else if (rejection instanceof NotReplaceable) {
      outcome = shop.orders.place(cart);
    }
    shop.mustAccept(outcome, "a customer with a stale session can order again");
    shop.require(shop.order().equals(ended), "a stale session never changes an ended order");
  }

  /** The rejection advises ordering without the coupon, which the caller then does. */
  private void tryCodeForMugs(Checkout plate) {
    List<IssuedCouponId> usable = shop.usableCoupons();
    Rejection rejection =
        shop.orders.place(plate.claimCoupon(shop.campaign)).rejection().orElse(null);
    shop.require(
        (usable.isEmpty() || shop.hasStoppedIssuing)
            ? rejection != null
            : rejection instanceof CouponNotApplicable,
        "a coupon for mugs buys no plate");
    shop.require(shop.usableCoupons().equals(usable), "a rejected cart keeps its coupon");
  }

  private void recordEverything() {
    if (shop.provider.isProcessing) {
      shop.perform(ShopAction.PAY_BY_CARD);
    }
    shop.perform(ShopAction.RECORD_WEBHOOKS);
    shop.perform(ShopAction.RECORD_PARCELS);
    shop.perform(ShopAction.COUNT_ARRIVES);
    if (shop.warehouse.hasLosses) {
      new Shopkeeper(shop).check();
      shop.perform(ShopAction.COUNT);
      shop.warehouse.hasLosses = false;
      shop.warehouse.lateCount = null;
    }
  }

  /** Follows the table of open work in reports.md. */
  private void resolveOpenWork() {
    if (reports().openWork().equals(NO_WORK)) {
      return;
    }
    resolve("overdueOrders", () -> has(reports().overdueOrders(PAGE)), this::runMaintenance);
    resolve(
        "refundedUnshippedOrders",
        () -> has(reports().refundedUnshippedOrders(PAGE)),
        this::releaseUnits);
    resolve("reversedOrders", this::isReversed, this::endReversal);
    resolve("shortages", () -> has(reports().shortages(PAGE)), this::restock);
    resolve("stuckRefunds", () -> has(reports().stuckRefunds(PAGE)), this::sendRefunds);
  }

  private void resolve(String list, BooleanSupplier isListed, Runnable action) {
    if (isListed.getAsBoolean()) {
      action.run();
      shop.require(!isListed.getAsBoolean(), "the documented action empties " + list);
    }
  }

  private void runMaintenance() {
    if (shop.provider.failedChecks > 0) {
      shop.perform(ShopAction.NEXT_DAY); // waits for the backoff
    }
    shop.perform(ShopAction.MAINTENANCE);
  }

  private void releaseUnits() {
    for (int unit = 0; unit < Cart.UNITS && shop.toShip() > 0; unit++) {
      shop.perform(shop.shipments().isEmpty() ? ShopAction.CANCEL : ShopAction.DROP_ONE);
    }
  }

  private void endReversal() {
    noteDebt();
    if (ending == Ending.WRITE_OFF) {
      releaseUnits();
      shop.perform(ShopAction.WRITE_OFF);
    } else {
      collect();
    }
  }

  private void noteDebt() {
    debts.add(
        List.of(
            shop.order().state(),
            shop.orders.account(shop.id).orElseThrow(),
            shop.toShip() > 0,
            shop.pointsSpent(),
            shop.provider.holds(),
            shop.clerk.invoices.size()));
  }

  private void collect() {
    var cashier = new Cashier(shop);
    if (ending == Ending.COLLECT_WHOLE) {
      shop.watch(cashier::collectAll);
      return;
    }
    long part = (shop.order().toPay().amount() + 2) / 3;
    shop.perform(ShopAction.NEXT_DAY);
    shop.watch(() -> cashier.collect(part));
    new Shopkeeper(shop).checkOutstanding();
    long rest = shop.order().toPay().amount();
    if (rest > 0) {
      shop.watch(() -> cashier.collect(rest));
    }
  }

  /** A delivery counts against the expected units first. */
  private void restock() {
    long missing = shop.stock().shortage() + shop.warehouse.expected;
    shop.warehouse.expected = 0;
    shop.warehouse.shelf += missing;
    shop.engine.catalog().adjustStock(shop.mug, missing).orElseThrow();
  }

  private void sendRefunds() {
    if (ShopAction.CONFIRM_REFUND_NOT_MADE.isPossible(shop)) {
      shop.perform(ShopAction.CONFIRM_REFUND_NOT_MADE);
      shop.perform(ShopAction.CREDIT_PENDING_REFUND);
    }
    for (PendingRefund refund : shop.engine.payments().pendingRefunds(shop.id)) {
      shop.engine.payments().retryRefund(refund.id()).orElseThrow();
    }
    runMaintenance();
  }

  private void finishOrder() {
    boolean awaitsPayment = shop.order().expiresAt() != null && isUnpaid();
    if (awaitsPayment && shop.cart.hasOwnCoupon()) {
      orderAgainWithoutCoupon();
    } else if (awaitsPayment && isReplacedTooOften()) {
      shop.perform(ShopAction.CANCEL);
    } else if (awaitsPayment) {
      shop.perform(ShopAction.NEXT_DAY);
      shop.perform(ShopAction.MAINTENANCE);
    }
    while (shop.warehouse.expected > 0) {
      shop.perform(ShopAction.BOOK_DELIVERY);
    }
    shop.perform(ShopAction.RELEASE_HOLD);
    shop.perform(ShopAction.SHIP_REST);
    if (shop.bill.units == 0 && shop.order().status() != OrderStatus.CANCELLED) {
      closeEmptyOrder();
    }
    // Maintenance does not call the closer for an invoice, or for a payment that has covered the
    // amount due: the engine cannot know that it was created for more.
    boolean hasPaidWithAPart =
        shop.provider.open > 0 && Provider.CARD.equals(shop.order().payment().reference());
    if (shop.provider.wasOpened && (isUnpaid() || hasPaidWithAPart)) {
      shop.provider.open = 0;
      shop.engine.payments().close(shop.id, Provider.CARD).orElseThrow();
    }
  }

  private boolean isReplacedTooOften() {
    return shop.cart == Cart.OFTEN_CHANGED
        && shop.orders
            .quotePlace(shop.checkout().replacing(shop.id))
            .problems()
            .contains(new TooManyReplacements(shop.id));
  }

  /** Gets the coupon back as coupons.md says, because the engine refuses to remove it. */
  private void orderAgainWithoutCoupon() {

    shop.require(
        !shop.orders.removeCoupon(shop.id).isAccepted(),
        "a coupon without a discount is never removed");
    shop.perform(ShopAction.CANCEL);
    shop.warehouse.toPack = Cart.UNITS;
    shop.warehouse.send(Cart.UNITS);
    shop.clerk.recordParcels();
  }

  private void closeEmptyOrder() {
    if (shop.shipments().isEmpty()) {
      shop.perform(ShopAction.CANCEL);
    } else if (isUnpaid()) {
      shop.watch(shop.clerk::returnUnpaid);
    } else {
      shop.perform(ShopAction.RETURN_COUPON);
    }
  }

  private void stopPursuing() {
    if (shop.owed() > 0 || hasOpenPayment()) {
      sendRefunds();
    }
    resolve("reversedOrders", this::isReversed, this::endReversal);
    if (isUnpaid() || !shop.clerk.invoices.isEmpty()) {
      noteDebt();
    }
    if (ending != Ending.WRITE_OFF) {
      collectInvoices();
    } else {
      writeOffInvoices();
    }
  }

  private void collectInvoices() {
    if (isUnpaid()) {
      collect();
    }
    shop.clerk.invoices.stream().filter(each -> each.units > 0).forEach(new Cashier(shop)::collect);
  }

  private void writeOffInvoices() {
    if (isUnpaid()) {
      shop.perform(ShopAction.WRITE_OFF);
      shop.require(shop.bill.isWrittenOff, "an invoice that is never paid can be written off");
    }
    for (Clerk.Invoice invoice : shop.clerk.invoices) {
      if (invoice.units > 0) {
        shop.mustAccept(
            shop.engine.payments().writeOff(invoice.id),
            "an invoice that is never paid can be written off");
      }
    }
  }

  /** Lets all missing money arrive, and returns whether there was any. */
  private boolean collectLateMoney() {
    boolean isMissing = shop.provider.disputed > 0 || shop.order().toPay().isPositive();
    shop.perform(ShopAction.WIN_DISPUTES);
    shop.perform(ShopAction.PAY_BY_CARD);
    for (Clerk.Invoice invoice : shop.clerk.invoices) {
      Money due = shop.orders.find(invoice.id).orElseThrow().toPay();
      if (due.isPositive()) {
        isMissing = true;
        invoice.paid += due.amount();
        var transfer = PaymentEvent.received(shop.newId(), due);
        shop.engine.payments().record(invoice.id, transfer).orElseThrow();
      }
    }
    if (shop.owed() > 0) {
      sendRefunds();
    }
    return isMissing;
  }

  private void checkEnd() {
    var shopkeeper = new Shopkeeper(shop);
    shopkeeper.check();
    shopkeeper.checkRevenue();
    shop.require(
        reports().openWork().equals(NO_WORK)
            && shop.owed() == 0
            && !has(TestReads.openInvoices(shop.engine, PAGE)),
        "the way out leaves no open work");
    shop.require(
        shop.outstanding(shop.id) == 0
            && shop.clerk.invoices.stream().allMatch(each -> shop.outstanding(each.id) == 0),
        "the way out leaves no outstanding amount");
    shop.require(shop.stock().reserved() == 0, "the way out leaves no reserved unit");
    shop.require(
        shop.provider.open == 0 && !hasOpenPayment(), "the way out leaves no open payment");
    List<IssuedCouponId> usable = shop.usableCoupons();
    boolean keepsGoods = shop.bill.hasUnits();
    shop.require(
        (usable.contains(shop.coupon) || (keepsGoods && shop.bill.hasCouponDiscount))
            && (!shop.cart.hasOwnCoupon() || usable.contains(shop.ownCoupon) || keepsGoods),
        "the way out returns a coupon that has bought nothing");
  }

  private void checkGoodsAndMoney() {
    List<Clerk.Invoice> invoices = shop.clerk.invoices;
    long transfers = invoices.stream().mapToLong(invoice -> invoice.paid).sum();
    long chosen = shop.bill.goodwill + shop.bill.reduction + shop.provider.refundedInDashboard;
    long goods = shop.warehouse.withCustomer() * shop.bill.unitPrice();
    shop.require(
        shop.provider.holds() + shop.pointsSpent() + transfers >= Math.max(0, goods - chosen),
        "no customer ends with the goods and the money, unless the shop chose that");
    shop.require(
        shop.surplus() <= 0
            && shop.surplus() >= -shop.provider.refundedInDashboard
            && invoices.stream().allMatch(each -> each.paid == each.units * Cart.UNIT_PRICE),
        "in the end, the shop has what its bills say");
  }

  private boolean isUnpaid() {
    return shop.order().status() == OrderStatus.PLACED;
  }

  private boolean isReversed() {
    return has(reports().reversedOrders(PAGE));
  }

  private boolean hasOpenPayment() {
    return shop.provider.wasOpened && !shop.engine.payments().openPayments(shop.id).isEmpty();
  }

  private Reports reports() {
    return shop.engine.reports();
  }
}
