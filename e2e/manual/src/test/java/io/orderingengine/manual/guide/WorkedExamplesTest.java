package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.Transfer;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Calculates the numeric examples that the manual gives in its prose, without a snippet. Each test
 * names its section, and uses that section's numbers.
 */
@ExtendWith(OrderingEngineExtension.class)
final class WorkedExamplesTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final Payments payments;
  private final User ada;
  private final Checkout emptyCart;

  WorkedExamplesTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    payments = engine.payments();
    ada = shop.user("Ada", 0);
    emptyCart = Checkout.by(ada.id());
  }

  @AfterEach
  void auditIsClean() {
    assertThat(engine.audit().drifts()).isEmpty();
  }

  /** See docs/guide/exchanges.md#goodwill. */
  @Test
  void goodwillLowersOnlyTheLastReturn() {
    ProductOptionId table = product(10_000);
    ProductOptionId chair = product(5_000);
    OrderId order = sell(emptyCart.item(table, 1).item(chair, 1));
    orders.refundGoodwill(order, Money.of(2_000), "goodwill").orElseThrow();

    assertThat(giveBack(order, table)).isEqualTo(10_000);
    assertThat(giveBack(order, chair)).isEqualTo(3_000);
  }

  /** See docs/reference/rules.md#reductions-after-goodwill. */
  @Test
  void goodwillLowersWhatALineCanRefund() {
    OrderId order = sell(emptyCart.item(product(10_000), 1));
    orders.refundGoodwill(order, Money.of(2_000), "goodwill").orElseThrow();

    assertThat(orders.details(order).orElseThrow().lines().get(0).refundable())
        .isEqualTo(Money.of(8_000));
  }

  /** See docs/reference/rules.md#the-tax-of-a-refund. */
  @Test
  void goodwillMovesAPartOfALaterReturnToAnotherRate() {
    ProductOptionId book = product(1_000);
    TaxRates rates = TaxRates.percentIncluded(19).percentFor(book, 7);
    OrderId order = sell(emptyCart.item(product(3_000), 1).item(book, 1).tax(rates));

    orders.refundGoodwill(order, Money.of(400), "goodwill").orElseThrow();
    giveBack(order, book);

    assertThat(orders.details(order).orElseThrow().creditNotes())
        .map(WorkedExamplesTest::amountsByRate)
        .containsExactly(List.of("100 at 7%", "300 at 19%"), List.of("900 at 7%", "100 at 19%"));
  }

  /** See docs/integrations/balances.md#payouts. */
  @Test
  void payoutRefundsTheNewestTopUpFirst() {
    OrderId first = topUp("pi_1", 1_000);
    OrderId second = topUp("pi_2", 500);

    engine.balances().payOut(ada.id(), Money.of(700), "payout").orElseThrow();

    assertThat(payments.pendingRefunds(PageRequest.oldestFirst(10)).items())
        .extracting(PendingRefund::orderId, refund -> refund.amount().amount())
        .containsExactlyInAnyOrder(tuple(second, 500L), tuple(first, 200L));
  }

  /** See docs/integrations/balances.md#chargebacks-and-failed-payouts. */
  @Test
  void wonDisputeSettlesTheDebtOfASpentTopUp() {
    OrderId topUp = topUp("pi_1", 1_000);
    orders.checkout(emptyCart.item(product(700), 1)).orElseThrow();

    Order disputed = record(topUp, PaymentEvent.reversed("pi_1", "dp_1", Money.of(1_000)));
    assertThat(shop.balance(ada)).isZero();
    assertThat(disputed.toPay()).isEqualTo(Money.of(700));

    Order won = record(topUp, PaymentEvent.reinstated("pi_1", "dp_1", Money.of(1_000)));
    assertThat(shop.balance(ada)).isEqualTo(300);
    assertThat(won.toPay()).isEqualTo(Money.ZERO);
  }

  /** See docs/operations/debts.md#waivers-and-write-offs. */
  @Test
  void moneyThatArrivesAfterAWaiverIsRefunded() {
    OrderId invoice = invoiceOf1000With980Paid();

    orders.waive(invoice, "waiver").orElseThrow();
    assertStateAndAmountDue(invoice, OrderState.SHIPPED, 0);
    assertThat(today().sales().total()).isEqualTo(Money.of(980));

    payments.recordTransfer(invoice, "SEPA-2", Money.of(20)).orElseThrow();
    assertThat(payments.pendingRefunds(invoice))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(20));
    assertThat(today().sales().total()).isEqualTo(Money.of(980));
  }

  /** See docs/operations/debts.md#waivers-and-write-offs. */
  @Test
  void moneyThatArrivesAfterAWriteOffIsASale() {
    OrderId invoice = invoiceOf1000With980Paid();

    payments.writeOff(invoice).orElseThrow();
    assertStateAndAmountDue(invoice, OrderState.SHIPPED_UNPAID, 20);
    assertThat(engine.reports().openInvoices(ZoneOffset.UTC, PageRequest.oldestFirst(1)).items())
        .isEmpty();
    assertThat(today().sales().total()).isEqualTo(Money.of(980));

    payments.recordTransfer(invoice, "SEPA-2", Money.of(20)).orElseThrow();
    assertThat(payments.pendingRefunds(invoice)).isEmpty();
    assertThat(today().sales().total()).isEqualTo(Money.of(1_000));
  }

  /** See docs/operations/debts.md#a-payment-that-was-recorded-wrongly. */
  @Test
  void correctionReopensAnUnshippedOrder() {
    OrderId order = orderOf1000PaidByTransferYesterday();

    payments.correctPayment(order, Transfer.paymentIdOf("SEPA-1"), Money.ZERO).orElseThrow();

    assertStateAndAmountDue(order, OrderState.AWAITING_PAYMENT, 1_000);
    assertThat(today().sales().total()).isEqualTo(Money.of(-1_000));
    assertThat(today().chargebacks()).isEqualTo(Money.ZERO);
  }

  /** See docs/operations/debts.md#a-payment-that-was-recorded-wrongly. */
  @Test
  void correctionOfAShippedOrderCountsAsAChargeback() {
    OrderId order = orderOf1000PaidByTransferYesterday();
    orders.ship(order).orElseThrow();

    payments.correctPayment(order, Transfer.paymentIdOf("SEPA-1"), Money.ZERO).orElseThrow();

    assertStateAndAmountDue(order, OrderState.PAYMENT_REVERSED, 1_000);
    assertThat(today().sales().total()).isEqualTo(Money.ZERO);
    assertThat(today().chargebacks()).isEqualTo(Money.of(1_000));
  }

  /** See docs/operations/invoices.md#a-periods-documents. */
  @Test
  void cancellationTakesBackWhatTheCreditNoteHasLeft() {
    OrderId order = shop.payByCard(place(emptyCart.item(product(3_000), 1))).id();
    orders.refundGoodwill(order, Money.of(1_000), "goodwill").orElseThrow();
    orders.cancel(order).orElseThrow();

    assertThat(engine.reports().invoices(date(), date(), ZoneOffset.UTC))
        .extracting(Invoice::type, document -> document.gross().amount())
        .containsExactly(
            tuple(Invoice.Type.INVOICE, 3_000L),
            tuple(Invoice.Type.CREDIT_NOTE, -1_000L),
            tuple(Invoice.Type.CANCELLATION, -2_000L));
  }

  /** See docs/operations/reports.md#closing-a-month. */
  @Test
  void sentRefundLeavesTheProvidersAndTheOrder() {
    ProductOptionId lamp = product(3_300);
    giveBack(sell(emptyCart.item(lamp, 1)), lamp);
    shop.clock().advance(Duration.ofDays(31));

    MaintenanceSettings.of(engine.maintenance()).refundHandler(request -> "re_1");
    shop.runMaintenance();

    assertThat(engine.reports().journal(date(), date(), ZoneOffset.UTC))
        .extracting(JournalLine::providers, JournalLine::heldByOrders)
        .containsExactly(tuple(Money.of(-3_300), Money.of(-3_300)));
  }

  /** See docs/operations/reports.md#closing-a-month. */
  @Test
  void instalmentOfAShippedOrderIsNoSale() {
    invoiceOf1000With980Paid();

    assertThat(engine.reports().journal(date(), date(), ZoneOffset.UTC))
        .extracting(JournalLine::heldByOrders, JournalLine::revenue)
        .containsExactly(tuple(Money.of(980), Money.ZERO));
  }

  /** See docs/operations/stock.md#a-feed-with-both-figures. */
  @Test
  void newerCountOverridesBothFiguresOfAFile() {
    Catalog catalog = engine.catalog();
    ProductOptionId option = product(1_000);
    shop.clock().advance(Duration.ofHours(1));
    Instant writtenAt = shop.clock().instant();
    shop.clock().advance(Duration.ofHours(1));
    catalog.setStockOnHand(option, 3).orElseThrow();
    shop.clock().advance(Duration.ofHours(1));

    StockLevel level = catalog.setStockLevel(option, 4, 6, writtenAt).orElseThrow();

    assertThat(level.onHand()).isEqualTo(3);
    assertThat(level.incoming()).isZero();
  }

  /** See docs/reference/rules.md#wrong-clocks. */
  @Test
  void shipmentFromASlowClockIsDatedJustAfterThePayment() {
    OrderId order = place(emptyCart.item(product(1_000), 1));
    shop.payByCard(order);
    Instant paidAt = shop.clock().instant();
    shop.clock().set(paidAt.minus(Duration.ofHours(1)));

    orders.ship(order).orElseThrow();

    List<OrderHistoryEntry> history = orders.history(order);
    assertThat(history.get(history.size() - 1).time())
        .isStrictlyBetween(paidAt, paidAt.plusSeconds(1));
  }

  private ProductOptionId product(long price) {
    return shop.product("Goods for " + price, price, 1).id();
  }

  private OrderId place(Checkout cart) {
    return orders.place(cart).orElseThrow().id();
  }

  private OrderId sell(Checkout cart) {
    return orders.ship(shop.payByCard(place(cart)).id()).orElseThrow().id();
  }

  private long giveBack(OrderId order, ProductOptionId option) {
    NewRefund unit = NewRefund.empty().item(ReturnedItem.toStock(option, 1));
    return orders.grantRefund(order, unit, "return-" + option).orElseThrow().amount().amount();
  }

  private Order record(OrderId order, PaymentEvent event) {
    return payments.record(order, event).orElseThrow();
  }

  private OrderId topUp(String paymentId, long amount) {
    Order topUp = engine.balances().placeTopUp(ada.id(), Money.of(amount), paymentId).orElseThrow();
    return record(topUp.id(), PaymentEvent.received(paymentId, Money.of(amount))).id();
  }

  private OrderId invoiceOf1000With980Paid() {
    OrderId invoice = place(emptyCart.item(product(1_000), 1));
    orders.acceptUnpaid(invoice).orElseThrow();
    orders.ship(invoice).orElseThrow();
    return payments.recordTransfer(invoice, "SEPA-1", Money.of(980)).orElseThrow().id();
  }

  private OrderId orderOf1000PaidByTransferYesterday() {
    OrderId order = place(emptyCart.item(product(1_000), 1));
    payments.recordTransfer(order, "SEPA-1", Money.of(1_000)).orElseThrow();
    shop.clock().advance(Duration.ofDays(1));
    return order;
  }

  private LocalDate date() {
    return LocalDate.ofInstant(shop.clock().instant(), ZoneOffset.UTC);
  }

  private Totals today() {
    return engine.reports().totals(date(), date(), ZoneOffset.UTC).total();
  }

  private void assertStateAndAmountDue(OrderId id, OrderState state, long due) {
    assertThat(orders.find(id).orElseThrow())
        .extracting(Order::state, Order::toPay)
        .containsExactly(state, Money.of(due));
  }

  private static List<String> amountsByRate(CreditNote note) {
    return Objects.requireNonNull(note.tax()).rates().stream()
        .map(rate -> rate.gross() + " at " + rate.percent() + "%")
        .toList();
  }
}
