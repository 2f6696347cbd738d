package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Events;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderReason.Change;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what happened to an order, and who did it, followed by what is still open. */
record OrderHistory(
    OrderingEngine engine,
    LocalizedHtml html,
    Order order,
    OrderEntries entries,
    List<RecordedPaymentEvent> ledger,
    List<PendingRefund> pending) {
  /**
   * One row of the history.
   *
   * @param detail such as a payment reference, or the operator
   */
  private record Step(Instant at, Enum<?> what, @Nullable Money amount, @Nullable Object detail) {
    List<@Nullable Object> row() {
      return Arrays.asList(at, what, amount, detail);
    }
  }

  static OrderHistory read(OrderingEngine engine, LocalizedHtml html, Order order) {
    return new OrderHistory(
        engine,
        html,
        order,
        OrderEntries.of(order, engine.balances()),
        engine.payments().history(order.id()),
        RefundsPage.pending(engine, order));
  }

  /** Returns the sum of the pending refunds. */
  Money owed() {
    return pending.stream().map(PendingRefund::amount).reduce(Money.ZERO, Money::plus);
  }

  /** Returns the money that was paid out to the balance and through providers. */
  Money refunded() {
    return balanceRefunds(entries.items())
        .map(BalanceEntry::amount)
        .reduce(sum(PaymentEvent.Type.REFUNDED), Money::plus)
        .minus(sum(PaymentEvent.Type.REFUND_FAILED));
  }

  /**
   * Returns the provider refunds that no refund of the order accounts for, such as a dashboard's.
   */
  Money alreadyReturned() {
    if (order.status() != OrderStatus.PAID || !sum(PaymentEvent.Type.REFUNDED).isPositive()) {
      return Money.ZERO;
    }
    Money held =
        balancePayments(entries.items()).stream()
            .flatMap(step -> Stream.ofNullable(step.amount()))
            .reduce(sum(PaymentEvent.Type.RECEIVED), Money::plus)
            .plus(sum(PaymentEvent.Type.REINSTATED))
            .minus(sum(PaymentEvent.Type.REVERSED))
            .minus(refunded())
            .minus(owed());
    Money missing = OrderActions.netPaid(order).minus(held.isPositive() ? held : Money.ZERO);
    return missing.isPositive() ? missing : Money.ZERO;
  }

  private Money sum(PaymentEvent.Type type) {
    return ledger.stream()
        .map(RecordedPaymentEvent::event)
        .filter(event -> event.type() == type)
        .map(PaymentEvent::amount)
        .reduce(Money.ZERO, Money::plus);
  }

  Html table() {
    List<OrderReason> reasons = engine.orders().reasons(order.id());
    Instant cancelledAt = cancelledAt(reasons, entries.items());
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            order.createdAt(),
            Change.PLACED,
            order.paymentAmount(),
            reason(reasons, Change.PLACED)));
    steps.addAll(balancePayments(entries.items()));
    ledger.forEach(event -> steps.add(step(event, cancelledAt)));
    reasons.stream()
        .filter(
            reason ->
                !Set.of(Change.PLACED, Change.SHIPPED, Change.CANCELLED).contains(reason.change()))
        .forEach(
            reason ->
                steps.add(new Step(reason.createdAt(), reason.change(), null, reason.text())));
    if (order.shippedAt() != null) {
      steps.add(new Step(order.shippedAt(), Change.SHIPPED, null, reason(reasons, Change.SHIPPED)));
    }
    if (order.status() == OrderStatus.CANCELLED) {
      steps.add(new Step(cancelledAt, order.state(), null, reason(reasons, Change.CANCELLED)));
    }
    balanceRefunds(entries.items())
        .forEach(
            entry ->
                steps.add(
                    new Step(
                        entry.createdAt(), Message.REFUNDED_TO_BALANCE, entry.amount(), null)));
    steps.sort(Comparator.comparing(Step::at));
    return tag(
        "div",
        html.table(
            List.of(Message.WHEN, Message.WHAT, Message.AMOUNT, Message.DETAILS),
            Stream.concat(steps.stream().map(Step::row), open().stream()).toList()),
        entries.areAll() ? null : html.hint(Message.ENTRIES_MISSING));
  }

  private static Optional<OrderReason> find(List<OrderReason> reasons, Change change) {
    return reasons.stream().filter(reason -> reason.change() == change).findFirst();
  }

  private static @Nullable String reason(List<OrderReason> reasons, Change change) {
    return find(reasons, change).map(OrderReason::text).orElse(null);
  }

  private static Stream<BalanceEntry> balanceRefunds(List<BalanceEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.type() == BalanceEntryType.REFUND && entry.amount().isPositive());
  }

  /**
   * Estimates when the order was cancelled. Later payments and refunds move its {@code modifiedAt},
   * so that is the last resort.
   */
  private Instant cancelledAt(List<OrderReason> reasons, List<BalanceEntry> entries) {
    if (order.status() != OrderStatus.CANCELLED) {
      return Instant.MAX;
    }
    boolean returnedPoints = order.payment().paidAt() == null && order.balanceAmount().isPositive();
    return find(reasons, Change.CANCELLED)
        .map(OrderReason::createdAt)
        .or(
            () ->
                balanceRefunds(entries)
                    .filter(entry -> returnedPoints)
                    .map(BalanceEntry::createdAt)
                    .max(Comparator.naturalOrder()))
        .orElse(order.modifiedAt());
  }

  private List<Step> balancePayments(List<BalanceEntry> entries) {
    List<Step> steps =
        entries.stream()
            .filter(entry -> entry.type() == BalanceEntryType.USE)
            .map(
                entry ->
                    new Step(
                        entry.createdAt(),
                        Message.PAID_FROM_BALANCE,
                        Money.ZERO.minus(entry.amount()),
                        null))
            .toList();
    Instant paidAt = order.payment().paidAt();
    // Entries written by older versions do not name their order.
    return steps.isEmpty() && paidAt != null && order.balanceAmount().isPositive()
        ? List.of(new Step(paidAt, Message.PAID_FROM_BALANCE, order.balanceAmount(), null))
        : steps;
  }

  private Step step(RecordedPaymentEvent recorded, Instant cancelledAt) {
    PaymentEvent event = recorded.event();
    Instant at = recorded.recordedAt();
    if (recorded.isManual()) {
      return new Step(at, Message.REFUNDED_MANUALLY, event.amount(), null);
    }
    Instant paidAt = order.payment().paidAt();
    Enum<?> what = event.type();
    if (event.type() == PaymentEvent.Type.RECEIVED
        && !event.paymentId().equals(order.payment().reference())) {
      if (paidAt != null && !at.isBefore(paidAt)) {
        what = Message.FURTHER_PAYMENT;
      } else if (!at.isBefore(cancelledAt)) {
        what = Message.LATE_PAYMENT;
      }
    }
    return new Step(at, what, event.amount(), event.paymentId());
  }

  /** Returns the rows for what is still open, such as a payment, a shipment or a refund. */
  private List<List<@Nullable Object>> open() {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (PendingRefund refund : pending) {
      rows.add(
          now(
              html.link("repayments", Message.REFUND_PENDING),
              refund.amount(),
              refund.paymentId() + ", " + html.context().label(refund.reason())));
    }
    if (order.toPay().isPositive()) {
      rows.add(
          now(
              Message.AMOUNT_DUE,
              order.toPay(),
              order.state() == OrderState.AWAITING_PAYMENT
                  ? time(Message.EXPIRES, order.expiresAt())
                  : null));
    }
    if (sum(PaymentEvent.Type.REFUNDED).isPositive() && !engine.payments().tracksRefunds()) {
      rows.add(now(Message.REFUND_UNKNOWN, null, null));
    }
    try {
      rows.add(events(engine.events()));
    } catch (IllegalStateException writesNone) {
      // Events are off, so there is no row for them.
    }
    return rows;
  }

  private static List<@Nullable Object> now(
      Object what, @Nullable Money amount, @Nullable Object detail) {
    return Arrays.asList(Message.NOW, what, amount, detail);
  }

  private @Nullable Html time(Message what, @Nullable Instant time) {
    return time == null
        ? null
        : tag("span", html.context().say(what), ": ", LocalizedHtml.time(time));
  }

  /** Returns a row that says whether the events of the order's last change have been delivered. */
  private List<@Nullable Object> events(Events events) {
    Optional<DelayedEvents> delayed = events.delayed(order.id());
    if (delayed.isPresent()) {
      return now(html.link("events", Message.DELIVERY_FAILED), null, delayed.get().reason());
    }
    Instant oldest = events.waiting().since();
    return oldest == null || oldest.isAfter(order.modifiedAt())
        ? now(Message.EVENTS_DELIVERED, null, null)
        : now(Message.EVENTS_WAITING, null, time(Message.OLDEST, oldest));
  }
}
