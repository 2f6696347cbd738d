package io.orderingengine.internal.command.order;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The provider payments of one order that have begun and may still bring money. Each has a time at
 * which maintenance asks the provider to close it: the order's deadline, or at once if the order
 * needs no more money. Used for one decision, on one thread.
 *
 * <p>The order's row stores how many are open. So other orders need no query for them, and opening
 * a payment conflicts with the order's expiry, without giving the order a new version.
 */
public final class OpenPayments {
  private static final int MAX_OPEN = 100;

  /** Longer than a provider call takes. If the process dies, another asks after this time. */
  private static final Duration LEASE = Duration.ofMinutes(5);

  /** Longer than any authorization or bank debit lasts. An older payment keeps no order. */
  private static final Duration MAX_AGE = Duration.ofDays(180);

  private static final Duration MIN_BACKOFF = Duration.ofSeconds(10);
  private static final Duration MAX_BACKOFF = Duration.ofHours(1);

  private final OrderAggregate aggregate;
  private final OrderFacts order;
  private final DecisionContext context;
  private final Map<String, OpenPaymentRow> open = new LinkedHashMap<>();

  OpenPayments(OrderAggregate aggregate, List<OpenPaymentRow> rows, DecisionContext context) {
    this.aggregate = aggregate;
    this.context = context;
    order = aggregate.facts();
    rows.forEach(row -> open.put(row.reference(), row));
  }

  /** Records that a payment has begun. The command must name its keys. */
  @Nullable Rejection open(String paymentId) {
    OpenPaymentRow known = context.find(Table.OPEN_PAYMENTS.key(paymentId));
    OrderId owner = known == null ? aggregate.otherOwner(paymentId) : OrderId.of(known.orderId());
    if (owner != null && !owner.equals(aggregate.id())) {
      return new PaymentOfAnotherOrder(paymentId, owner);
    }
    if (known != null || hasPaid(paymentId)) {
      return null;
    }
    if (open.size() == MAX_OPEN) {
      throw new IllegalStateException(
          "order %s has %s open payments: close those that were replaced"
              .formatted(order.id(), MAX_OPEN));
    }
    Instant now = context.now();
    context.insert(
        Table.OPEN_PAYMENTS,
        new OpenPaymentRow(context.nextId(), order.id(), paymentId, checkAt(order), now, now));
    order.openPayments++;
    return null;
  }

  public void close(String paymentId) {
    OpenPaymentRow row = open.remove(paymentId);
    if (row != null) {
      schedule(row, null);
      order.openPayments--;
    }
  }

  /** Takes the lease on a payment that is due, and returns what to ask the provider. */
  public Optional<CloseRequest> claim(String paymentId) {
    OpenPaymentRow row = open.get(paymentId);
    Instant now = context.now();
    if (row == null || !FromRows.isOver(row.checkAt(), now)) {
      return Optional.empty();
    }
    if (checkAt(order).isAfter(now)) { // a process of schema version 6 has accepted the order
      schedule(row, checkAt(order));
      return Optional.empty();
    }
    schedule(row, now.plus(LEASE));
    return Optional.of(new CloseRequest(aggregate.id(), paymentId, isWanted(row)));
  }

  private boolean isWanted(OpenPaymentRow row) {
    return order.awaitsPayment() && !isTooOld(row);
  }

  private boolean isTooOld(OpenPaymentRow row) {
    return FromRows.isOver(row.createdAt().plus(MAX_AGE), context.now());
  }

  /** Keeps the order until the next check of a payment that is authorized or processing. */
  public void keepFor(String paymentId, Duration time) {
    OpenPaymentRow row = open.get(paymentId);
    if (row != null && isWanted(row)) {
      aggregate.postpone(context.now().plus(time).truncatedTo(ChronoUnit.MICROS));
    }
    askAgainAfter(paymentId, time);
  }

  /** Schedules the next try after a failure. The pause grows with the time that has passed. */
  public void backOff(String paymentId) {
    Instant since = order.awaitsPayment() ? checkAt(order) : order.rows.order().modifiedAt();
    Duration half = Duration.between(since, context.now()).dividedBy(2);
    askAgainAfter(
        paymentId,
        Collections.min(List.of(MAX_BACKOFF, Collections.max(List.of(MIN_BACKOFF, half)))));
  }

  private void askAgainAfter(String paymentId, Duration time) {
    OpenPaymentRow row = open.get(paymentId);
    if (row != null && isTooOld(row) && !order.awaitsPayment()) {
      close(paymentId);
    } else if (row != null) {
      schedule(row, context.now().plus(time).truncatedTo(ChronoUnit.MICROS));
    }
  }

  /**
   * Follows a change of the order: closes the payments that have paid it, and reschedules others.
   */
  void follow(OrderFacts before) {
    for (OpenPaymentRow row : List.copyOf(open.values())) {
      if (hasPaid(row.reference())) {
        close(row.reference());
      } else if (!checkAt(before).equals(checkAt(order))) {
        schedule(row, checkAt(order));
      }
    }
  }

  private boolean hasPaid(String paymentId) {
    return order.amountDue() == 0 && aggregate.ledger().payment(paymentId).received() > 0;
  }

  /** An accepted order, or one that is due again, waits for its money without a deadline. */
  private Instant checkAt(OrderFacts facts) {
    if (facts.status == OrderStatus.CANCELLED || facts.amountDue() == 0) {
      return context.now();
    }
    return facts.awaitsPayment() ? Objects.requireNonNull(facts.expiresAt()) : Require.LAST;
  }

  private void schedule(OpenPaymentRow known, @Nullable Instant checkAt) {
    OpenPaymentRow row = context.get(Table.OPEN_PAYMENTS, known.id());
    Instant modifiedAt = Collections.max(List.of(row.modifiedAt(), context.now()));
    context.update(
        Table.OPEN_PAYMENTS,
        row,
        new OpenPaymentRow(
            row.id(), row.orderId(), row.reference(), checkAt, row.createdAt(), modifiedAt));
  }
}
