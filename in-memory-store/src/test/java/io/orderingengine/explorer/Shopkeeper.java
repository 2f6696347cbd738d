package io.orderingengine.explorer;

import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.Reports;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Judges a shop by rules that need none of the engine's formulas. */
record Shopkeeper(SmallShop shop, boolean canWriteOff) {
  private static final PageRequest PAGE = PageRequest.oldestFirst(10);

  /** Checks the shop, works off its open work as the documents say, and checks it again. */
  void inspect() {
    check();
    checkTotals();
    if (resolveOpenWork()) {
      check();
    }
  }

  private void check() {
    checkStock();
    checkMoney();
    checkLists();
  }

  private void checkStock() {
    StockLevel level = shop.engine.catalog().stockLevel(shop.mug).orElseThrow();
    shop.require(
        shop.lateCount != null || level.available() <= Math.max(0, shop.shelf - shop.toShip()),
        "no more is for sale than is on the shelf");

    boolean isDiscounted = shop.order().paymentAmount().amount() < SmallShop.LIST_PRICE;
    boolean isUsable =
        has(shop.engine.coupons().issuedTo(shop.user, IssuedCouponStatus.ISSUED, PAGE));
    shop.require(
        !(isDiscounted && isUsable && shop.toShip() + shop.withCustomer > 0),
        "a coupon lowers at most one live order");
  }

  private void checkMoney() {
    shop.require(
        shop.owed() <= Math.max(0, shop.surplus()), "only granted or overpaid money is sent");
    shop.require(shop.owed() >= shop.surplus(), "granted or overpaid money is sent");
    shop.require(
        shop.order().heldFromProviders().amount() + shop.owed() == shop.atProvider(),
        "the order agrees with the provider's statement");
  }

  private void checkLists() {
    OrderState state = shop.order().state();
    boolean isPaid = shop.order().status() == OrderStatus.PAID;
    boolean isListed = has(reports().reversedOrders(PAGE)) || isRefundedUnshipped();
    boolean isInProgress =
        state == OrderState.AWAITING_SHIPMENT
            || (state == OrderState.AWAITING_PAYMENT && shop.order().expiresAt() != null);
    shop.require(
        shop.toShip() == 0 || isListed || isInProgress, "an order that holds stock is in a list");
    boolean isCardEmptied = isPaid && shop.atProvider() <= 0 && shop.surplus() < 0;
    shop.require(
        shop.toShip() == 0 || isListed || !isCardEmptied,
        "an order whose card payment has gone back is open work");
    boolean isUnsettled =
        shop.disputed > 0 && shop.surplus() < 0 && shop.order().toPay().isPositive();
    shop.require(
        !isUnsettled
            || shop.isWrittenOff
            || isListed
            || isInProgress
            || state == OrderState.SHIPPED_UNPAID,
        "an unsettled chargeback is in a list");
    shop.require(
        shop.owedSince == null
            || !shop.isAnHourAgo(shop.owedSince)
            || has(reports().stuckRefunds(PAGE)),
        "a refund is stuck after an hour");
  }

  private void checkTotals() {
    LocalDate today = LocalDate.ofInstant(shop.clock.instant(), ZoneOffset.UTC);
    Totals period = totals(SmallShop.FIRST_DAY, today);
    Totals days =
        SmallShop.FIRST_DAY
            .datesUntil(today.plusDays(1))
            .map(day -> totals(day, day))
            .reduce(Totals.ZERO, Totals::plus);
    shop.require(days.equals(period), "days add up to their period");
    shop.require(
        period.orders() == 0
            || period.net().total().amount()
                == shop.atProvider() + shop.pointsSpent() - shop.owed(),
        "the revenue of a sale is the money that the shop keeps");
    shop.require(
        shop.orders.history(shop.id).stream()
            .noneMatch(entry -> entry.type() == OrderHistoryType.UNEXPLAINED),
        "the history explains all money");
  }

  private Totals totals(LocalDate first, LocalDate last) {
    return reports().totals(first, last, ZoneOffset.UTC).total();
  }

  /** Follows the table of open work in reports.md, and returns whether there was any. */
  private boolean resolveOpenWork() {
    return Stream.of(
            resolve(
                "overdueOrders",
                () -> has(reports().overdueOrders(PAGE)),
                () -> shop.perform(ShopAction.MAINTENANCE)),
            resolve("refundedUnshippedOrders", this::isRefundedUnshipped, this::releaseUnits),
            resolve("reversedOrders", () -> has(reports().reversedOrders(PAGE)), this::writeOff),
            resolve("shortages", () -> has(reports().shortages(PAGE)), this::restock),
            resolve("stuckRefunds", () -> has(reports().stuckRefunds(PAGE)), this::retryRefunds))
        .anyMatch(wasListed -> wasListed);
  }

  private boolean resolve(String list, BooleanSupplier isListed, Runnable action) {
    if (!isListed.getAsBoolean()) {
      return false;
    }
    action.run();
    shop.require(!isListed.getAsBoolean(), "the documented action empties " + list);
    return true;
  }

  private void releaseUnits() {
    if (shop.toShip() > 0) {
      shop.perform(shop.parcels.isEmpty() ? ShopAction.CANCEL : ShopAction.DROP_ONE);
    }
  }

  private void writeOff() {
    releaseUnits();
    shop.perform(canWriteOff ? ShopAction.WRITE_OFF : ShopAction.WIN_DISPUTES);
  }

  private void restock() {
    long missing = shop.engine.catalog().stockLevel(shop.mug).orElseThrow().shortage();
    shop.engine.catalog().adjustStock(shop.mug, missing).orElseThrow();
    shop.shelf += missing;
  }

  private void retryRefunds() {
    for (PendingRefund refund : reports().stuckRefunds(PAGE).items()) {
      shop.engine.payments().retryRefund(refund.id()).orElseThrow();
    }
    shop.perform(ShopAction.MAINTENANCE);
  }

  private boolean isRefundedUnshipped() {
    return has(reports().refundedUnshippedOrders(PAGE));
  }

  private Reports reports() {
    return shop.engine.reports();
  }

  private static boolean has(Page<?> page) {
    return !page.items().isEmpty();
  }
}
