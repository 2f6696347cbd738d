package io.orderingengine.internal.legacy;

import io.orderingengine.internal.command.order.OrderUpdate;
import io.orderingengine.internal.command.order.PaymentOperations;
import io.orderingengine.internal.gateway.OrderGateway;
import io.orderingengine.internal.gateway.QueryGateway;
import io.orderingengine.internal.order.ledger.PaymentEventRecorder;
import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.ledger.ProviderRefund;
import io.orderingengine.internal.order.ledger.ProviderRefund.State;
import io.orderingengine.internal.order.mapper.LedgerEntryEncoding;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.PaymentNotFound;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentNotFound;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.order.Repayments;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Implements the deprecated {@link Repayments} API on the ledger. Thread-safe. */
@SuppressWarnings("deprecation")
public record LegacyRepayments(OrderGateway calls) implements Repayments {
  @Override
  public Page<Repayment> due(PageRequest request) {
    return calls
        .reader()
        .page(request, StoreQueries::dueRepayments, QueryGateway::position, LegacyRepayments::view);
  }

  @Override
  public boolean claim(long repaymentId, Duration time) {
    Require.positive("repaymentId", repaymentId);
    Require.positive("time", time);
    return onEntry(
            "claim repayment",
            repaymentId,
            (update, refund) -> {
              Instant now = update.order().ledger().clockTime();
              boolean isFree = refund.isPending() && !refund.isLeased(now);
              if (isFree) {
                // Lease the refund without marking it as being sent, because callers of claim()
                // never report that sending has failed.
                refund.attempts().claim(now.plus(time));
              }
              return isFree;
            })
        .fold(isFree -> isFree, notFound -> false);
  }

  @Override
  public void whileSending(long repaymentId, Duration time, Callable<?> send) throws Exception {
    Require.positive("repaymentId", repaymentId);
    Require.positive("time", time);
    Require.present("send", send);
    Optional<LegacyRefundAttempt> sending =
        onEntry(
                "send repayment",
                repaymentId,
                (update, refund) ->
                    LegacyRefundAttempt.begin(refund, update.order().ledger().clockTime(), time))
            .fold(begun -> begun, notFound -> Optional.empty());
    if (sending.isEmpty()) {
      return;
    }
    try {
      send.call();
    } catch (Exception | Error failure) {
      try {
        var unused =
            onEntry("repayment failed", repaymentId, (update, refund) -> sending.get().end(refund));
      } catch (RuntimeException second) {
        failure.addSuppressed(second);
      }
      throw failure;
    }
  }

  @Override
  public Outcome<Repayment> done(long repaymentId) {
    return onEntry(
        "repaid",
        Require.positive("repaymentId", repaymentId),
        (update, refund) -> {
          PaymentLedger ledger = update.order().ledger();
          if (refund.isPending() || (refund.is(State.WITHDRAWN) && !wasReported(ledger, refund))) {
            refund.markSent(null, ledger.now());
          }
          return view(update.writer().ledger().row(repaymentId));
        });
  }

  /**
   * Returns whether the provider has already reported this withdrawn refund in a payment event.
   * That is possible because a refund can be withdrawn while a job is sending it. If the provider
   * has not reported the refund, {@link #done} marks it as sent.
   */
  private static boolean wasReported(PaymentLedger ledger, ProviderRefund withdrawn) {
    return ledger
        .payment(withdrawn.paymentId())
        .refunds()
        .dropWhile(refund -> refund != withdrawn)
        .anyMatch(refund -> refund.isReported() && refund.amount() == withdrawn.amount());
  }

  private <T> Outcome<T> onEntry(
      String kind, long id, BiFunction<OrderUpdate, ProviderRefund, T> change) {
    return calls.runOnOwner(
        OrderGateway.ownerOfRefund(id),
        new RepaymentNotFound(id),
        PaymentOperations.onLedger(
            kind,
            null,
            update -> update.accept(change.apply(update, update.order().ledger().refund(id)))));
  }

  @Override
  public Outcome<Order> returned(String reference, String movement, Money amount) {
    return report(
        "returned",
        new LegacyPaymentEvent(reference, movement, amount),
        LegacyPaymentEvent::returned);
  }

  @Override
  public Outcome<Order> failed(String reference, String movement, Money amount) {
    return report(
        "repayment failed",
        new LegacyPaymentEvent(reference, movement, amount),
        LegacyPaymentEvent::failed);
  }

  private interface Report {
    @Nullable Rejection record(LegacyPaymentEvent movement, PaymentEventRecorder events);
  }

  private Outcome<Order> report(String kind, LegacyPaymentEvent movement, Report report) {
    String reference = movement.paymentId();
    return calls.runOnOwner(
        queries ->
            Optional.ofNullable(queries.find(Table.OUTSIDE_PAYMENTS.key(reference)))
                .map(OutsidePaymentRow::orderId),
        new PaymentNotFound(reference),
        PaymentOperations.onLedger(
            kind,
            null,
            update -> update.decide(report.record(movement, update.order().eventsOf(reference)))));
  }

  @Override
  public List<Repayment> of(OrderId orderId) {
    long order = Require.present("orderId", orderId).value();
    return all(queries -> queries.repayments(order));
  }

  @Override
  public List<Repayment> findByReference(String reference) {
    if (!Require.canMatch("reference", reference)) {
      return List.of();
    }
    return all(queries -> queries.repayments(reference));
  }

  private List<Repayment> all(Function<StoreQueries, List<RepaymentRow>> query) {
    return calls.reader().read(query).stream().map(LegacyRepayments::view).toList();
  }

  private static Repayment view(RepaymentRow row) {

    RepaymentStatus ended =
        row.movement() == null ? RepaymentStatus.WITHDRAWN : RepaymentStatus.FAILED;
    RepaymentStatus status =
        row.doneAt() == null
            ? RepaymentStatus.DUE
            : row.failedAt() != null ? ended : RepaymentStatus.DONE;
    return new Repayment(
        row.id(),
        OrderId.of(row.orderId()),
        LedgerEntryEncoding.reason(row),
        row.reference(),
        Money.of(row.amount()),
        row.createdAt(),
        row.doneAt(),
        LedgerEntryEncoding.refund(row).key(),
        row.failedAt(),
        status);
  }
}
