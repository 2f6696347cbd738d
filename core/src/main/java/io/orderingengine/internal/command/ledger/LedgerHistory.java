package io.orderingengine.internal.command.ledger;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the stored rows of a ledger back to the events that they record. */
public final class LedgerHistory {
  private LedgerHistory() {}

  /** Returns the events, oldest first. */
  public static List<RecordedPaymentEvent> of(
      OrderRows order, List<OutsidePaymentRow> payments, List<RepaymentRow> repayments) {
    Stream<RecordedPaymentEvent> received =
        payments.stream()
            .filter(row -> row.received() > 0)
            .map(
                row ->
                    new RecordedPaymentEvent(
                        PaymentEvent.received(
                            PaymentLedger.paymentId(row.reference(), order),
                            Money.of(row.received())),
                        row.modifiedAt()));
    return Stream.concat(
            received, repayments.stream().map(LedgerEntry::new).flatMap(LedgerHistory::events))
        .sorted(Comparator.comparing(RecordedPaymentEvent::recordedAt))
        .toList();
  }

  private static Stream<RecordedPaymentEvent> events(LedgerEntry entry) {
    return switch (entry.kind) {
      case UNKNOWN, REFUND ->
          entry.isWithdrawn()
              ? Stream.empty()
              : Stream.concat(
                  event(entry, PaymentEvent.Type.REFUNDED, entry.doneAt),
                  event(entry, PaymentEvent.Type.REFUND_FAILED, entry.failedAt));
      case REVERSAL ->
          Stream.concat(
              event(entry, PaymentEvent.Type.REVERSED, entry.doneAt),
              event(entry, PaymentEvent.Type.REINSTATED, entry.failedAt));
      case OFFSET_REVERSAL -> event(entry, PaymentEvent.Type.REVERSED, entry.doneAt);
      case REINSTATEMENT, NET_REVERSAL ->
          event(entry, PaymentEvent.Type.REINSTATED, entry.failedAt);
      case REPLACED -> Stream.empty();
    };
  }

  private static Stream<RecordedPaymentEvent> event(
      LedgerEntry entry, PaymentEvent.Type type, @Nullable Instant at) {
    String id = Objects.requireNonNullElse(entry.eventId, "unidentified-" + entry.id());
    var event = new PaymentEvent(type, entry.paymentId, id, Money.of(entry.amount()), null);
    return at == null ? Stream.empty() : Stream.of(new RecordedPaymentEvent(event, at));
  }
}
