package io.orderingengine.contract.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the invoices of a period, the open invoices, and payment terms. */
@Tag("storage")
abstract class InvoicesContract extends AbstractInvoiceContract {
  private static final LocalDate FIRST = LocalDate.ofInstant(START, ZoneOffset.UTC);

  /**
   * Describes the documents of the first ten days as day, key without the order's id, and amount.
   */
  private List<String> documents() {
    return all().stream()
        .map(
            each ->
                "%s %s %s"
                    .formatted(
                        Duration.between(START, each.issuedAt()).toDays(),
                        each.key()
                            .replace(order + "-", "")
                            .replace("-" + each.creditNoteId(), "-note"),
                        each.gross()))
        .toList();
  }

  private List<Invoice> all() {
    return engine.reports().invoices(FIRST, FIRST.plusDays(9), ZoneOffset.UTC).toList();
  }

  private List<OpenInvoice> unpaid() {
    return engine.reports().openInvoices(ZoneOffset.UTC, PAGE).items();
  }

  private void nextDay() {
    clock.advance(Duration.ofDays(1));
  }

  private void payAndCorrect(Runnable between) {
    engine.payments().recordTransfer(order, "wrong", Money.of(1_000)).orElseThrow();
    between.run();
    nextDay();
    String transfer = engine.payments().transfers(order).get(0).paymentId();
    engine.payments().correctPayment(order, transfer, Money.ZERO).orElseThrow();
  }

  @Test
  void paidOrderHasAnInvoiceItsCreditNotesAndACancellationOfTheRest() {
    order =
        engine
            .orders()
            .place(cart(ada, mug, 2).tax(TaxRates.percentIncluded(25)))
            .orElseThrow()
            .id();
    nextDay();
    received("c", 1_000);
    nextDay();
    Refund refund = takeBackOne();
    reversed("dispute", 100);
    nextDay();
    cancel();

    assertThat(documents()).containsExactly("1 1 1000", "2 1-note -500", "3 1-end -500");
    assertThat(all()).extracting(Invoice::type).containsExactly(Invoice.Type.values());
    assertThat(all()).extracting(Invoice::creditNoteId).containsExactly(null, refund.id(), null);
    assertThat(all())
        .flatExtracting(Invoice::rates)
        .extracting(rate -> rate.percent().intValue() + " " + rate.tax())
        .containsExactly("25 200", "25 -100", "25 -100");
  }

  @Test
  void firstParcelDatesTheInvoiceOfAnUnpaidOrderAndItsEarlierCreditNotes() {
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().waive(order, Money.of(100), "waiver").orElseThrow();
    nextDay();
    shipOne("first");
    nextDay();
    engine
        .orders()
        .voidShipment(order, engine.orders().details(order).orElseThrow().shipments().get(0).id())
        .orElseThrow();
    engine.orders().ship(order).orElseThrow();
    nextDay();
    received("c", 900);

    assertThat(documents()).containsExactly("1 1 1000", "1 1-note -100");
  }

  @Test
  void invoiceThatComesBackUnpaidIsCancelled() {
    engine.orders().acceptUnpaid(order).orElseThrow();
    nextDay();
    engine.orders().ship(order).orElseThrow();
    nextDay();
    engine.orders().returnUnpaid(order).orElseThrow();

    assertThat(documents()).containsExactly("1 1 1000", "2 1-end -1000");
    assertThat(unpaid()).isEmpty();
  }

  @Test
  void reopenedOrderGetsANewInvoice() {
    payAndCorrect(() -> {});
    nextDay();
    received("c", 1_000);

    assertThat(documents()).containsExactly("0 1 1000", "1 1-end -1000", "2 2 1000");
  }

  @Test
  void orderThatIsReopenedAfterAVoidedShipmentKeepsItsInvoiceUntilItExpires() {
    payAndCorrect(
        () -> {
          shipOne("early");
          engine
              .orders()
              .voidShipment(
                  order, engine.orders().details(order).orElseThrow().shipments().get(0).id())
              .orElseThrow();
        });
    clock.advance(Duration.ofDays(7));
    assertThat(expire(engine)).isOne();

    assertThat(documents()).containsExactly("0 1 1000", "8 1-end -1000");
  }

  @Test
  void orderThatWasNeitherPaidNorShippedHasNoDocument() {
    engine.orders().acceptOnTerms(order, 30).orElseThrow();
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 1), mug, "x").orElseThrow();
    assertThat(unpaid()).isEmpty();
    cancel();

    assertThat(documents()).isEmpty();
  }

  @Test
  void termRunsFromTheFirstParcelAndCanBeChanged() {
    assertThat(engine.orders().acceptOnTerms(order, 14).orElseThrow().state())
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
    nextDay();
    shipOne("first");
    Order changed = engine.orders().acceptOnTerms(order, 30).orElseThrow();
    clock.advance(Duration.ofDays(40));
    reopen();

    assertThat(expire(engine)).isZero();
    assertThat(engine.orders().history(order))
        .flatExtracting(entry -> entry.newTermDays().stream().toList())
        .containsExactly(30);
    assertThat(engine.orders().acceptOnTerms(order, 30).orElseThrow()).isEqualTo(changed);
    assertThat(engine.orders().acceptUnpaid(order).orElseThrow()).isEqualTo(changed);
    assertThat(unpaid())
        .containsExactly(
            new OpenInvoice(changed, order + "-1", FIRST.plusDays(1), FIRST.plusDays(31), 40));

    Order paid = received("c", 1_000);
    assertThat(unpaid()).isEmpty();
    assertThat(engine.orders().acceptOnTerms(order, 7).orElseThrow()).isEqualTo(paid);
    assertBadArgument(() -> engine.orders().acceptOnTerms(order, -1), "days", "3650");
  }

  @Test
  void voidedShipmentStartsNoTerm() {
    engine.orders().acceptOnTerms(order, 14).orElseThrow();
    long mistake = engine.orders().ship(order, NewShipment.ofRest(), "wrong").orElseThrow().id();
    nextDay();
    engine.orders().voidShipment(order, mistake).orElseThrow();
    assertThat(unpaid()).containsExactly(new OpenInvoice(current(), order + "-1", FIRST, null, 1));

    clock.advance(Duration.ofDays(19));
    shipOne("real");

    assertThat(unpaid())
        .containsExactly(new OpenInvoice(current(), order + "-1", FIRST, FIRST.plusDays(34), 20));
  }

  @Test
  void openInvoicesComeInFullPagesWithoutWrittenOffOrders() {
    List<OrderId> shipped = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      clock.advance(Duration.ofSeconds(1));
      accept(cart(ada, mug, 2));
      if (i % 2 == 1) {
        shipped.add(engine.orders().ship(order).orElseThrow().id());
      }
    }
    engine.payments().writeOff(shipped.remove(0)).orElseThrow();

    Page<OpenInvoice> first =
        engine.reports().openInvoices(ZoneOffset.UTC, PageRequest.oldestFirst(2));
    assertThat(first.items()).extracting(each -> each.order().id()).isEqualTo(shipped);
    assertThat(first.items()).extracting(OpenInvoice::dueOn).containsOnlyNulls();
  }
}
