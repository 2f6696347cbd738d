package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads a {@link PaymentLedger} from its rows, and saves its changes. Each payment is an {@code
 * outside_payment} row; {@link EntryEncoding} has the table of the {@code repayment} rows. Used for
 * one decision, on one thread.
 */
public final class LedgerRows {
  /** Stays below the number of rows that a store's query returns. */
  private static final int MAX_ROWS = 5_000;

  private final @Nullable DecisionContext context;
  private final OrderRows order;
  private final StoredLedger source;
  private final PaymentLedger ledger;
  private final Map<String, OutsidePaymentRow> storedPayments = new HashMap<>();
  private final Map<Long, RepaymentRow> storedEntries = new HashMap<>();
  private final Map<Long, RepaymentRowBuilder> rows = new LinkedHashMap<>();
  private @Nullable String assumedPayment;
  private @Nullable EntryId newest;

  /**
   * Loads a ledger.
   *
   * @param context null if the ledger is only read
   */
  public LedgerRows(OrderRows order, StoredLedger source, @Nullable DecisionContext context) {
    this.source = source;
    this.context = context;
    this.order = order;
    ledger = new PaymentLedger(this::newId, context == null ? Instant.EPOCH : context.now());
    for (OutsidePaymentRow row : source.payments()) {
      String id = source.paymentId(row.reference());
      storedPayments.putIfAbsent(id, row);
      ledger.open(id, row.received(), row.isRefused());
    }
    source.entries().stream()
        .sorted(Comparator.comparing(RepaymentRowBuilder::idOf))
        .forEach(this::load);
  }

  private void load(RepaymentRow row) {
    storedEntries.put(row.id(), row);
    rows.put(row.id(), new RepaymentRowBuilder(row));
    ledger.entries().addAll(EntryEncoding.decode(row, source.paymentId(row.reference())));
    newest = RepaymentRowBuilder.idOf(row);
  }

  public PaymentLedger ledger() {
    return ledger;
  }

  /**
   * Makes the ledger agree with an order that one payment has paid. Another program may have
   * written the order without its ledger rows, and missing rows must not turn into a refund.
   *
   * @param paid what the payment has received, if it has no row
   * @param held what the order holds once its pending refunds are sent
   */
  public void assumePaid(String paymentId, long paid, long held) {
    assumedPayment = paymentId;
    ledger.open(paymentId, paid, false).assumeAvailable(held);
  }

  private DecisionContext context() {
    return Objects.requireNonNull(context, "the ledger is read-only");
  }

  /** Returns an id that sorts after all others, whatever the clocks and ids of their processes. */
  private EntryId newId() {
    long id = context().nextId();
    Instant at = Collections.max(List.of(ledger.now(), order.order().modifiedAt()));
    if (newest != null && !at.isAfter(newest.createdAt())) {
      at = newest.createdAt().plus(id < newest.value() ? 1 : 0, ChronoUnit.MICROS);
    }
    newest = new EntryId(id, context().keyOf(id), at);
    return newest;
  }

  /** Brings the rows up to date with the ledger, without writing them. */
  public void encode() {
    for (LedgerEntry entry : ledger.entries()) {
      EntryEncoding.encode(
          entry,
          rows.computeIfAbsent(entry.id(), id -> EntryEncoding.newRow(entry, order.order().id())));
    }
    ledger.payments().forEach(this::offsetReversals);
  }

  private void offsetReversals(ProviderPayment payment) {
    if (storedNetReversal(payment) != payment.netReversal()) {
      countedReversals(payment).forEach(row -> EntryEncoding.offset(row, ledger.now()));
      if (payment.netReversal() > 0) {
        EntryId id = newId();
        rows.put(
            id.value(), EntryEncoding.netReversal(id, order.order().id(), payment, ledger.now()));
      }
    }
  }

  /** Returns the sum of the rows that count as a payment's reversals. */
  public long storedNetReversal(ProviderPayment payment) {
    return countedReversals(payment).mapToLong(row -> row.amount).reduce(0, Math::addExact);
  }

  private Stream<RepaymentRowBuilder> countedReversals(ProviderPayment payment) {
    return rows.values().stream()
        .filter(EntryEncoding::countsAsReversal)
        .filter(row -> source.paymentId(row.reference).equals(payment.id()));
  }

  /** Returns the current row of an entry. */
  public RepaymentRow row(long id) {
    encode();
    return Objects.requireNonNull(rows.get(id)).build(ledger.now());
  }

  /** What a command has changed in a ledger. */
  public enum Change {
    NONE,
    /** Only payments, pending refunds or attempts have changed. */
    BOOKKEEPING,
    /** A refund, reversal or reinstatement was recorded, or has changed. */
    EVENTS
  }

  /** Writes the changes. */
  public Change save() {
    encode();
    List<RepaymentRow> changed = changedRows();
    List<ProviderPayment> payments = ledger.payments().stream().filter(this::hasChanged).toList();
    if (changed.isEmpty() && payments.isEmpty()) {
      return Change.NONE;
    }
    payments.forEach(this::save);
    changed.forEach(this::save);
    // A refused payment grows without a new version of the order.
    ledger.payments().stream()
        .filter(payment -> !hasChanged(payment))
        .flatMap(payment -> Stream.ofNullable(storedPayments.get(payment.id())))
        .forEach(row -> context().guard(Table.OUTSIDE_PAYMENTS, row));
    return changed.stream().anyMatch(row -> row.movement() != null)
        ? Change.EVENTS
        : Change.BOOKKEEPING;
  }

  private List<RepaymentRow> changedRows() {
    List<RepaymentRow> changed = new ArrayList<>();
    rows.forEach(
        (id, row) -> {
          RepaymentRow stored = storedEntries.get(id);
          Instant modifiedAt = stored == null ? row.createdAt() : stored.modifiedAt();
          if (!row.build(modifiedAt).equals(stored)) {
            changed.add(row.build(Collections.max(List.of(ledger.now(), modifiedAt))));
          }
        });
    return changed;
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

  /** Refuses a provider's event that would make the ledger too long to read. */
  private void requireRoom() {
    if (ledger.payments().size() + storedEntries.size() > MAX_ROWS) {
      throw new IllegalStateException(
          "order %s has more than %s payment events".formatted(order.order().id(), MAX_ROWS));
    }
  }
}
