package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Exports the payment events of a period, for matching a provider's statement. Reads all orders,
 * because an order of any age can be refunded or charged back.
 */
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
    // Behind an older decorator, this throws before the download begins.
    var unused = engine.reports().paymentEvents(List.of());
    List<String> titles = new ArrayList<>();
    titles.add(context.translate(Message.WHEN) + " (" + context.zone() + ")");
    COLUMNS.forEach(column -> titles.add(context.translate(column)));
    return new CsvFile(
        "payments-" + period.first() + "-" + period.last() + ".csv",
        titles,
        Page.stream(PageRequest.newestFirst(BATCH_SIZE), this::rows));
  }

  private Page<List<@Nullable Object>> rows(PageRequest request) {
    Page<Order> orders = engine.orders().page(OrderQuery.all(), request);
    var events = engine.reports().paymentEvents(orders.map(Order::id).items());
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (Order order : orders.items()) {
      events.getOrDefault(order.id(), List.of()).stream()
          .filter(this::isInPeriod)
          .forEach(event -> rows.add(row(order, event)));
    }
    return new Page<>(rows, orders.next());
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

  private static OrderHistoryType label(RecordedPaymentEvent recorded) {
    return switch (recorded.event().type()) {
      case RECEIVED -> OrderHistoryType.PAYMENT_RECEIVED;
      case REFUNDED ->
          recorded.isManual()
              ? OrderHistoryType.REFUND_PAID_MANUALLY
              : OrderHistoryType.REFUND_SENT;
      case REFUND_FAILED -> OrderHistoryType.REFUND_FAILED;
      case REVERSED -> OrderHistoryType.CHARGED_BACK;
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
