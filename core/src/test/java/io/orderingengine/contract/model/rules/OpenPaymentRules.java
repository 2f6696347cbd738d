package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.CloseResponse;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.ScriptedCloser;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.payment.PaymentEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The model's rules for open (unfinished) provider payments, which can delay an order's expiry. */
final class OpenPaymentRules {
  private final ReferenceModel model;
  private final OrderRules orders;
  private final PaymentRules payments;
  private final Map<String, OpenedPayment> opened = new LinkedHashMap<>();
  private Call.UseCloser closer;

  /** A provider payment that was opened, and may have been closed since. */
  private static final class OpenedPayment {
    Order order;
    String reference;
    boolean isOpen = true;

    /**
     * When to check this payment's status at the provider next. Used only if the order is cancelled
     * or has no amount due.
     */
    Instant checkAt = Instant.MIN;

    Instant openedAt;

    /** When a check first failed or found no closer. A later deadline outdates this time. */
    Instant unansweredSince = Instant.MIN;

    /** How often outages have extended the current grace period. */
    int extensions;

    /** When a failed check is repeated, or null if none has failed under {@link #deadline}. */
    Instant retryAt;

    Instant deadline;

    /**
     * What the payment had received after the previous call, or null if it has just been opened.
     */
    Long received;
  }

  OpenPaymentRules(ReferenceModel model, OrderRules orders, PaymentRules payments) {
    this.model = model;
    this.orders = orders;
    this.payments = payments;
  }

  String use(Call.UseCloser c) {
    closer = c;
    return ResultFormat.NOTHING;
  }

  String open(Order order, Call.OpenPayment c) {
    OpenedPayment known = opened.get(c.reference());
    ModelPayment paid = model.rows.providerPayments.get(c.reference());
    Order owner = known != null ? known.order : paid != null ? paid.order : order;
    if (owner != order) {
      return ResultFormat.rejection("PAYMENT_OF_ANOTHER_ORDER", c.reference(), owner.id);
    }
    if (known == null) {
      var payment = new OpenedPayment();
      payment.order = order;
      payment.openedAt = model.now;
      payment.reference = c.reference();
      opened.put(c.reference(), payment);
      syncWithOrders();
    }
    return listed(order);
  }

  String close(Order order, Call.ClosePayment c) {
    open(order).stream()
        .filter(payment -> payment.reference.equals(c.reference()))
        .forEach(payment -> payment.isOpen = false);
    return listed(order);
  }

  private String listed(Order order) {
    return ResultFormat.line(
        "open", order.id, open(order).stream().map(each -> each.reference).toList());
  }

  private List<OpenedPayment> open(Order order) {
    return opened.values().stream().filter(each -> each.isOpen && each.order == order).toList();
  }

  /**
   * Updates the open payments to match their orders. A payment that is complete is closed once
   * nothing is due. While an order still has an amount due, the {@code checkAt} time of its
   * payments is reset.
   */
  void syncWithOrders() {
    for (OpenedPayment payment : opened.values()) {
      ModelPayment paid = model.rows.providerPayments.get(payment.reference);
      if (payments.due(payment.order) == 0 && paid != null && paid.order == payment.order) {
        payment.isOpen &= !(isComplete(paid) && mayClose(payment, paid));
      }
      payment.received = paid == null ? 0 : paid.received;
      if (!payment.order.awaitsPayment() || !payment.order.expires.equals(payment.deadline)) {
        payment.retryAt = null;
        payment.deadline = payment.order.expires;
      }
      if (needsMoney(payment.order)) {
        payment.checkAt = Instant.MIN;
      }
    }
  }

  /** A refused payment pays nothing, so only its opening or a further receipt can close it. */
  private static boolean mayClose(OpenedPayment payment, ModelPayment paid) {
    return !paid.isRefused
        || payment.received == null
        || (payment.received > 0 && paid.received > payment.received);
  }

  /** Returns whether a payment has paid its order, or has brought the whole price. */
  private static boolean isComplete(ModelPayment payment) {
    Order order = payment.order;
    return payment.received > 0
        && (payment.reference.equals(order.reference)
            || payment.received >= order.amount() - order.prepaid());
  }

  private boolean needsMoney(Order order) {
    return !order.is("CANCELLED") && payments.due(order) > 0;
  }

  /** Expires overdue orders. */
  String expire() {
    List<String> requests = closer == null ? List.of() : askProvider();
    syncWithOrders();

    int expired = orders.expire(order -> open(order).isEmpty());
    for (Order order : model.rows.orders.values()) {
      if (order.awaitsPayment() && model.isOver(order.expires)) {
        if (closer == null) {
          open(order).stream().filter(each -> each.retryAt != null).forEach(this::extendIfLate);
        }
        open(order).forEach(this::markUnanswered);
        expired += orders.expire(each -> each == order && mayExpire(order));
      }
    }
    if (closer != null && ScriptedCloser.canFail(closer)) {
      model.now = model.now.plus(ScriptedCloser.LONGEST_BACKOFF);
    }
    return ResultFormat.line("expired", expired, requests);
  }

  private boolean mayExpire(Order order) {
    return open(order).stream()
        .allMatch(payment -> model.isOver(payment.unansweredSince.plus(model.gracePeriod())));
  }

  private void markUnanswered(OpenedPayment payment) {
    if (payment.isOpen
        && payment.order.awaitsPayment()
        && payment.unansweredSince.isBefore(payment.order.expires)) {
      payment.unansweredSince =
          model.now.isAfter(payment.openedAt) ? model.now : payment.openedAt.plusNanos(1_000);
      payment.extensions = 0;
    }
  }

  /** Leaves two hours of the grace period after a check that is three hours late, three times. */
  private void extendIfLate(OpenedPayment payment) {
    Order order = payment.order;
    if (!order.awaitsPayment() || payment.unansweredSince.isBefore(order.expires)) {
      return;
    }
    Instant due = payment.retryAt == null ? order.expires : payment.retryAt;
    Instant start =
        model
            .now
            .plus(Duration.ofHours(2))
            .minus(model.gracePeriod())
            .truncatedTo(ChronoUnit.SECONDS)
            .minus(payment.extensions + 1L, ChronoUnit.MICROS);
    if (model.isOver(due.plus(Duration.ofHours(3)))
        && payment.extensions < 3
        && start.isAfter(payment.unansweredSince)) {
      payment.unansweredSince = start;
      payment.extensions++;
      payment.retryAt = model.now;
    }
  }

  /** Retries after half the time without an answer, and at the end of the grace period. */
  private void fail(OpenedPayment payment) {
    markUnanswered(payment);
    if (payment.isOpen && payment.order.awaitsPayment()) {
      Instant end = payment.unansweredSince.plus(model.gracePeriod());
      Instant latest = model.now.plus(ScriptedCloser.LONGEST_BACKOFF);
      Duration half = Duration.between(payment.unansweredSince, model.now).dividedBy(2);
      Instant next = Collections.max(List.of(model.now.plusSeconds(10), model.now.plus(half)));
      payment.retryAt = model.isOver(end) ? latest : Collections.min(List.of(next, latest, end));
    }
  }

  private List<String> askProvider() {
    List<String> requests = new ArrayList<>();
    for (Order order : model.rows.orders.values()) {
      CloseResponse response = ScriptedCloser.response(closer, open(order).size());
      for (OpenedPayment payment : open(order).stream().filter(this::isDue).toList()) {
        requests.add(
            ResultFormat.line("close", order.id, payment.reference, order.awaitsPayment()));
        extendIfLate(payment);
        respond(payment, response);
      }
    }
    return requests.stream().sorted().toList();
  }

  private boolean isDue(OpenedPayment payment) {
    Order order = payment.order;
    return needsMoney(order)
        ? order.awaitsPayment() && model.isOver(order.expires)
        : model.isOver(payment.checkAt);
  }

  private void respond(OpenedPayment payment, CloseResponse response) {
    switch (response) {
      case CANCELLED -> payment.isOpen = false;
      case PAID -> {
        payment.isOpen = !record(payment);
        fail(payment);
      }
      case IN_PROGRESS -> postpone(payment);
      case FAILS -> fail(payment);
    }
  }

  private boolean record(OpenedPayment payment) {
    String id = payment.reference;
    var receipt =
        new Call.RecordEvent(payment.order.id, PaymentEvent.Type.RECEIVED, id, id, closer.total());
    return payments.record(receipt).startsWith("order");
  }

  private void postpone(OpenedPayment payment) {
    if (payment.order.awaitsPayment()) {
      payment.order.expires = model.postponed(payment.order);
      payment.order.touch(model);
    } else {
      payment.checkAt = model.now.plus(ScriptedCloser.CHECK_AGAIN);
    }
  }
}
