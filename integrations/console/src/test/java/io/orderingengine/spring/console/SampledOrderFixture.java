package io.orderingengine.spring.console;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A shop with one order, after random steps of the kinds that the explorer takes. A seed always
 * gives the same state.
 */
final class SampledOrderFixture {
  private enum Step {
    PAY,
    PAY_PART,
    PAY_FROM_BALANCE,
    ACCEPT,
    SHIP_ONE,
    SHIP,
    VOID,
    RETURN,
    EXCHANGE,
    REFUND,
    WAIVE,
    WAIVE_PART,
    REFUND_MANUALLY,
    SETTLE_AS_CREDIT,
    CREDIT_TO_CARD,
    SEND_REFUNDS,
    REFUSE_REFUNDS,
    COLLECT,
    COLLECT_PART,
    DASHBOARD_REFUND,
    DASHBOARD_REFUND_OF_CREDIT,
    FAILED_REFUND,
    REVERSE,
    REINSTATE,
    WRITE_OFF,
    RETURN_UNPAID,
    CANCEL
  }

  final ConsoleFixture shop = ConsoleFixture.withCreditLimit(InMemoryStore.create(), 1);
  final List<String> log = new ArrayList<>();
  final OrderId id;
  private final Orders orders = shop.engine.orders();
  private final Payments payments = shop.engine.payments();
  private final List<ProductOptionId> sizes = shop.shirt(50);
  final UserId customer = shop.customer("Ada", 500);
  private final Random random;

  SampledOrderFixture(long seed) {
    this(seed, UnaryOperator.identity());
  }

  /** Returns a sample whose fee has its own rate. Even seeds add the tax; odd seeds include it. */
  static SampledOrderFixture withTax(long seed) {
    TaxRates rates = seed % 2 == 0 ? TaxRates.percentAdded(7) : TaxRates.percentIncluded(7);
    return new SampledOrderFixture(seed, cart -> cart.tax(rates.percentForFee(19)));
  }

  private SampledOrderFixture(long seed, UnaryOperator<Checkout> tax) {
    random = new Random(new Random(seed).nextLong());
    CouponId code = shop.engine.coupons().create(NewCoupon.of(Money.of(9), 9)).orElseThrow().id();
    Checkout cart =
        tax.apply(Checkout.by(customer))
            .item(sizes.get(0), 2)
            .addFee(Money.of(pick(List.of(0L, 7L))))
            .fromBalance(Money.of(pick(List.of(0L, 40L))));
    id = orders.place(random.nextBoolean() ? cart : cart.claimCoupon(code)).orElseThrow().id();
    take(pick(List.of(Step.PAY, Step.PAY_PART, Step.ACCEPT)));
    for (int parcels = pick(List.of(0, 0, 1, 2)); parcels > 0; parcels--) {
      take(Step.SHIP_ONE);
    }
    for (int i = random.nextInt(14); i > 0; i--) {
      take(pick(List.of(Step.values())));
    }
    if (random.nextInt(5) == 0) {
      shop.advanceTime(Duration.ofDays(2));
    }
  }

  Order order() {
    return orders.find(id).orElseThrow();
  }

  long balance() {
    return shop.engine.balances().find(customer).orElseThrow().amount().amount();
  }

  /** Returns what distinguishes this state, without versions, times or the path to it. */
  List<Object> state() {
    Order order = order();
    return List.of(
        order.state(),
        order.paymentAmount(),
        order.heldFromBalance(),
        order.heldFromProviders(),
        orders.account(id).orElseThrow().toString().replaceFirst("orderId=[^,]*", ""),
        order.items().stream()
            .map(item -> List.of(item.quantity(), item.refunded(), item.shipped()))
            .toList());
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private void take(Step step) {
    shop.advanceTime(Duration.ofSeconds(1));
    Money amount = Money.of(pick(List.of(2L, 30L, 60L, 100L)));
    if (run(step, amount, "step" + log.size()).isAccepted()) {
      log.add(step + " " + amount);
    }
  }

  private Outcome<?> run(Step step, Money amount, String key) {
    Order order = order();
    Orders refunds = random.nextInt(3) == 0 ? orders.asStoreCredit() : orders;
    ProductOptionId size = pick(order.items()).optionId();
    var unit = new ReturnedItem(size, 1, true, Money.ZERO, null);
    String card = payments.history(id).isEmpty() ? "card" : key;
    return switch (step) {
      case PAY ->
          payments.record(
              id, PaymentEvent.received(card, order.toPay().isPositive() ? order.toPay() : amount));
      case PAY_PART -> payments.record(id, PaymentEvent.received(card, amount));
      case PAY_FROM_BALANCE -> orders.pay(id);
      case ACCEPT -> orders.acceptUnpaid(id);
      case SHIP_ONE -> orders.ship(id, NewShipment.of(size, 1).alreadyLeft(), key);
      case SHIP -> orders.ship(id);
      case VOID ->
          orders.voidShipment(
              id,
              orders.details(id).orElseThrow().shipments().stream()
                  .mapToLong(Shipment::id)
                  .max()
                  .orElse(1));
      case RETURN ->
          refunds.grantRefund(
              id,
              NewRefund.empty().item(pick(List.of(unit, unit.fromCustomer(), unit.keep(amount)))),
              UUID.randomUUID().toString());
      case EXCHANGE -> orders.exchange(id, unit, sizes.get(1 - sizes.indexOf(size)), key);
      case REFUND -> refunds.refundGoodwill(id, amount);
      case WAIVE -> orders.waive(id, key);
      case WAIVE_PART -> orders.waive(id, amount, key);
      case REFUND_MANUALLY -> payments.recordManualRefund(oldestRefund());
      case SETTLE_AS_CREDIT -> payments.settleAsStoreCredit(oldestRefund(), key);
      case CREDIT_TO_CARD -> payments.refundStoreCredit(id, key);
      case SEND_REFUNDS -> sendRefunds(request -> "sent " + request.key());
      case REFUSE_REFUNDS ->
          sendRefunds(
              request -> {
                throw new RefundRefusedException("the card is closed");
              });
      case COLLECT -> payments.collect(id, key);
      case COLLECT_PART -> payments.collect(id, amount, key);
      case DASHBOARD_REFUND_OF_CREDIT -> {
        var unused = orders.asStoreCredit().refundGoodwill(id, amount);
        yield refundInDashboard(key, pick(List.of(amount, refundable())));
      }
      case DASHBOARD_REFUND -> refundInDashboard("refund", amount);
      case FAILED_REFUND ->
          events(PaymentEvent.Type.REFUNDED)
              .filter(refund -> refund.id().equals("refund"))
              .findAny()
              .<Outcome<?>>map(
                  refund ->
                      payments.record(
                          id, PaymentEvent.refundFailed("card", refund.id(), refund.amount())))
              .orElse(Outcome.accepted(id));
      case REVERSE -> payments.record(id, PaymentEvent.reversed("card", key, amount));
      case REINSTATE -> payments.record(id, PaymentEvent.reinstated("card", key, amount));
      case WRITE_OFF -> payments.writeOff(id);
      case RETURN_UNPAID -> refunds.returnUnpaid(id);
      case CANCEL -> refunds.cancel(id);
    };
  }

  /** Refunds at most what is left of the payment, as a provider does. */
  private Outcome<?> refundInDashboard(String refundId, Money wanted) {
    Money amount = Collections.min(List.of(wanted, refundable()));
    return amount.isPositive()
        ? payments.record(id, PaymentEvent.refunded("card", refundId, amount))
        : Outcome.accepted(id);
  }

  private Money refundable() {
    return sum(PaymentEvent.Type.RECEIVED)
        .minus(sum(PaymentEvent.Type.REFUNDED))
        .plus(sum(PaymentEvent.Type.REFUND_FAILED));
  }

  private Money sum(PaymentEvent.Type type) {
    return events(type).map(PaymentEvent::amount).reduce(Money.ZERO, Money::plus);
  }

  private Stream<PaymentEvent> events(PaymentEvent.Type type) {
    return payments.history(id).stream()
        .filter(recorded -> !recorded.isManual())
        .map(RecordedPaymentEvent::event)
        .filter(event -> event.type() == type && event.paymentId().equals("card"));
  }

  private long oldestRefund() {
    return payments.pendingRefunds(id).stream().mapToLong(PendingRefund::id).min().orElse(1);
  }

  private Outcome<?> sendRefunds(RefundHandler provider) {
    MaintenanceSettings.of(shop.engine.maintenance()).refundHandler(provider);
    var unused = shop.engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
    return Outcome.accepted(id);
  }
}
