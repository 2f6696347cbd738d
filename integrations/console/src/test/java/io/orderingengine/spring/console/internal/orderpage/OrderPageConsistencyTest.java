package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that an order's page agrees with the engine, the customer's page and the export. */
final class OrderPageConsistencyTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final List<ProductOptionId> sizes = shop.shirt(50);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(sizes.get(0), 2);
  private final List<ReturnedItem> everything = List.of(ReturnedItem.toStock(sizes.get(0), 2));

  private OrderId waived() {
    OrderId id = orders.place(cart).orElseThrow().id();
    shop.engine.payments().record(id, PaymentEvent.received("bank", Money.of(98))).orElseThrow();
    orders.waive(id, "waive").orElseThrow();
    return id;
  }

  @Test
  void cancellationCountsAsRefundedEverywhere() throws Exception {
    OrderId id = waived();
    orders.cancel(id).orElseThrow();

    assertThat(textOf(shop.orderPage(id)))
        .contains("|bank|98|Refund pending|bank, Cancellation, |Queued|-98|Paid less refunds|0|");
    assertThat(shop.sendRefunds(request -> "re_1").failures()).isEmpty();
    assertThat(shop.amounts(id, "Refunded")).containsOnly("98");
  }

  @Test
  void chargebackCountsAsRefundedNowhere() throws Exception {
    OrderId id = shop.payByCard(cart, "card").id();
    shop.engine
        .payments()
        .record(id, PaymentEvent.reversed("card", "dispute", Money.of(100)))
        .orElseThrow();
    orders
        .grantRefund(id, NewRefund.empty().items(everything), UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(shop.amounts(id, "Refunded")).containsOnly("0");
    assertThat(textOf(shop.orderPage(id)))
        .contains("|card|100|Chargebacks|-100|Paid less refunds|0|");
  }

  @Test
  void waiverAppearsOnce() throws Exception {
    OrderId id = waived();
    orders.ship(id).orElseThrow();
    orders
        .grantRefund(id, NewRefund.empty().items(everything), UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(textOf(shop.orderPage(id)))
        .contains("|Total|100|Waived|-2|Returns and refunds|-98|Total after returns|0|")
        .containsOnlyOnce("|Waived 2.|")
        .doesNotContain("Granted a refund");
  }

  @Test
  void returnedShipmentCannotBeVoidedAndTheFormGivesTheReason() throws Exception {
    OrderId id = waived();
    long shipment = orders.ship(id, NewShipment.ofRest(), "ship").orElseThrow().id();
    orders
        .grantRefund(id, NewRefund.empty().items(everything), UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(shop.orderPage(id))
        .contains("Change tracking number")
        .doesNotContain("Void shipment");
    assertThat(shop.text("act?do=void-shipment&id=" + id + "&shipment=" + shipment))
        .contains("units were returned");
  }

  @Test
  void formsHaveOneRowPerOption() throws Exception {
    OrderId id = shop.payByCard(cart.item(sizes.get(1), 1), "card").id();
    orders.exchange(id, everything.get(0), sizes.get(1), "exchange").orElseThrow();

    assertThat(shop.page("act?do=refund-items&id=" + id)).containsOnlyOnce("type=\"number\"");
    assertThat(shop.page("act?do=ship&id=" + id)).containsOnlyOnce("type=\"number\"");
    assertThat(shop.performAction("act?do=ship&id=" + id)).contains("Units shipped: 3.");
  }

  @Test
  void orderWithReleasedClaimIsShown() throws Exception {
    CouponId code = shop.engine.coupons().create(NewCoupon.of(Money.of(10), 9)).orElseThrow().id();
    OrderId id = orders.place(cart.claimCoupon(code)).orElseThrow().id();

    assertThat(shop.performAction("act?do=cancel&id=" + id))
        .contains("|Order " + id + "| |Cancelled|", "|Total|90|");
    assertThat(shop.amounts(id, "Total")).containsOnly("90");
  }

  @Test
  void receiptAddsUpAfterARefundAndAChargeback() throws Exception {
    OrderId id = shop.payByCard(cart, "card").id();
    orders.refundGoodwill(id, Money.of(10)).orElseThrow();
    shop.engine
        .payments()
        .recordManualRefund(shop.engine.payments().pendingRefunds(id).get(0).id())
        .orElseThrow();
    shop.engine
        .payments()
        .record(id, PaymentEvent.reversed("card", "dispute", Money.of(100)))
        .orElseThrow();

    assertThat(textOf(shop.orderPage(id)))
        .contains(
            "|Total|100|Returns and refunds|-10|Total after returns|90|",
            "|Paid less refunds|-10|Amount due|100|");
  }
}
