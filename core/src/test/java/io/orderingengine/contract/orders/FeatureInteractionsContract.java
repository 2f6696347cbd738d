package io.orderingengine.contract.orders;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.SeveralShipments;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentNotFound;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sequences in which two features meet, and money or stock could be lost. */
abstract class FeatureInteractionsContract extends AbstractLedgerContract {
  private static final PageRequest PAGE = PageRequest.oldestFirst(9);

  @Test
  void couponThatStandsForOwnDiscountCannotBeRemovedOrReplaced() {
    var campaign = engine.coupons().create(NewCoupon.withoutDiscount(1)).orElseThrow().id();
    var coupon = engine.coupons().issue(campaign, ada).orElseThrow().id();
    var other = issued(ada, 5);
    var cart = cart(ada, mug, 2).coupon(coupon).addDiscount(mug, Money.of(100));
    order = engine.orders().place(cart).orElseThrow().id();
    var rejection = new CouponNotChangeable(order, CouponNotChangeable.Cause.UNKNOWN_DISCOUNTS);
    assertRejected(() -> engine.orders().removeCoupon(order), rejection);
    assertRejected(() -> engine.orders().applyCoupon(order, other), rejection);
  }

  @Test
  void oneOfSeveralUnpaidShipmentsComesBackThroughRefundItems() {
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order, NewShipment.of(mug, 1), "first").orElseThrow();
    received("c", 500);
    engine.orders().ship(order).orElseThrow();
    assertRejected(() -> engine.orders().returnUnpaid(order), new SeveralShipments(order, 2));
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
    assertThat(current().state()).isEqualTo(OrderState.SHIPPED);
    assertThat(pending()).isEmpty();
    assertThat(stock(mug)).isEqualTo(9_999);
  }

  @Test
  void refundedOrderIsOpenWorkUntilCancelledOrShipped() {
    OrderId byCard = refundInDashboard(0, 1_000);
    OrderId withPoints = refundInDashboard(10, 990);
    refundInDashboard(20, 300);
    order = engine.orders().checkout(cart(ada, mug, 2)).orElseThrow().id();
    refund(1_000);
    assertThat(engine.reports().refundedUnshippedOrders(PAGE).items())
        .extracting(Order::id)
        .containsExactly(byCard, withPoints, order);
    assertThat(engine.reports().openWork().refundedUnshippedOrders()).isEqualTo(3);
    engine.orders().cancel(byCard).orElseThrow();
    engine.orders().ship(withPoints).orElseThrow();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();
    assertThat(engine.reports().refundedUnshippedOrders(PAGE).items()).isEmpty();
  }

  private OrderId refundInDashboard(long points, long amount) {
    order = place(points);
    received("c" + points, 1_000 - points);
    return record(PaymentEvent.refunded("c" + points, "re", Money.of(amount))).id();
  }

  @Test
  void lateCountDoesNotSubtractMissingUnitsTwice() {
    var cup = option(1, 10);
    OrderId first = engine.orders().checkout(cart(ada, cup, 7)).orElseThrow().id();
    OrderId second = engine.orders().checkout(cart(ada, cup, 3)).orElseThrow().id();
    clock.advance(Duration.ofMinutes(2));
    engine.orders().ship(first).orElseThrow();
    engine.orders().withoutRestocking().cancel(second).orElseThrow();
    assertThat(
            engine.catalog().setStockOnHand(cup, 7, START.plusSeconds(60)).orElseThrow().onHand())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refundWithTwoIdsAndOneKeyCountsOnce(boolean webhookIsFirst) {
    received("c", 1_000);
    refund(500);
    var other = PaymentEvent.refunded("c", "other", Money.of(500));
    Runnable webhook = () -> record(other.withRefundKey(provider.requests().get(0).key()));
    if (webhookIsFirst) {
      provider.beforeResponse = made -> webhook.run();
    }
    sendRefunds();
    webhook.run();
    record(other);
    record(PaymentEvent.refunded("c", "re_1", Money.of(500)));
    assertThat(current().heldFromProviders()).isEqualTo(Money.of(500));
    record(PaymentEvent.refundFailed("c", "other", Money.of(500)));
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  @ParameterizedTest
  @ValueSource(strings = {"RK", "FK", "RFK", "RKF", "FRK"})
  void refundWhoseSecondIdFirstArrivesWithoutKeyCountsOnce(String arrivals) {
    received("c", 1_000);
    refund(500);
    sendRefunds();
    var refunded = PaymentEvent.refunded("c", "other", Money.of(500));
    var events =
        Map.of(
            'R', refunded,
            'K', refunded.withRefundKey(provider.requests().get(0).key()),
            'F', PaymentEvent.refundFailed("c", "other", Money.of(500)));
    boolean hasFailed = arrivals.contains("F");
    for (int delivery = 0; delivery < 2; delivery++) {
      arrivals.chars().forEach(letter -> record(events.get((char) letter)));
      assertThat(pendingRefunds()).isEqualTo(hasFailed ? List.of("c 500") : List.of());
    }
    assertThat(current().heldFromProviders()).isEqualTo(Money.of(500));
  }

  @Test
  void changingShipmentReferenceLeavesCountedStockUnchanged() {
    received("c", 1_000);
    refund(1); // the suite allows versions without an event only beside a provider refund
    Orders orders = engine.orders();
    orders.ship(order).orElseThrow();
    var shipment = orders.details(order).orElseThrow().shipments().get(0);
    clock.advance(Duration.ofMinutes(1));
    var level = engine.catalog().setStockOnHand(mug, 12, START).orElseThrow();
    for (String reference : Arrays.asList("1Z 'a'", "1Z 송장", null)) {
      Order changed = orders.changeShipmentReference(order, shipment.id(), reference).orElseThrow();
      assertThat(orders.changeShipmentReference(order, shipment.id(), reference).orElseThrow())
          .isEqualTo(changed);
      assertThat(orders.details(order).orElseThrow().shipments())
          .containsExactly(
              new Shipment(
                  shipment.id(), order, shipment.items(), reference, shipment.createdAt(), null));
    }
    assertThat(engine.catalog().stockLevel(mug)).contains(level);
    assertRejected(
        () -> orders.changeShipmentReference(order, 1, "1Z"), new ShipmentNotFound(order, 1));
  }

  @Test
  void onlyConfirmedOrderHasRefundableAmount() {
    assertThat(current().refundableAmount()).isEqualTo(Money.ZERO);
    assertThat(engine.orders().acceptUnpaid(order).orElseThrow().refundableAmount())
        .isEqualTo(Money.of(1_000));
    assertThat(cancel().refundableAmount()).isEqualTo(Money.ZERO);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repeatedlyRefusedRefundIsStuckAfterAnHour(boolean refusesByWebhook) {
    received("c", 1_000);
    refund(500);
    MaintenanceSettings.of(engine.maintenance())
        .refundHandler(
            request -> {
              if (!refusesByWebhook) {
                throw new RefundRefusedException("insufficient funds");
              }
              return "re " + clock.instant();
            });
    for (int i = 0; i < 3; i++) {
      var unused = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
      if (refusesByWebhook) {
        record(PaymentEvent.refundFailed("c", "re " + clock.instant(), Money.of(500)));
      }
      assertThat(engine.reports().stuckRefunds(PAGE).items()).isEmpty();
      clock.advance(Duration.ofMinutes(20));
    }
    assertThat(engine.reports().stuckRefunds(PAGE).items())
        .extracting(PendingRefund::createdAt)
        .containsExactly(START);
  }
}
