package io.orderingengine.contract.orders;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an order's history, with an advancing clock and with a frozen clock. */
abstract class HistoryContract extends StoreContract {
  private final FakeProvider provider = new FakeProvider();
  private Duration pause = Duration.ofMinutes(1);
  private UserId ada;
  private ProductOptionId mug;
  private OrderId order;

  @BeforeEach
  void stockTheShop() {
    ada = user(1_000);
    mug = option(25, 100);
  }

  private Orders orders() {
    clock.advance(pause);
    return engine.orders();
  }

  private Payments payments() {
    clock.advance(pause);
    return engine.payments();
  }

  private void place(Checkout cart, int minutesBetweenCalls) {
    pause = Duration.ofMinutes(minutesBetweenCalls);
    order = engine.orders().place(cart).orElseThrow().id();
  }

  private void record(PaymentEvent event) {
    payments().record(order, event).orElseThrow();
  }

  /**
   * Returns the order's history, with one line per entry. Also asserts that the entries add up to
   * the money that the shop holds for the order. The line format is {@code "<type> <amount>
   * <balanceChange>/<providerChange>"}, followed by the units, payment id, reference and reason, if
   * present.
   */
  private List<String> history() {
    List<OrderHistoryEntry> entries = engine.orders().history(order);
    Order now = engine.orders().find(order).orElseThrow();
    assertThat(entries.stream().map(OrderHistoryEntry::balanceChange).reduce(Money::plus))
        .contains(now.heldFromBalance());
    assertThat(entries.stream().map(OrderHistoryEntry::providerChange).reduce(Money::plus))
        .contains(now.heldFromProviders());
    return entries.stream()
        .map(
            entry ->
                Stream.<@Nullable Object>of(
                        entry.type(),
                        entry.amount(),
                        entry.balanceChange() + "/" + entry.providerChange(),
                        entry.units() == 0 ? null : entry.units() + "x",
                        entry.paymentId(),
                        entry.reference(),
                        entry.reason())
                    .filter(Objects::nonNull)
                    .map(String::valueOf)
                    .collect(Collectors.joining(" ")))
        .toList();
  }

  @Test
  void unknownOrderHasNoHistory() {
    assertThat(engine.orders().history(OrderId.of(987_654))).isEmpty();
  }

  @Test
  void historyIsDerivedWithoutChangeRowsWhenOrderIsPaidFromBalance() {
    order = engine.orders().checkout(cart(ada, mug, 4)).orElseThrow().id();
    orders()
        .withReason("dented")
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
    orders().cancel(order).orElseThrow();

    assertThat(history())
        .containsExactly(
            "PLACED 100 0/0 4x",
            "PAID 100 100/0",
            "REFUNDED 25 -25/0 1x dented",
            "CANCELLED 75 -75/0 3x");
    assertThat(engine.orders().history(order))
        .extracting(OrderHistoryEntry::time)
        .containsExactly(START, START, START.plusSeconds(60), START.plusSeconds(120));
    assertThat(StoreInvariants.rows(store.queries(), Table.ORDER_CHANGES)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  @Tag("storage")
  void historyOfCardPaymentIsCompleteAndChronological(int minutes) {
    IssuedCouponId coupon = issued(ada, 20);
    place(cart(ada, mug, 4).fromBalance(Money.of(30)), minutes);
    orders().withReason("by phone").applyCoupon(order, coupon).orElseThrow();
    orders().payFromBalance(order, Money.of(40)).orElseThrow();
    record(PaymentEvent.received("card", Money.of(15)));
    record(PaymentEvent.received("card", Money.of(40)));
    Shipment first =
        orders().ship(order, NewShipment.of(mug, 1).reference("T1"), "1").orElseThrow();
    orders().withReason("typo").voidShipment(order, first.id()).orElseThrow();
    orders().ship(order).orElseThrow();
    orders().refundGoodwill(order, Money.of(5)).orElseThrow();
    orders()
        .withReason("ticket 7")
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 4)), newKey())
        .orElseThrow();
    orders().returnCoupon(order).orElseThrow();

    assertThat(history())
        .containsExactly(
            "PLACED 100 0/0 4x",
            "PAYMENT_RECEIVED 30 30/0",
            "COUPON_CHANGED 80 0/0 by phone",
            "PAYMENT_RECEIVED 10 10/0",
            "PAYMENT_RECEIVED 15 0/15 card",
            "PAID 25 0/25 card",
            "SHIPPED 0 0/0 1x T1",
            "SHIPMENT_VOIDED 0 0/0 1x T1 typo",
            "SHIPPED 0 0/0 4x",
            "REFUNDED 5 0/-5",
            "REFUNDED 75 -40/-35 4x ticket 7",
            "COUPON_RETURNED 0 0/0");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void historyIncludesChargebackAndReinstatement(int minutes) {
    place(cart(ada, mug, 4), minutes);
    record(PaymentEvent.received("card", Money.of(100)));
    record(PaymentEvent.refunded("card", "re", Money.of(10)));
    orders().ship(order).orElseThrow();
    record(PaymentEvent.reversed("card", "dp", Money.of(90)));
    orders().pay(order).orElseThrow();
    record(PaymentEvent.reinstated("card", "dp", Money.of(90)));

    assertThat(history())
        .containsExactly(
            "PLACED 100 0/0 4x",
            "PAID 100 0/100 card",
            "REFUND_SENT 10 0/-10 card re",
            "SHIPPED 0 0/0 4x",
            "CHARGED_BACK 90 0/-90 card dp",
            "PAYMENT_RECEIVED 90 90/0",
            "REINSTATED 90 -90/90 card dp");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void manualRefundEntryHasNoPaymentId(int minutes) {
    place(cart(ada, mug, 4), minutes);
    record(PaymentEvent.received("card", Money.of(100)));
    orders().cancel(order).orElseThrow();
    long refund = engine.payments().pendingRefunds(order).get(0).id();
    payments().withReason("by bank").recordManualRefund(refund).orElseThrow();

    assertThat(history())
        .containsExactly(
            "PLACED 100 0/0 4x",
            "PAID 100 0/100 card",
            "CANCELLED 100 0/-100 4x",
            "REFUND_PAID_MANUALLY 100 0/0 by bank");
  }

  @Test
  void entriesForSentAndFailedRefundsHaveZeroNetAmount() {
    place(cart(ada, mug, 4), 1);
    record(PaymentEvent.received("card", Money.of(100)));
    orders().refundGoodwill(order, Money.of(30)).orElseThrow();
    MaintenanceSettings.of(engine.maintenance()).refundHandler(provider);
    engine.maintenance().runOnce(MaintenanceTask.REFUNDS).orElseThrow();
    String id = engine.payments().history(order).get(1).event().id();
    record(PaymentEvent.refundFailed("card", id, Money.of(30)));

    assertThat(history())
        .endsWith(
            "REFUNDED 30 0/-30",
            "REFUND_SENT 30 0/0 card " + id,
            "REFUND_FAILED 30 0/0 card " + id);
  }

  @Test
  void latePaymentDoesNotChangeTimeOfExpiryEntry() {
    place(cart(ada, mug, 4).fromBalance(Money.of(30)), 60);
    clock.advance(pause);
    expire(engine);
    record(PaymentEvent.received("card", Money.of(70)));

    assertThat(history()).endsWith("EXPIRED 30 -30/0 4x", "PAYMENT_RECEIVED 70 0/0 card");
    assertThat(engine.orders().history(order).get(2).time()).isEqualTo(START.plus(pause));
  }

  @Test
  void chargebackIsListedAfterPaymentEvenIfItArrivedFirst() {
    place(cart(ada, mug, 4), 1);
    record(PaymentEvent.reversed("card", "dp", Money.of(100)));
    assertThat(history()).containsExactly("PLACED 100 0/0 4x");
    record(PaymentEvent.received("card", Money.of(100)));

    assertThat(history()).endsWith("PAID 100 0/100 card", "CHARGED_BACK 100 0/-100 card dp");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void returningItemsOfUnpaidOrderReducesAmountDueFirst(int minutes) {
    place(cart(ada, mug, 4).fromBalance(Money.of(50)), minutes);
    orders().payFromBalance(order, Money.of(40)).orElseThrow();
    orders().acceptUnpaid(order).orElseThrow();
    orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 3)), newKey())
        .orElseThrow();

    assertThat(history())
        .endsWith(
            "RETURNED_TO_BALANCE 10 -10/0",
            "ACCEPTED 0 0/0",
            "REFUNDED 60 0/0 3x",
            "PAID 0 0/0",
            "REFUNDED 15 -15/0");
  }

  @Test
  void cancellationEntryIncludesBalanceAndCardRefunds() {
    place(cart(ada, mug, 4).fromBalance(Money.of(5)), 1);
    Order partlyPaid = receive(engine, order, "card", 5);
    assertThat(List.of(partlyPaid.heldFromBalance(), partlyPaid.heldFromProviders()))
        .containsOnly(Money.of(5));
    orders().cancel(order).orElseThrow();

    assertThat(history()).endsWith("CANCELLED 10 -5/-5 4x");
  }

  @Test
  void historyIsConsistentWhenRefundCommitsDuringRead() {
    order = engine.orders().checkout(cart(ada, mug, 4)).orElseThrow().id();
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextQuery(
        Table.REFUNDS, () -> orders().refundGoodwill(order, Money.of(5)).orElseThrow());

    assertThat(engine(interleaving, clock).orders().history(order))
        .hasSize(3)
        .isEqualTo(engine.orders().history(order));
  }
}
