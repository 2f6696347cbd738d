package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.Rejected;
import io.orderingengine.internal.command.ledger.LedgerEntry.Kind;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records a provider's events in a ledger, so that neither their order nor duplicates matter.
 *
 * <p>A refund that was recorded without the provider's id must not count again when the provider
 * reports it. So a reported refund first uses up such entries, unless it is the result of one of
 * the engine's own attempts. It stores how much it has used, and gives that back if it turns out to
 * be one. A report without a key that may be the result of an unresolved attempt uses up nothing
 * until the attempt turns out to have another result.
 */
public record ProviderEvents(PaymentLedger ledger) {
  /** Records an event, or throws {@link Rejected}. */
  public void record(PaymentEvent event) {
    switch (event.type()) {
      case RECEIVED -> {
        if (event.amount().isPositive()) {
          ledger.receive(event.paymentId(), event.amount().amount(), false);
        }
      }
      case REFUNDED -> refunded(event);
      case REFUND_FAILED -> ledger.fail(refunded(event));
      case REVERSED -> reversed(event);
      case REINSTATED -> reinstated(event);
    }
  }

  /** Returns the entry with a provider's id, if it has one of these kinds. */
  public @Nullable LedgerEntry find(String paymentId, String id, Kind... kinds) {
    return ledger
        .entries(paymentId)
        .filter(entry -> id.equals(entry.eventId) && List.of(kinds).contains(entry.kind))
        .findFirst()
        .orElse(null);
  }

  private static void requireSameAmount(LedgerEntry known, PaymentEvent event) {
    if (known.amount() != event.amount().amount()) {
      throw new Rejected(new ConflictingPaymentEvent(event, Money.of(known.amount())));
    }
  }

  private LedgerEntry refunded(PaymentEvent event) {
    long amount = event.amount().amount();
    LedgerEntry attempt =
        ledger
            .entries(event.paymentId())
            .filter(entry -> entry.key().equals(event.refundKey()))
            .findAny()
            .orElse(null);
    Instant attemptedAt = attempt == null ? null : attempt.attemptedAt;
    LedgerEntry refund = find(event.paymentId(), event.id(), Kind.REFUND, Kind.UNKNOWN);
    if (refund != null) {
      requireSameAmount(refund, event);
    } else if (attempt != null
        && attempt.eventId == null
        && attempt.kind == Kind.UNKNOWN
        && attempt.amount() == amount) {
      refund = attempt;
      refund.payOut(event.id(), ledger.now());
    } else {
      refund = identify(event.paymentId(), event.id(), amount, entry -> true);
    }
    refund.kind = Kind.REFUND;
    if (attempt != null) {
      resolve(attempt, refund);
      possibleResult(event.paymentId(), attemptedAt).ifPresent(this::rematch);
    }
    return refund;
  }

  /** Ends an attempt whose refund is known. That may have been recorded before, without the key. */
  private void resolve(LedgerEntry attempt, LedgerEntry refund) {
    refund.attempts = Math.max(refund.attempts, Math.max(1, attempt.attempts));
    refund.attemptedAt = null;
    attempt.attemptedAt = null;
    attempt.leasedUntil = null;
    if (attempt.isOpen()) {
      ledger.fail(attempt);
      ledger.replaced = refund.hasFailed() ? refund : attempt;
    }
    unmatch(refund);
  }

  /** Returns the report that may be the result of the attempt that began at this time. */
  private Optional<LedgerEntry> possibleResult(String paymentId, @Nullable Instant attemptedAt) {
    return ledger
        .entries(paymentId)
        .filter(entry -> entry.isReported() && attemptedAt != null)
        .filter(entry -> Objects.equals(attemptedAt, entry.attemptedAt))
        .findAny();
  }

  private void rematch(LedgerEntry report) {
    report.attemptedAt = null;
    report.matched = useUp(report.paymentId, report.amount(), entry -> true);
  }

  /**
   * Adds money that went back under a provider's id. An entry with the same amount is reused if
   * there is one, which changes no sum, but keeps the id that a deprecated refund job knows.
   *
   * @param mayUseUp selects the unidentified entries that may contain this money
   */
  public LedgerEntry identify(
      String paymentId, String id, long amount, Predicate<LedgerEntry> mayUseUp) {
    Predicate<LedgerEntry> isSame = entry -> entry.amount() == amount;
    Instant attemptedAt =
        ledger
            .entries(paymentId)
            .filter(isSame.and(LedgerEntry::hasUnknownOutcome))
            .filter(attempt -> possibleResult(paymentId, attempt.attemptedAt).isEmpty())
            .findAny()
            .map(attempt -> attempt.attemptedAt)
            .orElse(null);
    LedgerEntry entry = null;
    long matched = 0;
    if (attemptedAt == null) {
      entry =
          ledger
              .entries(paymentId)
              .filter(isSame.and(LedgerEntry::isUnidentified))
              .findFirst()
              .orElse(null);
      matched = entry == null ? useUp(paymentId, amount, mayUseUp) : amount;
    }
    if (matched == 0) {
      entry =
          ledger
              .entries(paymentId)
              .filter(isSame.and(open -> open.isOpen() && open.attemptedAt == null))
              .findFirst()
              .orElse(null);
    }
    if (entry == null) {
      entry =
          add(
              paymentId,
              amount,
              matched == 0 ? RepaymentReason.RETURNED_ELSEWHERE : RepaymentReason.REFUND);
    }
    entry.payOut(id, ledger.now());
    entry.matched = matched;
    entry.attemptedAt = attemptedAt;
    return entry;
  }

  private LedgerEntry add(String paymentId, long amount, RepaymentReason reason) {
    ledger.requireRoom();
    return ledger.add(paymentId, amount, reason, false);
  }

  /** Takes up to this amount from the unidentified entries, and returns how much that was. */
  private long useUp(String paymentId, long amount, Predicate<LedgerEntry> mayUseUp) {
    long rest = amount;
    for (LedgerEntry entry :
        ledger.entries(paymentId).filter(mayUseUp.and(LedgerEntry::isUnidentified)).toList()) {
      if (rest > 0) {
        entry.kind = Kind.REPLACED;
        entry.fail(ledger.now());
        addUnidentified(entry, entry.amount() - rest);
        rest = Math.max(0, rest - entry.amount());
      }
    }
    return amount - rest;
  }

  private void addUnidentified(LedgerEntry source, long amount) {
    if (amount > 0) {
      ledger.add(source.paymentId, amount, source.reason(), true).doneAt = source.doneAt;
    }
  }

  /** Gives back what an entry has used up. Refunds that were reported since then get it first. */
  private void unmatch(LedgerEntry entry) {
    long rest = entry.matched;
    entry.matched = 0;
    for (LedgerEntry later : ledger.entries(entry.paymentId).toList()) {
      if (later != entry
          && later.kind == Kind.REFUND
          && later.attempts == 0
          && !later.row.createdAt().isBefore(entry.row.modifiedAt())) {
        long used = Math.min(rest, later.amount() - later.matched);
        later.matched += used;
        rest -= used;
      }
    }
    addUnidentified(entry, rest);
  }

  private void reversed(PaymentEvent event) {
    LedgerEntry known =
        find(event.paymentId(), event.id(), Kind.REVERSAL, Kind.OFFSET_REVERSAL, Kind.UNKNOWN);
    if (known == null) {
      add(event, Kind.REVERSAL);
    } else if (known.kind == Kind.UNKNOWN
        && known.hasFailed()
        && known.amount() < event.amount().amount()) {
      known.kind = Kind.REINSTATEMENT; // it was reported first, through the deprecated calls
      add(event, Kind.REVERSAL);
    } else {
      requireSameAmount(known, event);
      classifyAsReversal(known);
    }
    offset(event.paymentId());
  }

  private void reinstated(PaymentEvent event) {
    LedgerEntry known = find(event.paymentId(), event.id(), Kind.REINSTATEMENT);
    LedgerEntry reversal = find(event.paymentId(), event.id(), Kind.REVERSAL, Kind.UNKNOWN);
    if (known != null) {
      requireSameAmount(known, event);
    } else if (reversal == null
        || !reversal.hasFailed()
        || reversal.amount() != event.amount().amount()) {
      if (reversal != null) {
        classifyAsReversal(reversal);
        reversal.kind = reversal.hasFailed() ? Kind.OFFSET_REVERSAL : reversal.kind;
      }
      add(event, Kind.REINSTATEMENT).fail(ledger.now());
    }
    offset(event.paymentId());
  }

  private LedgerEntry add(PaymentEvent event, Kind kind) {
    LedgerEntry entry =
        add(event.paymentId(), event.amount().amount(), RepaymentReason.RETURNED_ELSEWHERE);
    entry.payOut(event.id(), ledger.now());
    entry.kind = kind;
    return entry;
  }

  private void classifyAsReversal(LedgerEntry entry) {
    if (entry.kind == Kind.UNKNOWN) {
      entry.kind = Kind.REVERSAL;
      unmatch(entry);
    }
  }

  /** Makes the entries that count add up to a payment's net reversal. */
  private void offset(String paymentId) {
    long net = netReversal(paymentId);
    List<LedgerEntry> counted = countedReversals(paymentId).toList();
    if (PaymentLedger.sum(counted.stream()) != net) {
      for (LedgerEntry entry : counted) {
        entry.kind = entry.kind == Kind.REVERSAL ? Kind.OFFSET_REVERSAL : Kind.REPLACED;
        entry.fail(ledger.now());
      }
      if (net > 0) {
        LedgerEntry rest = add(paymentId, net, RepaymentReason.RETURNED_ELSEWHERE);
        rest.payOut(null, ledger.now());
        rest.kind = Kind.NET_REVERSAL;
      }
    }
  }

  /** Returns what was reversed and not reinstated, according to the events. */
  public long netReversal(String paymentId) {
    long net = 0;
    for (LedgerEntry entry : ledger.entries(paymentId).toList()) {
      long sign =
          switch (entry.kind) {
            case REVERSAL -> entry.hasFailed() ? 0 : 1;
            case OFFSET_REVERSAL -> 1;
            case REINSTATEMENT -> -1;
            case NET_REVERSAL -> entry.hasFailed() ? -1 : 0;
            case UNKNOWN, REFUND, REPLACED -> 0;
          };
      net = Math.addExact(net, sign * entry.amount());
    }
    return Math.max(0, net);
  }

  public Stream<LedgerEntry> countedReversals(String paymentId) {
    return ledger
        .entries(paymentId)
        .filter(
            entry ->
                !entry.hasFailed()
                    && (entry.kind == Kind.REVERSAL || entry.kind == Kind.NET_REVERSAL));
  }
}
