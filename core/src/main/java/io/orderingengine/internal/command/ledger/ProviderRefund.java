package io.orderingengine.internal.command.ledger;

import io.orderingengine.order.RepaymentReason;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A refund through a provider payment, requested by the engine or made outside it. Its amount never
 * changes: if another amount becomes owed, the refund is withdrawn and a new one follows.
 *
 * <pre>
 * PENDING ---&gt; SENT ---&gt; FAILED
 *    |          ^
 *    v          | the provider had already accepted it
 * WITHDRAWN ----+
 * </pre>
 */
public final class ProviderRefund implements LedgerEntry {
  /** The state of a refund. Only a sent refund lowers what its payment holds. */
  public enum State {
    /** The refund is owed. */
    PENDING,
    /** The provider has accepted the refund, or somebody has paid it in another way. */
    SENT,
    /** The provider has reported a failure, so the shop still has the money. */
    FAILED,
    /** The refund stopped being owed before it was known to be sent. */
    WITHDRAWN,
    /** Reported refunds have taken its place; see {@link UnidentifiedRefunds}. */
    REPLACED,
    /** The money turned out to be a reversal or a reinstatement; see {@link UntypedMovements}. */
    RECLASSIFIED
  }

  /**
   * What has happened to a refund.
   *
   * @param providerId the provider's id of the refund, or null if none was reported
   * @param closedAt when the refund stopped being pending, or null
   * @param voidedAt when the refund failed, was withdrawn or was replaced, or null
   */
  public record Progress(
      State state,
      @Nullable String providerId,
      @Nullable Instant closedAt,
      @Nullable Instant voidedAt) {
    static final Progress PENDING = new Progress(State.PENDING, null, null, null);
  }

  private final EntryId entryId;
  private final String paymentId;
  private final long amount;
  private final RepaymentReason reason;
  private final Attempts attempts;
  private final Match match;
  private Progress progress;

  /** Creates a pending refund. */
  ProviderRefund(EntryId entryId, String paymentId, long amount, RepaymentReason reason) {
    this(
        entryId,
        paymentId,
        amount,
        reason,
        Progress.PENDING,
        new Attempts(),
        new Match(0, false, entryId.createdAt()));
  }

  ProviderRefund(
      EntryId entryId,
      String paymentId,
      long amount,
      RepaymentReason reason,
      Progress progress,
      Attempts attempts,
      Match match) {
    this.entryId = entryId;
    this.paymentId = paymentId;
    this.amount = amount;
    this.reason = reason;
    this.progress = progress;
    this.attempts = attempts;
    this.match = match;
  }

  @Override
  public EntryId entryId() {
    return entryId;
  }

  @Override
  public String paymentId() {
    return paymentId;
  }

  @Override
  public long amount() {
    return amount;
  }

  public RepaymentReason reason() {
    return reason;
  }

  public Attempts attempts() {
    return attempts;
  }

  public Match match() {
    return match;
  }

  public Progress progress() {
    return progress;
  }

  public @Nullable String providerId() {
    return progress.providerId;
  }

  /** Returns the idempotency key of its requests. */
  public String key() {
    return Objects.requireNonNullElse(entryId.key(), "repayment-" + id());
  }

  public boolean is(State state) {
    return progress.state == state;
  }

  public boolean isPending() {
    return is(State.PENDING);
  }

  /** Returns whether the refund has a provider's id, and so is sent or has failed. */
  public boolean isReported() {
    return providerId() != null && (is(State.SENT) || is(State.FAILED));
  }

  /** Returns whether an operator has paid the refund without the provider. */
  public boolean isManual() {
    return manualId().equals(providerId());
  }

  String manualId() {
    return "manual-" + id();
  }

  /** Returns whether this reported refund is known to be the result of one of the engine's keys. */
  boolean answersARequest() {
    return attempts.count() > 0 && attempts.unresolvedSince() == null;
  }

  /** Returns whether the refund can still get a provider's id. */
  boolean canBeReported() {
    return providerId() == null && !is(State.REPLACED) && !is(State.RECLASSIFIED);
  }

  /** Returns whether the provider may have made this refund without the ledger knowing. */
  boolean hasUnknownOutcome() {
    return awaitsResult() && attempts.unresolvedSince() != null;
  }

  public boolean isLeased(Instant now) {
    return awaitsResult() && attempts.isLeased(now);
  }

  private boolean awaitsResult() {
    return providerId() == null && !is(State.SENT);
  }

  /** Records that the money has left, under the provider's id if there is one. */
  public void markSent(@Nullable String providerId, Instant now) {
    progress = new Progress(State.SENT, providerId, is(State.SENT) ? progress.closedAt : now, null);
    attempts.resolve();
  }

  /** Moves the refund to a state in which it does not count. */
  void end(State state, Instant now) {
    progress =
        new Progress(
            state,
            providerId(),
            Objects.requireNonNullElse(progress.closedAt, now),
            Objects.requireNonNullElse(progress.voidedAt, now));
  }
}
