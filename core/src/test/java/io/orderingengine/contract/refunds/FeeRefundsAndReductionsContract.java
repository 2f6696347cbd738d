package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.RefundPartTooLarge;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests refunds of the fee and price reductions. Each order has a table for 11,900 at 19%, two
 * books for 2,140 each at 7%, and delivery for 595 at 19%.
 */
abstract class FeeRefundsAndReductionsContract extends AbstractLedgerContract {
  private static final NewRefund DELIVERY = NewRefund.empty().remainingFee();

  private enum Tax {
    INCLUDED,
    ADDED,
    NONE
  }

  private ProductOptionId table;
  private ProductOptionId book;
  private int keys;

  private void place(Tax tax) {
    boolean isNet = tax == Tax.ADDED;
    table = option(isNet ? 10_000 : 11_900, 5);
    book = option(isNet ? 2_000 : 2_140, 5);
    Checkout cart = cart(ada, table, 1).item(book, 2).addFee(Money.of(isNet ? 500 : 595));
    TaxRates rates =
        (isNet ? TaxRates.percentAdded(19) : TaxRates.percentIncluded(19)).percentFor(book, 7);
    order = engine.orders().place(tax == Tax.NONE ? cart : cart.tax(rates)).orElseThrow().id();
  }

  private void buy(Tax tax) {
    place(tax);
    received("pi_" + order, 16_775);
  }

  private static NewRefund off(ProductOptionId option, long amount) {
    return NewRefund.empty().addReduction(option, Money.of(amount));
  }

  /** Makes the call, and compares it with its quote. */
  private Outcome<Refund> attempt(NewRefund refund) {
    Outcome<CreditNote> quote = engine.orders().quoteRefund(order, refund);
    Outcome<Refund> outcome = engine.orders().grantRefund(order, refund, "key " + keys++);
    assertThat(outcome.rejection()).isEqualTo(quote.rejection());
    if (outcome.isAccepted()) {
      assertThat(details().creditNotes())
          .last()
          .usingRecursiveComparison()
          .ignoringFields("id", "createdAt")
          .isEqualTo(quote.orElseThrow());
    }
    return outcome;
  }

  private Refund grant(NewRefund refund) {
    return attempt(refund).orElseThrow();
  }

  private long takeBack(ProductOptionId option) {
    return engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(option, 1)), newKey())
        .orElseThrow()
        .amount()
        .amount();
  }

  private NewRefund everything() {
    return DELIVERY.item(ReturnedItem.toStock(table, 1)).item(ReturnedItem.toStock(book, 2));
  }

  private OrderDetails details() {
    return engine.orders().details(order).orElseThrow();
  }

  private List<String> lines(int note) {
    return details().creditNotes().get(note).lines().stream()
        .map(line -> line.type() + " " + line.amount())
        .toList();
  }

  /** Runs the calls with each kind of tax. Each note is written as "amount/tax". */
  private void assertNotes(Runnable calls, String... notes) {
    for (Tax tax : Tax.values()) {
      buy(tax);
      calls.run();
      assertThat(details().creditNotes())
          .as("tax %s", tax)
          .map(note -> note.amount() + (note.tax() == null ? "" : "/" + note.tax().tax()))
          .containsExactlyElementsOf(
              Stream.of(notes)
                  .map(note -> tax == Tax.NONE ? note.replaceAll("/.*", "") : note)
                  .toList());
      assertThat(details().creditNotes())
          .flatMap(CreditNote::lines)
          .noneMatch(line -> line.type() == CreditNoteLine.Type.ADJUSTMENT);
    }
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void returnDeductsTheReductionForAScratch() {
    assertNotes(
        () -> {
          grant(off(table, 2_000));
          takeBack(table);
        },
        "2000/319",
        "9900/1581");
  }

  @Test
  void eachUnitDeductsItsShareOfAPriceMatch() {
    assertNotes(
        () -> {
          grant(off(book, 1_000));
          takeBack(book);
          takeBack(book);
        },
        "1000/65",
        "1640/107",
        "1640/108");
  }

  @Test
  void keepOfOneReducedUnitTakesNothingFromAnother() {
    assertNotes(
        () -> {
          grant(off(book, 1_000));
          grant(
              NewRefund.empty()
                  .item(ReturnedItem.discarded(book, 1).keep(Money.of(2_140)))
                  .item(ReturnedItem.toStock(book, 1)));
        },
        "1000/65",
        "1640/108");
  }

  @Test
  void forgottenCodeReducesEachLineAtItsRate() {
    assertNotes(
        () -> {
          grant(off(table, 1_190).addReduction(book, Money.of(428)));
          takeBack(table);
        },
        "1618/218",
        "10710/1710");
  }

  @Test
  void deliveryHasItsOwnRate() {
    assertNotes(
        () -> {
          grant(DELIVERY);
          takeBack(book);
        },
        "595/95",
        "2140/140");
  }

  @Test
  void returnWithDeliveryIsOneNote() {
    assertNotes(() -> grant(DELIVERY.item(ReturnedItem.discarded(table, 1))), "12495/1995");
  }

  @Test
  void everythingWithDeliveryIsOneNote() {
    assertNotes(() -> grant(everything()), "16775/2275");
    assertThat(current().state()).isEqualTo(OrderState.REFUNDED);
  }

  @Test
  void cancellationDeductsReductionsAndTheRefundedFee() {
    assertNotes(
        () -> {
          grant(off(table, 2_000).fee(Money.of(119)));
          cancel();
        },
        "2119/338",
        "14656/1937");
    assertThat(lines(1)).containsExactly("RETURN 9900", "RETURN 4280", "FEE 476");
    assertThat(details().refundableFee()).isEqualTo(Money.ZERO);
  }

  @Test
  void untaxedDeliveryGivesBackNoTax() {
    order =
        engine
            .orders()
            .checkout(
                cart(ada, mug, 1)
                    .addFee(Money.of(300))
                    .tax(TaxRates.percentAdded(8).percentForFee(0)))
            .orElseThrow()
            .id();

    assertThat(grant(DELIVERY).amount()).isEqualTo(Money.of(300));
    assertThat(details().creditNotes().get(0).tax().tax()).isEqualTo(Money.ZERO);
  }

  @Test
  @Tag("storage")
  void reductionStaysWithItsUnitsThroughAnExchange() {
    buy(Tax.INCLUDED);
    ProductOptionId other = option(1, 5);
    grant(off(book, 1_000).remainingFee());
    engine.orders().exchange(order, ReturnedItem.toStock(book, 1), other, "swap").orElseThrow();
    grant(off(other, 107));
    reopen();

    assertThat(details().lines())
        .map(line -> line.refundable().amount())
        .containsExactly(11_900L, 1_640L, 1_533L);
    assertThat(List.of(takeBack(book), takeBack(other))).containsExactly(1_640L, 1_533L);
    assertThat(details().creditNotes().get(1).tax().tax()).isEqualTo(Money.of(7));
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void noteTellsAnEarlierReductionFromAKeptAmount() {
    buy(Tax.INCLUDED);
    grant(off(book, 1_000));
    grant(
        off(book, 40)
            .item(ReturnedItem.toStock(book, 1).keep(Money.of(9_999)))
            .item(ReturnedItem.toStock(table, 1)));

    assertThat(lines(1)).containsExactly("RETURN 11900", "RETURN 0", "REDUCTION 40");
    CreditNoteLine line = details().creditNotes().get(1).lines().get(1);
    assertThat(List.of(line.earlierReduction(), line.kept()))
        .containsExactly(Money.of(500), Money.of(1_640));
    assertThat(engine.orders().account(order).orElseThrow().unallocated()).isEqualTo(Money.of(540));
    assertThat(details().creditNotes())
        .map(note -> note.tax().lines().size())
        .containsExactly(0, 2);
  }

  @Test
  void rejectionNamesThePartAndWhatIsLeft() {
    buy(Tax.NONE);
    grant(off(book, 1_000).fee(Money.of(500)));

    assertThat(details().refundableFee()).isEqualTo(Money.of(95));
    assertTooLarge(NewRefund.empty().fee(Money.of(96)), null, 96, 95);
    assertTooLarge(off(book, 3_281), book, 3_281, 3_280);
    assertTooLarge(off(book, 1_641).item(ReturnedItem.toStock(book, 1)), book, 1_641, 1_640);
    assertTooLarge(off(mug, 1), mug, 1, 0);
    grant(DELIVERY);
    assertTooLarge(DELIVERY, null, 595, 0);
    assertThat(grant(everything()).amount()).isEqualTo(Money.of(15_180));
  }

  private void assertTooLarge(NewRefund refund, ProductOptionId option, long requested, long left) {
    assertRejected(
        () -> attempt(refund),
        new RefundPartTooLarge(order, option, Money.of(requested), Money.of(left)));
  }

  @Test
  void plainRefundLowersWhatIsLeftOfTheFee() {
    buy(Tax.INCLUDED);
    refund(500);

    grant(everything());

    assertThat(lines(1)).containsExactly("RETURN 11900", "RETURN 4280", "FEE 95");
  }

  @Test
  void keyCoversEveryPart() {
    buy(Tax.NONE);
    NewRefund refund = off(table, 5).addReduction(book, Money.of(7)).remainingFee();
    Refund first = engine.orders().grantRefund(order, refund, "k").orElseThrow();

    assertThat(
            engine
                .orders()
                .grantRefund(
                    order, off(book, 7).remainingFee().addReduction(table, Money.of(5)), "k")
                .orElseThrow())
        .isEqualTo(first);
    for (NewRefund other :
        List.of(
            refund.fee(Money.ZERO),
            refund.addReduction(book, Money.of(1)),
            refund.item(ReturnedItem.toStock(book, 1)))) {
      assertThat(engine.orders().grantRefund(order, other, "k").rejection())
          .containsInstanceOf(KeyReused.class);
    }
  }

  @Test
  void optionsOfARefundApply() {
    buy(Tax.INCLUDED);
    Orders orders = engine.orders();

    assertThat(orders.dryRun().grantRefund(order, DELIVERY, "k").orElseThrow().amount())
        .isEqualTo(Money.of(595));
    assertThat(orders.ifVersion(99).grantRefund(order, DELIVERY, "k").rejection())
        .containsInstanceOf(OrderChanged.class);
    orders.asStoreCredit().withReason("late").grantRefund(order, DELIVERY, "k").orElseThrow();

    assertThat(balance(ada)).isEqualTo(5_595);
    assertThat(pending()).isEmpty();
    assertThat(details().reasons()).map(OrderReason::text).containsExactly("late");
  }

  @Test
  void dashboardRefundIsNotSentAgain() {
    buy(Tax.INCLUDED);
    record(PaymentEvent.refunded("pi_" + order, "re_1", Money.of(595)));

    assertThat(grant(DELIVERY).alreadyReturned()).isEqualTo(Money.of(595));
    assertThat(pending()).isEmpty();
  }

  @Test
  void invoiceOwesLessAndEndsWhenEverythingComesBack() {
    place(Tax.INCLUDED);
    assertRejected(() -> attempt(DELIVERY), new NotRefundable(order, OrderStatus.PLACED));
    engine.orders().acceptUnpaid(order).orElseThrow();

    grant(off(table, 2_000));
    assertThat(amountDue()).isEqualTo(14_775);
    grant(everything());
    assertThat(current().status()).isEqualTo(OrderStatus.CANCELLED);
  }

  @Test
  void emptyAndNegativeRefundsAreInvalid() {
    assertThatThrownBy(() -> attempt(off(mug, 0).fee(Money.ZERO)))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> off(mug, -1)).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> DELIVERY.fee(Money.of(-1)))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  @Tag("storage")
  void returnDeductsAReductionThatOvertookIt() {
    engine.orders().pay(order).orElseThrow();

    try (OrderingEngine slow = overtakenBy(() -> grant(off(mug, 200)))) {
      slow.orders()
          .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
          .orElseThrow();
    }

    assertThat(balance(ada)).isEqualTo(4_600);
  }

  @Test
  @Tag("storage")
  void concurrentCallsRefundTheFeeOnce() {
    order = engine.orders().checkout(cart(ada, mug, 4).addFee(Money.of(300))).orElseThrow().id();

    ConcurrentCallers.run(6, i -> engine.orders().grantRefund(order, DELIVERY, "caller " + i));

    assertThat(balance(ada)).isEqualTo(3_000);
  }

  @Test
  void accountAndReportBothCountARefundedFeeAsUnallocated() {
    order = engine.orders().checkout(cart(ada, mug, 1).addFee(Money.of(590))).orElseThrow().id();
    engine.orders().grantRefund(order, NewRefund.empty().remainingFee(), "fee").orElseThrow();

    LocalDate day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    assertThat(engine.orders().account(order).orElseThrow().unallocated())
        .isEqualTo(engine.reports().charges(day, day, ZoneOffset.UTC).get(day).unallocated())
        .isEqualTo(Money.of(590));
  }
}
