package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.ledger.ProviderRefund.State;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One payment at a provider, and its amounts. Sums throw an {@link ArithmeticException} if they
 * overflow.
 *
 * <pre>
 * net reversal = max(0, reversed - reinstated)
 * held         = received - sent refunds - net reversal
 * available    = held - pending refunds
 * </pre>
 *
 * <p>A payment holds nothing until it is received. So refunds and reversals take effect after the
 * receipt, whichever was recorded first.
 */
public final class ProviderPayment {
  private final String id;
  private final boolean isRefused;

  /** The entries of all payments of the order. */
  private final List<LedgerEntry> entries;

  private final long receivedBefore;
  private long received;

  /** Refunds that another program has made without writing entries. */
  private long unrecordedRefunds;

  ProviderPayment(String id, long received, boolean isRefused, List<LedgerEntry> entries) {
    this.id = id;
    this.received = received;
    this.isRefused = isRefused;
    this.entries = entries;
    receivedBefore = received;
  }

  public String id() {
    return id;
  }

  /** Returns whether {@code confirmPayment} rejected the payment, which is then owed in full. */
  public boolean isRefused() {
    return isRefused;
  }

  public long received() {
    return received;
  }

  public long netReversal() {
    long net = 0;
    for (LedgerEntry entry : entries(LedgerEntry.class).toList()) {
      if (entry instanceof Reversal reversal && reversal.undoneAt() == null) {
        net = Math.addExact(net, entry.amount());
      } else if (entry instanceof Reinstatement) {
        net = Math.subtractExact(net, entry.amount());
      }
    }
    return Math.max(0, net);
  }

  public long held() {
    if (received == 0) {
      return 0;
    }
    long sent = sum(refunds().filter(refund -> refund.is(State.SENT)));
    return Math.subtractExact(received - unrecordedRefunds, Math.addExact(sent, netReversal()));
  }

  /** Returns what the payment held right after its receipt, if this command has recorded that. */
  long heldOnReceipt() {
    return receivedBefore == 0 ? received : held();
  }

  /** Returns what the payer has taken back. Untyped money may be a chargeback, so it counts. */
  long takenBack() {
    long untyped =
        sum(refunds().filter(refund -> refund.is(State.SENT) && refund.match().isUntyped()));
    return received == 0 ? 0 : Math.addExact(netReversal(), untyped);
  }

  public long pending() {
    return sum(refunds().filter(ProviderRefund::isPending));
  }

  public long available() {
    return Math.subtractExact(held(), pending());
  }

  /** Records a total received so far. The largest total applies. */
  void receive(long total) {
    received = Math.max(received, total);
  }

  /** Returns whether the current command has raised the total. */
  boolean hasReceivedMore() {
    return received > receivedBefore;
  }

  /** Treats everything beyond this amount as refunded, although no entry says so. */
  void assumeAvailable(long amount) {
    unrecordedRefunds = available() - amount;
  }

  /** Returns the refunds, oldest first. */
  public Stream<ProviderRefund> refunds() {
    return entries(ProviderRefund.class);
  }

  public Optional<ProviderRefund> refund(String providerId) {
    return refunds()
        .filter(refund -> refund.isReported() && providerId.equals(refund.providerId()))
        .findFirst();
  }

  /** Returns the report without a key that may answer the request that began at this time. */
  Optional<ProviderRefund> possibleAnswer(@Nullable Instant requestedAt) {
    return refunds()
        .filter(refund -> refund.isReported() && requestedAt != null)
        .filter(refund -> Objects.equals(requestedAt, refund.attempts().unresolvedSince()))
        .findAny();
  }

  public Optional<Reversal> reversal(String eventId) {
    return entries(Reversal.class).filter(entry -> entry.eventId().equals(eventId)).findFirst();
  }

  public Optional<Reinstatement> reinstatement(String eventId) {
    return entries(Reinstatement.class)
        .filter(entry -> entry.eventId().equals(eventId))
        .findFirst();
  }

  private <E extends LedgerEntry> Stream<E> entries(Class<E> type) {
    return entries.stream()
        .filter(entry -> type.isInstance(entry) && entry.paymentId().equals(id))
        .map(type::cast);
  }

  static long sum(Stream<? extends LedgerEntry> entries) {
    return entries.mapToLong(LedgerEntry::amount).reduce(0, Math::addExact);
  }
}
