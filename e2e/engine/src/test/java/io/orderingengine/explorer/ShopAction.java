package io.orderingengine.explorer;

import static io.orderingengine.contract.support.TestKeys.newKey;

import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;

/**
 * What can happen next. A fact changes only the world, and the engine must accept it afterwards. A
 * wish is a call that the engine may reject, and changes the world only if it is accepted.
 */
public enum ShopAction {
  PAY_BY_CARD(Source.PROVIDER),
  PAY_HALF_BY_CARD(Source.PROVIDER),
  DASHBOARD_REFUND_SOME(Source.PROVIDER),
  DASHBOARD_REFUND_ALL(Source.PROVIDER),
  DASHBOARD_REFUND_CREDITED(Source.PROVIDER),
  DISPUTE_SOME(Source.PROVIDER),
  DISPUTE_ALL(Source.PROVIDER),
  DISPUTE_ABOVE_PRICE(Source.PROVIDER),
  WIN_DISPUTES(Source.PROVIDER),
  REFUND_FAILS(Source.PROVIDER),
  WEBHOOK_WITH_OTHER_ID(Source.PROVIDER),
  SHIP_ONE(Source.WAREHOUSE),
  SHIP_REST(Source.WAREHOUSE),
  RETURN_ONE(Source.WAREHOUSE),
  LAST_PARCEL_REFUSED(Source.WAREHOUSE),
  ALL_PARCELS_REFUSED(Source.WAREHOUSE),
  ALL_PARCELS_LOST(Source.CLERK),
  RECORD_WEBHOOKS(Source.CLERK),
  RECORD_PARCELS(Source.CLERK),
  COUNT(Source.CLERK),
  COUNT_FINDS_TWO_MISSING(Source.CLERK),
  COUNT_ARRIVES(Source.CLERK),
  ANNOUNCE_ONE(Source.CLERK),
  WITHDRAW_INCOMING(Source.CLERK),
  BOOK_DELIVERY(Source.CLERK),
  COUNT_DELIVERY(Source.CLERK),
  FEED_EXPECTS_ONE(Source.CLERK),
  NEXT_DAY(Source.CLERK),
  OPEN_PAYMENT,
  START_BANK_DEBIT,
  PAY_WITH_POINTS,
  APPLY_COUPON,
  REMOVE_COUPON,
  CLAIM_COUPON,
  STOP_ISSUING,
  PAY_WITH_COUPON,
  CHANGE_METADATA,
  CHANGE_CART,
  EDIT_FEE_WITH_POINTS,
  EDIT_FEE_BY_CARD,
  EDIT_ONE_FEWER,
  EDIT_AND_DROP,
  ACCEPT_UNPAID,
  ACCEPT_ON_TERMS,
  HOLD,
  RELEASE_HOLD,
  VOID_LAST_SHIPMENT,
  CORRECT_TRACKING_NUMBER,
  CANCEL,
  CANCEL_AND_DISCARD,
  DROP_ONE,
  DISCARD_ONE,
  RETURN_COUPON,
  REFUND_SOME,
  REFUND_ALL,
  REDUCE_PRICE,
  REFUND_SOME_FEE,
  DROP_ONE_WITH_FEE,
  CREDIT_GOODS_AND_FEE,
  CREDIT_SOME,
  CREDIT_ONE,
  CANCEL_AS_CREDIT,
  EXCHANGE_UNSHIPPED,
  EXCHANGE_DELIVERED,
  REPLACE_UNSHIPPED,
  REPLACE_BROKEN,
  WAIVE_SOME,
  WAIVE_REST,
  WRITE_OFF,
  COLLECT_SOME,
  COLLECT_ALL,
  MISTYPE_AND_CORRECT,
  MISTYPE_AND_CORRECT_NEXT_DAY,
  MISTYPE_TRANSFER,
  MISTYPE_HALF_TRANSFER,
  CORRECT_TRANSFER,
  CREDIT_PENDING_REFUND,
  CREDIT_TO_CARD,
  SOME_CREDIT_TO_CARD,
  CONFIRM_REFUND_NOT_MADE,
  MAINTENANCE,
  PROVIDER_REFUSES,
  REFUND_REQUEST_LOST,
  REFUND_RESPONSE_LOST;

  enum Source {
    PROVIDER,
    WAREHOUSE,
    /** Bookkeeping, and the clock. */
    CLERK,
    WISH
  }

  private static final long SOME = 300;
  private static final long KEPT_CREDIT = 100;

  final Source source;

  ShopAction() {
    this(Source.WISH);
  }

  ShopAction(Source source) {
    this.source = source;
  }

  boolean isFact() {
    return source == Source.PROVIDER || source == Source.WAREHOUSE;
  }

  /** Returns whether the action is physically possible, and the shop's store has its tables. */
  public boolean isPossible(SmallShop shop) {
    Warehouse warehouse = shop.warehouse;
    Provider provider = shop.provider;
    return switch (this) {
      case PAY_BY_CARD -> askedAmount(shop) > 0;
      case DASHBOARD_REFUND_SOME, DASHBOARD_REFUND_ALL -> provider.holds() > 0;
      case DASHBOARD_REFUND_CREDITED -> shop.bill.credit > 0 && shop.bill.credit < provider.holds();
      case DISPUTE_SOME, DISPUTE_ALL, DISPUTE_ABOVE_PRICE -> provider.disputed < provider.received;
      case WIN_DISPUTES -> provider.disputed > 0;
      case REFUND_FAILS -> provider.lastRefund != null;
      case WEBHOOK_WITH_OTHER_ID ->
          provider.lastRefund != null && provider.lastRefund.refundKey() != null;
      case SHIP_ONE -> warehouse.toPack > 1 && warehouse.canSend(1);
      case SHIP_REST -> warehouse.canSend(warehouse.toPack);
      case RETURN_ONE, LAST_PARCEL_REFUSED -> warehouse.withCustomer() > 0;
      case ALL_PARCELS_REFUSED -> warehouse.parcels.size() > 1;
      case ALL_PARCELS_LOST -> shop.clerk.hasRecordedAllParcels() && shop.clerk.isUnpaid();
      case WAIVE_SOME, WAIVE_REST -> isDue(shop);
      case RECORD_WEBHOOKS -> !provider.unrecorded.isEmpty();
      case RECORD_PARCELS -> !warehouse.unrecorded.isEmpty();
      case COUNT_FINDS_TWO_MISSING -> warehouse.shelf >= 2 && warehouse.lateCount == null;
      case ANNOUNCE_ONE, FEED_EXPECTS_ONE -> shop.cart == Cart.PRE_ORDER;
      case WITHDRAW_INCOMING, BOOK_DELIVERY, COUNT_DELIVERY -> warehouse.expected > 0;
      case COUNT_ARRIVES -> warehouse.lateCount != null;
      case OPEN_PAYMENT, START_BANK_DEBIT ->
          !provider.wasOpened && provider.received == 0 && isDue(shop);
      case EDIT_FEE_WITH_POINTS, EDIT_FEE_BY_CARD, EDIT_ONE_FEWER, EDIT_AND_DROP ->
          new EditDesk(shop).mayEdit();
      case RELEASE_HOLD -> shop.isHeld;
      case ACCEPT_ON_TERMS -> shop.clerk.isUnpaid();
      case CLAIM_COUPON -> shop.cart == Cart.CLAIMED_COUPON;
      case STOP_ISSUING -> shop.cart == Cart.CLAIMED_COUPON && !shop.hasStoppedIssuing;
      case VOID_LAST_SHIPMENT -> mayNotHaveLeft(shop);
      case CORRECT_TRACKING_NUMBER -> !shop.shipments().isEmpty();
      case CREDIT_SOME, CREDIT_ONE, CANCEL_AS_CREDIT -> shop.cart.getsExchangesAndCredit();
      case REDUCE_PRICE, REFUND_SOME_FEE, DROP_ONE_WITH_FEE, CREDIT_GOODS_AND_FEE ->
          shop.cart.isTaxed();
      case EXCHANGE_UNSHIPPED, EXCHANGE_DELIVERED ->
          new ServiceDesk(shop).canExchange(this == EXCHANGE_DELIVERED);
      case REPLACE_UNSHIPPED, REPLACE_BROKEN ->
          new ServiceDesk(shop).canExchange(this == REPLACE_BROKEN);
      case COLLECT_SOME, COLLECT_ALL -> isDue(shop);
      case CREDIT_PENDING_REFUND, REFUND_REQUEST_LOST, REFUND_RESPONSE_LOST -> shop.owed() > 0;
      case MISTYPE_AND_CORRECT, MISTYPE_AND_CORRECT_NEXT_DAY ->
          shop.provider.unrecorded.isEmpty() && !hasSettledChargeback(shop);
      // These only begin a sweep, because no rule holds while the engine has a wrong fact.
      case MISTYPE_TRANSFER, MISTYPE_HALF_TRANSFER, CORRECT_TRANSFER -> false;
      case CREDIT_TO_CARD -> shop.bill.credit > 0;
      case SOME_CREDIT_TO_CARD -> shop.bill.credit > KEPT_CREDIT;
      case CONFIRM_REFUND_NOT_MADE -> provider.hasTimedOut && shop.owed() > 0;
      default -> true;
    };
  }

  public void run(SmallShop shop) {
    Orders orders = shop.orders;
    Warehouse warehouse = shop.warehouse;
    Provider provider = shop.provider;
    switch (this) {
      case PAY_BY_CARD -> provider.receive(askedAmount(shop));
      case PAY_HALF_BY_CARD -> provider.receive(Cart.UNIT_PRICE);
      case DASHBOARD_REFUND_SOME -> provider.refundInDashboard(Math.min(SOME, provider.holds()));
      case DASHBOARD_REFUND_ALL -> provider.refundInDashboard(provider.holds());
      case DASHBOARD_REFUND_CREDITED -> provider.refundInDashboard(shop.bill.credit);
      case DISPUTE_SOME -> dispute(shop, SOME);
      case DISPUTE_ALL -> dispute(shop, provider.received);
      case DISPUTE_ABOVE_PRICE -> dispute(shop, provider.received + 50);
      case WIN_DISPUTES -> provider.reinstate();
      case REFUND_FAILS -> provider.failLastRefund();
      case WEBHOOK_WITH_OTHER_ID -> provider.reportLastRefundWithOtherId();
      case SHIP_ONE -> warehouse.send(1);
      case SHIP_REST -> warehouse.send(warehouse.toPack);
      case RETURN_ONE -> warehouse.receiveOneUnit();
      case LAST_PARCEL_REFUSED -> warehouse.receiveLastParcel();
      case ALL_PARCELS_REFUSED -> warehouse.receiveAllParcels();
      case ALL_PARCELS_LOST -> shop.clerk.recordLostParcels();
      case RECORD_WEBHOOKS -> shop.clerk.recordWebhooks();
      case RECORD_PARCELS -> shop.clerk.recordParcels();
      case COUNT -> shop.clerk.count();
      case COUNT_FINDS_TWO_MISSING -> loseUnits(shop);
      case COUNT_ARRIVES -> shop.clerk.recordLateCount();
      case ANNOUNCE_ONE -> shop.clerk.announce(1);
      case FEED_EXPECTS_ONE -> shop.clerk.setBothFigures(1);
      case WITHDRAW_INCOMING -> shop.clerk.announce(-warehouse.expected);
      case BOOK_DELIVERY, COUNT_DELIVERY -> shop.clerk.receiveOneUnit(this == COUNT_DELIVERY);
      case NEXT_DAY -> new Shopkeeper(shop).closeDay();
      case OPEN_PAYMENT, START_BANK_DEBIT -> openPayment(shop, this == START_BANK_DEBIT);
      case PAY_WITH_POINTS -> attempt(orders.pay(shop.id));
      case APPLY_COUPON ->
          shop.bill.hasCouponDiscount |= orders.applyCoupon(shop.id, shop.coupon).isAccepted();
      case REMOVE_COUPON ->
          shop.bill.hasCouponDiscount &= !orders.removeCoupon(shop.id).isAccepted();
      case CLAIM_COUPON -> new CheckoutPage(shop).claimCoupon();
      case STOP_ISSUING ->
          shop.hasStoppedIssuing = shop.engine.coupons().stopIssuing(shop.campaign).isAccepted();
      case PAY_WITH_COUPON -> new CheckoutPage(shop).payWithCoupon();
      case CHANGE_METADATA -> new CheckoutPage(shop).changeAddress();
      case CHANGE_CART -> new CartPage(shop).submitAgain();
      case EDIT_FEE_WITH_POINTS, EDIT_FEE_BY_CARD ->
          new EditDesk(shop).raiseFee(this == EDIT_FEE_BY_CARD);
      case EDIT_ONE_FEWER -> new EditDesk(shop).removeOne();
      case EDIT_AND_DROP -> new EditDesk(shop).addOneAndDrop();
      case ACCEPT_UNPAID -> attempt(orders.acceptUnpaid(shop.id));
      case ACCEPT_ON_TERMS -> attempt(orders.acceptOnTerms(shop.id, 30));
      case HOLD -> shop.isHeld |= orders.hold(shop.id, "review").isAccepted();
      case RELEASE_HOLD -> {
        shop.require(
            orders.releaseHold(shop.id, "review").isAccepted() == (shop.successor == null),
            "a hold can be released, unless it has passed to a successor");
        shop.isHeld = shop.bill.isCancelled || shop.order().status() == OrderStatus.CANCELLED;
      }
      case VOID_LAST_SHIPMENT -> voidLastShipment(shop);
      case CORRECT_TRACKING_NUMBER ->
          orders.changeShipmentReference(shop.id, lastShipment(shop).id(), "1Z").orElseThrow();
      case CANCEL -> cancel(shop, orders);
      case CANCEL_AS_CREDIT -> new ServiceDesk(shop).credit(view -> cancel(shop, view));
      case CREDIT_SOME -> new ServiceDesk(shop).credit(view -> grant(shop, view, SOME));
      case CREDIT_ONE ->
          new ServiceDesk(shop).credit(view -> drop(shop, view, ReturnedItem.toStock(shop.mug, 1)));
      case EXCHANGE_UNSHIPPED, EXCHANGE_DELIVERED ->
          new ServiceDesk(shop).exchange(this == EXCHANGE_DELIVERED);
      case REPLACE_UNSHIPPED, REPLACE_BROKEN ->
          new ServiceDesk(shop).replace(this == REPLACE_BROKEN);
      case CANCEL_AND_DISCARD -> cancelAndDiscard(shop);
      case DROP_ONE -> drop(shop, orders, ReturnedItem.toStock(shop.mug, 1));
      case DISCARD_ONE -> discardOne(shop);
      case RETURN_COUPON -> attempt(orders.returnCoupon(shop.id));
      case REFUND_SOME -> grant(shop, orders, SOME);
      case REFUND_ALL -> refundAll(shop);
      case REDUCE_PRICE -> new RefundDesk(shop).grant(orders, SOME, 0);
      case REFUND_SOME_FEE -> new RefundDesk(shop).grant(orders, 0, shop.cart.fee * 3 / 5);
      case DROP_ONE_WITH_FEE -> new RefundDesk(shop).dropOneWithFee();
      case CREDIT_GOODS_AND_FEE -> new ServiceDesk(shop).credit(new RefundDesk(shop)::grantAll);
      case WAIVE_SOME, WAIVE_REST -> waive(shop, this == WAIVE_REST);
      case WRITE_OFF -> new Cashier(shop).writeOff();
      case COLLECT_SOME -> new Cashier(shop).collect(SOME);
      case COLLECT_ALL -> new Cashier(shop).collectAll();
      case MISTYPE_AND_CORRECT, MISTYPE_AND_CORRECT_NEXT_DAY ->
          new Cashier(shop).mistypeAndCorrect(this == MISTYPE_AND_CORRECT_NEXT_DAY);
      case MISTYPE_TRANSFER -> new Cashier(shop).type(Cashier.MISTYPED, shop.bill.total());
      case MISTYPE_HALF_TRANSFER -> new Cashier(shop).type(Cashier.MISTYPED, Cart.UNIT_PRICE);
      case CORRECT_TRANSFER -> new Cashier(shop).correct(Cashier.MISTYPED);
      case CREDIT_PENDING_REFUND -> new Cashier(shop).creditRefund();
      case CREDIT_TO_CARD -> new Cashier(shop).refundCredit(0);
      case SOME_CREDIT_TO_CARD -> new Cashier(shop).refundCredit(KEPT_CREDIT);
      case CONFIRM_REFUND_NOT_MADE -> new Cashier(shop).confirmRefundNotMade();
      case REFUND_REQUEST_LOST -> new Cashier(shop).timeOut(Provider.Loss.REQUEST);
      case REFUND_RESPONSE_LOST -> new Cashier(shop).timeOut(Provider.Loss.RESPONSE);
      case MAINTENANCE, PROVIDER_REFUSES -> runMaintenance(shop, this == PROVIDER_REFUSES);
    }
  }

  private static void attempt(Outcome<?> unused) {}

  /** Returns the amount of the open payment, which can be out of date, or else the amount due. */
  private static long askedAmount(SmallShop shop) {
    return shop.provider.open > 0 ? shop.provider.open : shop.order().toPay().amount();
  }

  /** Any further payment returns those points, and they are then due again after its correction. */
  private static boolean hasSettledChargeback(SmallShop shop) {
    return (shop.provider.disputed > 0 || shop.provider.refunded > 0)
        && shop.pointsSpent() > shop.cart.points;
  }

  private static boolean isDue(SmallShop shop) {
    return shop.order().toPay().isPositive();
  }

  private static void openPayment(SmallShop shop, boolean isProcessing) {
    shop.provider.wasOpened = true;
    shop.provider.open = shop.order().toPay().amount();
    shop.provider.isProcessing = isProcessing;
    shop.payments.open(shop.id, Provider.CARD).orElseThrow();
  }

  private static void dispute(SmallShop shop, long amount) {
    shop.bill.isWrittenOff = false;
    shop.provider.dispute(amount);
  }

  private static Shipment lastShipment(SmallShop shop) {
    List<Shipment> shipments = shop.shipments();
    return shipments.get(shipments.size() - 1);
  }

  /** Returns whether the last parcel can turn out to have stayed in the warehouse. */
  private static boolean mayNotHaveLeft(SmallShop shop) {
    Warehouse warehouse = shop.warehouse;
    if (!shop.clerk.hasRecordedAllParcels()) {
      return false;
    }
    Shipment last = lastShipment(shop);
    return last.items().stream().mapToLong(ShipmentItem::quantity).sum() == warehouse.lastParcel()
        && last.createdAt().isAfter(warehouse.countedAt);
  }

  private static void voidLastShipment(SmallShop shop) {
    long units = shop.warehouse.shelveLastParcel();
    shop.warehouse.toPack += units;
    shop.clerk.delivered -= units;
    shop.bill.writtenOffInvoice = 0;
    shop.bill.isWrittenOff = false;
    shop.mustAccept(
        shop.orders.voidShipment(shop.id, lastShipment(shop).id()),
        "a shipment that never left can be voided");
  }

  private static void cancel(SmallShop shop, Orders orders) {
    if (orders.cancel(shop.id).isAccepted()) {
      shop.cancelled();
    }
  }

  private static void cancelAndDiscard(SmallShop shop) {
    if (shop.cart == Cart.PRE_ORDER) {
      shop.clerk.recordParcels(); // or the units that wait are not known
    }
    long units = shop.toShip();
    if (shop.orders.withoutRestocking().cancel(shop.id).isAccepted()) {
      if (shop.cart == Cart.PRE_ORDER) {
        shop.warehouse.discardPreOrdered(units);
      } else {
        shop.warehouse.hasLosses |= shop.warehouse.shelf < units;
        shop.warehouse.shelf -= Math.min(shop.warehouse.shelf, units);
      }
      shop.cancelled();
    }
  }

  private static boolean drop(SmallShop shop, Orders orders, ReturnedItem unit) {
    boolean isAccepted =
        orders
            .grantRefund(shop.id, NewRefund.empty().item(unit.neverShipped()), newKey())
            .isAccepted();
    if (isAccepted) {
      shop.droppedOne();
    }
    return isAccepted;
  }

  private static void discardOne(SmallShop shop) {
    boolean isMissing = shop.warehouse.shelf < shop.toShip();
    if (shop.cart == Cart.PRE_ORDER) {
      shop.clerk.recordParcels();
      var unit = ReturnedItem.discarded(shop.mug, 1).neverShipped();
      if (shop.orders.grantRefund(shop.id, NewRefund.empty().item(unit), newKey()).isAccepted()) {
        shop.warehouse.discardPreOrdered(1);
        shop.droppedOne();
      }
    } else if (drop(shop, shop.orders, ReturnedItem.discarded(shop.mug, 1))) {
      shop.warehouse.hasLosses |= isMissing;
      shop.warehouse.shelf -= isMissing ? 0 : 1;
    }
  }

  private static boolean grant(SmallShop shop, Orders orders, long amount) {
    boolean isAccepted = orders.refundGoodwill(shop.id, Money.of(amount)).isAccepted();
    shop.bill.goodwill += isAccepted ? amount : 0;
    return isAccepted;
  }

  private static void refundAll(SmallShop shop) {
    Order before = shop.order();
    if (before.refundableAmount().isPositive()) {
      boolean isWaiver =
          before.status() == OrderStatus.PLACED
              && shop.bill.hasUnits()
              && shop.shipments().isEmpty()
              && shop.provider.received + shop.pointsSpent() == 0;
      shop.require(
          grant(shop, shop.orders, before.refundableAmount().amount()),
          "refund accepts refundableAmount");
      shop.require(
          !isWaiver || shop.order().state() == OrderState.AWAITING_SHIPMENT,
          "an order whose price is waived still ships");
    }
  }

  private static void waive(SmallShop shop, boolean isWhole) {
    List<Long> money = List.of(shop.pointsSpent(), shop.owed());
    boolean wasUnpaid = shop.clerk.isUnpaid();
    long due = shop.order().toPay().amount();
    var waiver =
        isWhole
            ? shop.orders.waive(shop.id, shop.newId())
            : shop.orders.waive(shop.id, Money.of(SOME), shop.newId());
    long waived =
        waiver.fold(refund -> isWhole ? refund.deducted().amount() : SOME, rejection -> 0L);
    shop.bill.goodwill += waived;
    shop.require(waived <= (wasUnpaid ? due : 0), "only an unpaid price is waived");
    shop.require(!isWhole || !shop.clerk.isUnpaid(), "a whole waiver leaves no invoice");
    shop.require(money.equals(List.of(shop.pointsSpent(), shop.owed())), "a waiver moves no money");
  }

  private static void runMaintenance(SmallShop shop, boolean isProviderDown) {
    Provider provider = shop.provider;
    boolean isCovered = provider.isProcessing || shop.surplus() >= 0;
    provider.isDown = isProviderDown;
    var report = shop.engine.maintenance().runOnce();
    shop.require(isProviderDown || report.failures().isEmpty(), "maintenance does not fail");
    if (!shop.bill.isCancelled && shop.order().state() == OrderState.EXPIRED) {
      shop.require(
          isProviderDown || !provider.wasOpened || (!isCovered && provider.open == 0),
          "an order expires only after its open payment has failed");
      shop.cancelled();
    }
  }

  private static void loseUnits(SmallShop shop) {
    Warehouse warehouse = shop.warehouse;
    shop.clerk.recordParcels();
    shop.clock.advance(Duration.ofSeconds(1));
    warehouse.shelf -= 2;
    warehouse.hasLosses = true;
    warehouse.countedAt = shop.clock.instant();
    warehouse.lateCount = new Warehouse.Count(warehouse.shelf, warehouse.countedAt);
  }
}
