package io.orderingengine.internal.order.mapper;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.internal.order.ledger.LedgerEntry;
import io.orderingengine.internal.order.ledger.LedgerEntryId;
import io.orderingengine.internal.order.ledger.ProviderPayment;
import io.orderingengine.internal.order.ledger.ProviderRefund;
import io.orderingengine.internal.order.ledger.ProviderRefund.Progress;
import io.orderingengine.internal.order.ledger.ProviderRefund.State;
import io.orderingengine.internal.order.ledger.RefundMatch;
import io.orderingengine.internal.order.ledger.RefundRetryState;
import io.orderingengine.internal.order.ledger.Reinstatement;
import io.orderingengine.internal.order.ledger.Reversal;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.RepaymentRow;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Encodes ledger entries as {@code repayment} rows. The rows keep the two rules of schema version
 * 5, on which stored data and SQL sums rely: a row is owed while {@code done_at} is null, and is
 * subtracted from its payment while {@code failed_at} is null. Every encoding gives correct sums
 * under those rules.
 *
 * <pre>
 * entry                      kind             movement  done_at  failed_at
 * pending refund             -                -         -        -
 * sent refund                REFUND           id        set      -
 * failed refund              REFUND           id        set      set
 * withdrawn refund           -                -         set      set
 * sent, unidentified refund  -                -         set      -
 * replaced refund            REPLACED         -         set      set
 * untyped event              -                id        set      set if it failed
 * reversal                   REVERSAL         id        set      set if it was undone
 * reversal, if offset        OFFSET_REVERSAL  id        set      set
 * reinstatement              REINSTATEMENT    id        set      set
 * none                       NET_REVERSAL     -         set      -
 * </pre>
 *
 * <p>Those rules cannot express a partial or negative amount. After a reinstatement, the payment's
 * reversals are therefore <em>offset</em>: they are no longer subtracted, and one {@code
 * NET_REVERSAL} row holds the remainder. For example, a chargeback of 1,000 with 300 reinstated
 * takes three rows. An outdated {@code NET_REVERSAL} becomes {@code REPLACED}. A {@code
 * NET_REVERSAL} that a version 5 engine has marked as failed is decoded as a reinstatement.
 */
public final class LedgerEntryEncoding {
  private static final String REFUND = "REFUND";
  private static final String REPLACED = "REPLACED";
  private static final String REVERSAL = "REVERSAL";
  private static final String OFFSET_REVERSAL = "OFFSET_REVERSAL";
  private static final String REINSTATEMENT = "REINSTATEMENT";
  private static final String NET_REVERSAL = "NET_REVERSAL";

  private LedgerEntryEncoding() {}

  /**
   * Decodes a row into its ledger entries. The row of a reversal or reinstatement also yields a
   * {@code RECLASSIFIED} refund, because the row may first have been recorded as a refund. That
   * extra entry preserves the idempotency key and the retry state.
   */
  public static List<LedgerEntry> decode(RepaymentRow row, String paymentId) {
    ProviderRefund refund = refund(row, paymentId);
    if (!refund.is(State.RECLASSIFIED)) {
      return List.of(refund);
    }
    LedgerEntryId id = refund.entryId();
    String eventId = eventId(refund);
    Instant doneAt = Objects.requireNonNullElse(row.doneAt(), row.createdAt());
    if (REVERSAL.equals(row.kind()) || OFFSET_REVERSAL.equals(row.kind())) {
      Instant undoneAt = REVERSAL.equals(row.kind()) ? row.failedAt() : null;
      return List.of(refund, new Reversal(id, paymentId, eventId, row.amount(), doneAt, undoneAt));
    }
    return row.failedAt() == null
        ? List.of(refund)
        : List.of(refund, new Reinstatement(id, paymentId, eventId, row.amount(), row.failedAt()));
  }

  /** Returns whether a row matches a known encoding and can be decoded. */
  public static boolean isValid(RepaymentRow row) {
    long matched = Objects.requireNonNullElse(row.matchedAmount(), 0L);
    boolean isPending = row.kind() == null && row.movement() == null && row.failedAt() == null;
    return (row.doneAt() != null || isPending)
        && matched >= 0
        && matched <= (row.movement() == null ? 0 : row.amount())
        && fitsItsKind(row)
        && Stream.of(RepaymentReason.values()).map(Enum::name).anyMatch(row.reason()::equals);
  }

  private static boolean fitsItsKind(RepaymentRow row) {
    return row.kind() == null
        || switch (row.kind()) {
          case REFUND, REVERSAL -> row.movement() != null;
          case OFFSET_REVERSAL, REINSTATEMENT -> row.movement() != null && row.failedAt() != null;
          case REPLACED -> row.failedAt() != null && row.movement() == null;
          case NET_REVERSAL -> row.movement() == null || row.failedAt() != null;
          default -> false;
        };
  }

  /**
   * Returns whether a row could record a reversal (a chargeback), even a reversal that was later
   * reinstated.
   */
  public static boolean mayBeReversal(RepaymentRow row) {
    return row.kind() == null ? row.movement() != null : row.kind().endsWith(REVERSAL);
  }

  /** Returns whether a row may be a reversal, a refund outside the engine, or a manual refund. */
  public static boolean mayCauseDebt(RepaymentRow row) {
    return mayBeReversal(row)
        || row.reason().equals(RepaymentReason.RETURNED_ELSEWHERE.name())
        || refund(row).isManual();
  }

  /** Returns the id under which a refund is listed among the payment's events. */
  static String eventId(ProviderRefund refund) {
    return Objects.requireNonNullElse(refund.providerId(), "unidentified-" + refund.id());
  }

  /**
   * Decodes a single row as a refund. If the row records a different kind of ledger entry, the
   * returned refund has the state {@code RECLASSIFIED}.
   */
  public static ProviderRefund refund(RepaymentRow row) {
    return refund(row, row.reference());
  }

  private static ProviderRefund refund(RepaymentRow row, String paymentId) {
    boolean isUntyped = row.kind() == null && row.movement() != null;
    return new ProviderRefund(
        idOf(row),
        paymentId,
        row.amount(),
        reason(row),
        new Progress(state(row), row.movement(), row.doneAt(), row.failedAt()),
        attempts(row),
        new RefundMatch(
            Objects.requireNonNullElse(row.matchedAmount(), 0L), isUntyped, row.modifiedAt()));
  }

  /**
   * Decodes the retry state. The engine counts its requests from the start of a lease, so a claim
   * without a count was stored by an application's own refund job. That job may have sent the
   * refund at any time since the row was created, so the outcome is unknown.
   */
  private static RefundRetryState attempts(RepaymentRow row) {
    boolean isForeignClaim =
        row.doneAt() == null
            && row.claimedUntil() != null
            && row.attempts() == null
            && row.attemptedAt() == null
            && row.lastError() == null;
    return new RefundRetryState(
        isForeignClaim ? 1 : Objects.requireNonNullElse(row.attempts(), 0L),
        isForeignClaim ? row.createdAt() : row.attemptedAt(),
        row.claimedUntil(),
        row.retryAt(),
        row.lastError());
  }

  public static RepaymentReason reason(RepaymentRow row) {
    try {
      return RepaymentReason.valueOf(row.reason());
    } catch (IllegalArgumentException unknown) {
      throw DamagedRowException.ofOrder(
          row.orderId(), "a refund has the unknown reason " + row.reason(), unknown);
    }
  }

  private static State state(RepaymentRow row) {
    if (row.kind() != null && !REFUND.equals(row.kind())) {
      return REPLACED.equals(row.kind()) ? State.REPLACED : State.RECLASSIFIED;
    }
    if (row.doneAt() == null) {
      return State.PENDING;
    }
    if (row.failedAt() == null) {
      return State.SENT;
    }
    return row.movement() == null ? State.WITHDRAWN : State.FAILED;
  }

  /** Creates the row for a new entry. */
  static RepaymentRow newRow(LedgerEntry entry, long orderId) {
    RepaymentReason reason =
        entry instanceof ProviderRefund refund
            ? refund.reason()
            : RepaymentReason.RETURNED_ELSEWHERE;
    return newRow(entry.entryId(), orderId, reason, entry.paymentId(), entry.amount());
  }

  static LedgerEntryId idOf(RepaymentRow row) {
    return new LedgerEntryId(row.id(), row.idempotencyKey(), row.createdAt());
  }

  private static RepaymentRow newRow(
      LedgerEntryId id, long orderId, RepaymentReason reason, String paymentId, long amount) {
    return RepaymentRow.pending(
        id.value(), orderId, reason.name(), paymentId, amount, id.createdAt(), id.key());
  }

  /** Returns a copy of an entry's row, with the entry's current state. */
  static RepaymentRow encode(LedgerEntry entry, RepaymentRow before) {
    var row = new RepaymentRowBuilder(before);
    if (entry instanceof ProviderRefund refund) {
      encodeAttempts(refund, row);
      if (!refund.is(State.RECLASSIFIED)) {
        encodeProgress(refund, row);
      }
    } else if (entry instanceof Reversal reversal) {
      boolean isOffset = reversal.undoneAt() == null && before.failedAt() != null;
      row.kind = isOffset ? OFFSET_REVERSAL : REVERSAL;
      row.movement = reversal.eventId();
      row.doneAt = reversal.recordedAt();
    } else if (entry instanceof Reinstatement reinstated && !NET_REVERSAL.equals(before.kind())) {
      Instant at = reinstated.recordedAt();
      row.kind = REINSTATEMENT;
      row.movement = reinstated.eventId();
      row.doneAt = Objects.requireNonNullElse(before.doneAt(), at);
      row.failedAt = at;
    }
    return row.build();
  }

  private static void encodeProgress(ProviderRefund refund, RepaymentRowBuilder row) {
    boolean isTyped = refund.isReported() && !refund.match().isUntyped();
    row.kind = refund.is(State.REPLACED) ? REPLACED : isTyped ? REFUND : null;
    row.movement = refund.providerId();
    row.doneAt = refund.progress().closedAt();
    row.failedAt = refund.progress().voidedAt();
  }

  private static void encodeAttempts(ProviderRefund refund, RepaymentRowBuilder row) {
    RefundRetryState attempts = refund.attempts();
    long matched = refund.match().amount();
    boolean isCounting =
        attempts.count() > 0 || (refund.isPending() && attempts.leasedUntil() != null);
    row.attempts = isCounting ? attempts.count() : null;
    row.attemptedAt = attempts.unresolvedSince();
    row.claimedUntil = attempts.leasedUntil();
    row.retryAt = attempts.retryAt();
    row.lastError = attempts.lastError();
    row.matchedAmount = matched == 0 ? null : matched;
  }

  static boolean countsAsReversal(RepaymentRow row) {
    return row.failedAt() == null
        && (REVERSAL.equals(row.kind()) || NET_REVERSAL.equals(row.kind()));
  }

  /** Returns a copy of a reversal row whose amount is no longer subtracted from the payment. */
  static RepaymentRow offset(RepaymentRow reversal, Instant now) {
    var row = new RepaymentRowBuilder(reversal);
    row.kind = REVERSAL.equals(reversal.kind()) ? OFFSET_REVERSAL : REPLACED;
    row.failedAt = now;
    return row.build();
  }

  static RepaymentRow netReversal(
      LedgerEntryId id, long orderId, ProviderPayment payment, Instant now) {
    RepaymentReason reason = RepaymentReason.RETURNED_ELSEWHERE;
    var row =
        new RepaymentRowBuilder(newRow(id, orderId, reason, payment.id(), payment.netReversal()));
    row.kind = NET_REVERSAL;
    row.doneAt = now;
    return row.build();
  }
}
