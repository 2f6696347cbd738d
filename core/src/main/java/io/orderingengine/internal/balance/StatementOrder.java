package io.orderingengine.internal.balance;

import io.orderingengine.spi.BalanceHistoryRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;

/**
 * Lists a credit before the debit that needed it. Changes of a balance commute, so their times need
 * not follow their commits, and a running balance in the order of the times can be negative.
 *
 * <p>An <em>overdraft</em> reaches from the entry that makes the running balance negative to the
 * entry that ends this. Only the entries within an overdraft change places, so every page that
 * reads the whole overdraft finds the same order.
 */
final class StatementOrder {
  /** The most entries of an overdraft that is reordered. */
  static final int MAX_OVERDRAFT = 1_000;

  private StatementOrder() {}

  /**
   * Returns the entries with each complete overdraft reordered.
   *
   * @param byTime consecutive entries, oldest first
   * @param opening the balance before the first entry
   */
  static List<BalanceHistoryRow> of(List<BalanceHistoryRow> byTime, long opening) {
    List<BalanceHistoryRow> entries = new ArrayList<>(byTime);
    long balance = opening;
    long balanceAtStart = opening;
    int start = 0;
    for (int end = 1; end <= entries.size(); end++) {
      balance += entries.get(end - 1).amount();
      if (balance >= 0) {
        if (balanceAtStart >= 0 && end - start > 1 && end - start <= MAX_OVERDRAFT) {
          postponeDebits(entries.subList(start, end), balanceAtStart);
        }
        start = end;
        balanceAtStart = balance;
      }
    }
    return entries;
  }

  /** Moves each debit to the first place at which the balance covers it and all earlier debits. */
  private static void postponeDebits(List<BalanceHistoryRow> overdraft, long opening) {
    List<BalanceHistoryRow> listed = new ArrayList<>();
    Queue<BalanceHistoryRow> debits = new ArrayDeque<>();
    long balance = opening;
    for (BalanceHistoryRow entry : overdraft) {
      if (entry.amount() < 0) {
        debits.add(entry);
      } else {
        listed.add(entry);
        balance += entry.amount();
      }
      while (!debits.isEmpty() && balance + debits.element().amount() >= 0) {
        balance += debits.element().amount();
        listed.add(debits.remove());
      }
    }
    Collections.copy(overdraft, listed);
  }
}
