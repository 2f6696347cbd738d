package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.contract.books.ExpectedBooks.Change;
import io.orderingengine.contract.support.JournalInvariants;
import io.orderingengine.contract.support.SalesInvariants;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.Charges;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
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
    books.orders.forEach(this::checkAccount);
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
    if (activity.timing == ClockMode.FROZEN && !book.journal.isApproximate) {
      assertThat(inAnyOrder(history))
          .as("entries of order=%s,", id)
          .isEqualTo(inAnyOrder(book.journal.entries));
    }
  }

  /** Returns whether the sale is the most that the order has held, which a wrong clock can blur. */
  private static boolean saleDependsOnSequence(ExpectedOrder book) {
    return book.journal.revenue.hasCountedReceipts
        && book.money.payments.values().stream().anyMatch(payment -> !payment.events.isEmpty());
  }

  private void checkAccount(ExpectedOrder book) {
    OrderAccount account = engine.orders().account(OrderId.of(book.id)).orElseThrow();
    Totals expected = book.journal.revenue.total();
    assertThat(
            List.of(
                account.revenue(), account.deducted(), account.amountDue(), account.writtenOff()))
        .as("net, deducted, due and written off of order=%s,", book.id)
        .isEqualTo(
            List.of(
                expected.revenue().total(),
                Money.of(book.money.deducted),
                Money.of(book.money.due()),
                Money.of(book.writtenOff())));
    if (isExact || !saleDependsOnSequence(book)) {
      assertThat(account.sales())
          .as("sales of order=%s,", book.id)
          .isEqualTo(expected.sales().total());
    }
  }

  /** Asserts that the accounts of all orders add up to the totals of the shop's whole life. */
  public static void assertAccountsAddUp(OrderingEngine engine, Totals total) {
    List<OrderId> ids =
        engine
            .orders()
            .page(OrderQuery.all(), PageRequest.oldestFirst(PageRequest.MAX_SIZE))
            .items()
            .stream()
            .map(Order::id)
            .toList();
    var accounts = engine.orders().accounts(ids).values();
    List<Function<OrderAccount, Money>> columns =
        List.of(
            OrderAccount::sales,
            OrderAccount::refunds,
            OrderAccount::chargebacks,
            OrderAccount::recovered,
            OrderAccount::revenue);
    assertThat(
            columns.stream()
                .map(column -> accounts.stream().map(column).reduce(Money.ZERO, Money::plus)))
        .as("sums of the accounts")
        .containsExactly(
            total.sales().total(),
            total.refunds().total(),
            total.chargebacks(),
            total.recovered().total(),
            total.revenue().total());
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
    assertThat(total.revenue()).as("net").isEqualTo(expected.revenue());
    if (isExact || books.orders.stream().noneMatch(BooksVerifier::saleDependsOnSequence)) {
      assertThat(sales(total)).as("orders, sales, discounts and fees").isEqualTo(sales(expected));
    }
    assertDaysAddUp(engine, first, last, activity.zone);
    assertAccountsAddUp(engine, total);
    checkWaivers(first, last);
    checkCharges(first, last);
    checkBalances(first, last);
  }

  private void checkBalances(LocalDate first, LocalDate last) {
    List<Change> changes =
        books.users().stream().flatMap(user -> books.changes(user).stream()).toList();
    PeriodBalances period = engine.reports().balances(first, last, activity.zone);
    assertThat(period.total().closing()).as("all balances").isEqualTo(sum(changes, any -> true));
    if (activity.timing != ClockMode.SKEWED) {
      period
          .days()
          .forEach(
              (day, totals) ->
                  assertThat(totals).as("balances of %s", day).isEqualTo(balances(day, changes)));
    }
  }

  private BalanceTotals balances(LocalDate day, List<Change> changes) {
    Function<Change, LocalDate> date = each -> LocalDate.ofInstant(each.time(), activity.zone);
    List<Change> ofDay = changes.stream().filter(each -> date.apply(each).equals(day)).toList();
    return new BalanceTotals(
        sum(changes, each -> date.apply(each).isBefore(day)),
        sum(ofDay, each -> each.order() == 0 && each.amount() > 0),
        /* storeCredit= */ Money.ZERO,
        sum(ofDay, each -> each.order() != 0 && each.amount() > 0),
        sum(ofDay, each -> each.order() != 0 && each.amount() < 0).times(-1),
        sum(ofDay, each -> each.order() == 0 && each.amount() < 0).times(-1));
  }

  private static Money sum(List<Change> changes, Predicate<Change> filter) {
    return Money.of(changes.stream().filter(filter).mapToLong(Change::amount).sum());
  }

  private void checkCharges(LocalDate first, LocalDate last) {
    Charges ofOrders = Charges.ZERO;
    for (ExpectedOrder book : books.orders) {
      Order order = engine.orders().find(OrderId.of(book.id)).orElseThrow();
      ofOrders = ofOrders.plus(ChargesInvariants.assertHold(engine, order));
    }
    assertThat(
            engine.reports().charges(first, last, activity.zone).values().stream()
                .reduce(Charges::plus))
        .as("charges of all days")
        .contains(ofOrders);
  }

  /** Checks the waivers, unless schema version 6 has not stored the units of some refunds. */
  private void checkWaivers(LocalDate first, LocalDate last) {
    if (activity.isUpgraded) {
      return;
    }
    for (ExpectedOrder book : books.orders) {
      assertThat(TestReads.waived(engine, OrderId.of(book.id)).amount())
          .as("waived of order=%s,", book.id)
          .isEqualTo(book.journal.waivers.stream().mapToLong(each -> each.amount().amount()).sum());
    }
    if (activity.timing != ClockMode.SKEWED) {
      assertThat(engine.reports().waived(first, last, activity.zone).values())
          .as("waived per day")
          .containsExactlyElementsOf(
              first
                  .datesUntil(last.plusDays(1))
                  .map(day -> books.waived(day, activity.zone))
                  .toList());
    }
  }

  private static List<?> sales(Totals totals) {
    return List.of(totals.orders(), totals.sales().total(), totals.discounts(), totals.fees());
  }

  /**
   * Asserts that each day has the same totals alone, within the period and in the journal, and
   * returns the period.
   */
  public static PeriodTotals assertDaysAddUp(
      OrderingEngine engine, LocalDate first, LocalDate last, ZoneId zone) {
    PeriodTotals period = engine.reports().totals(first, last, zone);
    for (DayTotals day : period.days()) {
      assertThat(engine.reports().totals(day.date(), day.date(), zone).total())
          .as("%s alone", day.date())
          .isEqualTo(day.totals());
    }
    var unused = JournalInvariants.assertHold(engine, first, last, zone);
    SalesInvariants.assertHold(engine, first, last, zone);
    return period;
  }

  private Totals checkPeriod(LocalDate first, LocalDate last) {
    PeriodTotals period = engine.reports().totals(first, last, activity.zone);
    assertThat(period.days())
        .extracting(DayTotals::date)
        .isEqualTo(first.datesUntil(last.plusDays(1)).toList());
    assertThat(period.days().stream().map(DayTotals::totals).reduce(Totals.ZERO, Totals::plus))
        .as("sum of the days")
        .isEqualTo(period.total());
    Money misplaced = Money.ZERO;
    for (DayTotals day : period.days()) {
      Totals expected = books.totals(day.date(), activity.zone);
      Instant start = day.date().atStartOfDay(activity.zone).toInstant();
      Instant end = day.date().plusDays(1).atStartOfDay(activity.zone).toInstant();
      misplaced = misplaced.plus(day.totals().revenue().total()).minus(expected.revenue().total());
      if (isExact && isUncertain(start, end)) {
        assertThat(sales(day.totals())).as("sales of %s", day.date()).isEqualTo(sales(expected));
        assertThat(misplaced.amount() == 0 || isUncertain(end, end))
            .as("the net up to %s is off by %s", day.date(), misplaced)
            .isTrue();
      } else if (isExact) {
        assertThat(day.totals()).as("totals of %s", day.date()).isEqualTo(expected);
      } else if (activity.timing == ClockMode.FROZEN) {
        assertThat(day.totals().revenue())
            .as("net of %s", day.date())
            .isEqualTo(expected.revenue());
      }
    }
    return period.total();
  }

  private boolean isUncertain(Instant from, Instant until) {
    return books.orders.stream().anyMatch(order -> order.journal.isUncertain(from, until));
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
        .isSortedAccordingTo(Comparator.comparing(this::placedAt));
  }

  /** With skewed clocks, a checkout is dated after the last change of its balance. */
  private Instant placedAt(long order) {
    return activity.timing == ClockMode.SKEWED
        ? engine.orders().find(OrderId.of(order)).orElseThrow().createdAt()
        : books.order(order).placedAt;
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
    } else if (activity.timing == ClockMode.FROZEN) {
      assertThat(changes)
          .as("statement of %s", user)
          .usingElementComparator(Comparator.comparing(BooksVerifier::withoutTime))
          .containsExactlyInAnyOrderElementsOf(books.changes(user));
    } else {
      assertThat(changes)
          .as("statement of %s", user)
          .containsExactlyInAnyOrderElementsOf(books.changes(user));
    }
  }

  private static String withoutTime(Change change) {
    return change.amount() + " of order " + change.order();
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
