package io.orderingengine.explorer;

import static io.orderingengine.explorer.SmallShop.PAGE;

import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.report.Reports;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Page;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Compares the engine with the world, by rules that need none of the engine's formulas. A rule
 * applies as soon as the facts that it depends on are recorded.
 */
record Shopkeeper(SmallShop shop) {
  void check() {
    checkCoupons();
    checkOutstanding();
    checkCancelButton();
    checkHold();
    if (shop.cart.isTaxed()) {
      new RefundDesk(shop).check();
    }
    if (shop.warehouse.unrecorded.isEmpty()) {
      checkStock();
    }
    if (shop.provider.unrecorded.isEmpty()) {
      checkMoney();
      checkAmountDue();
      checkLists();
    }
  }

  /** Cancelling an invoice that refunds have undone is accepted too, but changes nothing. */
  private void checkCancelButton() {
    Order order = shop.order();
    boolean wouldCancel =
        shop.orders
            .dryRun()
            .cancel(shop.id)
            .fold(after -> after.status() != order.status(), rejection -> false);
    shop.require(order.canCancel() == wouldCancel, "canCancel predicts what cancel does");
  }

  private void checkHold() {
    Order order = shop.order();
    shop.require(order.holds().isEmpty() != shop.isHeld, "only a release ends a hold");
    shop.require(
        !shop.isHeld
            || (order.state() != OrderState.AWAITING_SHIPMENT
                && !shop.orders.readyToShip(OrderQuery.all(), PAGE).items().contains(order)),
        "no poll finds a held order");
  }

  private void checkStock() {
    Warehouse warehouse = shop.warehouse;
    shop.require(shop.toShip() == warehouse.toPack, "the packing list has the awaited units");
    shop.require(
        warehouse.lateCount != null
            || shop.stock().available()
                <= Math.max(0, warehouse.shelf + warehouse.expected - warehouse.toPack),
        "no more is for sale than is on the shelf or expected");
    shop.require(
        !shop.orders.missingUnits(shop.mug).containsKey(shop.id)
            || !has(shop.orders.readyToShip(OrderQuery.all(), PAGE)),
        "an order that misses units is not ready");
    if (shop.cart == Cart.PRE_ORDER && !warehouse.hasLosses) {
      shop.require(
          shop.orders.waitingUnits(shop.id).getOrDefault(shop.mug, 0L)
              == Math.max(0, warehouse.toPack - warehouse.shelf),
          "an order waits for the units that the shelf lacks");
      shop.require(
          shop.orders.waitingForStock(List.of(shop.id)).isEmpty()
              == warehouse.toPack <= warehouse.shelf,
          "an order waits unless the shelf can fill it");
      shop.require(
          has(shop.orders.readyToShip(OrderQuery.all(), PAGE))
              == (shop.order().state() == OrderState.AWAITING_SHIPMENT
                  && warehouse.toPack <= warehouse.shelf),
          "an order that awaits shipment is ready if the shelf can fill it");
      NewShipment rest = NewShipment.ofRest().ifReady();
      shop.require(
          warehouse.toPack <= warehouse.shelf
              || !shop.orders.dryRun().ship(shop.id, rest, "ready").isAccepted(),
          "a parcel that must be ready never ships more than the shelf has");
      shop.require(
          shop.orders.missingUnits(shop.mug).getOrDefault(shop.id, 0L)
              == Math.max(0, warehouse.toPack - warehouse.shelf - warehouse.expected),
          "an order misses the units that are neither on the shelf nor expected");
    }
    shop.require(
        warehouse.hasLosses || shop.stock().onHand() == warehouse.shelf,
        "the stock on hand is on the shelf");
  }

  private void checkCoupons() {
    List<IssuedCouponId> usable = shop.usableCoupons();
    boolean isUsedTwice =
        (shop.bill.hasCouponDiscount && usable.contains(shop.coupon))
            || (shop.cart.hasOwnCoupon() && usable.contains(shop.ownCoupon));
    shop.require(
        !(isUsedTwice && shop.bill.hasUnits()), "a coupon that has bought something is used up");
    if (shop.cart == Cart.CLAIMED_COUPON) {
      boolean endedUnpaid =
          shop.order().status() == OrderStatus.CANCELLED
              && (!shop.paidEvents.contains(shop.id) || !shop.shipments().isEmpty());
      shop.require(
          shop.isCouponOnOffer() == (endedUnpaid || !shop.bill.hasCouponDiscount),
          "exactly a claim without a sale returns to everybody");
    }
  }

  private void checkMoney() {
    long owed = shop.owed();
    long surplus = shop.surplus();
    shop.require(owed <= Math.max(0, surplus), "only granted or overpaid money is sent");
    shop.require(owed >= surplus, "granted or overpaid money is sent");
    shop.require(
        shop.order().heldFromProviders().amount() + owed + shop.bill.credit
            == shop.provider.holds(),
        "the order agrees with the provider's statement");
  }

  private void checkAmountDue() {
    Provider provider = shop.provider;
    long due = shop.order().toPay().amount();
    shop.require(
        provider.holds() + shop.pointsSpent() - shop.owed() + due >= 0,
        "a customer who has got money twice owes it");
    shop.require(due <= Math.max(0, -shop.surplus()), "no more is due than the shop lacks");
    long twice = Math.max(0, provider.refunded + shop.bill.credit - provider.received);
    shop.require(
        due <= provider.disputed + twice || !shop.paidEvents.contains(shop.id),
        "a dashboard refund that the shop could have granted is no debt");
  }

  void checkOutstanding() {
    Order order = shop.order();
    if (!order.toPay().isPositive() || shop.toShip() > 0) {
      return;
    }
    boolean isOutstanding = shop.outstanding(shop.id) > 0;
    boolean isListed =
        reports().reversedOrders(PAGE).items().contains(order)
            || TestReads.openInvoices(shop.engine, PAGE).items().contains(order);
    shop.require(isListed || !isOutstanding, "an outstanding amount is in a list");
    shop.require(isOutstanding || !isListed, "a written-off amount is in no list");
    shop.require(
        isOutstanding || shop.bill.wasEverWrittenOff, "only the shop writes an amount off");
  }

  private void checkLists() {
    Order order = shop.order();
    OrderState state = order.state();
    boolean holdsStock = shop.toShip() > 0;
    boolean isShort = shop.surplus() < 0;
    boolean isListed =
        has(reports().reversedOrders(PAGE)) || has(reports().refundedUnshippedOrders(PAGE));
    boolean isInProgress =
        state == OrderState.AWAITING_SHIPMENT
            || state == OrderState.ON_HOLD
            || (state == OrderState.AWAITING_PAYMENT && order.expiresAt() != null);
    shop.require(!holdsStock || isListed || isInProgress, "an order that holds stock is in a list");
    boolean isCardEmptied =
        order.status() == OrderStatus.PAID && shop.provider.holds() <= 0 && isShort;
    shop.require(
        !holdsStock || isListed || !isCardEmptied,
        "an order whose card payment has gone back is open work");
    boolean isPursued = isShort && order.toPay().isPositive() && !shop.bill.isWrittenOff;
    if (state == OrderState.SHIPPED_UNPAID) {
      shop.require(
          !isPursued
              || order.toPay().amount() <= shop.bill.writtenOffInvoice
              || TestReads.openInvoices(shop.engine, PAGE).items().contains(order),
          "an unpaid invoice is in a list");
    } else {
      shop.require(
          !isPursued || shop.provider.disputed == 0 || isListed || isInProgress,
          "an unsettled chargeback is in a list");
    }
    shop.require(
        shop.owedSince == null
            || !shop.isAnHourAgo(shop.owedSince)
            || has(reports().stuckRefunds(PAGE)),
        "a refund is stuck after an hour");
  }

  /** Stores today's totals, and starts the next day. */
  void closeDay() {
    shop.closedDays.add(totals(today(), today()));
    shop.closedBooks.add(books(today()));
    shop.clock.advance(Duration.ofDays(1));
  }

  void checkClosedDays() {
    LocalDate day = SmallShop.FIRST_DAY;
    for (Totals closed : shop.closedDays) {
      shop.require(closed.equals(totals(day, day)), "a closed day never changes");
      day = day.plusDays(1);
    }
    shop.require(
        shop.closedBooks.equals(SmallShop.FIRST_DAY.datesUntil(day).map(this::books).toList()),
        "a closed day keeps its sales by product and its invoices");
  }

  private List<Object> books(LocalDate day) {
    return List.of(
        reports().salesByProduct(day, day, ZoneOffset.UTC),
        reports().invoices(day, day, ZoneOffset.UTC).toList());
  }

  void checkDays() {
    checkClosedDays();
    Totals days =
        SmallShop.FIRST_DAY
            .datesUntil(today().plusDays(1))
            .map(day -> totals(day, day))
            .reduce(Totals.ZERO, Totals::plus);
    shop.require(days.equals(totals(SmallShop.FIRST_DAY, today())), "days add up to their period");
  }

  void checkRevenue() {
    Totals period = totals(SmallShop.FIRST_DAY, today());
    long transfers = shop.clerk.invoices.stream().mapToLong(invoice -> invoice.paid).sum();
    OrderAccount account = shop.orders.account(shop.id).orElseThrow();
    boolean isCancelled = shop.order().status() == OrderStatus.CANCELLED;
    boolean isPaid =
        shop.paidEvents.contains(shop.id) && (!isCancelled || shop.shipments().isEmpty());
    boolean countsReceipts = shop.bill.wasEverWrittenOff && shop.clerk.isUnpaid();
    long others = shop.paidEvents.stream().filter(id -> !id.equals(shop.id)).count();
    shop.require(
        period.orders() == others + (isPaid || account.sales().isPositive() ? 1 : 0),
        "each sale counts once");
    shop.require(shop.paidEvents.size() <= others + 1, "an order has at most one ORDER_PAID");
    shop.require(
        reports()
            .salesByProduct(SmallShop.FIRST_DAY, today(), ZoneOffset.UTC)
            .total()
            .gross()
            .equals(period.revenue().total()),
        "the products add up to the totals");
    shop.require(period.fees().amount() <= account.sales().amount(), "fees never exceed sales");
    shop.require(
        account.revenue().amount() + transfers == period.revenue().total().amount(),
        "the accounts add up to the totals");
    shop.require(
        shop.clerk.invoices.stream()
            .allMatch(invoice -> shop.paidEvents.contains(invoice.id) == (invoice.paid > 0)),
        "ORDER_PAID needs money, or goods that are free");
    if (!isPaid && !countsReceipts) {
      shop.require(
          period.sales().total().amount() == transfers && !period.fees().isPositive(),
          "an order that was never paid adds no revenue");
    } else if (shop.provider.unrecorded.isEmpty()) {
      shop.require(
          period.revenue().total().amount()
              == shop.provider.holds() + shop.pointsSpent() - shop.owed() + transfers,
          "the revenue of a sale is the money that the shop keeps");
    }
    shop.require(
        shop.orders.history(shop.id).stream()
            .noneMatch(entry -> entry.type() == OrderHistoryType.UNEXPLAINED),
        "the history explains all money");
  }

  private LocalDate today() {
    return LocalDate.ofInstant(shop.clock.instant(), ZoneOffset.UTC);
  }

  private Totals totals(LocalDate first, LocalDate last) {
    return reports().totals(first, last, ZoneOffset.UTC).total();
  }

  private Reports reports() {
    return shop.engine.reports();
  }

  static boolean has(Page<?> page) {
    return !page.items().isEmpty();
  }
}
