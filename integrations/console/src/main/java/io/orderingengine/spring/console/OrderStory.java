package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Events;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Payment;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows an order's history in chronological order, followed by its current state. */
@SuppressWarnings("deprecation") // also serves shops that use the deprecated payment calls
record OrderStory(OrderingEngine engine, LocalizedHtml html) {
  /**
   * One line of the story.
   *
   * @param detail such as the reference of a payment
   */
  private record Step(Instant at, Message what, @Nullable Money amount, @Nullable Object detail) {
    List<@Nullable Object> row() {
      return Arrays.asList(at, what, amount, detail);
    }
  }

  Html of(Order order, List<Repayment> all) {
    List<Repayment> repayments = all.stream().filter(each -> !isBookkeeping(each)).toList();
    List<Step> steps = new ArrayList<>();
    steps.add(new Step(order.createdAt(), Message.PLACED, order.paymentAmount(), null));
    var entries = OrderEntries.of(order, engine.balances());
    addPayments(order, entries.items(), steps);
    Instant cancelledAt = cancelledAt(order, entries.items(), all);
    repayments.stream()
        .filter(each -> each.reason() == RepaymentReason.UNUSABLE_PAYMENT)
        .map(each -> step(each.createdAt(), unusable(order, cancelledAt, each), each))
        .forEach(steps::add);
    if (order.shippedAt() != null) {
      steps.add(new Step(order.shippedAt(), Message.SHIPPED, null, null));
    }
    if (order.status() == OrderStatus.CANCELLED) {
      Message how = OrderDetails.isExpired(order) ? Message.EXPIRED : Message.CANCELLED;
      steps.add(new Step(cancelledAt, how, null, null));
    }
    addMoneyBack(entries.items(), repayments, steps);
    steps.sort(Comparator.comparing(Step::at));
    List<List<@Nullable Object>> rows = new ArrayList<>(steps.stream().map(Step::row).toList());
    repayments.stream()
        .filter(each -> each.status() == RepaymentStatus.DUE)
        .map(this::owed)
        .forEach(rows::add);
    addPresent(order, rows);
    return html.section(
        Message.STORY,
        html.table(List.of(Message.WHEN, Message.WHAT, Message.AMOUNT, Message.DETAILS), rows),
        entries.areAll() ? null : Html.note("hint", html.context().say(Message.ENTRIES_MISSING)));
  }

  /**
   * Estimates when a cancelled order was cancelled. Later payments and refunds move its {@code
   * modifiedAt}, so the money that the cancellation returned is better evidence.
   */
  private static Instant cancelledAt(
      Order order, List<BalanceEntry> entries, List<Repayment> repayments) {
    boolean returnedPoints = order.payment().paidAt() == null && order.balanceAmount().isPositive();
    Optional<Instant> pointsBack =
        entries.stream()
            .filter(each -> returnedPoints && each.type() == BalanceEntryType.REFUND)
            .map(BalanceEntry::createdAt)
            .max(Comparator.naturalOrder());
    return repayments.stream()
        .filter(each -> each.reason() == RepaymentReason.CANCELLATION)
        .map(Repayment::createdAt)
        .min(Comparator.naturalOrder())
        .or(() -> pointsBack)
        .orElse(order.modifiedAt());
  }

  /** Returns whether a row was withdrawn, or never counted, as that of a reinstatement. */
  private static boolean isBookkeeping(Repayment repayment) {
    Instant failedAt = repayment.failedAt();
    return repayment.status() == RepaymentStatus.WITHDRAWN
        || (repayment.reason() == RepaymentReason.RETURNED_ELSEWHERE
            && failedAt != null
            && !failedAt.isAfter(repayment.createdAt()));
  }

  private static Step step(Instant at, Message what, Repayment repayment) {
    return new Step(at, what, repayment.amount(), repayment.reference());
  }

  private static void addPayments(Order order, List<BalanceEntry> entries, List<Step> steps) {
    Payment payment = order.payment();
    List<Step> fromBalance =
        entries.stream()
            .filter(each -> each.type() == BalanceEntryType.USE)
            .map(
                each ->
                    new Step(
                        each.createdAt(),
                        Message.PAID_FROM_BALANCE,
                        Money.ZERO.minus(each.amount()),
                        null))
            .toList();
    steps.addAll(fromBalance);
    if (payment.paidAt() == null) {
      return;
    }
    // Entries written by older versions do not name their order.
    if (fromBalance.isEmpty() && order.balanceAmount().isPositive()) {
      steps.add(new Step(payment.paidAt(), Message.PAID_FROM_BALANCE, order.balanceAmount(), null));
    }
    if (payment.reference() != null) {
      Money outside = order.paymentAmount().minus(order.balanceAmount());
      steps.add(new Step(payment.paidAt(), Message.PAID_OUTSIDE, outside, payment.reference()));
    }
  }

  /** Returns why a payment could not be used for the order. */
  private static Message unusable(Order order, Instant cancelledAt, Repayment payment) {
    Instant paidAt = order.payment().paidAt();
    if (paidAt != null && !payment.createdAt().isBefore(paidAt)) {
      return Message.PAID_AGAIN;
    }
    Instant expiresAt = order.expiresAt();
    Instant end = expiresAt != null && expiresAt.isBefore(cancelledAt) ? expiresAt : cancelledAt;
    return order.status() == OrderStatus.CANCELLED && !payment.createdAt().isBefore(end)
        ? Message.PAID_TOO_LATE
        : Message.PAID_WRONG_AMOUNT;
  }

  private static void addMoneyBack(
      List<BalanceEntry> entries, List<Repayment> repayments, List<Step> steps) {
    entries.stream()
        .filter(each -> each.type() == BalanceEntryType.REFUND && each.amount().isPositive())
        .map(each -> new Step(each.createdAt(), Message.BACK_TO_BALANCE, each.amount(), null))
        .forEach(steps::add);
    repayments.forEach(each -> addRepayment(each, steps));
  }

  private static void addRepayment(Repayment repayment, List<Step> steps) {
    Instant doneAt = repayment.doneAt();
    Instant failedAt = repayment.failedAt();
    if (repayment.reason() == RepaymentReason.RETURNED_ELSEWHERE) {
      steps.add(step(repayment.createdAt(), Message.RETURNED_ELSEWHERE, repayment));
    } else {
      if (repayment.reason() != RepaymentReason.UNUSABLE_PAYMENT) {
        steps.add(step(repayment.createdAt(), Message.OWED_OUTSIDE, repayment));
      }
      if (doneAt != null
          && (repayment.status() == RepaymentStatus.DONE || !doneAt.equals(failedAt))) {
        steps.add(step(doneAt, Message.BACK_OUTSIDE, repayment));
      }
    }
    if (failedAt != null) {
      steps.add(step(failedAt, Message.NOT_BACK, repayment));
    }
  }

  private List<@Nullable Object> owed(Repayment due) {
    return now(
        html.link("repayments", Message.STILL_OWED),
        due.amount(),
        due.reference() + ", " + due.reason());
  }

  /** Adds rows for the current state, such as an outstanding payment or shipment. */
  private void addPresent(Order order, List<List<@Nullable Object>> rows) {
    if (order.awaitsPayment()) {
      rows.add(
          now(Message.AWAITS_PAYMENT, order.toPay(), time(Message.EXPIRES, order.expiresAt())));
    } else if (order.toPay().isPositive()) {
      rows.add(now(Message.LACKS_MONEY, order.toPay(), null));
    }
    if (order.awaitsShipping()) {
      rows.add(now(Message.AWAITS_SHIPPING, null, null));
    }
    if (order.payment().reference() != null
        && OrderDetails.refunded(order).isPositive()
        && OrderDetails.repayments(engine).isEmpty()) {
      rows.add(now(Message.REFUND_UNKNOWN, null, null));
    }
    try {
      rows.add(events(engine.events(), order));
    } catch (IllegalStateException writesNone) {
      // Events are off, so there is no row for them.
    }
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
  private List<@Nullable Object> events(Events events, Order order) {
    Optional<DelayedEvents> delayed = events.delayed(order.id());
    if (delayed.isPresent()) {
      Html heldBack =
          tag(
              "span",
              html.context().say(Message.EVENTS),
              ": ",
              html.link("events", Message.HELD_BACK));
      return now(heldBack, null, delayed.get().reason());
    }
    Instant oldest = events.waiting().since();
    return oldest == null || oldest.isAfter(order.modifiedAt())
        ? now(Message.EVENTS_DELIVERED, null, null)
        : now(Message.EVENTS_WAITING, null, time(Message.OLDEST, oldest));
  }
}
