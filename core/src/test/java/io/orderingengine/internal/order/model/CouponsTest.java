package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.COUPON;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.USER;
import static io.orderingengine.internal.order.model.TestOrder.bowls;
import static io.orderingengine.internal.order.model.TestOrder.line;
import static io.orderingengine.internal.order.model.TestOrder.mugs;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.internal.order.model.TestOrder.placedWithFee;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderStatus.PLACED;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.TestOrder.Verb;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NotAwaitingPayment;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.NotReturned;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CouponsTest {
  private static final IssuedCouponId OTHER = IssuedCouponId.of(6);

  private final Map<Long, CustomerCoupon> issued = new HashMap<>();

  private Rejection applyOther(SalesOrder order) {
    return order.applyCoupon(OTHER, issued::get);
  }

  private Rejection remove(SalesOrder order) {
    return order.removeCoupon(issued::get);
  }

  private static CouponTerms off(long amount) {
    return new CouponTerms(Money.of(amount), 0, null, Money.ZERO, null);
  }

  private static CouponTerms percent(int percent, long minimumOrder) {
    return new CouponTerms(Money.ZERO, percent, null, Money.of(minimumOrder), null);
  }

  private void issue(IssuedCouponId id, CouponTerms terms) {
    issued.put(id.value(), new CustomerCoupon(USER, false, Instant.MAX, terms, null));
  }

  private static List<Long> shares(TestOrder order) {
    return order.facts().goods().lines().stream()
        .map(line -> line.price().discountShare())
        .toList();
  }

  @Test
  void payingWithCouponTakesTheRestFromTheBalanceOnce() {
    issue(OTHER, off(500));
    TestOrder order = placed().withPoints(400).accepts(o -> o.payWithCoupon(OTHER, issued::get));
    assertThat(order.onBalance()).containsExactly(new Effects.Debit(2_100));
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.USE);
    order.rejects(o -> o.payWithCoupon(OTHER, issued::get), new NotPayable(ID, OrderStatus.PAID));
  }

  @Test
  void unusableCouponPaysNothing() {
    placed().rejects(o -> o.payWithCoupon(OTHER, issued::get), new IssuedCouponNotFound(OTHER));
  }

  @Test
  void couponLowersPriceAndIsSharedByLines() {
    TestOrder order = placed(mugs(4), bowls(1)).withCoupon();
    assertThat(order.facts().pricing()).isEqualTo(new Pricing(5_400, 600, 0L, COUPON.value()));
    assertThat(shares(order)).containsExactly(400L, 200L);
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.USE);
    assertThat(order.change()).isEqualTo(ChangeType.COUPON_CHANGED);
  }

  @Test
  void newCouponReplacesAndReleasesOldCoupon() {
    issue(COUPON, off(600));
    issue(OTHER, off(900));
    TestOrder order = placed().withCoupon().accepts(this::applyOther);
    assertThat(order.due()).isEqualTo(2_100);
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE, Effects.OnCoupon.USE);
  }

  /** Of 5,000 in goods, 1,000 and 400 are discounted, so the coupon takes 10% of 3,600. */
  @Test
  void percentageAppliesToGoodsAfterOwnDiscountsWithoutChargesAndFee() {
    issue(OTHER, percent(10, 3_600));
    Line mugs = line(MUG, 3, new Line.Price(1_000, 0, 300, 240));
    Line bowl = line(BOWL, 1, new Line.Price(2_000, 1_000, 1_100, 0));
    TestOrder order =
        placedWithFee(500, mugs, bowl)
            .given(facts -> facts.with(new Pricing(4_340, 1_400, 400L, null)))
            .accepts(this::applyOther);
    assertThat(order.facts().pricing()).isEqualTo(new Pricing(3_980, 1_760, 400L, OTHER.value()));
    assertThat(shares(order)).containsExactly(570L, 1_190L);

    issue(COUPON, percent(10, 3_601));
    order.rejects(
        o -> o.applyCoupon(COUPON, issued::get),
        new BelowMinimumOrder(COUPON, Money.of(3_601), Money.of(3_600)));
  }

  @Test
  void balancePaymentAboveNewPriceIsRefundedAndOrderBecomesPaid() {
    TestOrder order = placed().withPoints(2_500).withCoupon();
    assertThat(order.onBalance()).containsExactly(new Credit(100));
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
  }

  @Test
  void repeatingCouponChangesNothingUntilOrderIsCancelled() {
    Verb again = o -> o.applyCoupon(COUPON, issued::get);
    placed()
        .withCoupon()
        .ignores(again)
        .paidByCard()
        .ignores(again)
        .cancelled()
        .rejects(again, new NotAwaitingPayment(ID, OrderState.CANCELLED));
  }

  @Test
  void removingCouponRestoresPriceAndReleasesCoupon() {
    issue(COUPON, off(600));
    TestOrder order = placed().withCoupon().accepts(this::remove);
    assertThat(order.facts().pricing()).isEqualTo(new Pricing(3_000, 0, 0L, null));
    assertThat(shares(order)).containsExactly(0L);
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RELEASE);
    order.ignores(this::remove);
  }

  @Test
  void couponChangesOnlyWhileOrderAwaitsPayment() {
    var rejection = new NotAwaitingPayment(ID, AWAITING_SHIPMENT);
    placed().paidByCard().rejects(this::applyOther, rejection).rejects(this::remove, rejection);
    placed()
        .withCoupon()
        .invoiced()
        .rejects(this::applyOther, rejection)
        .rejects(this::remove, rejection);
  }

  @Test
  void overdueOrderKeepsItsCoupon() {
    var rejection = new NotPayable(ID, PLACED);
    placed()
        .withCoupon()
        .at(DEADLINE)
        .rejects(this::applyOther, rejection)
        .rejects(this::remove, rejection);
  }

  @Test
  void partlyPaidOrWaivedOrderKeepsItsCoupon() {
    var rejection = new CouponNotChangeable(ID, CouponNotChangeable.Cause.PARTLY_PAID);
    placed().withCoupon().receives(CARD, 1).rejects(this::remove, rejection);
    placed().accepts(o -> o.waive(Money.of(1))).rejects(this::applyOther, rejection);
  }

  @Test
  void couponWithoutDiscountIsNeverRemovedOrReplaced() {
    issue(COUPON, off(0));
    var rejection = new CouponNotChangeable(ID, CouponNotChangeable.Cause.UNKNOWN_DISCOUNTS);
    placed().withCoupon().rejects(this::remove, rejection).rejects(this::applyOther, rejection);
  }

  @Test
  void couponWithoutDiscountIsNeverAppliedLater() {
    issue(OTHER, off(0));
    placed()
        .rejects(
            this::applyOther, new CouponNotChangeable(ID, CouponNotChangeable.Cause.NO_DISCOUNT));
  }

  @Test
  void importedOrderTakesCouponOnlyIfItHasNoDiscount() {
    issue(OTHER, off(900));
    placed(line(MUG, 3, new Line.Price(1_000, 0, 300, 0)))
        .given(facts -> facts.with(new Pricing(2_700, 300, null, null)))
        .rejects(
            this::applyOther,
            new CouponNotChangeable(ID, CouponNotChangeable.Cause.UNKNOWN_DISCOUNTS));
    TestOrder plain = placed().given(facts -> facts.with(new Pricing(3_000, 0, null, null)));
    assertThat(plain.accepts(this::applyOther).due()).isEqualTo(2_100);
  }

  @Test
  void couponMustBeIssuedToCustomer() {
    TestOrder order =
        placed().withCoupon().rejects(this::applyOther, new IssuedCouponNotFound(OTHER));
    issued.put(OTHER.value(), new CustomerCoupon(USER + 1, false, Instant.MAX, off(900), null));
    order.rejects(this::applyOther, new IssuedCouponNotFound(OTHER));
  }

  @Test
  void couponMustBeUnusedAndUnexpired() {
    issued.put(OTHER.value(), new CustomerCoupon(USER, true, NOW, off(900), null));
    placed().rejects(this::applyOther, new CouponAlreadyUsed(OTHER));
    issued.put(OTHER.value(), new CustomerCoupon(USER, false, NOW, off(900), null));
    placed().rejects(this::applyOther, new CouponExpired(OTHER, NOW));
  }

  @Test
  void couponIsReturnedOnceAfterFullReturn() {
    TestOrder order = placed().withCoupon().paidByCard().shipped().takesBack(toStock(MUG, 3));
    assertThat(order.onCoupon()).isEmpty();
    order.accepts(SalesOrder::returnCoupon);
    assertThat(order.onCoupon()).containsExactly(Effects.OnCoupon.RESTORE);
    assertThat(order.change()).isEqualTo(ChangeType.COUPON_RETURNED);
    assertThat(order.facts().pricing()).isEqualTo(new Pricing(2_400, 600, 0L, null));
    order.ignores(SalesOrder::returnCoupon);
  }

  @Test
  void couponIsNotReturnedBeforeShipmentOrWhileCustomerHasUnits() {
    placed()
        .withCoupon()
        .paidByCard()
        .takesBack(toStock(MUG, 3))
        .rejects(SalesOrder::returnCoupon, new NotReturned(ID, null, 0));
    placed()
        .withCoupon()
        .paidByCard()
        .shipped()
        .takesBack(toStock(MUG, 2))
        .rejects(SalesOrder::returnCoupon, new NotReturned(ID, NOW, 1));
  }

  @Test
  void couponOfCancelledOrderIsNotReturnedAgain() {
    placed()
        .withCoupon()
        .invoiced()
        .shipped()
        .takesBack(toStock(MUG, 3))
        .ignores(SalesOrder::returnCoupon);
  }
}
