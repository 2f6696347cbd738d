package io.orderingengine.contract.books;

import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The expected orders and balance changes of a shop, computed independently of the engine. */
final class ExpectedBooks {
  final List<ExpectedOrder> orders = new ArrayList<>();
  private final Map<Long, List<Change>> topUps = new LinkedHashMap<>();

  /** A change to a balance. {@code order} is 0 for a top-up or a withdrawal. */
  record Change(Instant time, long amount, long order) {}

  List<Long> users() {
    return List.copyOf(topUps.keySet());
  }

  ExpectedOrder order(long id) {
    return orders.stream().filter(order -> order.id == id).findAny().orElseThrow();
  }

  void changeBalance(long user, long amount, Instant now) {
    topUps.computeIfAbsent(user, none -> new ArrayList<>()).add(new Change(now, amount, 0));
  }

  /** Returns the nonzero changes to a user's balance. */
  List<Change> changes(long user) {
    List<Change> changes = new ArrayList<>(topUps.get(user));
    for (ExpectedOrder order : orders) {
      if (order.invoice.cart.user() == user) {
        order.journal.entries.forEach(
            entry ->
                changes.add(new Change(entry.time(), -entry.balanceChange().amount(), order.id)));
      }
    }
    changes.removeIf(change -> change.amount() == 0);
    return changes;
  }

  Totals totals(LocalDate day, ZoneId zone) {
    return orders.stream()
        .flatMap(order -> order.journal.postings.stream())
        .filter(posting -> LocalDate.ofInstant(posting.time(), zone).equals(day))
        .map(ExpectedOrderHistory.Posting::totals)
        .reduce(Totals.ZERO, Totals::plus);
  }

  Money waived(LocalDate day, ZoneId zone) {
    return orders.stream()
        .flatMap(order -> order.journal.waivers.stream())
        .filter(waiver -> LocalDate.ofInstant(waiver.time(), zone).equals(day))
        .map(ExpectedOrderHistory.Waiver::amount)
        .reduce(Money.ZERO, Money::plus);
  }

  /** Returns the paid or cancelled orders that have an amount due. */
  List<Long> reversedOrders() {
    return orders.stream()
        .filter(order -> !order.isUnpaid() && order.money.due() > order.writtenOff())
        .map(order -> order.id)
        .toList();
  }
}
