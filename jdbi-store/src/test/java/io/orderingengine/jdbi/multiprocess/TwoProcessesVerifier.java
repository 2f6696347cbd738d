package io.orderingengine.jdbi.multiprocess;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.EventType;
import io.orderingengine.jdbi.multiprocess.CallResult.Status;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Verifies that the call results of two processes agree with each other and with the stored rows.
 */
final class TwoProcessesVerifier {
  static final String NO_FAILURE = "calls that ended with an exception, and conflicts";
  static final String STORED_ORDERS = "stored orders = returned orders";
  static final String ONE_CALL = "calls that returned the same order";
  static final String ONE_ORDER = "orders returned for one key";
  static final String BOTH_RECEIVED = "processes that received the key's order";
  static final String ONE_CONTENT = "results of a key with different arguments";
  static final String TOPPED_UP_ONCE = "stored top-ups = keys of top-ups";
  static final String EXPIRED_ONCE = "expiry events = expired orders reported by the calls";
  static final String SAME_COUPON = "results of issuing one coupon to one user";
  static final String DISTINCT_IDS = "duplicate ids";
  static final String IN_ORDER = "events of an order that are out of order";
  static final String CONTENTION = "sales of scarce options that followed one of the other process";
  static final String REJECTED = "rejection codes";

  private static final Set<String> ORDER_CALLS =
      Set.of("sure", "scarce", "own", "named", "used", "mismatched", "placed");

  private final List<List<CallResult>> processes;
  private final List<CallResult> all;
  private final OrderingStore verificationStore;
  private final Set<Long> orders;

  TwoProcessesVerifier(List<List<CallResult>> processes, OrderingStore verificationStore) {
    this.processes = processes;
    this.verificationStore = verificationStore;
    all = processes.stream().flatMap(List::stream).toList();
    orders = rows(Table.ORDERS).stream().map(OrderRow::id).collect(toSet());
  }

  private <R extends Row> List<R> rows(Table<R> table) {
    return verificationStore.queries().chunk(table, 0, TwoProcessesFixture.ALL);
  }

  int orders() {
    return orders.size();
  }

  /** Returns the number of rejected calls per rejection code. */
  Map<String, Integer> rejectionCounts() {
    var counts = new TreeMap<String, Integer>();
    all.stream()
        .filter(results -> results.status() == Status.REJECTED)
        .forEach(results -> counts.merge(results.detail(), 1, Integer::sum));
    return counts;
  }

  void assertHolds() {
    assertThat(all.stream().filter(results -> results.status() == Status.FAILED))
        .as(NO_FAILURE)
        .isEmpty();
    assertStoredOrdersMatchResults();
    assertOneOrderPerKey();
    assertSameCoupons();
    assertOneTopUpPerKey();
    assertOrdersExpireOnce();
    assertUniqueIds();
    assertEventsInOrder();
    assertProcessesCompeted();
    StoreInvariants.assertHolds(verificationStore);
  }

  private static Stream<CallResult> acceptedOrders(List<CallResult> results) {
    return results.stream()
        .filter(CallResult::isAccepted)
        .filter(one -> ORDER_CALLS.stream().anyMatch(one::is));
  }

  private Stream<CallResult> of(String kind) {
    return all.stream().filter(results -> results.is(kind));
  }

  private void assertStoredOrdersMatchResults() {
    Map<Long, Set<String>> calls =
        acceptedOrders(all).collect(groupingBy(CallResult::id, mapping(CallResult::call, toSet())));
    assertThat(calls.values()).as(ONE_CALL).allSatisfy(names -> assertThat(names).hasSize(1));
    assertThat(orders).as(STORED_ORDERS).isEqualTo(calls.keySet());
  }

  /**
   * Checks that all calls with the same name returned the same order. A call without an idempotency
   * key occurs only once, because its name includes the process number.
   */
  private void assertOneOrderPerKey() {
    Map<String, List<Long>> results =
        acceptedOrders(all)
            .collect(groupingBy(CallResult::call, mapping(CallResult::id, toList())));
    results.forEach(
        (call, ids) -> assertThat(Set.copyOf(ids)).as(ONE_ORDER + " " + call).hasSize(1));
    Stream.of("sure", "placed")
        .flatMap(this::of)
        .map(CallResult::call)
        .forEach(
            call ->
                assertThat(results.getOrDefault(call, List.of()))
                    .as(BOTH_RECEIVED + " " + call)
                    .hasSize(2));
    Map<String, Set<Status>> mismatched =
        of("mismatched")
            .collect(groupingBy(CallResult::call, mapping(CallResult::status, toSet())));
    assertThat(mismatched.values())
        .as(ONE_CONTENT)
        .isNotEmpty()
        .containsOnly(Set.of(Status.ACCEPTED, Status.REJECTED));
  }

  /**
   * Checks that both processes got the same result for each coupon request: the same issued coupon
   * or the same rejection. Rejections must match because a sold-out coupon stays sold out.
   */
  private void assertSameCoupons() {
    Map<String, Set<String>> issued =
        of("issued").collect(groupingBy(CallResult::call, mapping(CallResult::detail, toSet())));
    assertThat(issued.values())
        .as(SAME_COUPON)
        .isNotEmpty()
        .allSatisfy(answers -> assertThat(answers).hasSize(1));
  }

  private void assertOneTopUpPerKey() {
    long keys = of("topped-up").map(CallResult::call).distinct().count();
    assertThat(
            rows(Table.BALANCE_HISTORIES).stream()
                .filter(row -> row.transactionType() == BalanceEntryType.TOP_UP)
                .filter(row -> row.amount() == TwoProcessesFixture.TOP_UP))
        .as(TOPPED_UP_ONCE)
        .hasSize(Math.toIntExact(keys));
  }

  private void assertOrdersExpireOnce() {
    long results = of("expired").mapToLong(CallResult::id).sum();
    assertThat(
            rows(Table.EVENTS).stream()
                .filter(event -> event.type() == EventType.ORDER_EXPIRED)
                .count())
        .as(EXPIRED_ONCE)
        .isPositive()
        .isEqualTo(results);
  }

  /**
   * Checks that ids are unique across all tables. Balances are excluded because a balance has its
   * user's id.
   */
  private void assertUniqueIds() {
    var seen = new HashSet<Long>();
    List<String> twice = new ArrayList<>();
    for (Table<? extends Row> table : Table.WITH_ID) {
      if (table != Table.BALANCES) {
        rows(table).stream()
            .filter(row -> !seen.add(row.id()))
            .forEach(row -> twice.add(table + " " + row.id()));
      }
    }
    assertThat(twice).as(DISTINCT_IDS).isEmpty();
  }

  private void assertEventsInOrder() {
    Map<Long, List<EventRow>> events =
        rows(Table.EVENTS).stream()
            .filter(event -> event.version() > 0)
            .sorted(Comparator.comparing(EventRow::version))
            .collect(groupingBy(EventRow::subjectId));
    assertThat(events.keySet()).as(IN_ORDER).isEqualTo(orders);
    for (List<EventRow> one : events.values()) {
      assertThat(one)
          .as(IN_ORDER)
          .extracting(EventRow::version)
          .containsExactlyElementsOf(LongStream.rangeClosed(1, one.size()).boxed().toList());
      assertThat(one).as(IN_ORDER).extracting(EventRow::createdAt).isSorted();
    }
  }

  /**
   * Checks that the processes really competed. The check counts only orders without an idempotency
   * key, because each of those orders belongs to exactly one process.
   */
  private void assertProcessesCompeted() {
    List<Set<Long>> own = new ArrayList<>();
    for (List<CallResult> results : processes) {
      own.add(
          acceptedOrders(results)
              .filter(one -> one.is("own"))
              .map(CallResult::id)
              .collect(toSet()));
    }
    // The rejections of both processes count together, because one may win all races of a kind.
    assertThat(rejectionCounts())
        .as(REJECTED)
        .containsKeys(
            "OUT_OF_STOCK",
            "COUPON_SOLD_OUT",
            "COUPON_ALREADY_USED",
            "INSUFFICIENT_BALANCE",
            "KEY_REUSED",
            "EXTERNAL_ID_TAKEN");
    assertThat(countProcessSwitches(own)).as(CONTENTION).isGreaterThan(10);
  }

  /** Returns how often two consecutive sales of the same option came from different processes. */
  private int countProcessSwitches(List<Set<Long>> own) {
    Map<Long, List<OrderItemRow>> sales =
        rows(Table.ORDER_ITEMS).stream()
            .filter(item -> own.stream().anyMatch(orders -> orders.contains(item.orderId())))
            .sorted(Comparator.<OrderItemRow, Instant>comparing(OrderItemRow::createdAt))
            .collect(groupingBy(OrderItemRow::productDetailId));
    int changes = 0;
    for (List<OrderItemRow> one : sales.values()) {
      for (int i = 1; i < one.size(); i++) {
        boolean first = own.get(0).contains(one.get(i - 1).orderId());
        changes += first == own.get(0).contains(one.get(i).orderId()) ? 0 : 1;
      }
    }
    return changes;
  }
}
