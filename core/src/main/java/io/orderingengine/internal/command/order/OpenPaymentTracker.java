package io.orderingengine.internal.command.order;

import io.orderingengine.check.Require;
import io.orderingengine.check.RowEdit;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.internal.command.ledger.ProviderPayment;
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
 * Manages an order's open payments: provider payments that have started and might still succeed.
 * Each open payment has a check time, at which maintenance asks the provider to close it. The check
 * time is the order's deadline, or the current time if no amount is due. An instance serves one
 * evaluation of a command, and is not thread-safe.
 *
 * <p>The order row stores the number of open payments, so that an order without open payments needs
 * no extra query. Updating that number does not change the order's version, but still causes a
 * conflict with a command that expires the order concurrently.
 */
public final class OpenPaymentTracker {
  private static final int MAX_OPEN = 100;

  /**
   * The age after which an open payment stops delaying its order's expiry. No authorization or bank
   * debit lasts this long.
   */
  private static final Duration MAX_AGE = Duration.ofDays(180);

  /** A request to the provider, which no other process repeats until the lease ends. */
  public record Check(CloseRequest request, Instant leasedUntil) {}

  private final OrderAggregate aggregate;
  private final OrderFacts order;
  private final DecisionContext context;
  private final Map<String, OpenPaymentRow> open = new LinkedHashMap<>();

  OpenPaymentTracker(OrderAggregate aggregate, List<OpenPaymentRow> rows, DecisionContext context) {
    this.aggregate = aggregate;
    this.context = context;
    order = aggregate.facts();
    rows.forEach(row -> open.put(row.reference(), row));
  }

  /**
   * Records that a payment has started. The command must have declared this payment id among its
   * row keys, for both the table of open payments and the table of provider payments.
   */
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
    order.lifecycle().openPayment();
    return null;
  }

  public void close(String paymentId) {
    OpenPaymentRow row = open.remove(paymentId);
    if (row != null) {
      update(row, null, context.now());
      order.lifecycle().closePayment();
    }
  }

  /**
   * Leases a payment whose check time has passed, and returns the close request for the provider.
   * Extends the grace period in the same commit, because the lease overwrites the missed check
   * time.
   */
  public Optional<Check> claim(String paymentId, PaymentGracePeriod grace) {
    OpenPaymentRow row = open.get(paymentId);
    Instant now = context.now();
    if (row == null || !RowConverter.isReached(row.checkAt(), now)) {
      return Optional.empty();
    }
    if (checkAt(order).isAfter(now)) {
      // A version 6 process called acceptUnpaid, which did not postpone this payment's check.
      schedule(row, checkAt(order));
      return Optional.empty();
    }
    Instant until = now.plus(PaymentGracePeriod.LEASE);
    update(
        row, until, isWanted(row) ? grace.extendedStart(row, deadline(), now) : row.modifiedAt());
    return Optional.of(
        new Check(new CloseRequest(aggregate.id(), paymentId, isWanted(row)), until));
  }

  private boolean isWanted(OpenPaymentRow row) {
    return order.lifecycle().awaitsPayment() && !isTooOld(row);
  }

  private boolean isTooOld(OpenPaymentRow row) {
    return RowConverter.isReached(row.createdAt().plus(MAX_AGE), context.now());
  }

  /**
   * Schedules the next check of an authorized or processing payment, and postpones the order's
   * deadline until then. If the payment is too old to keep its order, the check counts as failed.
   */
  public void keepFor(Check check, Duration time, PaymentGracePeriod grace) {
    String paymentId = check.request().paymentId();
    OpenPaymentRow row = open.get(paymentId);
    if (row != null && order.lifecycle().awaitsPayment() && isTooOld(row)) {
      backOff(check, grace);
      return;
    }
    if (row != null && isWanted(row)) {
      aggregate.lifecycle().postpone(context.now().plus(time).truncatedTo(ChronoUnit.MICROS));
    }
    scheduleCheck(paymentId, time);
  }

  /** Schedules a retry after a failed check, unless the payment was rescheduled meanwhile. */
  public void backOff(Check check, PaymentGracePeriod grace) {
    OpenPaymentRow row = open.get(check.request().paymentId());
    Instant now = context.now();
    if (row == null || !check.leasedUntil().equals(row.checkAt())) {
      return;
    }
    if (order.lifecycle().awaitsPayment()) {
      Instant start = PaymentGracePeriod.start(row, deadline(), now);
      update(row, now.plus(grace.retryAfter(start, now)).truncatedTo(ChronoUnit.MICROS), start);
    } else {
      scheduleCheck(
          row.reference(), PaymentGracePeriod.backoff(order.rows().order().modifiedAt(), now));
    }
  }

  /**
   * Begins or extends the grace period of an overdue order's payments if this process has no
   * closer. The checks stay due, for a process that has one.
   */
  void beginUnasked(PaymentGracePeriod grace) {
    for (OpenPaymentRow row : open.values()) {
      if (grace.beginsUnasked(row, deadline(), context.now())) {
        update(row, row.checkAt(), PaymentGracePeriod.start(row, deadline(), context.now()));
      } else if (grace.extendsUnasked(row, deadline(), context.now())) {
        update(row, context.now(), grace.extendedStart(row, deadline(), context.now()));
      }
    }
  }

  /** Returns whether no open payment keeps an overdue order. */
  boolean areGivenUp(PaymentGracePeriod grace) {
    return open.values().stream().allMatch(row -> grace.isGivenUp(row, deadline(), context.now()));
  }

  private Instant deadline() {
    return Objects.requireNonNull(order.lifecycle().deadline());
  }

  private void scheduleCheck(String paymentId, Duration time) {
    OpenPaymentRow row = open.get(paymentId);
    if (row != null && isTooOld(row) && !order.lifecycle().awaitsPayment()) {
      close(paymentId);
    } else if (row != null) {
      schedule(row, context.now().plus(time).truncatedTo(ChronoUnit.MICROS));
    }
  }

  /**
   * Updates the open payments after a change to the order. Closes a payment that has just paid the
   * order, and reschedules the others if the check time has changed: a partly paid one can still
   * take money.
   */
  void onOrderChanged(OrderFacts before) {
    for (OpenPaymentRow row : List.copyOf(open.values())) {
      ProviderPayment payment = aggregate.ledger().payment(row.reference());
      boolean wasDue = before.amountDue() > 0;
      boolean isComplete = (wasDue && order.amountDue() == 0) || hasPaid(row.reference());
      if ((payment.hasReceivedMore() && isComplete)
          || payment.firstReceiptCovers(wasDue ? before.amountDue() : wholePrice())) {
        close(row.reference());
      } else if (!checkAt(before).equals(checkAt(order))) {
        schedule(row, checkAt(order));
      }
    }
  }

  /** Returns whether a payment has paid the order, or has brought its whole price as a surplus. */
  private boolean hasPaid(String paymentId) {
    return paymentId.equals(order.lifecycle().paymentId())
        || (order.amountDue() == 0
            && aggregate.ledger().payment(paymentId).received() >= wholePrice());
  }

  /** Ignores waivers and returns, because a payment may have been created before them. */
  private long wholePrice() {
    return Math.max(1, order.pricing().price() - order.money().chosenBalancePart());
  }

  /**
   * Returns when the order's open payments should be checked. They are never checked if the order
   * has an amount due but no deadline. This happens if the order was accepted unpaid, or after a
   * chargeback.
   */
  private Instant checkAt(OrderFacts facts) {
    if (facts.status() == OrderStatus.CANCELLED || facts.amountDue() == 0) {
      return context.now();
    }
    return facts.lifecycle().awaitsPayment()
        ? Objects.requireNonNull(facts.lifecycle().expiresAt())
        : Require.LAST;
  }

  private void schedule(OpenPaymentRow row, Instant checkAt) {
    update(row, checkAt, row.modifiedAt());
  }

  private void update(OpenPaymentRow known, @Nullable Instant checkAt, Instant time) {
    OpenPaymentRow row = context.get(Table.OPEN_PAYMENTS, known.id());
    var copy = new RowEdit<>(row);
    copy.set(OpenPaymentRow::checkAt).to(checkAt);
    copy.set(OpenPaymentRow::modifiedAt).to(Collections.max(List.of(row.modifiedAt(), time)));
    context.update(Table.OPEN_PAYMENTS, row, copy.build());
  }
}
