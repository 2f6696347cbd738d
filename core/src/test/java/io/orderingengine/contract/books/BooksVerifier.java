package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.contract.books.ExpectedBooks.Change;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Compares an engine's histories, totals and statements with the expected values from a {@link
 * RandomShopActivity}.
 */
public final class BooksVerifier {
  private final OrderingEngine engine;
  private final RandomShopActivity activity;
  private final ExpectedBooks books;
  private final Random random;
  private final boolean isExact;

  public BooksVerifier(OrderingEngine engine, RandomShopActivity activity, long seed) {
    this.engine = engine;
    this.activity = activity;
    books = activity.books;
    random = new Random(seed);
    isExact = activity.timing == ClockMode.TICKING;
  }

  /** Runs all comparisons. */
  public void run() {
    books.orders.forEach(this::checkOrder);
    checkTotals();
    checkReversedOrders();
    books.users().forEach(this::checkStatement);
  }

  private void checkOrder(ExpectedOrder book) {
    var id = OrderId.of(book.id);
    Order order = engine.orders().find(id).orElseThrow();
    assertThat(new Amounts(order.heldFromBalance(), order.heldFromProviders()))
        .as("held by order=%s,", id)
        .isEqualTo(book.journal.held());
    assertThat(order.toPay()).as("due for order=%s,", id).isEqualTo(Money.of(book.money.due()));
    List<OrderHistoryEntry> history = engine.orders().history(id);
    if (isExact && !book.journal.isApproximate && !history.equals(book.journal.entries)) {
      assertThat(OrderHistoryInvariants.text(history))
          .as("history of order=%s,", id)
          .isEqualTo(OrderHistoryInvariants.text(book.journal.entries));
    }
    OrderHistoryInvariants.assertPlausible(order, history);
    if (activity.timing == ClockMode.FROZEN) {
      assertThat(inAnyOrder(history))
          .as("entries of order=%s,", id)
          .isEqualTo(inAnyOrder(book.journal.entries));
    }
  }

  /**
   * Returns the entries as sorted strings, omitting the fields that depend on the sequence of
   * entries. If a refund has failed, the balance changes are omitted too.
   */
  private static List<String> inAnyOrder(List<OrderHistoryEntry> entries) {
    boolean hasFailure =
        entries.stream().anyMatch(entry -> entry.type() == OrderHistoryType.REFUND_FAILED);
    return entries.stream()
        .filter(entry -> entry.type() != OrderHistoryType.OTHER_CHANGE)
        .map(
            entry ->
                Arrays.asList(
                        entry.type(),
                        entry.type() == OrderHistoryType.CANCELLED ? null : entry.amount(),
                        hasFailure ? null : entry.balanceChange(),
                        entry.units(),
                        entry.paymentId(),
                        entry.reference())
                    .toString())
        .sorted()
        .toList();
  }

  private void checkTotals() {
    LocalDate first = activity.firstDay;
    LocalDate last = LocalDate.ofInstant(activity.clock().instant(), activity.zone).plusDays(1);
    Totals total = checkPeriod(first, last);
    Totals expected =
        first
            .datesUntil(last)
            .map(day -> books.totals(day, activity.zone))
            .reduce(Totals.ZERO, Totals::plus);
    assertThat(total.net()).as("net").isEqualTo(expected.net());
    assertThat(List.of(total.orders(), total.sales().total(), total.discounts(), total.fees()))
        .as("orders, sales, discounts and fees")
        .isEqualTo(
            List.of(
                expected.orders(),
                expected.sales().total(),
                expected.discounts(),
                expected.fees()));
    List<DayTotals> days = engine.reports().totals(first, last, activity.zone).days();
    int from = random.nextInt(days.size());
    int to = random.nextInt(from, Math.min(days.size(), from + 3));
    assertThat(
            engine.reports().totals(first.plusDays(from), first.plusDays(to), activity.zone).days())
        .as("part of the period")
        .isEqualTo(days.subList(from, to + 1));
  }

  private Totals checkPeriod(LocalDate first, LocalDate last) {
    PeriodTotals period = engine.reports().totals(first, last, activity.zone);
    assertThat(period.days())
        .extracting(DayTotals::date)
        .isEqualTo(first.datesUntil(last.plusDays(1)).toList());
    assertThat(period.days().stream().map(DayTotals::totals).reduce(Totals.ZERO, Totals::plus))
        .as("sum of the days")
        .isEqualTo(period.total());
    for (DayTotals day : period.days()) {
      Totals expected = books.totals(day.date(), activity.zone);
      if (isExact && books.orders.stream().noneMatch(order -> order.journal.lacksPaymentTimes)) {
        assertThat(day.totals()).as("totals of %s", day.date()).isEqualTo(expected);
      } else if (activity.timing == ClockMode.FROZEN) {
        assertThat(day.totals().net()).as("net of %s", day.date()).isEqualTo(expected.net());
      }
    }
    return period.total();
  }

  private void checkReversedOrders() {
    List<Long> listed =
        Page.stream(
                PageRequest.oldestFirst(1 + random.nextInt(3)), engine.reports()::reversedOrders)
            .map(order -> order.id().value())
            .toList();
    assertThat(listed)
        .as("reversed orders")
        .containsExactlyInAnyOrderElementsOf(books.reversedOrders());
    assertThat(listed)
        .as("reversed orders")
        .isSortedAccordingTo(Comparator.comparing(id -> books.order(id).placedAt));
  }

  private void checkStatement(long user) {
    List<StatementLine> lines = statement(user, PageRequest.oldestFirst(1 + random.nextInt(8)));
    List<StatementLine> backwards = statement(user, PageRequest.newestFirst(1 + random.nextInt(8)));
    Collections.reverse(backwards);
    assertThat(backwards).as("statement of %s, newest first", user).isEqualTo(lines);
    Money balance = Money.ZERO;
    for (StatementLine line : lines) {
      balance = balance.plus(line.entry().amount());
      assertThat(line.balanceAfter()).as("balance after %s", line.entry()).isEqualTo(balance);
    }
    List<Change> changes =
        lines.stream()
            .map(line -> change(line.entry()))
            .filter(change -> change.amount() != 0)
            .toList();
    assertThat(changes)
        .as("statement of %s", user)
        .isSortedAccordingTo(Comparator.comparing(Change::time));
    if (activity.timing == ClockMode.SKEWED) {
      assertThat(balance.amount())
          .isEqualTo(books.changes(user).stream().mapToLong(Change::amount).sum());
    } else {
      assertThat(changes)
          .as("statement of %s", user)
          .containsExactlyInAnyOrderElementsOf(books.changes(user));
    }
  }

  private static Change change(BalanceEntry entry) {
    long order = entry.orderId() == null ? 0 : entry.orderId().value();
    return new Change(entry.createdAt(), entry.amount().amount(), order);
  }

  private List<StatementLine> statement(long user, PageRequest first) {
    return Page.stream(
            first,
            request ->
                engine.balances().statement(UserId.of(user), PageRequest.of(request.token())))
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
