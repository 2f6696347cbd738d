package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Charges;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the lines of refunds, and the report of charges. */
abstract class CreditNoteLinesContract extends StoreContract {
  private static final LocalDate FIRST = LocalDate.ofInstant(START, UTC);

  private UserId ada;
  private ProductOptionId mug;
  private ProductOptionId lid;

  /** Costs 3,000 - 100 + 290 for the mugs, 500 + 50 for the lid, and a fee of 70: 3,810. */
  private Checkout cart;

  @BeforeEach
  void stock() {
    ada = user(100_000);
    mug = option(1_000, 20);
    lid = option(500, 20);
    cart =
        cart(ada, mug, 3)
            .item(lid, 1)
            .addDiscount(mug, Money.of(100))
            .addCharge(mug, Money.of(290))
            .addCharge(lid, Money.of(50))
            .addFee(Money.of(70));
  }

  private OrderId paid() {
    return engine.orders().checkout(cart).orElseThrow().id();
  }

  private OrderId invoice() {
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    return order;
  }

  private void refund(OrderId order, ProductOptionId option, long units) {
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(option, units)), newKey())
        .orElseThrow();
  }

  private void nextDay() {
    clock.advance(Duration.ofDays(1));
  }

  /** Returns the units, the amount, the charge and the kept amount of each returned line. */
  private static List<List<Long>> parts(CreditNote note) {
    return note.lines().stream()
        .filter(line -> line.type() == CreditNoteLine.Type.RETURN)
        .map(
            line ->
                List.of(
                    line.quantity(),
                    line.amount().amount(),
                    line.charge().amount(),
                    line.kept().amount()))
        .toList();
  }

  private static Charges charges(long collected, long refunded, long unallocated) {
    return new Charges(Money.of(collected), Money.of(refunded), Money.of(unallocated));
  }

  private void assertDays(OrderId order, Charges... days) {
    LocalDate last = FIRST.plusDays(days.length - 1L);
    assertThat(engine.reports().charges(FIRST, last, UTC).values()).containsExactly(days);
    for (int i = 0; i < days.length; i++) {
      LocalDate day = FIRST.plusDays(i);
      assertThat(engine.reports().charges(day, day, UTC)).containsEntry(day, days[i]);
    }
    assertThat(TestReads.charges(engine, order))
        .isEqualTo(List.of(days).stream().reduce(Charges.ZERO, Charges::plus));
  }

  @Test
  @Tag("storage")
  void refundAndCancellationNameTheirItems() {
    OrderId order = paid();
    nextDay();
    List<ReturnedItem> items =
        List.of(ReturnedItem.toStock(lid, 1).keep(Money.of(30)), ReturnedItem.toStock(mug, 1));
    Refund refund =
        engine.orders().grantRefund(order, NewRefund.empty().items(items), newKey()).orElseThrow();
    nextDay();
    engine.orders().cancel(order).orElseThrow();
    reopen();

    List<CreditNote> all = engine.orders().forUser(ada).details(order).orElseThrow().creditNotes();

    assertThat(all).extracting(CreditNote::id).containsExactly(refund.id(), order.value());
    assertThat(all).extracting(CreditNote::cancellation).containsExactly(false, true);
    assertThat(all)
        .extracting(CreditNote::createdAt)
        .containsExactly(refund.createdAt(), clock.instant());
    assertThat(all)
        .extracting(CreditNote::amount)
        .containsExactly(Money.of(1_583), Money.of(2_227));
    assertThat(all)
        .extracting(note -> TestReads.sum(note, CreditNoteLine.Type.FEE))
        .containsExactly(Money.ZERO, Money.of(70));
    assertThat(all)
        .extracting(note -> TestReads.sum(note, CreditNoteLine.Type.ADJUSTMENT))
        .containsExactly(Money.ZERO, Money.of(30));
    assertThat(parts(all.get(0)))
        .containsExactly(List.of(1L, 1_063L, 96L, 0L), List.of(1L, 520L, 50L, 30L));
    assertThat(parts(all.get(1))).containsExactly(List.of(2L, 2_127L, 194L, 0L));
    assertDays(order, charges(340, 0, 0), charges(0, 146, 0), charges(0, 194, 30));
  }

  @Test
  void unpaidCancellationHasNoCreditNote() {
    OrderId unpaid = engine.orders().place(cart).orElseThrow().id();
    engine.orders().cancel(unpaid).orElseThrow();

    assertThat(TestReads.creditNotes(engine, unpaid)).isEmpty();
    assertThat(TestReads.charges(engine, unpaid)).isEqualTo(Charges.ZERO);
  }

  @Test
  void replacementGivesBackTheChargeOfTheUnitsThatItReplaced() {
    OrderId order = paid();
    ProductOptionId cup = option(9_000, 5);
    ProductOptionId glass = option(1, 5);
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 2), cup, "first").orElseThrow();
    engine.orders().exchange(order, ReturnedItem.toStock(cup, 1), glass, "second").orElseThrow();
    for (ProductOptionId option : List.of(glass, mug, cup)) {
      nextDay();
      refund(order, option, 1);
    }

    assertThat(TestReads.creditNotes(engine, order))
        .flatExtracting(CreditNoteLinesContract::parts)
        .containsExactly(
            List.of(1L, 1_063L, 96L, 0L),
            List.of(1L, 1_063L, 96L, 0L),
            List.of(1L, 1_064L, 98L, 0L));
  }

  @Test
  void chainOfExchangesIsFollowedEvenIfItsTimesAreReversed() {
    OrderId order = paid();
    ProductOptionId cup = option(9_000, 5);
    ProductOptionId glass = option(1, 5);
    clock.set(START.plusSeconds(2));
    engine.orders().exchange(order, ReturnedItem.toStock(lid, 1), cup, "first").orElseThrow();
    clock.set(START.plusSeconds(1));
    engine.orders().exchange(order, ReturnedItem.toStock(cup, 1), glass, "second").orElseThrow();
    refund(order, glass, 1);

    assertThat(parts(TestReads.creditNotes(engine, order).get(0)))
        .containsExactly(List.of(1L, 550L, 50L, 0L));
  }

  @Test
  void returnOfAnUnpaidInvoiceIsNoRefundEvenIfThePaymentIsDatedEarlier() {
    OrderId order = invoice();
    clock.set(START.plusSeconds(2));
    refund(order, lid, 1);
    clock.set(START.plusSeconds(1));
    receive(engine, order, "bank", 3_260);

    assertDays(order, charges(290, 0, 0));
  }

  @Test
  void plainRefundIsUnallocatedUntilTheItemsComeBack() {
    OrderId order = paid();
    nextDay();
    engine.orders().refundGoodwill(order, Money.of(3_000)).orElseThrow();
    nextDay();
    refund(order, mug, 3);

    List<CreditNote> all = TestReads.creditNotes(engine, order);

    assertThat(all).extracting(CreditNote::amount).containsExactly(Money.of(3_000), Money.of(810));
    assertThat(all)
        .extracting(note -> TestReads.sum(note, CreditNoteLine.Type.ADJUSTMENT))
        .containsExactly(Money.of(3_000), Money.of(-2_380));
    assertDays(order, charges(340, 0, 0), charges(0, 0, 3_000), charges(0, 290, -2_380));
  }

  @Test
  @Tag("storage")
  void cancellationOfAFullyRefundedOrderCountsOnItsOwnDay() {
    OrderId order = paid();
    engine.orders().refundGoodwill(order, Money.of(3_810)).orElseThrow();
    nextDay();
    engine.orders().cancel(order).orElseThrow();

    assertDays(order, charges(340, 0, 3_810), charges(0, 340, -3_810));
  }

  @Test
  void chargebackIsUnallocatedUntilItIsWon() {
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    receive(engine, order, "card", 3_810);
    nextDay();
    engine
        .payments()
        .record(order, PaymentEvent.reversed("card", "dp", Money.of(1_000)))
        .orElseThrow();
    nextDay();
    engine
        .payments()
        .record(order, PaymentEvent.reinstated("card", "dp", Money.of(1_000)))
        .orElseThrow();

    assertThat(TestReads.creditNotes(engine, order)).isEmpty();
    assertDays(order, charges(340, 0, 0), charges(0, 0, 1_000), charges(0, 0, -1_000));
  }

  @Test
  @Tag("storage")
  void invoiceCountsWhenPaidWithoutItsReturnsAndWithItsWaiverUnallocated() {
    OrderId order = invoice();
    refund(order, lid, 1);
    nextDay();
    engine.orders().waive(order, Money.of(60), "waiver").orElseThrow();
    receive(engine, order, "bank", 1_000);
    nextDay();
    receive(engine, order, "bank", 3_200);

    assertThat(TestReads.creditNotes(engine, order))
        .extracting(CreditNote::deducted)
        .containsExactly(Money.of(550), Money.of(60));
    assertDays(order, Charges.ZERO, Charges.ZERO, charges(290, 0, 60));
  }

  @Test
  void writtenOffInvoiceCountsWithItsUnpaidRestUnallocated() {
    OrderId order = invoice();
    receive(engine, order, "bank", 1_000);
    nextDay();
    engine.payments().writeOff(order).orElseThrow();
    nextDay();
    receive(engine, order, "bank", 3_810);

    assertDays(order, Charges.ZERO, charges(340, 0, 2_810), charges(0, 0, -2_810));
  }
}
