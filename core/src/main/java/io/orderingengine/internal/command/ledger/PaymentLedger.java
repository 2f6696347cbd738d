package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.ledger.ProviderRefund.State;
import io.orderingengine.order.RepaymentReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The provider payments of one order, with their refunds, reversals and reinstatements. The order
 * compares what they {@linkplain #held hold} with what the shop may keep: a shortfall is due from
 * the customer, and an excess becomes pending refunds. Used for one decision, on one thread.
 */
public final class PaymentLedger {
  private final Map<String, ProviderPayment> payments = new LinkedHashMap<>();
  private final List<LedgerEntry> entries = new ArrayList<>();
  private final Supplier<EntryId> newIds;
  private final Instant now;
  private @Nullable ProviderRefund predecessor;

  PaymentLedger(Supplier<EntryId> newIds, Instant now) {
    this.newIds = newIds;
    this.now = now;
  }

  public Instant now() {
    return now;
  }

  /**
   * Returns what the order holds. A refused payment counts only if it has lost more than it got.
   */
  public long held() {
    return held(ProviderPayment::held);
  }

  /** Returns what the order held when the current command's payment arrived. */
  public long heldOnReceipt() {
    return held(ProviderPayment::heldOnReceipt);
  }

  private long held(ToLongFunction<ProviderPayment> amount) {
    return sum(
        payment -> payment.isRefused() ? Math.min(0, payment.held()) : amount.applyAsLong(payment));
  }

  /** Returns what the payments that count towards the order have received. */
  public long received() {
    return payments().stream()
        .filter(payment -> !payment.isRefused())
        .mapToLong(ProviderPayment::received)
        .reduce(0, (sum, more) -> sum + Math.min(more, Long.MAX_VALUE - sum));
  }

  /** Returns what chargebacks and other reversals have taken back. */
  public long takenBack() {
    return sum(ProviderPayment::takenBack);
  }

  private long sum(ToLongFunction<ProviderPayment> amount) {
    return payments().stream().mapToLong(amount).reduce(0, Math::addExact);
  }

  public Collection<ProviderPayment> payments() {
    return payments.values();
  }

  public boolean hasPayment(String id) {
    return payments.containsKey(id);
  }

  /** Returns a payment. One that the ledger does not have yet has received nothing. */
  public ProviderPayment payment(String id) {
    ProviderPayment known = payments.get(id);
    return known == null ? new ProviderPayment(id, 0, false, entries) : known;
  }

  /** Returns the payment with the most money available. */
  public ProviderPayment largestPayment() {
    return payments().stream()
        .filter(payment -> !payment.isRefused())
        .max(Comparator.comparingLong(ProviderPayment::available))
        .orElseThrow();
  }

  /** Returns whether the current command has brought money. */
  public boolean hasReceivedMore() {
    return payments().stream().anyMatch(ProviderPayment::hasReceivedMore);
  }

  /** Returns the refunds of all payments, oldest first. */
  public Stream<ProviderRefund> refunds() {
    return entries.stream()
        .filter(ProviderRefund.class::isInstance)
        .map(ProviderRefund.class::cast);
  }

  public ProviderRefund refund(long id) {
    return refunds().filter(refund -> refund.id() == id).findAny().orElseThrow();
  }

  List<LedgerEntry> entries() {
    return entries;
  }

  /** Adds a payment unless the ledger has it, and returns the ledger's payment. */
  ProviderPayment open(String id, long received, boolean isRefused) {
    return payments.computeIfAbsent(
        id, unknown -> new ProviderPayment(id, received, isRefused, entries));
  }

  void receive(String paymentId, long total) {
    open(paymentId, 0, false).receive(total);
  }

  /** Records money that does not count towards the order, and is owed in full. */
  public void refuse(String paymentId, long total) {
    open(paymentId, 0, true).receive(total);
  }

  EntryId newId() {
    return newIds.get();
  }

  <E extends LedgerEntry> E add(E entry) {
    open(entry.paymentId(), 0, false);
    entries.add(entry);
    return entry;
  }

  ProviderRefund addRefund(String paymentId, long amount, RepaymentReason reason) {
    return add(new ProviderRefund(newId(), paymentId, amount, reason));
  }

  /** Records that a reported refund has failed. */
  public void fail(ProviderRefund refund) {
    if (!refund.is(State.FAILED)) {
      refund.end(State.FAILED, now);
      predecessor = refund;
    }
  }

  /** Withdraws a pending refund. */
  void withdraw(ProviderRefund refund) {
    refund.end(State.WITHDRAWN, now);
    predecessor = refund;
  }

  /** Replaces a pending refund by an equal one with a new key, and returns that. */
  ProviderRefund renew(ProviderRefund refund) {
    refund.end(State.WITHDRAWN, now);
    ProviderRefund renewed = addRefund(refund.paymentId(), refund.amount(), refund.reason());
    renewed.attempts().continueFrom(refund.attempts());
    return renewed;
  }

  /**
   * Returns the refund that the current command has last failed or withdrawn, or null. If its money
   * is still owed, the new refund continues it.
   */
  @Nullable ProviderRefund predecessor() {
    return predecessor;
  }

  void continueFrom(ProviderRefund refund) {
    predecessor = refund;
  }
}
