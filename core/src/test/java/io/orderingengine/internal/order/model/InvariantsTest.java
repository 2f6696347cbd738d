package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.Disposal.RESTOCK;
import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.CUP;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.bowls;
import static io.orderingengine.internal.order.model.TestOrder.mugs;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.internal.order.model.TestOrder.placedWithFee;
import static io.orderingengine.internal.order.model.TestOrder.refundOf;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.Debit;
import io.orderingengine.internal.order.model.Effects.OnBalance;
import io.orderingengine.internal.order.model.Refunds.Deduction;
import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.internal.order.model.TestOrder.Verb;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class InvariantsTest {
  private static final OrderFacts SOUND = placed().facts();

  private static List<String> brokenBy(OrderFacts next) {
    return Invariants.brokenBy(SOUND, next);
  }

  private static OrderFacts with(Units units) {
    return SOUND.with(SOUND.goods().with(mugs(3).with(units)));
  }

  @Test
  void refundsLieBetweenDeductionsAndPrice() {
    String statement = "0 <= deducted <= refunded <= price";
    assertThat(brokenBy(SOUND.with(new Refunds(3_000, 0, 3_000, Deduction.REFUND)))).isEmpty();
    assertThat(brokenBy(SOUND.with(new Refunds(0, 0, -1, Deduction.REFUND))))
        .containsExactly(statement);
    assertThat(brokenBy(SOUND.with(new Refunds(100, 0, 101, Deduction.REFUND))))
        .containsExactly(statement);
    assertThat(brokenBy(SOUND.with(new Refunds(3_000, -1, 0, Deduction.REFUND))))
        .containsExactly(statement);
  }

  @Test
  void balancePaysAtMostPayableAmount() {
    String statement = "0 <= balance part <= payable";
    assertThat(brokenBy(SOUND.with(new Funding(3_001, 0, 0, 0, false, RefundSplit.NONE))))
        .containsExactly(statement);
    assertThat(brokenBy(SOUND.with(new Funding(-1, 0, 0, 0, false, RefundSplit.NONE))))
        .containsExactly(statement);
  }

  @Test
  void settledAmountIsNotNegative() {
    assertThat(brokenBy(SOUND.with(new Funding(0, 0, -1, 0, false, RefundSplit.NONE))))
        .containsExactly("0 <= settled");
  }

  @Test
  void linesShareWholeDiscount() {
    assertThat(brokenBy(SOUND.with(new Pricing(2_900, 100, 0L, null))))
        .containsExactly("the lines share the discount");
  }

  @Test
  void everyUnitIsInOnePlace() {
    var returnedButNotShipped = new Units(3, 0, 1, 1, 0);
    var returnedButNotTakenBack = new Units(3, 2, 0, 1, 0);
    var restockedButNotTakenBack = new Units(3, 0, 1, 0, 2);
    var shippedAndRefundedUnshipped = new Units(3, 3, 1, 0, 0);
    assertThat(
            List.of(
                returnedButNotShipped,
                returnedButNotTakenBack,
                restockedButNotTakenBack,
                shippedAndRefundedUnshipped))
        .allSatisfy(
            units ->
                assertThat(brokenBy(with(units)))
                    .containsExactly("every unit is to ship, with the customer, or taken back"));
  }

  @Test
  void shippedOrderHasNothingToShip() {
    assertThat(brokenBy(SOUND.with(new Goods(List.of(mugs(3)), List.of(), NOW))))
        .containsExactly("a shipped order has nothing to ship");
  }

  @Test
  void earlierDamageIsLeftToAudit() {
    OrderFacts damaged = SOUND.with(new Pricing(2_900, 100, 0L, null));
    assertThat(
            Invariants.brokenBy(
                damaged, damaged.with(new Funding(0, 0, -1, 0, false, RefundSplit.NONE))))
        .containsExactly("0 <= settled");
  }

  @Test
  void verbThatBreaksInvariantFails() {
    TestOrder cheaperThanCoupon =
        placed().given(facts -> facts.with(new Pricing(100, 0, 0L, null)));
    assertThatThrownBy(cheaperThanCoupon::withCoupon)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("0 <= balance part <= payable");
  }

  /** {@link TestOrder} also checks that each rejected verb changes nothing. */
  @Test
  void moneyPaidPlusAmountDueIsAlwaysPriceLessRefunds() {
    var random = new Random(20_261_230);
    for (int round = 0; round < 300; round++) {
      TestOrder order = placedWithFee(500, mugs(3), bowls(2)).withCoupon();
      var ids = new AtomicLong(1_000);
      long fromBalance = 0;
      for (int step = 0; step < 20; step++) {
        if (order.attempt(anyVerb(random, ids)) == null) {
          fromBalance += order.onBalance().stream().mapToLong(InvariantsTest::debited).sum();
        }
        long byCard =
            order.ledger().held() - order.pending().stream().mapToLong(Pending::amount).sum();
        long owed =
            order.facts().status() == OrderStatus.CANCELLED
                ? 0
                : 6_900 - order.facts().money().refunded();
        assertThat(fromBalance + byCard + order.due())
            .as("round %d, step %d", round, step)
            .isEqualTo(owed);
      }
    }
  }

  private static long debited(OnBalance effect) {
    return effect instanceof Debit debit ? debit.amount() : -((Credit) effect).amount();
  }

  private static Verb anyVerb(Random random, AtomicLong ids) {
    Money amount = Money.of(100L * random.nextInt(1, 50));
    ProductOptionId option = List.of(MUG, BOWL, CUP).get(random.nextInt(3));
    ReturnedItem item = toStock(option, random.nextInt(1, 3));
    String event = "event_" + ids.getAndIncrement();
    List<Verb> verbs =
        List.of(
            SalesOrder::pay,
            SalesOrder::acceptUnpaid,
            SalesOrder::ship,
            SalesOrder::writeOff,
            SalesOrder::returnCoupon,
            o -> o.payFromBalance(amount),
            o -> o.record(PaymentEvent.received(CARD, amount)),
            o -> o.record(PaymentEvent.received(event, amount)),
            o -> o.record(PaymentEvent.reversed(CARD, event, amount)),
            o -> o.record(PaymentEvent.reinstated(CARD, event, amount)),
            o -> o.ship(NewShipment.of(option, 1), Map.of()),
            o -> o.voidShipment(1),
            o -> o.refundGoodwill(amount),
            o -> o.waive(amount),
            refundOf(item),
            refundOf(item.keep(amount).fromCustomer()),
            o ->
                o.exchange(
                    item,
                    option.equals(CUP) ? MUG : CUP,
                    new RefundParts(0, List.of()),
                    ids::getAndIncrement),
            o -> o.returnUnpaid(RESTOCK, PaidBy.CUSTOMER),
            o -> o.cancel(RESTOCK));
    return verbs.get(random.nextInt(verbs.size()));
  }
}
