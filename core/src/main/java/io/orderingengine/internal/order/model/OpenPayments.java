package io.orderingengine.internal.order.model;

import io.orderingengine.internal.order.ledger.ProviderPayment;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.support.Require;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An order's open payments during one change. Each has a check time, at which maintenance asks the
 * provider to close it: the order's deadline, or the current time if no amount is due. Not
 * thread-safe.
 */
public final class OpenPayments {
  private static final int MAX_OPEN = 100;

  /**
   * The age after which an open payment stops delaying its order's expiry. No authorization or bank
   * debit lasts this long.
   */
  private static final Duration MAX_AGE = Duration.ofDays(180);

  /** A request to the provider, which no other process repeats until the lease ends. */
  public record Check(CloseRequest request, Instant leasedUntil) {}

  private final SalesOrder order;
  private final Instant now;
  private final Map<String, OpenPayment> open = new LinkedHashMap<>();

  OpenPayments(SalesOrder order, List<OpenPayment> payments) {
    this.order = order;
    now = order.ledger().clockTime();
    payments.forEach(this::put);
  }

  /** Returns the payments that are still open, oldest first. */
  public List<OpenPayment> all() {
    return List.copyOf(open.values());
  }

  /** Records that a payment has started, unless it has already paid. It must be new to the shop. */
  public void open(String paymentId) {
    if (hasPaid(paymentId)) {
      return;
    }
    if (open.size() == MAX_OPEN) {
      throw new IllegalStateException(
          "order %s has %s open payments: close those that were replaced"
              .formatted(order.facts().id().value(), MAX_OPEN));
    }
    put(new OpenPayment(paymentId, now, checkAt(order.facts()), null, 0));
  }

  public void close(String paymentId) {
    open.remove(paymentId);
  }

  /**
   * Leases a payment whose check time has passed, and returns the close request for the provider.
   * Also extends the grace period, because the lease overwrites the missed check time.
   */
  public Optional<Check> claim(String paymentId, GracePeriod grace) {
    OpenPayment payment = open.get(paymentId);
    if (payment == null || !payment.isDue(now)) {
      return Optional.empty();
    }
    if (checkAt(order.facts()).isAfter(now)) {
      // The deadline has moved or ended since this check was scheduled.
      put(payment.checkedAt(checkAt(order.facts())));
      return Optional.empty();
    }
    Instant until = now.plus(GracePeriod.LEASE);
    boolean isWanted = awaitsPayment() && !isTooOld(payment);
    put((isWanted ? grace.extended(payment, deadline(), now) : payment).checkedAt(until));
    return Optional.of(new Check(new CloseRequest(order.facts().id(), paymentId, isWanted), until));
  }

  /**
   * Schedules the next check of an authorized or processing payment, and postpones the order's
   * deadline until then. If the payment is too old to keep its order, the check counts as failed.
   */
  public void keepFor(Check check, Duration time, GracePeriod grace) {
    OpenPayment payment = open.get(check.request().paymentId());
    if (payment == null) {
      return;
    }
    if (!awaitsPayment()) {
      checkAgain(payment, time);
    } else if (isTooOld(payment)) {
      backOff(check, grace);
    } else {
      order.postpone(after(time));
      put(payment.checkedAt(after(time)));
    }
  }

  /**
   * Schedules a retry after a failed check, unless the payment was rescheduled meanwhile.
   *
   * @param orderChangedAt when the order last changed. If nothing is due, the backoff counts from
   *     that time
   */
  public void backOff(Check check, GracePeriod grace, Instant orderChangedAt) {
    if (awaitsPayment()) {
      backOff(check, grace);
    } else {
      leased(check)
          .ifPresent(payment -> checkAgain(payment, GracePeriod.backoff(orderChangedAt, now)));
    }
  }

  private void backOff(Check check, GracePeriod grace) {
    leased(check).ifPresent(payment -> put(grace.afterFailure(payment, deadline(), now)));
  }

  private Optional<OpenPayment> leased(Check check) {
    return Optional.ofNullable(open.get(check.request().paymentId()))
        .filter(payment -> payment.checkAt().equals(check.leasedUntil()));
  }

  /** Schedules a check of a payment that the order does not wait for, or drops an old one. */
  private void checkAgain(OpenPayment payment, Duration time) {
    if (isTooOld(payment)) {
      close(payment.id());
    } else {
      put(payment.checkedAt(after(time)));
    }
  }

  /** Returns whether no open payment keeps an overdue order. */
  public boolean areGivenUp(GracePeriod grace) {
    return open.values().stream().allMatch(payment -> grace.isGivenUp(payment, deadline(), now));
  }

  /** Begins or extends the grace periods of an overdue order if this process has no closer. */
  public void waitWithoutCheck(GracePeriod grace) {
    open.replaceAll((id, payment) -> grace.withoutCheck(payment, deadline(), now));
  }

  /**
   * Updates the payments after a change of the order. Closes a payment that has just paid the
   * order, and reschedules the others if the check time has changed: a partly paid one can still
   * take money.
   */
  void follow(OrderFacts before) {
    for (OpenPayment each : all()) {
      ProviderPayment payment = order.ledger().payment(each.id());
      boolean wasDue = before.amountDue() > 0;
      boolean isComplete = (wasDue && order.facts().amountDue() == 0) || hasPaid(each.id());
      if ((payment.hasReceivedMore() && isComplete)
          || payment.firstReceiptCovers(wasDue ? before.amountDue() : wholePrice())) {
        close(each.id());
      } else if (!checkAt(before).equals(checkAt(order.facts()))) {
        put(each.checkedAt(checkAt(order.facts())));
      }
    }
  }

  /** Returns whether a payment has paid the order, or has brought its whole price as a surplus. */
  private boolean hasPaid(String paymentId) {
    return paymentId.equals(order.facts().lifecycle().paymentId())
        || (order.facts().amountDue() == 0
            && order.ledger().payment(paymentId).received() >= wholePrice());
  }

  /**
   * Returns the price less the balance's part. Ignores waivers and returns, because a payment may
   * have been created before them.
   */
  private long wholePrice() {
    return Math.max(
        1, order.facts().pricing().price() - order.facts().funding().chosenBalancePart());
  }

  /**
   * Returns when the order's open payments should be checked. They are never checked if the order
   * has an amount due but no deadline: after it was accepted unpaid, or after a chargeback.
   */
  private Instant checkAt(OrderFacts facts) {
    if ((facts.status() == OrderStatus.CANCELLED && !facts.isToppedUp())
        || facts.amountDue() == 0) {
      return now;
    }
    return facts.lifecycle().awaitsPayment()
        ? Objects.requireNonNull(facts.lifecycle().deadline())
        : Require.LAST;
  }

  private boolean awaitsPayment() {
    return order.facts().lifecycle().awaitsPayment();
  }

  private Instant deadline() {
    return Objects.requireNonNull(order.facts().lifecycle().deadline());
  }

  private boolean isTooOld(OpenPayment payment) {
    return !now.isBefore(payment.openedAt().plus(MAX_AGE));
  }

  private Instant after(Duration time) {
    return now.plus(time).truncatedTo(ChronoUnit.MICROS);
  }

  private void put(OpenPayment payment) {
    open.put(payment.id(), payment);
  }
}
