package io.orderingengine.jdbi.imports;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.jdbi.imports.OrderAnalysis.RefundCandidate;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies a user's balance history, and matches its entries to orders. An entry belongs to an order
 * if it has the order's id, or matches the order's amount and time. An order without such an entry
 * counts as paid through a provider.
 */
final class BalanceCopier {
  /**
   * The maximum time between a payment and its matching balance entry, if the payment has a
   * reference. Payments without a reference use {@link #MAX_GAP_WITHOUT_REFERENCE}.
   */
  private static final Duration MAX_GAP_WITH_REFERENCE = Duration.ofSeconds(2);

  private static final Duration MAX_GAP_WITHOUT_REFERENCE = Duration.ofMinutes(1);

  /** A balance entry and a payment that are further apart than this are considered unrelated. */
  private static final Duration MAX_PLAUSIBLE_GAP = Duration.ofDays(1);

  /**
   * What a payment row indicates about the source of the money: the user's balance or a payment
   * provider.
   */
  enum PaymentSourceHint {
    BALANCE,
    NONE,
    /**
     * The payment has a reference. That suggests a provider, but balance payments can have
     * references too.
     */
    REFERENCE,
    OUTSIDE
  }

  private final long userId;
  private final OrderAnalysis analysis;
  private final BatchingRowWriter writer;
  private final ImportIdGenerator ids;

  /** The balance entries for payments and refunds, by order id. */
  private final Map<Long, List<BalanceHistoryRow>> entriesByOrder = new HashMap<>();

  /** The balance entries for payments and refunds that have no order id, keyed by amount. */
  private final Map<Long, List<BalanceHistoryRow>> unmatchedByAmount = new HashMap<>();

  /** The balance entries that were matched to an order by amount and time. */
  private final List<BalanceHistoryRow> matchedEntries = new ArrayList<>();

  /** The paid orders that can be matched to refund entries that lack an order id. */
  private final List<RefundCandidate> refundCandidates = new ArrayList<>();

  /** The ids of the orders that match a balance entry of unknown type, by order id or by amount. */
  private final Set<Long> unclearOrders = new HashSet<>();

  /** The absolute amounts of the balance entries that have an unknown type and no order id. */
  private final Set<Long> unclearAmounts = new HashSet<>();

  private final Map<Long, String> oldEntryIds = new HashMap<>();
  private long sum;

  BalanceCopier(
      long userId,
      List<SourceRow> entries,
      StatusVocabulary.StatusReader statuses,
      OrderAnalysis analysis,
      BatchingRowWriter writer,
      ImportIdGenerator ids) {
    this.userId = userId;
    this.analysis = analysis;
    this.writer = writer;
    this.ids = ids;
    for (SourceRow entry : entries) {
      BalanceEntryType type = statuses.read(entry, "transaction_type", BalanceEntryType.class);
      if (entry.id() == 0) {
        entry.report(ImportProblem.NO_ID);
      } else if (type != null) {
        add(entry, type, entry.amount("amount"));
      } else {
        addWithUnknownType(entry);
      }
    }
  }

  private void addWithUnknownType(SourceRow entry) {
    if (entry.text("transaction_type") == null) {
      entry.report(
          ImportProblem.UNKNOWN_WORD.of("an empty transaction_type", "select a type for it"),
          "transaction_type");
    }
    long amount = Math.abs(entry.amount("amount"));
    if (entry.id("order_id") > 0) {
      unclearOrders.add(entry.id("order_id"));
    } else {
      unclearAmounts.add(amount);
    }
  }

  /** Returns whether no balance entry of unknown type has matched the order so far. */
  boolean hasNoUnknownEntries(SourceRow order) {
    return !unclearOrders.contains(order.id());
  }

  /**
   * Adds a balance entry. The amount's sign is derived from the entry's type, because only some
   * source shops store signed amounts.
   */
  private void add(SourceRow old, BalanceEntryType type, long amount) {
    boolean isOut = type == BalanceEntryType.USE || type == BalanceEntryType.WITHDRAWAL;
    long signed =
        isOut ? -Math.abs(amount) : type == BalanceEntryType.TOP_UP ? amount : Math.abs(amount);
    sum += signed;
    oldEntryIds.put(old.id(), old.oldId());
    long order = old.id("order_id");
    RefundCandidate found = order == 0 ? analysis.orderOf(old) : null;
    if (found != null) {
      order = found.order();
      if (found.recordedRefund() != signed) {
        old.report(
            ImportProblem.REFUND_WITHOUT_ORDER,
            signed,
            old.money(signed) + " of order " + found.oldId());
      }
    }
    Instant at = old.time("created_at", "modified_at");
    var entry = unlinkedEntry(old.id(), signed, type, at);
    if (type == BalanceEntryType.TOP_UP && order > 0) {
      old.report(ImportProblem.TOP_UP_OF_ORDER, signed, old.money(signed));
    }
    if (type == BalanceEntryType.TOP_UP || type == BalanceEntryType.WITHDRAWAL) {
      writer.add(Table.BALANCE_HISTORIES, withoutOrder(entry));
    } else if (order == 0) {
      addUnmatched(entry);
    } else {
      entriesByOrder.computeIfAbsent(order, none -> new ArrayList<>()).add(entry);
    }
  }

  private void addUnmatched(BalanceHistoryRow entry) {
    unmatchedByAmount.computeIfAbsent(entry.amount(), none -> new ArrayList<>()).add(entry);
  }

  /** Returns the amount that was paid from the balance for an order. */
  long used(long order) {
    return -sum(order, BalanceEntryType.USE);
  }

  /** Returns the amount that was refunded to the balance for an order. */
  long returned(long order) {
    return sum(order, BalanceEntryType.REFUND);
  }

  private long sum(long order, BalanceEntryType type) {
    return entriesByOrder.getOrDefault(order, List.of()).stream()
        .filter(entry -> entry.transactionType() == type)
        .mapToLong(BalanceHistoryRow::amount)
        .sum();
  }

  /**
   * Matches an order's full or partial payment to a balance entry by amount and time. Reports a
   * blocking problem if the match is ambiguous.
   */
  void matchPayment(
      SourceRow order, long amount, @Nullable Instant paidAt, PaymentSourceHint hint) {
    if (hint == PaymentSourceHint.OUTSIDE || amount <= 0) {
      return;
    }
    Instant at = paidAt == null ? order.time("order_date", "created_at") : paidAt;
    BalanceHistoryRow entry = nearest(order, -amount, at).orElse(null);
    if (hint == PaymentSourceHint.BALANCE) {
      assign(order.id(), entry == null ? createMissingEntry(amount, at) : entry);
    } else if (entry != null
        && timeGap(entry, at)
                .compareTo(
                    hint == PaymentSourceHint.NONE
                        ? MAX_GAP_WITHOUT_REFERENCE
                        : MAX_GAP_WITH_REFERENCE)
            <= 0) {
      assign(order.id(), entry);
      matchedEntries.add(entry);
    } else if (entry == null
        ? hasCompetingMatch(amount, at, hint)
        : timeGap(entry, at).compareTo(MAX_PLAUSIBLE_GAP) <= 0) {
      String other = entry == null ? "" : "balance_history " + oldId(entry);
      order.report(ImportProblem.SOURCE_UNCLEAR, amount, other);
    }
  }

  private static Duration timeGap(BalanceHistoryRow entry, Instant at) {
    return Duration.between(entry.createdAt(), at).abs();
  }

  /**
   * Returns whether this payment also matches a balance entry that is already assigned to another
   * order.
   */
  private boolean hasCompetingMatch(long amount, Instant at, PaymentSourceHint hint) {
    return hint == PaymentSourceHint.NONE
        && matchedEntries.stream()
            .anyMatch(
                entry ->
                    entry.amount() == -amount
                        && timeGap(entry, at).compareTo(MAX_GAP_WITHOUT_REFERENCE) <= 0);
  }

  /**
   * Creates a balance entry for a payment that was made from the balance but has no entry in the
   * source shop.
   */
  private BalanceHistoryRow createMissingEntry(long amount, Instant at) {
    sum -= amount;
    return unlinkedEntry(ids.next(), -amount, BalanceEntryType.USE, at);
  }

  /**
   * Finds the balance entry that refunded the order's payment from the balance, if any, and assigns
   * that entry to the order.
   */
  void matchRefund(SourceRow order) {
    nearest(order, used(order.id()), order.time("modified_at", "order_date", "created_at"))
        .filter(entry -> entry.amount() > 0)
        .ifPresent(entry -> assign(order.id(), entry));
  }

  /** Registers a paid order, so that refund entries without an order id can be matched to it. */
  void addRefundCandidate(RefundCandidate order) {
    if (!unmatchedByAmount.isEmpty()) {
      refundCandidates.add(order);
    }
  }

  private Optional<BalanceHistoryRow> nearest(SourceRow order, long amount, Instant at) {
    if (unclearAmounts.contains(Math.abs(amount))) {
      unclearOrders.add(order.id());
      order.suppressStatusFindings();
    }
    return unmatchedByAmount.getOrDefault(amount, List.of()).stream()
        .min(Comparator.comparing(entry -> timeGap(entry, at)));
  }

  private void assign(long order, BalanceHistoryRow entry) {
    unmatchedByAmount.getOrDefault(entry.amount(), new ArrayList<>()).remove(entry);
    entriesByOrder.computeIfAbsent(order, none -> new ArrayList<>()).add(entry);
  }

  /**
   * Removes and returns an order's balance entries. If the entries' payments minus their refunds
   * differ from {@code kept}, the entries are split. The amount {@code kept} then remains a payment
   * for the order, and the rest becomes top-ups and withdrawals.
   *
   * @param kept the part of the order's balance payment that has not been refunded
   */
  List<BalanceHistoryRow> take(long order, @Nullable Long coupon, long kept) {
    boolean isExact = used(order) - returned(order) == kept;
    List<BalanceHistoryRow> entries = entriesByOrder.remove(order);
    return entries == null
        ? List.of()
        : (isExact ? entries : split(entries, kept))
            .stream()
                .map(
                    entry ->
                        new BalanceHistoryRow(
                            entry.id(),
                            userId,
                            entry.amount() < 0 ? coupon : null,
                            entry.amount(),
                            entry.transactionType(),
                            entry.createdAt(),
                            order,
                            /* reason= */ null))
                .toList();
  }

  private List<BalanceHistoryRow> split(List<BalanceHistoryRow> entries, long kept) {
    List<BalanceHistoryRow> all = new ArrayList<>();
    long left = kept;
    for (BalanceHistoryRow entry : entries) {
      long use = Math.min(left, Math.max(0, -entry.amount()));
      left -= use;
      if (use > 0) {
        all.add(with(ids.next(), -use, BalanceEntryType.USE, entry));
      }
      if (use < Math.abs(entry.amount())) {
        all.add(
            withoutOrder(with(entry.id(), entry.amount() + use, entry.transactionType(), entry)));
      }
    }
    return all;
  }

  /** Returns an entry of the current user that refers to no order or coupon. */
  private BalanceHistoryRow unlinkedEntry(long id, long amount, BalanceEntryType type, Instant at) {
    return new BalanceHistoryRow(
        id,
        userId,
        /* issuedCouponId= */ null,
        amount,
        type,
        at,
        /* orderId= */ null,
        /* reason= */ null);
  }

  private BalanceHistoryRow with(
      long id, long amount, BalanceEntryType type, BalanceHistoryRow entry) {
    return unlinkedEntry(id, amount, type, entry.createdAt());
  }

  /**
   * Copies the entries that belong to no order, and adds a correcting entry if the history does not
   * add up to the balance.
   *
   * @param correctionId the id for the correcting entry
   */
  void finish(
      String oldUserId,
      long balance,
      long correctionId,
      Instant opened,
      FindingCollector findings) {
    entriesByOrder.values().forEach(entries -> entries.forEach(this::addUnmatched));
    for (BalanceHistoryRow entry :
        unmatchedByAmount.values().stream().flatMap(List::stream).toList()) {
      if (entry.amount() > 0 && count(-entry.amount()) < count(entry.amount())) {
        analysis.match(entry, refundCandidates);
      }
      findings.add(
          ImportProblem.ENTRY_WITHOUT_ORDER.of(),
          Table.BALANCE_HISTORIES,
          oldId(entry),
          "amount = " + findings.money(entry.amount()),
          Math.abs(entry.amount()));
      writer.add(Table.BALANCE_HISTORIES, withoutOrder(entry));
    }
    long missing = balance - sum;
    if (missing != 0) {
      findings.add(
          ImportProblem.BALANCE_UNEXPLAINED.of(),
          Table.USERS,
          oldUserId,
          "difference = " + findings.money(missing),
          missing);
      var entry = unlinkedEntry(correctionId, missing, BalanceEntryType.TOP_UP, opened);
      writer.add(Table.BALANCE_HISTORIES, withoutOrder(entry));
    }
  }

  private String oldId(BalanceHistoryRow entry) {
    return oldEntryIds.getOrDefault(entry.id(), Long.toString(entry.id()));
  }

  private int count(long amount) {
    return unmatchedByAmount.getOrDefault(amount, List.of()).size();
  }

  /** Converts an entry to a top-up or withdrawal that belongs to no order. */
  private BalanceHistoryRow withoutOrder(BalanceHistoryRow entry) {
    BalanceEntryType type =
        entry.amount() < 0 ? BalanceEntryType.WITHDRAWAL : BalanceEntryType.TOP_UP;
    return unlinkedEntry(entry.id(), entry.amount(), type, entry.createdAt());
  }
}
