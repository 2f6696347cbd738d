package io.orderingengine.contract.debts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.NotWaivable;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.report.Totals;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the ends of an invoice that is not paid in full: write-offs, waivers and refused parcels.
 */
abstract class InvoiceEndsContract extends AbstractInvoiceContract {
  private static final Money FEE = Money.of(300);

  private void nextDay() {
    clock.advance(Duration.ofDays(1));
  }

  private void writeOff() {
    engine.payments().writeOff(order).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 400})
  @Tag("storage")
  void moneyOfWrittenOffInvoiceCountsOnceOnItsOwnDay(long points) {
    accept(cart(ada, mug, 2).fromBalance(Money.of(points)));
    engine.orders().ship(order).orElseThrow();
    received("c", 980 - points);
    nextDay();
    writeOff();
    assertThat(totalsOfDay(1).revenue().total()).isEqualTo(Money.of(980));
    nextDay();
    received("c", 985 - points);
    nextDay();
    received("c", 1_000 - points);

    List<Totals> days = IntStream.range(0, 4).mapToObj(this::totalsOfDay).toList();
    assertThat(days)
        .extracting(day -> day.sales().total().amount())
        .containsExactly(0L, 980L, 5L, 15L);
    assertThat(days)
        .extracting(day -> day.sales().balance().amount())
        .containsExactly(0L, points, 0L, 0L);
    assertThat(days).extracting(Totals::orders).containsExactly(0L, 1L, 0L, 0L);
    assertThat(days).allMatch(day -> day.revenue().equals(day.sales()));
  }

  @Test
  void unitsThatNeverLeftAreRestockedIfTheRefusedParcelIsLost() {
    long stock = stock(mug);
    accept(cart(ada, mug, 3));
    shipOne("refused");
    engine.orders().withoutRestocking().returnUnpaid(order).orElseThrow();
    assertThat(stock(mug)).isEqualTo(stock - 1);
  }

  @Test
  void voidedShipmentEndsAWriteOffForGood() {
    accept(cart(ada, mug, 1));
    for (int round = 0; round < 3; round++) {
      long parcel =
          engine.orders().ship(order, NewShipment.ofRest(), "k" + round).orElseThrow().id();
      assertThat(invoices()).containsExactly(order);
      writeOff();
      assertThat(invoices()).isEmpty();
      engine.orders().voidShipment(order, parcel).orElseThrow();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rejectionOfACancelledOrdersParcelNamesTheWayToCorrectTheStock(boolean isSoldAgain) {
    ProductOptionId last = option(500, 1);
    order = engine.orders().checkout(cart(ada, last, 1)).orElseThrow().id();
    cancel();
    if (isSoldAgain) {
      engine.orders().checkout(cart(ada, last, 1)).orElseThrow();
    }
    var refused = engine.orders().ship(order, NewShipment.ofRest().alreadyLeft(), "k");
    assertThat(refused.rejection().orElseThrow().message())
        .contains("adjustStock", "setStockOnHand");

    if (!engine.catalog().adjustStock(last, -1, "k").isAccepted()) {
      engine.catalog().setStockOnHand(last, 0).orElseThrow();
    }
    long sold = isSoldAgain ? 1 : 0;
    assertThat(engine.catalog().stockLevel(last)).contains(new StockLevel(last, 0, sold, 0, sold));
  }

  @ParameterizedTest
  @CsvSource({"400, 0", "300, 0", "0, 400"})
  void invoiceThatOnlyItsReturnsHavePaidEndsLikeOneRefusedParcel(long points, long instalment) {
    IssuedCouponId coupon = shipTwoParcels(points);
    received("c", instalment);
    takeBackOne();
    takeBackOne();
    assertThat(current().status()).isEqualTo(OrderStatus.PAID);
    engine.orders().returnUnpaid(order).orElseThrow();
    assertNothingWasSold(coupon);
    assertThat(pending().stream().mapToLong(refund -> refund.amount().amount()).sum())
        .isEqualTo(instalment);
  }

  @Test
  void writtenOffInvoiceWhoseParcelsComeBackIsNoSale() {
    IssuedCouponId coupon = shipTwoParcels(400);
    writeOff();
    engine.orders().returnAllUnpaid(order).orElseThrow();
    assertNothingWasSold(coupon);
  }

  @Test
  void saleThatIsTakenBackAfterAChargebackLeavesNoNegativeRefund() {
    shipTwoParcels(0);
    received("c", 900);
    takeBackOne();
    reversed("dp", 900);
    engine.orders().returnAllUnpaid(order).orElseThrow();
    assertThat(totals().refunds().total()).isEqualTo(Money.ZERO);
    assertThat(totals().recovered().total()).isEqualTo(Money.of(900));
  }

  @Test
  void pointsOfWrittenOffInvoiceCountDespiteALargerLoss() {
    shipTwoParcels(10);
    received("c", 500);
    reversed("dp", 550);
    writeOff();
    assertThat(totals().sales().total()).isEqualTo(Money.of(10));
    assertThat(totals().revenue().total()).isEqualTo(Money.of(-40));
  }

  @ParameterizedTest
  @CsvSource({"999, 1, true", "1000, 0, true", "999, 1, false", "1000, 0, false"})
  void paymentOfCancelledOrderStaysOpenUntilItIsComplete(
      long paid, int open, boolean isOpenedFirst) {
    if (isOpenedFirst) {
      engine.payments().open(order, "c").orElseThrow();
    }
    cancel();
    received("c", paid);
    engine.payments().open(order, "c").orElseThrow();
    assertThat(engine.payments().openPayments(order)).hasSize(open);
  }

  @Test
  @Tag("storage")
  void saleIsTakenBackOnTheDayOfTheCallEvenIfNoMoneyIsLeft() {
    accept(cart(ada, mug, 2).fromBalance(Money.of(600)));
    shipOne("first");
    shipOne("second");
    takeBackOne();
    takeBackOne();
    Totals closedDay = totals();
    nextDay();
    engine.orders().returnUnpaid(order).orElseThrow();
    assertThat(totals()).isEqualTo(closedDay);
    assertThat(totalsOfDay(1).plus(closedDay)).isEqualTo(Totals.ZERO);
  }

  @Test
  void halfPaymentThatIsRecordedAfterAWaiverStaysOpen() {
    engine.payments().open(order, "c").orElseThrow();
    engine.orders().waive(order, "k").orElseThrow();
    received("c", 500);
    assertThat(engine.payments().openPayments(order)).containsExactly("c");
  }

  @Test
  void earlyChargebackOfASurplusPaymentCountsOnTheDayOfItsReceipt() {
    shipTwoParcels(0);
    writeOff();
    engine.orders().pay(order).orElseThrow();
    reversed("dp", 100);
    nextDay();
    received("c", 500);
    assertThat(totals().chargebacks()).isEqualTo(Money.ZERO);
    assertThat(totalsOfDay(1).chargebacks()).isEqualTo(Money.of(100));
  }

  private IssuedCouponId shipTwoParcels(long points) {
    IssuedCouponId coupon = issued(ada, 100);
    accept(cart(ada, mug, 2).coupon(coupon).addFee(FEE).fromBalance(Money.of(points)));
    shipOne("first");
    shipOne("second");
    return coupon;
  }

  private void assertNothingWasSold(IssuedCouponId coupon) {
    assertThat(current().state()).isEqualTo(OrderState.CANCELLED);
    assertThat(List.of(balance(ada), stock(mug))).containsExactly(5_000L, 9_998L);
    assertThat(isUsable(coupon)).isTrue();
    assertThat(totals()).isEqualTo(Totals.ZERO);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "200, 200", "400, 300"})
  @Tag("storage")
  void feeOfAnOrderNeverExceedsItsSale(long paid, long fee) {
    engine.orders().pay(order).orElseThrow();
    accept(cart(ada, mug, 2).addFee(FEE));
    received("c", paid);
    refund(1_300 - paid);
    assertThat(totals().fees()).isEqualTo(Money.of(fee));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "refund", "balance", "another payment"})
  void halfPaidPaymentIsClosedAtTheProviderOnceNothingIsDue(String end) {
    List<String> closed = new CopyOnWriteArrayList<>();
    MaintenanceSettings.of(engine.maintenance())
        .paymentCloser(
            request -> {
              closed.add(request.paymentId());
              return CloseResult.cancelled();
            });
    accept(cart(ada, mug, 2));
    engine.payments().open(order, "c").orElseThrow();
    received("c", 500);
    switch (end) {
      case "cancel" -> cancel();
      case "refund" -> refund(500);
      case "balance" -> engine.orders().payFromBalance(order, Money.of(500)).orElseThrow();
      default -> received("d", 500);
    }
    sendRefunds();
    expire(engine);
    assertThat(closed).containsExactly("c");
    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"400, false", "400, true", "900, true"})
  void oneCallReturnsAllParcels(long points, boolean isFirstRefunded) {
    IssuedCouponId coupon = shipTwoParcels(points);
    if (isFirstRefunded) {
      takeBackOne();
    }
    assertThat(engine.orders().returnUnpaid(order).isAccepted()).isFalse();
    engine.orders().returnAllUnpaid(order).orElseThrow();
    assertNothingWasSold(coupon);
  }

  @Test
  void invoiceThatTheCustomerHasPaidIsNotReturnedUnpaid() {
    shipTwoParcels(400);
    takeBackOne();
    received("c", amountDue());
    takeBackOne();
    var paid = new NotCancellable(order, OrderStatus.PAID);
    assertRejected(() -> engine.orders().returnUnpaid(order), paid);
    assertRejected(() -> engine.orders().returnAllUnpaid(order), paid);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "980, false", "0, true", "980, true"})
  void waiverPaysTheOrderInOneCommand(long paid, boolean isShipped) {
    if (isShipped) {
      engine.orders().acceptUnpaid(order).orElseThrow();
      engine.orders().ship(order).orElseThrow();
    }
    received("c", paid);
    Refund waiver = engine.orders().waive(order, "k").orElseThrow();

    assertThat(waiver.deducted()).isEqualTo(Money.of(1_000 - paid));
    assertThat(engine.orders().waive(order, "k").orElseThrow()).isEqualTo(waiver);
    assertThat(current().state())
        .isEqualTo(isShipped ? OrderState.SHIPPED : OrderState.AWAITING_SHIPMENT);
    assertThat(totals().revenue().total()).isEqualTo(Money.of(paid));
    assertThat(pending()).isEmpty();
    assertRejected(() -> engine.orders().waive(order, "again"), new NotWaivable(order, Money.ZERO));
    assertRejected(() -> engine.orders().waive(order, FEE, "k"), new KeyReused("k"));
  }

  @Test
  void partialWaiverLeavesTheOrderAwaitingPayment() {
    IssuedCouponId coupon = issued(ada, 900);
    engine.orders().waive(order, FEE, "k").orElseThrow();
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertRejected(
        () -> engine.orders().waive(order, Money.of(701), "more"),
        new NotWaivable(order, Money.of(700)));
    assertRejected(
        () -> engine.orders().applyCoupon(order, coupon),
        new CouponNotChangeable(order, CouponNotChangeable.Cause.PARTLY_PAID));
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().pay(order).orElseThrow();
    assertThat(balance(ada)).isEqualTo(4_300);
    assertThat(history())
        .containsExactly(
            OrderHistoryType.PLACED,
            OrderHistoryType.REFUNDED,
            OrderHistoryType.ACCEPTED,
            OrderHistoryType.PAID);
  }

  /** Returns what Ada sees of the order, apart from its version and the time of that version. */
  private List<Object> adasView() {
    UserOrders own = engine.orders().forUser(ada);
    List<List<OrderId>> lists =
        Stream.of(OrderState.values())
            .map(state -> ids(own.page(OrderQuery.all().inState(state), PAGE)))
            .toList();
    return List.of(
        own.history(order),
        own.account(order).orElseThrow(),
        own.details(order).toString().replaceAll("(version|modifiedAt)=[^,]*", ""),
        lists);
  }

  private void assertWriteOffIsHidden(long due) {
    List<Object> before = adasView();
    clock.advance(Duration.ofDays(1));
    engine.payments().withReason("hopeless").writeOff(order).orElseThrow();

    assertThat(adasView()).isEqualTo(before);
    assertThat(history()).contains(OrderHistoryType.WRITTEN_OFF);
    assertThat(engine.orders().account(order).orElseThrow().writtenOff()).isEqualTo(Money.of(due));
  }

  @Test
  void writtenOffChargebackIsHidden() {
    received("c", 1_000);
    engine.orders().ship(order).orElseThrow();
    reversed("d", 1_000);
    assertWriteOffIsHidden(1_000);
  }

  @Test
  void instalmentsOfAWrittenOffInvoiceDoNotAppearAsASale() {
    accept(cart(ada, mug, 2));
    engine.orders().ship(order).orElseThrow();
    received("c", 300);
    assertWriteOffIsHidden(700);

    received("c", 400);
    assertThat(engine.orders().forUser(ada).account(order).orElseThrow().sales())
        .isEqualTo(Money.ZERO);
    received("c", 1_000);
    assertThat(engine.orders().forUser(ada).account(order))
        .isEqualTo(engine.orders().account(order));
  }

  @Test
  void endedWriteOffIsHidden() {
    accept(cart(ada, mug, 1));
    shipOne("parcel");
    assertWriteOffIsHidden(500);
    engine
        .orders()
        .voidShipment(order, engine.orders().details(order).orElseThrow().shipments().get(0).id())
        .orElseThrow();

    assertThat(engine.orders().forUser(ada).history(order))
        .noneMatch(entry -> entry.type() == OrderHistoryType.WRITTEN_OFF);
  }

  private static final LocalDate FIRST = LocalDate.ofInstant(START, ZoneOffset.UTC);

  @Test
  @Tag("storage")
  void waiverIsNotTheCauseOfLaterCreditAtTheSameInstant() {
    OrderId id = engine.orders().place(cart(ada, mug, 1)).orElseThrow().id();
    engine.orders().payFromBalance(id, Money.of(100)).orElseThrow();
    engine.orders().waive(id, Money.of(70), "a").orElseThrow();
    engine.orders().payFromBalance(id, Money.of(40)).orElseThrow();

    assertThat(engine.orders().history(id))
        .extracting(OrderHistoryEntry::type, entry -> entry.balanceChange().amount())
        .contains(
            tuple(OrderHistoryType.REFUNDED, 0L),
            tuple(OrderHistoryType.RETURNED_TO_BALANCE, -60L));
  }

  @Test
  @Tag("storage")
  void waiversCountPerOrderAndOnTheirOwnDay() {
    OrderId abandoned = order;
    engine.orders().waive(abandoned, Money.of(70), "a").orElseThrow();
    cancel();
    accept(cart(ada, mug, 3));
    takeBackOne();
    refund(100);
    Instant midnight = FIRST.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    clock.advance(Duration.between(START, midnight));
    received("c", 600);
    refund(350); // 300 are deducted, and 50 are refunded
    refund(10);
    assertThat(TestReads.waived(engine, order)).isEqualTo(Money.of(400));
    assertThat(TestReads.waived(engine, abandoned)).isEqualTo(Money.of(70));
    assertThat(engine.reports().waived(FIRST, FIRST.plusDays(2), ZoneOffset.UTC))
        .containsExactly(
            entry(FIRST, Money.of(170)),
            entry(FIRST.plusDays(1), Money.of(300)),
            entry(FIRST.plusDays(2), Money.ZERO));
    assertThat(engine.reports().waived(FIRST, FIRST, ZoneOffset.UTC))
        .containsExactly(entry(FIRST, Money.of(170)));
    assertThat(engine.reports().waived(FIRST, FIRST, ZoneOffset.ofHours(-1)))
        .containsExactly(entry(FIRST, Money.of(470)));
    assertBadArgument(
        () -> engine.reports().waived(FIRST, FIRST.minusDays(1), ZoneOffset.UTC),
        "last",
        "1 to 366 days");
  }
}
