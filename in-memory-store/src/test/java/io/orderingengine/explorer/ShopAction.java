package io.orderingengine.explorer;

import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the customer, the shopkeeper, the provider or the clock can do next. An action does nothing
 * if it is physically impossible or the engine rejects it.
 */
enum ShopAction {
  PAY_BY_CARD,
  PAY_HALF_BY_CARD,
  PAY_WITH_POINTS,
  APPLY_COUPON,
  REMOVE_COUPON,
  ACCEPT_UNPAID,
  SHIP_ONE,
  SHIP_REST,
  VOID_LAST_SHIPMENT,
  CORRECT_TRACKING_NUMBER,
  LAST_PARCEL_REFUSED,
  CANCEL,
  CANCEL_AND_DISCARD,
  RETURN_ONE,
  DROP_ONE,
  DISCARD_ONE,
  RETURN_COUPON,
  REFUND_SOME,
  REFUND_ALL,
  DASHBOARD_REFUND_SOME,
  DASHBOARD_REFUND_ALL,
  DISPUTE_SOME,
  DISPUTE_ALL,
  DISPUTE_ABOVE_PRICE,
  WIN_DISPUTES,
  WRITE_OFF,
  MAINTENANCE,
  PROVIDER_REFUSES,
  REFUND_FAILS,
  WEBHOOK_WITH_OTHER_ID,
  COUNT,
  COUNT_FINDS_TWO_MISSING,
  COUNT_ARRIVES,
  NEXT_DAY;

  void run(SmallShop shop) {
    Orders orders = shop.orders;
    ReturnedItem unit = ReturnedItem.toStock(shop.mug, 1);
    switch (this) {
      case PAY_BY_CARD -> payByCard(shop, shop.order().toPay().amount());
      case PAY_HALF_BY_CARD -> payByCard(shop, SmallShop.LIST_PRICE / 2);
      case PAY_WITH_POINTS -> attempt(orders.pay(shop.id));
      case APPLY_COUPON -> attempt(orders.applyCoupon(shop.id, shop.coupon));
      case REMOVE_COUPON -> attempt(orders.removeCoupon(shop.id));
      case ACCEPT_UNPAID -> attempt(orders.acceptUnpaid(shop.id));
      case SHIP_ONE ->
          ship(shop, 1, () -> orders.ship(shop.id, NewShipment.of(shop.mug, 1), shop.newId()));
      case SHIP_REST -> ship(shop, shop.toShip(), () -> orders.ship(shop.id));
      case VOID_LAST_SHIPMENT -> lastShipment(shop).ifPresent(last -> voidShipment(shop, last));
      case CORRECT_TRACKING_NUMBER ->
          lastShipment(shop)
              .ifPresent(last -> attempt(orders.changeShipmentReference(shop.id, last.id(), "1Z")));
      case LAST_PARCEL_REFUSED -> refuseLastParcel(shop);
      case CANCEL -> shop.isCancelled |= orders.cancel(shop.id).isAccepted();
      case CANCEL_AND_DISCARD -> cancelAndDiscard(shop);
      case RETURN_ONE ->
          takeBack(
              shop, grant(shop, orders.refundItems(shop.id, List.of(unit.fromCustomer()))) ? 1 : 0);
      case DROP_ONE -> grant(shop, orders.refundItems(shop.id, List.of(unit.neverShipped())));
      case DISCARD_ONE -> discardOne(shop);
      case RETURN_COUPON -> attempt(orders.returnCoupon(shop.id));
      case REFUND_SOME -> grant(shop, orders.refund(shop.id, Money.of(300)));
      case REFUND_ALL -> refundAll(shop);
      case DASHBOARD_REFUND_SOME -> refundInDashboard(shop, Math.min(300, shop.atProvider()));
      case DASHBOARD_REFUND_ALL -> refundInDashboard(shop, shop.atProvider());
      case DISPUTE_SOME -> dispute(shop, 300);
      case DISPUTE_ALL -> dispute(shop, shop.cardReceived);
      case DISPUTE_ABOVE_PRICE -> dispute(shop, shop.cardReceived + 50);
      case WIN_DISPUTES -> winDisputes(shop);
      case WRITE_OFF -> writeOff(shop);
      case MAINTENANCE, PROVIDER_REFUSES -> runMaintenance(shop, this == PROVIDER_REFUSES);
      case REFUND_FAILS -> failRefund(shop);
      case WEBHOOK_WITH_OTHER_ID -> reportRefundWithOtherId(shop);
      case COUNT -> count(shop);
      case COUNT_FINDS_TWO_MISSING -> loseUnits(shop);
      case COUNT_ARRIVES -> deliverCount(shop);
      case NEXT_DAY -> shop.clock.advance(Duration.ofDays(1));
    }
  }

  private static void attempt(Outcome<?> unused) {}

  private static void webhook(SmallShop shop, PaymentEvent event) {
    shop.engine.payments().record(shop.id, event).orElseThrow();
    shop.require(
        shop.engine.payments().record(shop.id, event).wasReplayed(),
        "a duplicate webhook changes nothing");
  }

  private static void payByCard(SmallShop shop, long amount) {
    if (amount > 0) {
      shop.cardReceived += amount;
      webhook(shop, PaymentEvent.received(SmallShop.CARD, Money.of(shop.cardReceived)));
    }
  }

  private static void ship(SmallShop shop, long units, Supplier<Outcome<?>> call) {
    if (units == 0 || units > shop.shelf) {
      return;
    }
    boolean isOffered = shop.order().state() == OrderState.AWAITING_SHIPMENT;
    if (call.get().isAccepted()) {
      shop.parcels.add(units);
      takeBack(shop, -units);
    } else {
      shop.require(!isOffered, "an order that awaits shipment can be shipped");
    }
  }

  private static void takeBack(SmallShop shop, long units) {
    shop.shelf += units;
    shop.withCustomer -= units;
  }

  private static Optional<Shipment> lastShipment(SmallShop shop) {
    return shop.orders.shipments(shop.id).stream()
        .filter(shipment -> shipment.voidedAt() == null)
        .reduce((earlier, later) -> later);
  }

  private static void voidShipment(SmallShop shop, Shipment last) {
    boolean wasSeenToLeave = shop.countedAt.isAfter(last.createdAt());
    if (!wasSeenToLeave && shop.orders.voidShipment(shop.id, last.id()).isAccepted()) {
      takeBack(shop, shop.parcels.remove(shop.parcels.size() - 1));
    }
  }

  private static void refuseLastParcel(SmallShop shop) {
    if (!shop.parcels.isEmpty() && shop.orders.returnUnpaid(shop.id).isAccepted()) {
      takeBack(shop, Math.min(shop.withCustomer, shop.parcels.get(shop.parcels.size() - 1)));
      shop.isCancelled = true;
    }
  }

  private static void cancelAndDiscard(SmallShop shop) {
    long units = Math.min(shop.shelf, shop.toShip());
    if (shop.orders.withoutRestocking().cancel(shop.id).isAccepted()) {
      shop.shelf -= units;
      shop.isCancelled = true;
    }
  }

  private static void discardOne(SmallShop shop) {
    ReturnedItem lost = ReturnedItem.discarded(shop.mug, 1).neverShipped();
    boolean isMissing = shop.shelf < shop.toShip();
    if (grant(shop, shop.orders.refundItems(shop.id, List.of(lost))) && !isMissing) {
      shop.shelf--;
    }
  }

  private static boolean grant(SmallShop shop, Outcome<Refund> outcome) {
    shop.granted += outcome.fold(refund -> refund.amount().amount(), rejection -> 0L);
    return outcome.isAccepted();
  }

  private static void refundAll(SmallShop shop) {
    Money offered = shop.order().refundableAmount();
    shop.require(
        !offered.isPositive() || grant(shop, shop.orders.refund(shop.id, offered)),
        "refund accepts refundableAmount");
  }

  private static void refundInDashboard(SmallShop shop, long amount) {
    if (amount > 0) {
      shop.cardRefunded += amount;
      webhook(shop, PaymentEvent.refunded(SmallShop.CARD, shop.newId(), Money.of(amount)));
    }
  }

  private static void dispute(SmallShop shop, long amount) {
    if (shop.disputed < shop.cardReceived) {
      shop.disputed += amount;
      shop.isWrittenOff = false;
      webhook(shop, PaymentEvent.reversed(SmallShop.CARD, shop.newId(), Money.of(amount)));
    }
  }

  private static void winDisputes(SmallShop shop) {
    if (shop.disputed > 0) {
      webhook(shop, PaymentEvent.reinstated(SmallShop.CARD, shop.newId(), Money.of(shop.disputed)));
      shop.disputed = 0;
    }
  }

  private static void writeOff(SmallShop shop) {
    List<Long> money = List.of(shop.pointsSpent(), shop.owed());
    shop.isWrittenOff |= shop.engine.payments().writeOff(shop.id).isAccepted();
    shop.require(
        money.equals(List.of(shop.pointsSpent(), shop.owed())), "a write-off moves no money");
  }

  private static void runMaintenance(SmallShop shop, boolean refusesRefunds) {
    shop.refusesRefunds = refusesRefunds;
    var report = shop.engine.maintenance().runOnce();
    shop.require(refusesRefunds || report.failures().isEmpty(), "maintenance does not fail");
    shop.isCancelled |= shop.order().state() == OrderState.EXPIRED;
  }

  private static void failRefund(SmallShop shop) {
    PaymentEvent sent = shop.lastRefund;
    if (sent != null) {
      shop.lastRefund = null;
      shop.cardRefunded -= sent.amount().amount();
      webhook(shop, PaymentEvent.refundFailed(SmallShop.CARD, sent.id(), sent.amount()));
    }
  }

  private static void reportRefundWithOtherId(SmallShop shop) {
    PaymentEvent sent = shop.lastRefund;
    if (sent != null && sent.refundKey() != null) {
      shop.lastRefund = PaymentEvent.refunded(SmallShop.CARD, "other " + sent.id(), sent.amount());
      webhook(shop, shop.lastRefund.withRefundKey(sent.refundKey()));
    }
  }

  private static void count(SmallShop shop) {
    shop.countedAt = shop.clock.instant();
    shop.engine.catalog().setStockOnHand(shop.mug, shop.shelf).orElseThrow();
  }

  private static void loseUnits(SmallShop shop) {
    if (shop.shelf >= 2 && shop.lateCount == null) {
      shop.shelf -= 2;
      shop.countedAt = shop.clock.instant();
      shop.lateCount = new SmallShop.Count(shop.shelf, shop.countedAt);
    }
  }

  private static void deliverCount(SmallShop shop) {
    SmallShop.Count count = shop.lateCount;
    if (count != null) {
      var level = shop.engine.catalog().setStockOnHand(shop.mug, count.units(), count.time());
      shop.require(level.orElseThrow().onHand() >= 0, "a count leaves no negative stock");
      shop.lateCount = null;
    }
  }
}
