package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spring.console.internal.order.Corrections;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports the payment events of a period, for matching a provider's statement. */
public record PaymentExport(OrderingEngine engine, ReportPeriod period, PageContext context) {
  public static final String FILE = "payments.csv";

  private static final int BATCH_SIZE = 500;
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
    List<OrderId> ids =
        new ArrayList<>(
            engine
                .reports()
                .ordersWithPaymentEvents(period.first(), period.last(), context.zone()));
    Collections.reverse(ids);
    return IntStream.iterate(0, from -> from < ids.size(), from -> from + BATCH_SIZE)
        .mapToObj(from -> ids.subList(from, Math.min(from + BATCH_SIZE, ids.size())))
        .flatMap(batch -> rows(batch).stream());
  }

  private List<List<@Nullable Object>> rows(List<OrderId> ids) {
    Map<OrderId, List<RecordedPaymentEvent>> events = engine.reports().paymentEvents(ids);
    List<OrderId> moved =
        ids.stream()
            .filter(id -> events.getOrDefault(id, List.of()).stream().anyMatch(this::isInPeriod))
            .toList();
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (OrderDetails details : engine.orders().details(moved).values()) {
      events.getOrDefault(details.order().id(), List.of()).stream()
          .filter(this::isInPeriod)
          .forEach(event -> rows.add(row(details.order(), event)));
    }
    return rows;
  }

  private boolean isInPeriod(RecordedPaymentEvent event) {
    LocalDate day = LocalDate.ofInstant(event.recordedAt(), context.zone());
    return !day.isBefore(period.first()) && !day.isAfter(period.last());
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
