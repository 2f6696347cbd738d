package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelRefundQueue.Pending;
import io.orderingengine.contract.model.rules.ModelRefundQueue.ProviderRefund;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.payment.PaymentEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The model's rules for sending refunds, as documented in {@code RefundHandler} and {@code
 * Payments}. Assumes that each order has one payment.
 */
final class RefundSendingRules {
  private final ReferenceModel model;
  private final PaymentRules payments;
  private boolean listsEvents;

  // The results of the current maintenance run.
  private final List<String> requests = new ArrayList<>();
  private int sent;
  private int failures;

  RefundSendingRules(ReferenceModel model, PaymentRules payments) {
    this.model = model;
    this.payments = payments;
  }

  String apply(Call.OnSending call) {
    if (call instanceof Call.HandleRefunds c) {
      model.rows.hasHandler = true;

      listsEvents = c.listsEvents();
      return ResultFormat.NOTHING;
    } else if (!model.rows.hasHandler) {
      return ResultFormat.NOTHING;
    } else if (call instanceof Call.SendRefunds c) {
      return run(c.response());
    } else if (call instanceof Call.StoreClaim c) {
      return claim(model.rows.orders.get(c.order()), c.seconds());
    } else if (call instanceof Call.RetryRefund c) {
      return onRefund("retried", c.order(), c.isOldest(), this::retry);
    } else if (call instanceof Call.ManualRefund c) {
      return onRefund("manual", c.order(), c.isOldest(), this::payManually);
    } else if (call instanceof Call.SettleAsCredit c) {
      return onRefund("settled", c.order(), c.isOldest(), this::settle);
    } else if (call instanceof Call.RefundCredit c) {
      return refundCredit(model.rows.orders.get(c.order()), c.most());
    } else if (call instanceof Call.ConfirmNotMade c) {
      return onRefund("confirmed", c.order(), c.isOldest(), this::confirmNotMade);
    }
    return webhook((Call.RefundWebhook) call);
  }

  /**
   * Updates each order's pending refunds so that they add up to the amount owed. Runs after each
   * call.
   */
  void updatePending() {
    if (model.rows.hasHandler) {
      model.rows.orders.values().forEach(order -> updatePending(order, null));
    }
  }

  private Pending updatePending(Order order, Pending failed) {
    return order.pending.adjustTo(payments.owed(order).longValueExact(), model.now, failed);
  }

  private String run(Response response) {
    requests.clear();
    sent = 0;
    failures = 0;
    for (Order order : model.rows.orders.values()) {
      while (next(order) != null) {
        attempt(order, response);
      }
    }
    return ResultFormat.line("sent", sent, failures, requests, pending());
  }

  private void attempt(Order order, Response response) {
    if (listsEvents && response == Response.IS_DOWN) {
      failListing(next(order));
      return;
    }
    boolean isListed = listsEvents && response != Response.DOES_NOT_KNOW;
    if (isListed) {
      order.pending.providerRefunds.forEach(
          made -> record(order, made, PaymentEvent.Type.REFUNDED));
    }
    order.pending.unknown = isListed ? null : order.pending.unknown;
    Pending refund = next(order);
    if (refund != null && maySend(order, refund)) {
      send(order, refund, response);
    }
  }

  /** Returns the refund to attempt now, or null. A refund with an unknown outcome has priority. */
  private Pending next(Order order) {
    return order.pending.isLeased(model.now)
        ? null
        : order.pending.all.stream()
            .filter(refund -> !needsOperator(refund) && !model.now.isBefore(refund.retryAt))
            .min(Comparator.comparing(refund -> refund != order.pending.unknown))
            .orElse(null);
  }

  private boolean needsOperator(Pending refund) {
    return refund.attempts >= model.maxAttempts();
  }

  /** Counts a failed refund attempt when the provider's payment events cannot be fetched. */
  private void failListing(Pending refund) {
    refund.attempts++;
    failures++;
    backOff(refund);
  }

  /**
   * Returns whether a refund can be sent now. A refund with an unknown outcome blocks the order's
   * other refunds. The blocking refund can itself be retried only until its idempotency key
   * expires.
   */
  private boolean maySend(Order order, Pending refund) {
    Pending unknown = order.pending.unknown;
    if (unknown == null) {
      return true;
    }
    boolean canRepeat =
        order.pending.all.contains(unknown)
            && !needsOperator(unknown)
            && model.isKeyStillValid(order.pending.unknownSince);
    if (canRepeat) {
      refund.retryAt = unknown.retryAt;
    } else {
      giveUp(refund);
    }
    return canRepeat && refund == unknown;
  }

  private void giveUp(Pending refund) {
    refund.attempts = model.maxAttempts();
    refund.hasError = true;
  }

  private void send(Order order, Pending refund, Response response) {
    ModelRefundQueue pending = order.pending;
    refund.attempts++;
    refund.key = refund.key > 0 && model.reusesKeyOnRetry() ? refund.key : ++pending.keys;
    requests.add(ResultFormat.line("request", order.id, refund.key, refund.amount));
    if (response == Response.ACCEPTS) {
      sent++;
      record(order, pending.make(refund), PaymentEvent.Type.REFUNDED);
      return;
    }
    failures++;
    if (response == Response.DOES_NOT_KNOW) {
      giveUp(refund);
    } else if (response == Response.REFUSES) {
      backOff(
          model.needsNewKeyAfterRefusal(pending.unknown == refund)
              ? pending.renew(refund)
              : refund);
    } else {
      leaveUnknown(pending, refund, response);
    }
  }

  private void leaveUnknown(ModelRefundQueue pending, Pending refund, Response response) {
    if (response == Response.TIMES_OUT) {
      pending.make(refund);
    }
    pending.unknownSince = pending.unknown == refund ? pending.unknownSince : model.now;
    pending.unknown = refund;
    pending.leased = refund;
    pending.leasedUntil = model.now.plus(FakeProvider.LEASE);
    backOff(refund);
    refund.retryAt = pending.isLeased(refund.retryAt) ? pending.leasedUntil : refund.retryAt;
  }

  private void backOff(Pending refund) {
    refund.retryAt = model.now.plus(model.backoff(refund.attempts));
    refund.hasError = true;
  }

  /**
   * Records that a refund succeeded or failed at the provider. A failed refund is queued again and
   * keeps its attempt count, so the backoff keeps growing.
   */
  private void record(Order order, ProviderRefund made, PaymentEvent.Type type) {
    Pending refund = made.refund();
    order.pending.paid(refund);
    record(order, type, made.id(), refund.amount);
    Pending again = updatePending(order, type == PaymentEvent.Type.REFUND_FAILED ? refund : null);
    if (again != null && type == PaymentEvent.Type.REFUND_FAILED) {
      again.attempts = Math.max(1, refund.attempts);
      backOff(again);
    }
  }

  private void record(Order order, PaymentEvent.Type type, String id, long amount) {
    payments.record(
        new Call.RecordEvent(order.id, type, order.payments.get(0).reference, id, amount));
  }

  /** The job may have sent the refund at any time since it became due. */
  private String claim(Order order, long seconds) {
    ModelRefundQueue queue = order == null ? new ModelRefundQueue() : order.pending;
    if (queue.all.size() != 1
        || queue.keys > 0
        || queue.leased != null
        || queue.all.get(0).hasError) {
      return ResultFormat.NOTHING;
    }
    Pending refund = queue.all.get(0);
    refund.attempts = 1;
    refund.retryAt = model.now.plusSeconds(seconds);
    queue.unknown = model.mayHaveSentClaimed() ? refund : null;
    queue.unknownSince = refund.since;
    queue.leased = refund;
    queue.leasedUntil = refund.retryAt;
    return ResultFormat.line("claimed", pending());
  }

  private String webhook(Call.RefundWebhook c) {
    Order order = model.rows.orders.get(c.order());
    if (order == null || order.pending.providerRefunds.isEmpty()) {
      return ResultFormat.NOTHING;
    }
    ProviderRefund latest =
        order.pending.providerRefunds.get(order.pending.providerRefunds.size() - 1);
    record(
        order,
        latest,
        c.hasFailed() ? PaymentEvent.Type.REFUND_FAILED : PaymentEvent.Type.REFUNDED);
    return ResultFormat.line("webhook", pending());
  }

  /** Applies an action, which returns the code of its rejection or null, to a pending refund. */
  private String onRefund(
      String kind, long id, boolean isOldest, BiFunction<Order, Pending, String> action) {
    Order order = model.rows.orders.get(id);
    if (order == null || order.pending.all.isEmpty()) {
      return ResultFormat.NOTHING;
    }
    String code =
        action.apply(order, order.pending.all.get(isOldest ? 0 : order.pending.all.size() - 1));
    return code == null ? ResultFormat.line(kind, pending()) : ResultFormat.rejection(code);
  }

  private String settle(Order order, Pending refund) {
    if (order.pending.unknown != null) {
      return "REFUND_OUTCOME_UNKNOWN";
    }
    order.pending.paid(refund);
    order.credited += refund.amount;
    order.credits.add(refund.amount);
    model.move(order.user, refund.amount, "TOP_UP", null, null);
    order.touch(model);
    model.writeEvent("ORDER_MONEY_CHANGED", order, payments.due(order));
    return null;
  }

  private String refundCredit(Order order, Long most) {
    if (order == null) {
      return ResultFormat.rejection("ORDER_NOT_FOUND");
    }
    long credit = most == null ? order.credited : Math.min(most, order.credited);
    order.credited -= credit;
    long released = payments.releasable(order);
    if (order.user.balance + released < credit) {
      order.credited += credit;
      return ResultFormat.rejection("INSUFFICIENT_BALANCE");
    }
    if (credit > 0) {
      List<Long> undone = undoCredits(order, credit);
      if (released > 0) {
        order.settled -= released;
        model.refund(order, released);
      }
      undone.forEach(each -> model.move(order.user, -each, "WITHDRAWAL", null, null));
      order.pending.addUpTo(payments.owed(order).longValueExact(), undone, model.now);
      order.touch(model);
      model.writeEvent("ORDER_MONEY_CHANGED", order, payments.due(order));
      updatePending(order, null);
    }
    return ResultFormat.line("uncredited", pending());
  }

  /** Removes the largest credits that cover the amount, and credits their rest again. */
  private List<Long> undoCredits(Order order, long amount) {
    order.credits.sort(Comparator.reverseOrder());
    List<Long> undone = new ArrayList<>();
    long rest = -amount;
    while (rest < 0) {
      rest += order.credits.get(0);
      undone.add(order.credits.remove(0));
    }
    if (rest > 0) {
      order.credits.add(rest);
      model.move(order.user, rest, "TOP_UP", null, null);
    }
    return undone;
  }

  private String confirmNotMade(Order order, Pending refund) {
    if (order.pending.unknown == null) {
      return null;
    } else if (order.pending.isLeased(model.now)) {
      return "REFUND_IN_PROGRESS";
    } else if (!needsOperator(refund)) {
      return "REFUND_OUTCOME_UNKNOWN";
    }
    order.pending.unknown = null;
    return null;
  }

  /**
   * Applies an operator's request to retry a refund. If automatic retries had stopped, an unknown
   * outcome of an earlier attempt is cleared too, because the operator is assumed to have checked
   * with the provider.
   */
  private String retry(Order order, Pending refund) {
    if (needsOperator(refund) && !order.pending.isLeased(model.now)) {
      order.pending.unknown = null;
    }
    for (Pending each : order.pending.all) {
      each.attempts = 0;
      each.retryAt = Instant.MIN;
    }
    return null;
  }

  private String payManually(Order order, Pending refund) {
    order.payments.get(0).refundedManually += refund.amount;
    order.pending.paid(refund);
    record(
        order,
        PaymentEvent.Type.REFUNDED,
        "manual" + order.payments.get(0).events.size(),
        refund.amount);
    return null;
  }

  private List<String> pending() {
    List<String> lines = new ArrayList<>();
    for (Order order : model.rows.orders.values()) {
      for (Pending refund : order.pending.all) {
        String status = needsOperator(refund) ? "NEEDS_OPERATOR" : "WAITING";
        lines.add(ResultFormat.line("pending", order.id, refund.amount, status, refund.hasError));
      }
    }
    return lines;
  }
}
