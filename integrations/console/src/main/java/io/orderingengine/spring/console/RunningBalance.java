package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shows the history of a balance, with the running balance after each entry. Only the first page
 * reads the current balance. The link to each further page carries the balance at that point, which
 * never changes.
 */
record RunningBalance(OrderingEngine engine, LocalizedHtml html) {
  private static final PageRequest NEWEST = PageRequest.newestFirst(20);
  private static final int MAX_TRIES = 5;

  /** A page of the history, and the balance after its newest entry. */
  private record Part(Page<BalanceEntry> entries, long balance) {}

  /**
   * Shows a page of the history.
   *
   * @param here the URL of the customer's page
   */
  Html of(UserId user, String here) {
    Part part = part(user);
    List<List<@Nullable Object>> rows = new ArrayList<>();
    long balance = part.balance;
    for (BalanceEntry entry : part.entries.items()) {
      rows.add(row(entry, balance));
      balance -= entry.amount().amount();
    }
    return html.section(
        Message.HISTORY,
        html.table(
            List.of(
                Message.CREATED,
                Message.TYPE,
                Message.AMOUNT,
                Message.BALANCE_AFTER,
                Message.REASON),
            rows),
        html.more(here + "&balance=" + balance + "&history=", part.entries));
  }

  private Part part(UserId user) {
    PageRequest later = html.request("history", NEWEST);
    String balance = html.context().parameter("balance");
    return balance.isEmpty() || !later.newestFirst()
        ? newest(user)
        : new Part(engine.balances().history(user, later), html.context().number("balance"));
  }

  /**
   * Reads the first page. Retries if the balance changed meanwhile and so may not match the
   * entries.
   */
  private Part newest(UserId user) {
    Optional<Balance> before = engine.balances().find(user);
    for (int i = 0; ; i++) {
      Page<BalanceEntry> entries = engine.balances().history(user, NEWEST);
      Optional<Balance> after = engine.balances().find(user);
      if (after.equals(before) || i == MAX_TRIES) {
        return new Part(entries, after.map(each -> each.amount().amount()).orElse(0L));
      }
      before = after;
    }
  }

  private static List<@Nullable Object> row(BalanceEntry entry, long balance) {
    return Arrays.asList(
        entry.createdAt(),
        entry.type(),
        entry.amount(),
        Money.of(balance),
        entry.orderId() == null
            ? entry.reason()
            : LocalizedHtml.link(EntityType.ORDER, entry.orderId().value()));
  }
}
