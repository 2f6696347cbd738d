package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Events;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryEntry.OtherChange;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders an order's history as a table. The last rows show the current state: pending refunds, the
 * amount due and event delivery.
 */
record OrderHistoryTable(
    OrderingEngine engine,
    LocalizedHtml html,
    Order order,
    List<PendingRefund> pending,
    List<String> openPayments,
    boolean isWrittenOff) {

  Html section() {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    List<OrderHistoryEntry> history = engine.orders().history(order.id());
    List<OrderHistoryEntry> reductions = reductions(history);
    history.forEach(
        entry ->
            rows.add(row(entry, reductions.contains(entry) ? Message.DUE_REDUCED : entry.type())));
    rows.addAll(currentStateRows());
    return html.section(
        Message.ORDER_HISTORY,
        html.table(
            List.of(
                Message.WHEN,
                Message.WHAT,
                Message.AMOUNT,
                Message.BALANCE_CHANGE,
                Message.PROVIDER_CHANGE,
                Message.DETAILS,
                Message.OPERATOR_AND_NOTE),
            rows));
  }

  /** Returns the refunds that moved no money, because they reduced an unpaid order's amount due. */
  private static List<OrderHistoryEntry> reductions(List<OrderHistoryEntry> history) {
    return history.stream()
        .takeWhile(entry -> entry.type() != OrderHistoryType.PAID)
        .filter(entry -> entry.type() == OrderHistoryType.REFUNDED)
        .filter(entry -> entry.balanceChange().plus(entry.providerChange()).equals(Money.ZERO))
        .toList();
  }

  private List<@Nullable Object> row(OrderHistoryEntry entry, Enum<?> label) {
    Optional<OtherChange> change = entry.otherChange();
    if (change.isPresent()) {
      return otherChangeRow(entry, change.get());
    }
    String units =
        entry.units() == 0 ? null : html.context().translate(Message.UNIT_COUNT, entry.units());
    boolean refersToRow =
        entry.type() == OrderHistoryType.STORE_CREDIT || entry.type() == OrderHistoryType.EXCHANGED;
    return Arrays.asList(
        entry.time(),
        label,
        OrderDetails.nullIfZero(entry.amount()),
        OrderDetails.nullIfZero(entry.balanceChange()),
        OrderDetails.nullIfZero(entry.providerChange()),
        joined(units, entry.paymentId(), refersToRow ? null : entry.reference()),
        entry.reason());
  }

  private List<@Nullable Object> otherChangeRow(OrderHistoryEntry entry, OtherChange change) {
    Instant deadline = entry.newDeadline().orElse(null);
    Message label =
        switch (change) {
          case DEADLINE -> Message.DEADLINE_CHANGED;
          case SHIPMENT_REFERENCE -> Message.TRACKING_CHANGED;
          case REFUND_RETRY -> Message.REFUND_RETRY_REQUESTED;
        };
    return Arrays.asList(
        entry.time(), label, null, null, null, time(Message.EXPIRES, deadline), entry.reason());
  }

  private static String joined(@Nullable String... parts) {
    return Arrays.stream(parts).filter(Objects::nonNull).collect(Collectors.joining(", "));
  }

  /** Returns the rows for the order's pending refunds, amount due and event delivery status. */
  private List<List<@Nullable Object>> currentStateRows() {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    pending.forEach(refund -> rows.add(row(refund)));
    openPayments.forEach(id -> rows.add(currentStateRow(Message.PAYMENT_OPEN, null, id)));
    if (order.toPay().isPositive() && !isWrittenOff) {
      Instant deadline =
          order.state() == OrderState.AWAITING_PAYMENT && openPayments.isEmpty()
              ? order.expiresAt()
              : null;
      rows.add(currentStateRow(Message.AMOUNT_DUE, order.toPay(), time(Message.EXPIRES, deadline)));
    }
    try {
      rows.add(events(engine.events()));
    } catch (IllegalStateException eventsDisabled) {
      // Events are disabled, so the table has no row for event delivery.
    }
    return rows;
  }

  private List<@Nullable Object> row(PendingRefund refund) {
    PageContext context = html.context();
    return currentStateRow(
        html.link("repayments", Message.REFUND_PENDING),
        refund.amount(),
        tag(
            "div",
            joined(
                refund.paymentId(), context.label(refund.reason()), context.label(refund.status())),
            refund.lastError() == null
                ? null
                : tag("div", Map.of("class", "problem"), refund.lastError())));
  }

  private static List<@Nullable Object> currentStateRow(
      Object what, @Nullable Money amount, @Nullable Object detail) {
    return Arrays.asList(Message.NOW, what, amount, null, null, detail, null);
  }

  private @Nullable Html time(Message what, @Nullable Instant time) {
    return time == null
        ? null
        : tag("span", html.context().translate(what), ": ", LocalizedHtml.time(time));
  }

  /**
   * Returns the row that shows whether the events of the order's last change have been delivered.
   */
  private List<@Nullable Object> events(Events events) {
    Optional<DelayedEvents> delayed = events.delayed(order.id());
    if (delayed.isPresent()) {
      return currentStateRow(
          html.link("events", Message.DELIVERY_FAILED), null, delayed.get().reason());
    }
    Instant oldest = events.waiting().since();
    return oldest == null || oldest.isAfter(order.modifiedAt())
        ? currentStateRow(Message.EVENTS_DELIVERED, null, null)
        : currentStateRow(Message.EVENTS_WAITING, null, time(Message.OLDEST, oldest));
  }
}
