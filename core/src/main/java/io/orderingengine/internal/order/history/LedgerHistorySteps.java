package io.orderingengine.internal.order.history;

import static io.orderingengine.order.OrderHistoryType.CHARGED_BACK;
import static io.orderingengine.order.OrderHistoryType.PAYMENT_RECEIVED;
import static io.orderingengine.order.OrderHistoryType.REFUND_FAILED;
import static io.orderingengine.order.OrderHistoryType.REFUND_PAID_MANUALLY;
import static io.orderingengine.order.OrderHistoryType.REFUND_SENT;
import static io.orderingengine.order.OrderHistoryType.REINSTATED;
import static io.orderingengine.order.OrderHistoryType.STORE_CREDIT_WITHDRAWN;

import io.orderingengine.internal.order.ledger.LedgerEntry;
import io.orderingengine.internal.order.ledger.ProviderRefund;
import io.orderingengine.internal.order.ledger.Reinstatement;
import io.orderingengine.internal.order.ledger.Reversal;
import io.orderingengine.internal.order.mapper.CorrectionRows;
import io.orderingengine.internal.order.mapper.LedgerConverter;
import io.orderingengine.internal.order.mapper.LedgerEntryEncoding;
import io.orderingengine.internal.order.mapper.StoredLedger;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.support.CanIgnoreReturnValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives the history steps of an order's provider payments from its ledger. Not thread-safe. */
final class LedgerHistorySteps {
  final List<HistoryStep> steps = new ArrayList<>();

  /** The initial replay state of each received payment, by payment id. */
  final Map<String, ReplayedPayment> payments = new LinkedHashMap<>();

  private final Map<ProviderRefund, HistoryStep> sentRefunds = new LinkedHashMap<>();
  private final HistoryRows source;
  private final Map<String, List<OrderChangeRow>> raisesByPayment;
  private final boolean isTopUp;

  LedgerHistorySteps(HistoryRows source, OrderFacts facts) {
    this.source = source;
    isTopUp = facts.isTopUp();
    raisesByPayment = LedgerConverter.raises(source.changes());
    StoredLedger ledger = source.prefetched().ledger();
    ledger.payments().stream()
        .filter(row -> row.received() > 0)
        .forEach(row -> addPayment(ledger.paymentId(row.reference()), row));
    PaymentRow payment = source.rows().payment();
    if (ledger.payments().isEmpty() && payment.reference() != null && payment.paidAt() != null) {
      payments.put(payment.reference(), new ReplayedPayment(false));
      addReceipt(payment.reference(), payment.paidAt(), 0, facts.money().providerPart());
    }
    ledger.entries().stream()
        .flatMap(row -> LedgerEntryEncoding.decode(row, ledger.paymentId(row.reference())).stream())
        .filter(entry -> payments.containsKey(entry.paymentId()))
        .forEach(this::addEntry);
    sentRefunds.keySet().forEach(this::dateLateMatch);
  }

  private void addPayment(String id, OutsidePaymentRow row) {
    if (payments.putIfAbsent(id, new ReplayedPayment(row.isRefused())) != null) {
      return;
    }
    List<OrderChangeRow> raises = raisesByPayment.getOrDefault(id, List.of());
    long first = row.received() - raises.stream().mapToLong(OrderChangeRow::amount).sum();
    addReceipt(id, raises.isEmpty() ? timeOfTotal(row) : row.createdAt(), row.id(), first);
    raises.forEach(raise -> addReceipt(id, raise.createdAt(), raise.id(), raise.amount()));
  }

  /**
   * Estimates when a payment was received in full, because earlier versions did not store its
   * instalments. The estimate is normally the row's last modification time. If the row was created
   * before the order was paid and modified afterwards, the estimate is the time at which the order
   * was paid.
   */
  private Instant timeOfTotal(OutsidePaymentRow row) {
    Instant paidAt = source.rows().payment().paidAt();
    return paidAt != null && !row.createdAt().isAfter(paidAt) && row.modifiedAt().isAfter(paidAt)
        ? paidAt
        : row.modifiedAt();
  }

  private void addReceipt(String paymentId, Instant time, long id, long amount) {
    if (amount > 0) {
      boolean topsUp = isTopUp && !Objects.requireNonNull(payments.get(paymentId)).isRefused();
      var step = new HistoryStep(topsUp ? OrderHistoryType.TOPPED_UP : PAYMENT_RECEIVED, time, id);
      step.creditChange = topsUp ? amount : 0;
      step.paymentId = paymentId;
      steps.add(step.amount(amount));
    }
  }

  private void addEntry(LedgerEntry entry) {
    CorrectionRows corrections = source.prefetched().corrections();
    if (entry instanceof Reversal reversal && corrections.isCorrection(reversal.eventId())) {
      add(OrderHistoryType.PAYMENT_CORRECTED, reversal.recordedAt(), entry, reversal.eventId())
              .wasPaidAt =
          corrections.wasPaidAt(reversal.eventId()).orElse(null);
    } else if (entry instanceof Reversal reversal) {
      add(CHARGED_BACK, reversal.recordedAt(), entry, reversal.eventId());
      if (reversal.undoneAt() != null) {
        add(REINSTATED, reversal.undoneAt(), entry, reversal.eventId());
      }
    } else if (entry instanceof Reinstatement reinstatement) {
      add(REINSTATED, reinstatement.recordedAt(), entry, reinstatement.eventId());
    } else if (entry instanceof ProviderRefund refund
        && (refund.is(ProviderRefund.State.SENT) || refund.is(ProviderRefund.State.FAILED))) {
      addRefund(refund, Objects.requireNonNull(payments.get(refund.paymentId())));
    }
  }

  /**
   * Adds the history steps of a sent or failed refund. No step is added for a refund that was
   * stored as sent when it was granted, because the replay treats such a refund as sent
   * immediately.
   */
  private void addRefund(ProviderRefund refund, ReplayedPayment payment) {
    Instant sentAt = Objects.requireNonNull(refund.progress().closedAt());
    if (!refund.isReported() && !sentAt.isAfter(refund.entryId().createdAt())) {
      payment.sentWhenOwed += refund.amount();
      return;
    }
    payment.sentWhenOwed += refund.match().amount();
    HistoryStep sent = addSent(refund, sentAt);
    sent.sent = refund.amount() - refund.match().amount();
    sent.wasOwed = refund.reason() != RepaymentReason.RETURNED_ELSEWHERE;
    sentRefunds.put(refund, sent);
    Instant failedAt = refund.progress().voidedAt();
    if (failedAt != null) {
      HistoryStep failed =
          source
              .prefetched()
              .credits()
              .withdrawalOf(refund.id())
              .map(row -> addCredit(STORE_CREDIT_WITHDRAWN, failedAt, refund, row))
              .orElseGet(() -> add(REFUND_FAILED, failedAt, refund, refund.providerId()));
      failed.undoes = sent;
      failed.sent = -refund.amount();
    }
  }

  /**
   * Keeps a report that counted as a new refund on its day, although it has turned out to be a part
   * of an old sum. The report that completed the sum takes the amount back.
   */
  private void dateLateMatch(ProviderRefund part) {
    HistoryStep step = Objects.requireNonNull(sentRefunds.get(part));
    long matched = part.match().amount();
    if (matched > 0 && !step.wasOwed) {
      sentRefunds.entrySet().stream()
          .filter(other -> other.getKey().paymentId().equals(part.paymentId()))
          .filter(other -> other.getKey().match().amount() > 0)
          .map(Map.Entry::getValue)
          .filter(last -> last.wasOwed && last.time.isAfter(step.time))
          .filter(last -> !last.time.isAfter(part.match().changedAt()))
          .max(HistoryStep.RECORDED_FIRST)
          .ifPresent(
              last -> {
                step.sent += matched;
                last.sent -= matched;
              });
    }
  }

  private HistoryStep addSent(ProviderRefund refund, Instant sentAt) {
    if (!refund.isManual()) {
      return add(REFUND_SENT, sentAt, refund, refund.providerId());
    }
    StoreCreditRow credit = source.prefetched().credits().ofLedgerEntry(refund.id()).orElse(null);
    return credit == null
        ? add(REFUND_PAID_MANUALLY, sentAt, refund, null)
        : addCredit(OrderHistoryType.STORE_CREDIT, sentAt, refund, credit);
  }

  private HistoryStep addCredit(
      OrderHistoryType type, Instant time, ProviderRefund refund, StoreCreditRow credit) {
    var step = new HistoryStep(type, time, credit.id());
    step.paymentId = refund.paymentId();
    step.reference = Long.toString(credit.balanceHistoryId());
    steps.add(step.amount(refund.amount()));
    return step;
  }

  @CanIgnoreReturnValue
  private HistoryStep add(
      OrderHistoryType type, Instant time, LedgerEntry entry, @Nullable String reference) {
    var step = new HistoryStep(type, time, entry.id());
    step.hasOldId =
        (type == REFUND_FAILED || type == REINSTATED) && time.isAfter(entry.entryId().createdAt());
    step.paymentId = entry.paymentId();
    step.reference = reference;
    steps.add(step.amount(entry.amount()));
    return step;
  }
}
