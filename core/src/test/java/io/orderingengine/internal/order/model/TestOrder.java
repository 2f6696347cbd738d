package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.Disposal.RESTOCK;
import static io.orderingengine.order.OrderStatus.PLACED;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.ledger.ProviderRefund;
import io.orderingengine.internal.order.ledger.TestLedgers;
import io.orderingengine.internal.order.model.Effects.Discard;
import io.orderingengine.internal.order.model.Effects.Lose;
import io.orderingengine.internal.order.model.Effects.OnBalance;
import io.orderingengine.internal.order.model.Effects.OnCoupon;
import io.orderingengine.internal.order.model.Effects.OnStock;
import io.orderingengine.internal.order.model.Effects.Restock;
import io.orderingengine.internal.order.model.Effects.ReverseSale;
import io.orderingengine.internal.order.model.Refunds.Deduction;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * An order across several changes. Each change runs one verb on a new {@link SalesOrder}, and
 * settles it. Unless a test lists other lines, the order has three mugs at 1,000 each.
 */
final class TestOrder {
  static final OrderId ID = OrderId.of(1);
  static final long USER = 7;
  static final ProductOptionId MUG = ProductOptionId.of(10);
  static final ProductOptionId BOWL = ProductOptionId.of(20);
  static final ProductOptionId CUP = ProductOptionId.of(30);
  static final long MUG_LINE = 110;
  static final long BOWL_LINE = 120;
  static final String CARD = "pi_1";
  static final String OTHER_CARD = "pi_2";
  static final Instant NOW = Instant.parse("2026-03-02T11:30:00Z");
  static final Instant DEADLINE = Instant.parse("2026-03-02T12:00:00Z");
  static final IssuedCouponId COUPON = IssuedCouponId.of(5);

  /** A call that returns a rejection, or null. */
  interface Verb extends Function<SalesOrder, Rejection> {}

  record Pending(String paymentId, long amount, RepaymentReason reason) {}

  private OrderFacts facts;
  private RefundParts parts;
  private Shipments shipments = new Shipments(List.of());
  private WriteOffs writeOffs = WriteOffs.NONE;
  private List<OpenPayment> openPayments = List.of();
  private PaymentLedger ledger = TestLedgers.empty(NOW);
  private Editing.Draft pendingEdit;
  private boolean asCredit;
  private Instant now = NOW;
  private SalesOrder last;
  private long heldBeforeLast;
  private int events;
  private long balance;

  private TestOrder(OrderFacts facts, long fee) {
    parts = new RefundParts(fee, List.of());
    this.facts = facts;
  }

  static Line mugs(long units) {
    return line(MUG, units, new Line.Price(1_000, 0, 0, 0));
  }

  static Line bowls(long units) {
    return line(BOWL, units, new Line.Price(2_000, 0, 0, 0));
  }

  static Line line(ProductOptionId option, long units, Line.Price price) {
    return new Line(
        100 + option.value(), option.value(), price, new Units(units, 0, 0, 0, 0), null);
  }

  static TestOrder placed() {
    return placed(mugs(3));
  }

  static TestOrder placed(Line... lines) {
    return placedWithFee(0, lines);
  }

  static TestOrder placedWithFee(long fee, Line... lines) {
    long total = fee;
    long discount = 0;
    for (Line line : lines) {
      total += line.price().perUnit() * line.units().ordered() + line.price().charge();
      discount += line.price().discountShare();
    }
    return new TestOrder(
        new OrderFacts(
            ID,
            USER,
            new Lifecycle(
                PLACED, false, DEADLINE, null, null, null, Holds.NONE, null, EditStatus.NONE),
            new Goods(List.of(lines), List.of(), null),
            new Pricing(total - discount, discount, 0L, null),
            new Refunds(0, 0, 0, Deduction.WAIVER),
            new Funding(0, 0, 0, 0, false, RefundSplit.NONE),
            Chargebacks.UNREAD),
        fee);
  }

  /** Replaces facts without a verb. */
  TestOrder given(UnaryOperator<OrderFacts> change) {
    facts = change.apply(facts);
    return this;
  }

  TestOrder withBalance(long amount) {
    balance = amount;
    return this;
  }

  TestOrder at(Instant time) {
    now = time;
    return this;
  }

  TestOrder refundingAsCredit() {
    asCredit = true;
    return this;
  }

  /** Applies {@link #COUPON}, which takes 600 off. */
  TestOrder withCoupon() {
    var terms = new CouponTerms(Money.of(600), 0, null, Money.ZERO, null);
    var coupon = new CustomerCoupon(USER, false, Instant.MAX, terms, null);
    return accepts(o -> o.applyCoupon(COUPON, id -> coupon));
  }

  TestOrder withPoints(long amount) {
    return accepts(o -> o.payFromBalance(Money.of(amount)));
  }

  TestOrder paidByCard() {
    return receives(CARD, facts.amountDue());
  }

  TestOrder invoiced() {
    return accepts(SalesOrder::acceptUnpaid);
  }

  TestOrder shipped() {
    return accepts(SalesOrder::ship);
  }

  /** Ships a parcel. Shipments are numbered from 1. */
  TestOrder ships(ProductOptionId option, long units) {
    return accepts(o -> o.ship(NewShipment.of(option, units), Map.of()));
  }

  TestOrder cancelled() {
    return accepts(o -> o.cancel(RESTOCK));
  }

  TestOrder refunds(long amount) {
    return accepts(o -> o.refundGoodwill(Money.of(amount)));
  }

  TestOrder takesBack(ReturnedItem... items) {
    return grants(NewRefund.empty().items(List.of(items)));
  }

  TestOrder grants(NewRefund refund) {
    return accepts(grantOf(refund));
  }

  Verb grantOf(NewRefund refund) {
    return o -> o.grantRefund(refund, parts);
  }

  static Verb refundOf(ReturnedItem... items) {
    return o ->
        o.grantRefund(NewRefund.empty().items(List.of(items)), new RefundParts(0, List.of()));
  }

  TestOrder receives(String paymentId, long total) {
    return records(PaymentEvent.received(paymentId, Money.of(total)));
  }

  /** Marks the pending refunds as sent, without the provider's ids. */
  TestOrder sendsRefunds() {
    return runs(
        order ->
            order
                .ledger()
                .refunds()
                .filter(ProviderRefund::isPending)
                .forEach(refund -> refund.markSent(null, NOW)));
  }

  TestOrder chargedBack(long amount) {
    return records(PaymentEvent.reversed(CARD, "dp_" + ++events, Money.of(amount)));
  }

  TestOrder reinstated(long amount) {
    return records(PaymentEvent.reinstated(CARD, "dp_" + ++events, Money.of(amount)));
  }

  TestOrder refundedInDashboard(long amount) {
    return records(PaymentEvent.refunded(CARD, "re_" + ++events, Money.of(amount)));
  }

  TestOrder records(PaymentEvent event) {
    return accepts(o -> o.record(event));
  }

  TestOrder accepts(Verb verb) {
    assertThat(attempt(verb)).as("rejection").isNull();
    return this;
  }

  /** Asserts the rejection, and that the verb changes nothing and names no effect. */
  TestOrder rejects(Verb verb, Rejection expected) {
    assertThat(attempt(verb)).isEqualTo(expected);
    return this;
  }

  /** Asserts that the verb is accepted, but changes nothing and names no effect. */
  TestOrder ignores(Verb verb) {
    List<Object> before = snapshot(begin());
    assertThat(accepts(verb).snapshot(last)).isEqualTo(before);
    return this;
  }

  /** Runs a change that has no result. */
  TestOrder runs(Consumer<SalesOrder> change) {
    SalesOrder order = begin();
    change.accept(order);
    end(order);
    return this;
  }

  /** Runs a verb, and returns its rejection, which must have left the order unchanged, or null. */
  Rejection attempt(Verb verb) {
    SalesOrder order = begin();
    List<Object> before = snapshot(order);
    Rejection rejection = verb.apply(order);
    if (rejection == null) {
      end(order);
    } else {
      assertThat(snapshot(order)).as("after %s", rejection).isEqualTo(before);
    }
    return rejection;
  }

  /** Begins a change, which has no lasting effect unless it ends. */
  SalesOrder begin() {
    PaymentLedger next = TestLedgers.after(ledger, now);
    Funding was = facts.funding();
    long chosen = facts.lifecycle().wasPaid() ? was.chosenBalancePart() : was.balancePart();
    var funding =
        new Funding(
            was.balancePart(),
            chosen,
            was.settled(),
            was.held(),
            was.sharesRefunds(),
            was.earlier());
    return new SalesOrder(
        facts.with(funding).with(next),
        shipments,
        writeOffs,
        openPayments,
        next,
        null,
        pendingEdit);
  }

  void end(SalesOrder order) {
    heldBeforeLast = ledger.held();
    order.editing().followLedger();
    order.settle(asCredit, () -> balance);
    Editing.Result edit = order.editing().result();
    if (edit != null) {
      pendingEdit =
          edit.state() == Edit.State.PENDING ? new Editing.Draft(edit.plan(), parts) : null;
    }
    last = order;
    facts = order.facts();
    parts = parts.plus(order.effects().refundParts());
    shipments = numbered(order.shipments());
    writeOffs = order.writeOffs();
    openPayments = order.openPayments().all();
    ledger = order.ledger();
  }

  private static Shipments numbered(Shipments all) {
    long next = all.lines().stream().mapToLong(ShipmentLine::shipmentId).max().orElse(0) + 1;
    return new Shipments(
        all.lines().stream()
            .map(
                line ->
                    line.shipmentId() != ShipmentLine.UNNUMBERED
                        ? line
                        : new ShipmentLine(
                            next,
                            line.lineId(),
                            line.optionId(),
                            line.units(),
                            line.reference(),
                            line.shippedAt(),
                            line.voidedAt()))
            .toList());
  }

  private List<Object> snapshot(SalesOrder order) {
    Effects effects = order.effects();
    return List.of(
        order.facts(),
        order.shipments(),
        order.writeOffs(),
        order.openPayments().all(),
        order.change(),
        order.ledger().held(),
        order.ledger().refunds().map(ProviderRefund::progress).toList(),
        List.copyOf(effects.onStock()),
        List.copyOf(effects.onCoupon()),
        List.copyOf(effects.onBalance()));
  }

  OrderFacts facts() {
    return facts;
  }

  RefundParts parts() {
    return parts;
  }

  OrderState state() {
    return facts.state();
  }

  long due() {
    return facts.amountDue();
  }

  Units units(long lineId) {
    return facts.goods().line(lineId).units();
  }

  List<ShipmentLine> shipments() {
    return shipments.lines();
  }

  WriteOffs writeOffs() {
    return writeOffs;
  }

  List<OpenPayment> openPayments() {
    return openPayments;
  }

  PaymentLedger ledger() {
    return ledger;
  }

  List<Pending> pending() {
    return ledger
        .refunds()
        .filter(ProviderRefund::isPending)
        .map(refund -> new Pending(refund.paymentId(), refund.amount(), refund.reason()))
        .toList();
  }

  /** Returns the last accepted change's type. The methods below describe that change too. */
  ChangeType change() {
    return last.change();
  }

  Editing.Result edit() {
    return last.editing().result();
  }

  GrantedRefund granted() {
    long units = last.factsBefore().goods().remainingUnits() - facts.goods().remainingUnits();
    return GrantedRefund.between(last.factsBefore(), facts, heldBeforeLast, units);
  }

  /** Omits the effects on zero units. */
  List<OnStock> onStock() {
    return last.effects().onStock().stream().filter(effect -> !movesNothing(effect)).toList();
  }

  private static boolean movesNothing(OnStock effect) {
    return (effect instanceof Restock restock && restock.units() == 0)
        || (effect instanceof Lose lose && lose.units() == 0)
        || (effect instanceof Discard discard && discard.units() == 0)
        || (effect instanceof ReverseSale sale && sale.units() == 0);
  }

  List<ReturnedLine> refundLines() {
    return last.effects().refundLines();
  }

  NoteAmounts note(long id) {
    OrderFacts before = last.factsBefore();
    return new NoteAmounts(
        id,
        facts.money().refunded() - before.money().refunded(),
        facts.refunds().deducted() - before.refunds().deducted(),
        refundLines(),
        last.effects().refundParts());
  }

  List<OnCoupon> onCoupon() {
    return last.effects().onCoupon();
  }

  List<OnBalance> onBalance() {
    return last.effects().onBalance();
  }
}
