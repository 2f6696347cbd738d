package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spring.console.internal.order.Corrections;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports the payment events of a period, for matching a provider's statement. */
public record PaymentExport(OrderingEngine engine, ReportPeriod period, PageContext context) {
  public static final String FILE = "payments.csv";

  private static final List<Message> COLUMNS =
      List.of(
          Message.ORDER,
          Message.EXTERNAL_ID,
          Message.TYPE,
          Message.REFERENCE,
          Message.PAYMENT_EVENT_ID,
          Message.AMOUNT);

  CsvFile file() {

    List<String> titles = new ArrayList<>();
    titles.add(context.translate(Message.WHEN) + " (" + context.zone() + ")");
    COLUMNS.forEach(column -> titles.add(context.translate(column)));
    return new CsvFile(
        "payments-" + period.first() + "-" + period.last() + ".csv", titles, ofPeriod());
  }

  /** Returns the rows of the newest order first. */
  private Stream<List<@Nullable Object>> ofPeriod() {
    return engine
        .reports()
        .paymentEvents(period.first(), period.last(), context.zone())
        .flatMap(each -> each.events().stream().map(event -> row(each.order(), event)));
  }

  private List<@Nullable Object> row(Order order, RecordedPaymentEvent recorded) {
    PaymentEvent event = recorded.event();
    return Arrays.asList(
        recorded.recordedAt(),
        order.id().value(),
        order.externalId(),
        label(recorded),
        event.paymentId(),
        event.type() == PaymentEvent.Type.RECEIVED ? null : event.id(),
        signedAmount(event));
  }

  private static Enum<?> label(RecordedPaymentEvent recorded) {
    return switch (recorded.event().type()) {
      case RECEIVED -> OrderHistoryType.PAYMENT_RECEIVED;
      case REFUNDED ->
          recorded.isManual()
              ? OrderHistoryType.REFUND_PAID_MANUALLY
              : Transfer.isTransfer(recorded.event().paymentId())
                  ? Message.REFUNDED_BY_TRANSFER
                  : OrderHistoryType.REFUND_SENT;
      case REFUND_FAILED -> OrderHistoryType.REFUND_FAILED;
      case REVERSED ->
          Corrections.includes(recorded.event())
              ? OrderHistoryType.PAYMENT_CORRECTED
              : OrderHistoryType.CHARGED_BACK;
      case REINSTATED -> OrderHistoryType.REINSTATED;
    };
  }

  private static Money signedAmount(PaymentEvent event) {
    return switch (event.type()) {
      case RECEIVED, REFUND_FAILED, REINSTATED -> event.amount();
      case REFUNDED, REVERSED -> Money.ZERO.minus(event.amount());
    };
  }
}
