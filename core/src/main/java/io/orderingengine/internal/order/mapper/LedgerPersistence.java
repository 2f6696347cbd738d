package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.LimitReachedException;
import io.orderingengine.internal.order.ledger.LedgerEntry;
import io.orderingengine.internal.order.ledger.LedgerEntryId;
import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.ledger.ProviderPayment;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads a {@link PaymentLedger} from its rows and saves its changes. Payments are stored as {@code
 * outside_payment} rows, and entries as {@code repayment} rows (see {@link LedgerEntryEncoding}).
 * Used for one decision; not thread-safe.
 */
public final class LedgerPersistence {
  /** Every command on an order reads its whole ledger, so the size needs a limit. */
  private static final int MAX_ROWS = 5_000;

  private final @Nullable DecisionContext context;
  private final OrderRows order;
  private final StoredLedger source;
  private final PaymentLedger ledger;
  private final Map<String, OutsidePaymentRow> storedPayments = new HashMap<>();
  private final Map<Long, RepaymentRow> storedEntries = new HashMap<>();
  private final Map<Long, RepaymentRow> rows = new LinkedHashMap<>();
  private @Nullable String assumedPayment;
  private @Nullable LedgerEntryId newest;

  /**
   * Loads a ledger.
   *
   * @param context the decision context, or null for a read-only ledger
   */
  public LedgerPersistence(
      OrderRows order, StoredLedger source, @Nullable DecisionContext context) {
    this.source = source;
    this.context = context;
    this.order = order;
    ledger =
        context == null
            ? new PaymentLedger(this::newId, Instant.EPOCH, Instant.EPOCH)
            : new PaymentLedger(this::newId, context.now(), context.clockTime());
    for (OutsidePaymentRow row : source.payments()) {
      String id = source.paymentId(row.reference());
      storedPayments.putIfAbsent(id, row);
      ledger.open(id, row.received(), row.isRefused());
    }
    source.entries().stream()
        .sorted(Comparator.comparing(LedgerEntryEncoding::idOf))
        .forEach(this::load);
  }

  private void load(RepaymentRow row) {
    storedEntries.put(row.id(), row);
    rows.put(row.id(), row);
    LedgerEntryEncoding.decode(row, source.paymentId(row.reference())).forEach(ledger::load);
    newest = LedgerEntryEncoding.idOf(row);
  }

  public PaymentLedger ledger() {
    return ledger;
  }

  /**
   * Adjusts the ledger to match an order that was paid by a single payment. Another program may
   * have written the order without ledger rows, and the missing rows must not cause a refund.
   *
   * @param paid the amount to treat as received if the payment has no row
   * @param held the amount that the shop will still hold once all pending refunds are sent
   */
  public void assumePaid(String paymentId, long paid, long held) {
    assumedPayment = paymentId;
    ledger.open(paymentId, paid, false).assumeAvailable(held);
  }

  private DecisionContext context() {
    return Objects.requireNonNull(context, "the ledger is read-only");
  }

  /**
   * Returns an entry id that sorts after all existing entries, even if they were written by
   * processes with other clocks or id ranges.
   */
  private LedgerEntryId newId() {
    long id = context().nextId();
    Instant at = Collections.max(List.of(ledger.now(), order.order().modifiedAt()));
    if (newest != null && !at.isAfter(newest.createdAt())) {
      at = newest.createdAt().plus(id < newest.value() ? 1 : 0, ChronoUnit.MICROS);
    }
    newest = new LedgerEntryId(id, context().keyOf(id), at);
    return newest;
  }

  /** Encodes the ledger's entries into rows, without writing the rows. */
  public void encode() {
    for (LedgerEntry entry : ledger.entries()) {
      RepaymentRow row =
          rows.computeIfAbsent(
              entry.id(), id -> LedgerEntryEncoding.newRow(entry, order.order().id()));
      rows.put(row.id(), LedgerEntryEncoding.encode(entry, row));
    }
    Set<String> reversed =
        rows.values().stream()
            .filter(LedgerEntryEncoding::countsAsReversal)
            .map(row -> source.paymentId(row.reference()))
            .collect(Collectors.toSet());
    ledger.payments().stream()
        .filter(payment -> payment.netReversal() > 0 || reversed.contains(payment.id()))
        .forEach(this::offsetReversals);
  }

  private void offsetReversals(ProviderPayment payment) {
    if (storedNetReversal(payment) != payment.netReversal()) {
      for (RepaymentRow row : countedReversals(payment).toList()) {
        rows.put(row.id(), LedgerEntryEncoding.offset(row, ledger.now()));
      }
      if (payment.netReversal() > 0) {
        LedgerEntryId id = newId();
        rows.put(
            id.value(),
            LedgerEntryEncoding.netReversal(id, order.order().id(), payment, ledger.now()));
      }
    }
  }

  /**
   * Returns the sum of the reversal rows that are currently subtracted from a payment. Rows that
   * are marked as offset or undone are excluded.
   */
  public long storedNetReversal(ProviderPayment payment) {
    return countedReversals(payment).mapToLong(RepaymentRow::amount).reduce(0, Math::addExact);
  }

  private Stream<RepaymentRow> countedReversals(ProviderPayment payment) {
    return rows.values().stream()
        .filter(LedgerEntryEncoding::countsAsReversal)
        .filter(row -> source.paymentId(row.reference()).equals(payment.id()));
  }

  /** The kind of change that a command has made to a ledger. */
  public enum Change {
    NONE,
    /** Only payments, pending refunds or retry state have changed. */
    BOOKKEEPING,
    /** A refund, reversal or reinstatement that the provider reported was added or changed. */
    EVENTS
  }

  /** Writes the changed rows and returns the kind of change. */
  public Change save() {
    encode();
    List<RepaymentRow> changed = changedRows();
    List<ProviderPayment> payments = ledger.payments().stream().filter(this::hasChanged).toList();
    if (changed.isEmpty() && payments.isEmpty()) {
      return Change.NONE;
    }
    payments.forEach(this::save);
    changed.forEach(this::save);
    // Add optimistic checks for the unchanged payments too. A check of the order's version is not
    // enough, because a refused payment can receive more money while that version stays the same.
    ledger.payments().stream()
        .filter(payment -> !hasChanged(payment))
        .flatMap(payment -> Stream.ofNullable(storedPayments.get(payment.id())))
        .forEach(row -> context().guard(Table.OUTSIDE_PAYMENTS, row));
    return changed.stream().anyMatch(row -> row.movement() != null)
        ? Change.EVENTS
        : Change.BOOKKEEPING;
  }

  private List<RepaymentRow> changedRows() {
    return rows.values().stream()
        .filter(row -> !row.equals(storedEntries.get(row.id())))
        .map(row -> modifiedAt(row, Collections.max(List.of(ledger.now(), row.modifiedAt()))))
        .toList();
  }

  private static RepaymentRow modifiedAt(RepaymentRow row, Instant time) {
    var copy = new RepaymentRowBuilder(row);
    copy.modifiedAt = time;
    return copy.build();
  }

  private boolean hasChanged(ProviderPayment payment) {
    return payment.hasReceivedMore()
        || !(storedPayments.containsKey(payment.id()) || payment.id().equals(assumedPayment));
  }

  private void save(ProviderPayment payment) {
    Instant now = ledger.now();
    OutsidePaymentRow stored = storedPayments.get(payment.id());
    if (stored == null) {
      requireRoom();
      var row =
          new OutsidePaymentRow(
              context().nextId(),
              order.order().id(),
              payment.id(),
              payment.received(),
              payment.isRefused(),
              now,
              now);
      context().insert(Table.OUTSIDE_PAYMENTS, row);
    } else {
      long more = payment.received() - stored.received();
      context().update(Table.OUTSIDE_PAYMENTS, stored, stored.plus(more, now));
      context()
          .insert(
              Table.ORDER_CHANGES,
              new OrderChangeRow(
                  context().nextId(),
                  stored.orderId(),
                  OrderChangeRow.Kind.PAYMENT_RAISED,
                  more,
                  payment.id(),
                  now));
    }
  }

  private void save(RepaymentRow row) {
    RepaymentRow stored = storedEntries.get(row.id());
    if (stored != null) {
      context().update(Table.REPAYMENTS, stored, row);
      return;
    }
    if (row.movement() != null) {
      requireRoom();
    }
    context().insert(Table.REPAYMENTS, row);
  }

  /**
   * Counts the new rows too. A pending refund is always stored, because the shop owes it. Throws
   * instead of rejecting, because a webhook acknowledges a rejection, and the provider must send
   * the event again.
   */
  private void requireRoom() {
    if (ledger.payments().size() + rows.size() > MAX_ROWS) {
      throw new LimitReachedException(
          ("order %s has reached the limit of %s payments and payment events, so this one was not"
                  + " recorded: settle it with the provider, and use a new order for further payments")
              .formatted(order.order().id(), MAX_ROWS));
    }
  }
}
