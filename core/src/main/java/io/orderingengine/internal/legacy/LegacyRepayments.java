package io.orderingengine.internal.legacy;

import io.orderingengine.check.Require;
import io.orderingengine.internal.CommandGateway;
import io.orderingengine.internal.OrderCalls;
import io.orderingengine.internal.command.ledger.LedgerEntry;
import io.orderingengine.internal.command.ledger.LedgerEntry.Kind;
import io.orderingengine.internal.command.ledger.LedgerEntry.Sending;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.ProviderEvents;
import io.orderingengine.internal.command.order.OrderAggregate;
import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.PaymentNotFound;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentNotFound;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.order.Repayments;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps {@link Repayments} to the ledger. Its calls do not say whether money went back in a refund
 * or in a chargeback, so their entries have no kind until a partial failure shows it. Thread-safe.
 */
@SuppressWarnings("deprecation")
public record LegacyRepayments(OrderCalls calls) implements Repayments {
  @Override
  public Page<Repayment> due(PageRequest request) {
    return calls
        .gateway()
        .page(
            request, StoreQueries::dueRepayments, CommandGateway::position, LegacyRepayments::view);
  }

  @Override
  public boolean claim(long repaymentId, Duration time) {
    Require.positive("repaymentId", repaymentId);
    Require.positive("time", time);
    return onEntry(
            "claim repayment",
            repaymentId,
            (order, entry) -> {
              Instant now = order.now();
              boolean isFree = entry.isOpen() && !entry.isLeased(now);
              if (isFree) {
                entry.claimUntil(now.plus(time));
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
    Optional<Sending> sending =
        onEntry(
                "send repayment",
                repaymentId,
                (order, entry) -> entry.beginSending(order.now(), time))
            .fold(begun -> begun, notFound -> Optional.empty());
    if (sending.isEmpty()) {
      return;
    }
    try {
      send.call();
    } catch (Exception | Error failure) {
      try {
        var unused =
            onEntry(
                "repayment failed", repaymentId, (order, entry) -> entry.endSending(sending.get()));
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
        (order, entry) -> {
          if (entry.isOpen() || (entry.isWithdrawn() && !wasReported(order.ledger(), entry))) {
            entry.payOut(null, order.now());
          }
          return view(entry.toRow(order.now()));
        });
  }

  /**
   * Returns whether the provider has reported a refund that was withdrawn while a job was sending
   * it. If not, its money counts when the job calls {@link #done}.
   */
  private static boolean wasReported(PaymentLedger ledger, LedgerEntry withdrawn) {
    return ledger
        .entries(withdrawn.paymentId())
        .dropWhile(entry -> entry != withdrawn)
        .anyMatch(entry -> entry.isReported() && entry.amount() == withdrawn.amount());
  }

  private <T> Outcome<T> onEntry(
      String kind, long id, BiFunction<OrderAggregate, LedgerEntry, T> change) {
    return calls.runOnOwner(
        OrderCalls.ownerOfRefund(id),
        new RepaymentNotFound(id),
        OrderOperation.onLedger(
            kind, null, order -> order.accept(change.apply(order, order.ledger().entry(id)))));
  }

  @Override
  public Outcome<Order> returned(String reference, String movement, Money amount) {
    return report(
        "returned",
        reference,
        movement,
        amount,
        events -> {
          LedgerEntry known = find(events, reference, movement);
          boolean wasReinstatedFirst =
              known == null
                  ? events.find(reference, movement, Kind.REINSTATEMENT) != null
                  : known.kind() == Kind.UNKNOWN
                      && known.hasFailed()
                      && known.amount() < amount.amount();
          if (wasReinstatedFirst) {
            events.record(PaymentEvent.reversed(reference, movement, amount));
          } else if (known == null) {
            identify(events, reference, movement, amount);
          }
        });
  }

  @Override
  public Outcome<Order> failed(String reference, String movement, Money amount) {
    return report(
        "repayment failed",
        reference,
        movement,
        amount,
        events -> {
          LedgerEntry known = find(events, reference, movement);
          if (events.find(reference, movement, Kind.REINSTATEMENT) != null) {
            return;
          }
          if (known == null) {
            events.ledger().fail(identify(events, reference, movement, amount));
          } else if (isReinstatement(known, amount)) {
            Money most = Money.of(Math.min(known.amount(), amount.amount()));
            events.record(PaymentEvent.reinstated(reference, movement, most));
          } else {
            events.ledger().fail(known);
          }
        });
  }

  /** A refund fails as a whole, so a part can only come back from a chargeback. */
  private static boolean isReinstatement(LedgerEntry known, Money amount) {
    return known.kind() == Kind.UNKNOWN
        ? !known.hasFailed() && amount.amount() < known.amount()
        : known.kind() != Kind.REFUND;
  }

  private static @Nullable LedgerEntry find(
      ProviderEvents events, String reference, String movement) {
    return events.find(
        reference, movement, Kind.UNKNOWN, Kind.REFUND, Kind.REVERSAL, Kind.OFFSET_REVERSAL);
  }

  /**
   * The money may be a chargeback, so it uses up only lump sums, and only if they can contain it.
   * The rest of a sent refund is such a sum, if another refund was reported first and took a part.
   */
  private static LedgerEntry identify(
      ProviderEvents events, String reference, String movement, Money amount) {
    long lumpSums =
        PaymentLedger.sum(
            events
                .ledger()
                .entries(reference)
                .filter(entry -> entry.isUnidentified() && entry.isLumpSum()));
    boolean isContained =
        amount.amount() <= lumpSums
            || events
                .ledger()
                .entries(reference)
                .anyMatch(
                    entry -> entry.kind() == Kind.REPLACED && entry.amount() == amount.amount());
    return events.identify(
        reference, movement, amount.amount(), entry -> entry.isLumpSum() && isContained);
  }

  private Outcome<Order> report(
      String kind,
      String reference,
      String movement,
      Money amount,
      Consumer<ProviderEvents> change) {
    Require.text("reference", reference, Require.TEXT);
    Require.text("movement", movement, Require.TEXT);
    Require.positive("amount", Require.present("amount", amount).amount());
    return calls.runOnOwner(
        queries ->
            Optional.ofNullable(queries.find(Table.OUTSIDE_PAYMENTS.key(reference)))
                .map(OutsidePaymentRow::orderId),
        new PaymentNotFound(reference),
        OrderOperation.onLedger(
            kind,
            null,
            order -> {
              change.accept(order.eventsOf(reference));
              return order.accept();
            }));
  }

  @Override
  public List<Repayment> of(OrderId orderId) {
    long order = Require.present("orderId", orderId).value();
    return all(queries -> queries.repayments(order));
  }

  @Override
  public List<Repayment> findByReference(String reference) {
    Require.text("reference", reference, Require.TEXT);
    return all(queries -> queries.repayments(reference));
  }

  private List<Repayment> all(Function<StoreQueries, List<RepaymentRow>> query) {
    return calls.gateway().read(query).stream().map(LegacyRepayments::view).toList();
  }

  private static Repayment view(RepaymentRow row) {
    var entry = new LedgerEntry(row);
    RepaymentStatus ended =
        row.movement() == null ? RepaymentStatus.WITHDRAWN : RepaymentStatus.FAILED;
    RepaymentStatus status =
        entry.isOpen() ? RepaymentStatus.DUE : entry.hasFailed() ? ended : RepaymentStatus.DONE;
    return new Repayment(
        row.id(),
        OrderId.of(row.orderId()),
        RepaymentReason.valueOf(row.reason()),
        row.reference(),
        Money.of(row.amount()),
        row.createdAt(),
        row.doneAt(),
        entry.key(),
        row.failedAt(),
        status);
  }
}
