package io.orderingengine.contract.checkout;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.Reports;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests tax rates: in a cart, in its order, in credit notes, and in the report. */
abstract class TaxContract extends StoreContract {
  private static final LocalDate FIRST = LocalDate.ofInstant(START, UTC);
  private static final TaxRates ADDED = TaxRates.percentAdded(19);
  private static final TaxRates INCLUDED = TaxRates.percentIncluded(19);

  private UserId ada;
  private ProductOptionId mug;
  private ProductOptionId book;

  /** Two mugs of 1,190 at 19%, and a book of 1,070 at 7%: 3,450. */
  private Checkout twoRates;

  @BeforeEach
  void stock() {
    ada = user(100_000);
    mug = option(1_000, 20);
    book = option(1_000, 20);
    twoRates = cart(ada, mug, 2).item(book, 1).tax(ADDED.percentFor(book, 7));
  }

  private static TaxedAmount at(int percent, long gross, long tax) {
    return TaxedAmount.ofGross(BigDecimal.valueOf(percent), Money.of(gross), Money.of(tax));
  }

  private static TaxTotals row(Integer percent, long... columns) {
    List<Money> all = Arrays.stream(Arrays.copyOf(columns, 6)).mapToObj(Money::of).toList();
    return new TaxTotals(
        percent == null ? null : BigDecimal.valueOf(percent),
        all.get(0),
        all.get(1),
        all.get(2),
        all.get(3),
        all.get(4),
        all.get(5));
  }

  private TaxBreakdown tax(OrderId order) {
    return engine.orders().details(order).orElseThrow().tax();
  }

  private List<TaxBreakdown> notes(OrderId order) {
    return TestReads.creditNotes(engine, order).stream().map(CreditNote::tax).toList();
  }

  /** Pays for the cart, and checks that its quote had the order's tax. */
  private OrderId paid(Checkout cart) {
    TaxBreakdown quoted = engine.orders().quote(cart).tax();
    OrderId order = engine.orders().checkout(cart.expectPayment(quoted.gross())).orElseThrow().id();
    assertThat(tax(order)).isEqualTo(quoted);
    return order;
  }

  private OrderId placed(Checkout cart) {
    return engine.orders().place(cart).orElseThrow().id();
  }

  private OrderId invoice() {
    OrderId order = placed(twoRates);
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    return order;
  }

  private List<TaxedAmount> refund(OrderId order, ReturnedItem item) {
    long id =
        engine
            .orders()
            .grantRefund(order, NewRefund.empty().item(item), newKey())
            .orElseThrow()
            .id();
    return TestReads.creditNotes(engine, order).stream()
        .filter(note -> note.id() == id)
        .findAny()
        .orElseThrow()
        .tax()
        .rates();
  }

  private CouponId percentOff(int percent) {
    return engine.coupons().create(NewCoupon.percent(percent, 5)).orElseThrow().id();
  }

  private void nextDay() {
    clock.advance(Duration.ofDays(1));
  }

  private void assertDay(int index, TaxTotals... rows) {
    LocalDate day = FIRST.plusDays(index);
    assertThat(engine.reports().taxes(day, day, UTC).total()).containsExactly(rows);
    assertThat(engine.reports().taxes(FIRST, FIRST.plusDays(30), UTC).days().get(day))
        .containsExactly(rows);
    assertThat(engine.reports().totals(day, day, UTC).total().revenue().total())
        .isEqualTo(Stream.of(rows).map(TaxTotals::gross).reduce(Money.ZERO, Money::plus));
  }

  @Test
  @Tag("storage")
  void doubleClickWithCodeAndTaxIsReplayed() {
    Checkout cart = twoRates.claimCoupon(percentOff(50));
    List<Order> orders =
        ConcurrentCallers.run(4, i -> engine.orders().place(cart, "key").orElseThrow());

    assertThat(orders).containsOnly(orders.get(0));
    assertThat(tax(orders.get(0).id()).rates()).containsExactly(at(7, 535, 35), at(19, 1_190, 190));
  }

  @Test
  void keyCoversOnlyTheRatesThatApply() {
    Checkout cart = cart(ada, mug, 1).addFee(Money.of(5));
    Order first = engine.orders().place(cart.tax(ADDED), "key").orElseThrow();

    TaxRates same = TaxRates.percentAdded(new BigDecimal("19.00")).percentFor(book, 7);
    assertThat(engine.orders().place(cart.tax(same), "key").orElseThrow()).isEqualTo(first);
    assertRejected(() -> engine.orders().place(cart, "key"), new KeyReused("key"));
    for (TaxRates other :
        List.of(
            INCLUDED,
            ADDED.percentFor(mug, 7),
            ADDED.percentForFee(0),
            ADDED.rounding(RoundingMode.DOWN))) {
      assertRejected(() -> engine.orders().place(cart.tax(other), "key"), new KeyReused("key"));
    }
  }

  @Test
  void includedTaxFollowsTheDiscount() {
    OrderId order = paid(cart(ada, option(1_190, 1), 1).coupon(issued(ada, 500)).tax(INCLUDED));

    assertThat(tax(order).rates()).containsExactly(at(19, 690, 110));
    assertDay(0, row(19, 690, 110));
  }

  @Test
  void addedTaxBecomesTheChargeAndPartOfTheFeeAndNeedsOneRow() {
    OrderId id = paid(cart(ada, mug, 1).addFee(Money.of(500)).tax(ADDED));

    Order order = engine.orders().find(id).orElseThrow();
    assertThat(order.items().get(0).charge()).isEqualTo(Money.of(190));
    assertThat(order.feeAmount()).isEqualTo(Money.of(595));
    assertThat(store.queries().chunk(Table.ORDER_TAXES, 0, 9)).hasSize(1);
    assertThat(store.queries().chunk(Table.ORDER_ITEM_TAXES, 0, 9)).isEmpty();
    assertDay(0, row(19, 1_785, 285));
  }

  @Test
  void taxIsRoundedOncePerRate() {
    Checkout cart =
        cart(ada, option(1_010, 3), 1).item(option(1_010, 3), 1).item(option(1_010, 3), 1);
    TaxRates rates = TaxRates.percentAdded(15);

    assertThat(tax(paid(cart.tax(rates))).lines())
        .containsExactly(at(15, 1_162, 152), at(15, 1_162, 152), at(15, 1_161, 151));
    assertThat(tax(paid(cart.tax(rates.rounding(RoundingMode.DOWN)))).tax())
        .isEqualTo(Money.of(454));
    assertThat(tax(paid(cart.tax(TaxRates.percentAdded(new BigDecimal("8.875"))))).tax())
        .isEqualTo(Money.of(269));
  }

  @Test
  void codeOnThePaymentPageNeedsReplacingIfTaxIsAdded() {
    Checkout cart = cart(ada, mug, 1).tax(ADDED);
    OrderId first = placed(cart);
    CouponId half = percentOff(50);
    var refusal = new CouponNotChangeable(first, CouponNotChangeable.Cause.TAX_ADDED);
    assertRejected(() -> engine.orders().claimCoupon(first, half), refusal);
    assertRejected(() -> engine.orders().payWithCoupon(first, half, "key"), refusal);

    assertRejected(
        () -> engine.orders().applyCoupon(first, IssuedCouponId.of(Long.MAX_VALUE)), refusal);

    OrderId second = placed(cart.claimCoupon(half).replacing(first));

    assertThat(tax(second).rates()).containsExactly(at(19, 595, 95));
    assertRejected(
        () -> engine.orders().removeCoupon(second),
        new CouponNotChangeable(second, refusal.cause()));
  }

  @Test
  @Tag("storage")
  void changedCouponChangesIncludedTax() {
    Checkout cart =
        cart(ada, mug, 1)
            .item(book, 1)
            .addFee(Money.of(100))
            .tax(INCLUDED.percentFor(book, 7).percentForFee(0));
    OrderId order = placed(cart.claimCoupon(percentOff(100)));
    assertThat(tax(order).rates()).containsExactly(at(0, 100, 0));

    engine.orders().removeCoupon(order).orElseThrow();
    assertThat(tax(order).rates())
        .containsExactly(at(0, 100, 0), at(7, 1_000, 65), at(19, 1_000, 160));
    assertThat(engine.audit().drifts()).isEmpty();

    engine.orders().payWithCoupon(order, percentOff(50), "key").orElseThrow();
    assertDay(0, row(0, 100, 0), row(7, 500, 33), row(19, 500, 80));
  }

  @Test
  void keptAmountKeepsItsTax() {
    OrderId order = paid(cart(ada, mug, 1).tax(ADDED));

    assertThat(refund(order, ReturnedItem.toStock(mug, 1).keep(Money.of(1_071))))
        .containsExactly(at(19, 119, 19));
  }

  @Test
  void unitsGiveBackExactlyTheirIncludedTax() {
    OrderId order = paid(cart(ada, mug, 3).tax(INCLUDED));
    ReturnedItem one = ReturnedItem.toStock(mug, 1);

    assertThat(refund(order, one)).containsExactly(at(19, 1_000, 159));
    assertThat(refund(order, one)).containsExactly(at(19, 1_000, 160));
    assertThat(refund(order, one)).containsExactly(at(19, 1_000, 160));
  }

  @Test
  void plainAmountIsSplitAndCancellationGivesBackTheRest() {
    OrderId order = paid(twoRates);
    engine.orders().refundGoodwill(order, Money.of(345)).orElseThrow();
    refund(order, ReturnedItem.toStock(book, 1));
    engine.orders().cancel(order).orElseThrow();

    List<TaxBreakdown> notes = notes(order);
    assertThat(notes.stream().map(TaxBreakdown::rates).toList())
        .isEqualTo(
            List.of(
                List.of(at(7, 107, 7), at(19, 238, 38)),
                List.of(at(7, 963, 63), at(19, 107, 17)),
                List.of(at(19, 2_035, 325))));
    assertDay(0, row(7, 1_070, 70, 1_070, 70), row(19, 2_380, 380, 2_380, 380));
  }

  /** The first engine has the lower ids, so they do not tell which refund came first. */
  @Test
  @Tag("storage")
  void creditNoteKeepsItsTaxIfTheNextRefundsClockIsNotAhead() {
    try (OrderingEngine other = engine(fixture.open(), clock)) {
      for (Duration behind : List.of(Duration.ZERO, Duration.ofHours(1))) {
        OrderId order = paid(twoRates);
        nextDay();
        other.orders().refundGoodwill(order, Money.of(345)).orElseThrow();
        clock.set(clock.instant().minus(behind));
        refund(order, ReturnedItem.toStock(book, 1));

        assertThat(notes(order).get(0).rates()).containsExactly(at(7, 107, 7), at(19, 238, 38));
      }
    }
  }

  @Test
  void absentFeeHasTheRateZero() {
    assertThat(tax(paid(cart(ada, mug, 1).tax(ADDED.percentForFee(10)))).fee())
        .isEqualTo(at(0, 0, 0));
  }

  @Test
  void replacementKeepsTheRateOfTheUnitsThatItReplaced() {
    OrderId order = paid(twoRates);
    ProductOptionId lamp = option(5, 1);
    engine.orders().exchange(order, ReturnedItem.toStock(book, 1), lamp, "key").orElseThrow();

    assertThat(tax(order).lines())
        .containsExactly(at(19, 2_380, 380), at(7, 1_070, 70), at(7, 0, 0));
    assertThat(refund(order, ReturnedItem.toStock(lamp, 1))).containsExactly(at(7, 1_070, 70));
  }

  @Test
  @Tag("storage")
  void monthHasOneRowPerRateAndOneForOrdersWithoutRates() {
    OrderId taxed = paid(twoRates);
    OrderId plain = engine.orders().checkout(cart(ada, mug, 1)).orElseThrow().id();
    OrderId invoice = invoice();
    engine.orders().waive(invoice, Money.of(345), "key").orElseThrow();
    nextDay();
    refund(taxed, ReturnedItem.toStock(book, 1));
    engine.orders().refundGoodwill(plain, Money.of(10)).orElseThrow();
    nextDay();
    receive(engine, invoice, "transfer", 3_105);

    assertDay(0, row(7, 1_070, 70), row(19, 2_380, 380), row(null, 1_000));
    assertDay(1, row(7, 0, 0, 1_070, 70), row(null, 0, 0, 10));
    assertDay(2, row(7, 963, 63), row(19, 2_142, 342));
    assertThat(engine.reports().taxes(FIRST, FIRST.plusDays(30), UTC).total())
        .containsExactly(
            row(7, 2_033, 133, 1_070, 70), row(19, 4_522, 722), row(null, 1_000, 0, 10));
    assertThat(tax(plain)).isNull();
  }

  @Test
  void moneyWithoutCreditNoteIsSplitUntilOneNamesItsItems() {
    OrderId order = placed(twoRates);
    receive(engine, order, "card", 3_450);
    nextDay();
    engine
        .payments()
        .record(order, PaymentEvent.refunded("card", "dashboard", Money.of(345)))
        .orElseThrow();
    nextDay();
    refund(order, ReturnedItem.toStock(mug, 1));
    nextDay();
    engine
        .payments()
        .record(order, PaymentEvent.reversed("card", "dispute", Money.of(2_260)))
        .orElseThrow();

    assertDay(1, row(7, 0, 0, 107, 7), row(19, 0, 0, 238, 38));
    assertDay(2, row(7, 0, 0, -107, -7), row(19, 0, 0, 952, 152));
    assertDay(3, row(7, 0, 0, 0, 0, 670, 44), row(19, 0, 0, 0, 0, 745, 119));
  }

  @Test
  void writtenOffInvoiceCountsWhatItHasReceived() {
    OrderId order = invoice();
    receive(engine, order, "first", 345);
    nextDay();
    engine.payments().writeOff(order).orElseThrow();
    nextDay();
    receive(engine, order, "rest", 3_105);

    assertDay(0);
    assertDay(1, row(7, 107, 7), row(19, 238, 38));
    assertDay(2, row(7, 963, 63), row(19, 2_142, 342));
  }

  @Test
  void badRatesAndCartsNameTheirCause() {
    for (String percent : List.of("-1", "100.1", "0.0000001", "1E+999999999")) {
      assertBadArgument(
          () -> TaxRates.percentAdded(new BigDecimal(percent)), "percent", "0 to 100");
    }
    assertBadArgument(() -> ADDED.rounding(RoundingMode.UNNECESSARY), "rounding", "UNNECESSARY");
    assertBadArgument(() -> twoRates.addCharge(mug, Money.of(1)), "tax", "addCharge");
    assertBadArgument(
        () -> cart(ada, mug, 1).addCharge(mug, Money.of(1)).tax(ADDED), "tax", "addCharge");

    Money huge = Money.of(Long.MAX_VALUE - 1);
    assertRejected(
        () -> engine.orders().place(Checkout.by(ada).itemAtPrice(mug, 1, huge).tax(ADDED)),
        new AmountOutOfRange("total of the order", huge));
  }

  @Test
  void netIsWithoutTaxAndRevenueIncludesIt() {
    OrderId order = paid(cart(ada, option(11_900, 1), 1).tax(INCLUDED));
    Reports reports = engine.reports();

    assertThat(
            List.of(
                reports.totals(FIRST, FIRST, UTC).total().revenue().total(),
                reports
                    .journal(FIRST, FIRST, UTC)
                    .map(JournalLine::revenue)
                    .reduce(Money.ZERO, Money::plus),
                engine.orders().account(order).orElseThrow().revenue()))
        .containsOnly(Money.of(11_900));
    assertThat(engine.orders().account(order).orElseThrow().tax()).isEqualTo(Money.of(1_900));
    assertThat(
            List.of(
                tax(order).net(),
                reports.taxes(FIRST, FIRST, UTC).total().get(0).net(),
                reports.salesByProduct(FIRST, FIRST, UTC).total().net()))
        .containsOnly(Money.of(10_000));
  }
}
