package io.orderingengine.jdbi.imports;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.jdbi.imports.Survey.Refunded;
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
 * Copies the history of a user's balance. The entries show which orders were paid from the balance:
 * an entry either names the order, or matches its amount and time. An order without such an entry
 * was paid outside.
 */
final class BalanceCopy {
  /**
   * The largest time gap at which an entry matches a payment that has a reference. {@code SOON}
   * applies to a payment without one.
   */
  private static final Duration AT_ONCE = Duration.ofSeconds(2);

  private static final Duration SOON = Duration.ofMinutes(1);

  /** The time gap beyond which an entry and a payment are considered unrelated. */
  private static final Duration PERHAPS = Duration.ofDays(1);

  /** What a payment row indicates about the source of its money. */
  enum Hint {
    BALANCE,
    NONE,
    /** The payment has a reference, but a payment from the balance can have one too. */
    REFERENCE,
    OUTSIDE
  }

  private final long userId;
  private final Survey survey;
  private final RowWriter writer;
  private final NewIds ids;

  /** The payments and refunds of each order. */
  private final Map<Long, List<BalanceHistoryRow>> ofOrders = new HashMap<>();

  /** The payments and refunds that name no order, by their amounts. */
  private final Map<Long, List<BalanceHistoryRow>> others = new HashMap<>();

  /** The entries that were matched to an order by amount and time. */
  private final List<BalanceHistoryRow> claimed = new ArrayList<>();

  /** The candidate orders for a refund entry that names no order. */
  private final List<Refunded> paid = new ArrayList<>();

  /** The orders that an entry of an unknown type names, or may match by its amount. */
  private final Set<Long> unclearOrders = new HashSet<>();

  /** The amounts of the entries that have an unknown type and name no order, without sign. */
  private final Set<Long> unclearAmounts = new HashSet<>();

  private long sum;

  BalanceCopy(
      long userId,
      List<OldRow> entries,
      Vocabulary.Reader words,
      Survey survey,
      RowWriter writer,
      NewIds ids) {
    this.userId = userId;
    this.survey = survey;
    this.writer = writer;
    this.ids = ids;
    for (OldRow entry : entries) {
      BalanceEntryType type = words.read(entry, "transaction_type", BalanceEntryType.class);
      if (entry.id() == 0) {
        entry.report(Problem.NO_ID);
      } else if (type != null) {
        add(entry, type, entry.amount("amount"));
      } else {
        addUnclear(entry);
      }
    }
  }

  private void addUnclear(OldRow entry) {
    if (entry.text("transaction_type") == null) {
      entry.report(
          Problem.UNKNOWN_WORD.of("an empty transaction_type", "select a type for it"),
          "transaction_type");
    }
    long amount = Math.abs(entry.amount("amount"));
    if (entry.id("order_id") > 0) {
      unclearOrders.add(entry.id("order_id"));
    } else {
      unclearAmounts.add(amount);
    }
  }

  /** Whether no entry of an unknown type can belong to an order, given the searches so far. */
  boolean isClear(OldRow order) {
    return !unclearOrders.contains(order.id());
  }

  /** Adds an entry. The old shop may store its amount with or without a sign. */
  private void add(OldRow old, BalanceEntryType type, long amount) {
    boolean isOut = type == BalanceEntryType.USE || type == BalanceEntryType.WITHDRAWAL;
    long signed =
        isOut ? -Math.abs(amount) : type == BalanceEntryType.TOP_UP ? amount : Math.abs(amount);
    sum += signed;
    long order = old.id("order_id");
    Refunded found = order == 0 ? survey.orderOf(old) : null;
    if (found != null) {
      order = found.order();
      if (found.told() != signed) {
        old.report(Problem.REFUND_WITHOUT_ORDER, signed, old.money(signed) + " of order " + order);
      }
    }
    Instant at = old.time("created_at", "modified_at");
    var entry = new BalanceHistoryRow(old.id(), userId, null, signed, type, at, null, null);
    if (type == BalanceEntryType.TOP_UP && order > 0) {
      old.report(Problem.TOP_UP_OF_ORDER, signed, old.money(signed));
    }
    if (type == BalanceEntryType.TOP_UP || type == BalanceEntryType.WITHDRAWAL) {
      writer.add(Table.BALANCE_HISTORIES, plain(entry));
    } else if (order == 0) {
      addOther(entry);
    } else {
      ofOrders.computeIfAbsent(order, none -> new ArrayList<>()).add(entry);
    }
  }

  private void addOther(BalanceHistoryRow entry) {
    others.computeIfAbsent(entry.amount(), none -> new ArrayList<>()).add(entry);
  }

  /** Returns the amount that an order took from the balance. */
  long used(long order) {
    return -sum(order, BalanceEntryType.USE);
  }

  /** Returns the amount that was refunded to the balance for an order. */
  long returned(long order) {
    return sum(order, BalanceEntryType.REFUND);
  }

  private long sum(long order, BalanceEntryType type) {
    return ofOrders.getOrDefault(order, List.of()).stream()
        .filter(entry -> entry.transactionType() == type)
        .mapToLong(BalanceHistoryRow::amount)
        .sum();
  }

  /** Looks for the entry that paid an order, or a part of it, by its amount and its time. */
  void claimUse(OldRow order, long amount, @Nullable Instant paidAt, Hint hint) {
    if (hint == Hint.OUTSIDE || amount <= 0) {
      return;
    }
    Instant at = paidAt == null ? order.time("order_date", "created_at") : paidAt;
    BalanceHistoryRow entry = nearest(order, -amount, at).orElse(null);
    if (hint == Hint.BALANCE) {
      give(order.id(), entry == null ? missing(amount, at) : entry);
    } else if (entry != null
        && apart(entry, at).compareTo(hint == Hint.NONE ? SOON : AT_ONCE) <= 0) {
      give(order.id(), entry);
      claimed.add(entry);
    } else if (entry == null
        ? hasRival(amount, at, hint)
        : apart(entry, at).compareTo(PERHAPS) <= 0) {
      String other = entry == null ? "" : "balance_history " + entry.id();
      order.report(Problem.SOURCE_UNCLEAR, amount, other);
    }
  }

  private static Duration apart(BalanceHistoryRow entry, Instant at) {
    return Duration.between(entry.createdAt(), at).abs();
  }

  /** Whether an entry that was matched to another order would match this one equally well. */
  private boolean hasRival(long amount, Instant at, Hint hint) {
    return hint == Hint.NONE
        && claimed.stream()
            .anyMatch(entry -> entry.amount() == -amount && apart(entry, at).compareTo(SOON) <= 0);
  }

  /** Creates the missing entry for a payment that the old shop marks as paid from the balance. */
  private BalanceHistoryRow missing(long amount, Instant at) {
    sum -= amount;
    return new BalanceHistoryRow(
        ids.next(), userId, null, -amount, BalanceEntryType.USE, at, null, null);
  }

  /** Looks for the entry that refunded the amount that an order took from the balance. */
  void claimRefund(OldRow order) {
    nearest(order, used(order.id()), order.time("modified_at", "order_date", "created_at"))
        .filter(entry -> entry.amount() > 0)
        .ifPresent(entry -> give(order.id(), entry));
  }

  /** Remembers a paid order as a candidate for refund entries that name no order. */
  void addPaid(Refunded order) {
    if (!others.isEmpty()) {
      paid.add(order);
    }
  }

  private Optional<BalanceHistoryRow> nearest(OldRow order, long amount, Instant at) {
    if (unclearAmounts.contains(Math.abs(amount))) {
      unclearOrders.add(order.id());
      order.mute();
    }
    return others.getOrDefault(amount, List.of()).stream()
        .min(Comparator.comparing(entry -> apart(entry, at)));
  }

  private void give(long order, BalanceHistoryRow entry) {
    others.getOrDefault(entry.amount(), new ArrayList<>()).remove(entry);
    ofOrders.computeIfAbsent(order, none -> new ArrayList<>()).add(entry);
  }

  /**
   * Removes and returns the entries of an order. If more was refunded than the entries show, only
   * the remainder counts as the order's payment.
   *
   * @param kept the amount from the balance that the shop still holds for the order
   */
  List<BalanceHistoryRow> take(long order, @Nullable Long coupon, long kept) {
    boolean isExact = used(order) - returned(order) == kept;
    List<BalanceHistoryRow> entries = ofOrders.remove(order);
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
                            null))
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
        all.add(plain(with(entry.id(), entry.amount() + use, entry.transactionType(), entry)));
      }
    }
    return all;
  }

  private BalanceHistoryRow with(
      long id, long amount, BalanceEntryType type, BalanceHistoryRow entry) {
    return new BalanceHistoryRow(id, userId, null, amount, type, entry.createdAt(), null, null);
  }

  /**
   * Copies the entries that belong to no order, and adds a correcting entry if the history does not
   * add up to the balance.
   *
   * @param difference the id to use for the correcting entry
   */
  void finish(long balance, long difference, Instant opened, Findings findings) {
    ofOrders.values().forEach(entries -> entries.forEach(this::addOther));
    for (BalanceHistoryRow entry : others.values().stream().flatMap(List::stream).toList()) {
      if (entry.amount() > 0 && count(-entry.amount()) < count(entry.amount())) {
        survey.match(entry, paid);
      }
      findings.add(
          Problem.ENTRY_WITHOUT_ORDER.of(),
          Table.BALANCE_HISTORIES,
          entry.id(),
          "amount = " + findings.money(entry.amount()),
          Math.abs(entry.amount()));
      writer.add(Table.BALANCE_HISTORIES, plain(entry));
    }
    long missing = balance - sum;
    if (missing != 0) {
      findings.add(
          Problem.BALANCE_UNEXPLAINED.of(),
          Table.USERS,
          userId,
          "difference = " + findings.money(missing),
          missing);
      var entry =
          new BalanceHistoryRow(
              difference, userId, null, missing, BalanceEntryType.TOP_UP, opened, null, null);
      writer.add(Table.BALANCE_HISTORIES, plain(entry));
    }
  }

  private int count(long amount) {
    return others.getOrDefault(amount, List.of()).size();
  }

  /** Converts an entry to a top-up or withdrawal that belongs to no order. */
  private BalanceHistoryRow plain(BalanceHistoryRow entry) {
    BalanceEntryType type =
        entry.amount() < 0 ? BalanceEntryType.WITHDRAWAL : BalanceEntryType.TOP_UP;
    return new BalanceHistoryRow(
        entry.id(), userId, null, entry.amount(), type, entry.createdAt(), null, null);
  }
}
