package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The provider payments of one order and their entries, while a decision changes them. Sums throw
 * an {@link ArithmeticException} if they overflow. Used by one thread.
 */
public final class PaymentLedger {
  /** Stays below the number of rows that a store's query returns. */
  private static final int MAX_ROWS = 5_000;

  /** The length to which an id is cut before it gets a suffix. */
  private static final int SHORTENED = 230;

  private final @Nullable DecisionContext context;
  private final OrderRow order;
  private final Map<String, Account> accounts = new LinkedHashMap<>();
  private final List<LedgerEntry> entries = new ArrayList<>();

  /** The refund that the next open entries take the place of. */
  @Nullable LedgerEntry replaced;

  /** The money that has arrived under one payment id. */
  static final class Account {
    final @Nullable OutsidePaymentRow stored;
    final boolean isRefused;
    long received;

    /** The total that needs no write, or -1 for a new payment. */
    long savedTotal;

    /** Money that has gone back without an entry. */
    long unrecorded;

    Account(@Nullable OutsidePaymentRow stored, boolean isRefused) {
      this.stored = stored;
      this.isRefused = isRefused;
      received = stored == null ? 0 : stored.received();
      savedTotal = stored == null ? -1 : received;
    }
  }

  /** Returns a ledger that can only be read. */
  public static PaymentLedger readOnly(
      OrderRows order, List<OutsidePaymentRow> payments, List<RepaymentRow> repayments) {
    return new PaymentLedger(null, order, payments, repayments);
  }

  public PaymentLedger(
      @Nullable DecisionContext context,
      OrderRows order,
      List<OutsidePaymentRow> payments,
      List<RepaymentRow> repayments) {
    this.context = context;
    this.order = order.order();
    payments.forEach(
        row ->
            accounts.putIfAbsent(
                paymentId(row.reference(), order), new Account(row, row.isRefused())));
    repayments.stream()
        .sorted(Comparator.comparing(RepaymentRow::createdAt).thenComparing(RepaymentRow::id))
        .forEach(
            row -> entries.add(new LedgerEntry(row, paymentId(row.reference(), order), false)));
  }

  /** Removes the suffix that upgrades and imports add to an id that several orders have used. */
  static String paymentId(String stored, OrderRows order) {
    String suffix = " #" + order.order().id();
    String paidWith = Objects.requireNonNullElse(order.payment().reference(), "");
    if (!stored.endsWith(suffix) || stored.equals(paidWith)) {
      return stored;
    }
    String start = stored.substring(0, stored.length() - suffix.length());
    return start.length() == SHORTENED && paidWith.startsWith(start) ? paidWith : start;
  }

  private DecisionContext context() {
    return Objects.requireNonNull(context);
  }

  Instant now() {
    return context().now();
  }

  public Set<String> paymentIds() {
    return accounts.keySet();
  }

  /** Returns whether none of a payment's money counts towards the order. */
  public boolean isRefused(String paymentId) {
    return accounts.containsKey(paymentId) && account(paymentId, false).isRefused;
  }

  public long received(String paymentId) {
    return accounts.containsKey(paymentId) ? account(paymentId, false).received : 0;
  }

  /**
   * Raises a payment's total.
   *
   * @param isRefused applies only to a new payment
   */
  public void receive(String paymentId, long total, boolean isRefused) {
    Account account = account(paymentId, isRefused);
    account.received = Math.max(account.received, total);
  }

  /**
   * Makes the ledger agree with an order that one payment has paid. Another program may have
   * written the order without its ledger rows, and missing rows must not turn into a refund.
   *
   * @param paid what the payment has received, if it has no row
   * @param held what the order holds once its open refunds are sent
   */
  public void assume(String paymentId, long paid, long held) {
    Account account = account(paymentId, false);
    if (account.stored == null) {
      account.received = paid;
      account.savedTotal = paid;
    }
    account.unrecorded = available(paymentId) - held;
  }

  public boolean hasReceivedMore() {
    return accounts.values().stream()
        .anyMatch(account -> account.received > Math.max(0, account.savedTotal));
  }

  /** Returns whether money has gone back, or has failed to. */
  public boolean hasChangedEntries() {
    return entries().anyMatch(entry -> entry.eventId != null && entry.hasChanged());
  }

  private Account account(String paymentId, boolean isRefused) {
    return accounts.computeIfAbsent(paymentId, unknown -> new Account(null, isRefused));
  }

  /** Returns the entries, oldest first. */
  public Stream<LedgerEntry> entries() {
    return List.copyOf(entries).stream();
  }

  public Stream<LedgerEntry> entries(String paymentId) {
    return entries().filter(entry -> entry.paymentId.equals(paymentId));
  }

  public LedgerEntry entry(long id) {
    return entries().filter(entry -> entry.id() == id).findAny().orElseThrow();
  }

  public static long sum(Stream<LedgerEntry> entries) {
    return entries.mapToLong(LedgerEntry::amount).reduce(0, Math::addExact);
  }

  /** Returns what a payment has received, less the money that has gone back. */
  long held(String paymentId) {
    Account account = account(paymentId, false);
    long paidOut = sum(entries(paymentId).filter(LedgerEntry::isPaidOut));
    return Math.subtractExact(account.received - account.unrecorded, paidOut);
  }

  /**
   * Returns what the order holds. A refused payment counts only if it has lost more than it
   * brought.
   */
  public long held() {
    return paymentIds().stream()
        .mapToLong(id -> isRefused(id) ? Math.min(0, held(id)) : held(id))
        .reduce(0, Math::addExact);
  }

  /** Returns what is left of a payment after its open refunds. */
  public long available(String paymentId) {
    return Math.subtractExact(held(paymentId), sum(entries(paymentId).filter(LedgerEntry::isOpen)));
  }

  /** Returns the payment with the most money left. */
  public String largest() {
    return paymentIds().stream()
        .filter(id -> !isRefused(id))
        .max(Comparator.comparingLong(this::available))
        .orElseThrow();
  }

  /**
   * Adds an open entry. It sorts after all others, whatever the clocks and ids of their processes.
   */
  LedgerEntry add(String paymentId, long amount, RepaymentReason reason, boolean isLumpSum) {
    account(paymentId, false);
    long id = context().nextId();
    Instant at = Collections.max(List.of(now(), order.modifiedAt()));
    RepaymentRow last = entries.isEmpty() ? null : entries.get(entries.size() - 1).row;
    if (last != null && !at.isAfter(last.createdAt())) {
      at = last.createdAt().plus(id < last.id() ? 1 : 0, ChronoUnit.MICROS);
    }
    String key = isLumpSum ? null : context().keyOf(id);
    var row =
        new RepaymentRow(
            id,
            order.id(),
            reason.name(),
            Long.toString(id),
            paymentId,
            amount,
            null,
            at,
            at,
            key,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    var entry = new LedgerEntry(row, paymentId, true);
    entries.add(entry);
    return entry;
  }

  /** Records that an entry no longer counts. If its money is still owed, a new entry follows it. */
  public void fail(LedgerEntry entry) {
    if (!entry.hasFailed()) {
      entry.fail(now());
      replaced = entry;
    }
  }

  /** Writes the changes, and returns whether there were any. */
  public boolean save() {
    boolean hasChanged = false;
    for (Map.Entry<String, Account> account : accounts.entrySet()) {
      hasChanged |= save(account.getKey(), account.getValue());
    }
    for (LedgerEntry entry : entries) {
      hasChanged |= save(entry);
    }
    if (hasChanged) {
      // A refused payment grows without a new version of the order.
      accounts.values().stream()
          .filter(account -> account.received == account.savedTotal)
          .flatMap(account -> Stream.ofNullable(account.stored))
          .forEach(row -> context().guard(Table.OUTSIDE_PAYMENTS, row));
    }
    return hasChanged;
  }

  private boolean save(String paymentId, Account account) {
    OutsidePaymentRow stored = account.stored;
    if (account.received == account.savedTotal) {
      return false;
    }
    if (stored == null) {
      requireRoom();
      context()
          .insert(
              Table.OUTSIDE_PAYMENTS,
              new OutsidePaymentRow(
                  context().nextId(),
                  order.id(),
                  paymentId,
                  account.received,
                  account.isRefused,
                  now(),
                  now()));
    } else {
      context()
          .update(
              Table.OUTSIDE_PAYMENTS,
              stored,
              stored.plus(account.received - stored.received(), now()));
    }
    return true;
  }

  private boolean save(LedgerEntry entry) {
    RepaymentRow stored = entry.row;
    if (!entry.hasChanged()) {
      return false;
    }
    RepaymentRow row = entry.toRow(Collections.max(List.of(now(), stored.modifiedAt())));
    if (entry.isNew) {
      context().insert(Table.REPAYMENTS, row);
    } else {
      context().update(Table.REPAYMENTS, stored, row);
    }
    return true;
  }

  /** Rejects a provider's event that would make the ledger too long to read. */
  void requireRoom() {
    if (accounts.size() + entries.size() > MAX_ROWS) {
      throw new IllegalStateException(
          "order %s has more than %s payment events".formatted(order.id(), MAX_ROWS));
    }
  }
}
