package io.orderingengine.internal.balance;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.mapper.CreditRefunds;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StatementRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a balance's history with a running balance. Thread-safe.
 *
 * <p>History entries do not store the running balance, because all concurrent commands on the same
 * balance would then conflict. The store normally computes the running balance from the current
 * balance and all newer entries. That would make a whole statement quadratic, so each page passes
 * its running balance on in the request for the next one. It holds for good if the page's last
 * entry is so old that no open transaction can still commit an earlier one. Otherwise, it holds
 * while the balance's row has the same stamp.
 *
 * <p>Pages are cut in the order of the times. {@link StatementOrder} then decides which entry each
 * place shows, so a page that begins or ends with a negative balance also reads its neighbors.
 */
record BalanceStatementReader(QueryGateway reader) {
  /** An upper bound on the time that a command or the application's transaction takes to commit. */
  private static final Duration COMMIT_DELAY = Duration.ofMinutes(5);

  /** A large odd number, so that no change of the amount cancels a change of the time. */
  private static final long STAMP_FACTOR = 0x9E3779B97F4A7C15L;

  /**
   * A line's place in the order of the times.
   *
   * @param nextStart the {@link StatementRows#start} of a page that continues after this place
   */
  private record Place(
      Position position, long nextStart, @Nullable Long stamp, StatementLine line) {}

  /** A page's rows, and the balance's stamp from before they were read, if it was taken. */
  private record StampedRows(StatementRows rows, @Nullable Long stamp) {}

  /** Returns a full page, even if some entries have no line of their own. */
  Page<StatementLine> page(long userId, PageRequest request) {
    Page<StatementLine> page = entries(userId, request);
    List<StatementLine> lines = new ArrayList<>(movements(page.items()));
    while (lines.size() < request.size() && page.next().isPresent()) {
      page = entries(userId, withSize(page.next().get(), request.size() - lines.size()));
      lines.addAll(movements(page.items()));
    }
    return new Page<>(lines, page.next().map(next -> withSize(next, request.size())));
  }

  private static PageRequest withSize(PageRequest request, int size) {
    return new PageRequest(
        size, request.newestFirst(), request.after(), request.runningTotal(), request.totalStamp());
  }

  /** Merges the entries of each refund of store credit; see {@link CreditRefunds}. */
  private List<StatementLine> movements(List<StatementLine> lines) {
    RowIds orders =
        RowIds.of(
            lines.stream()
                .map(StatementLine::entry)
                .filter(BalanceStatementReader::mayBeOfCredit)
                .toList(),
            entry -> Objects.requireNonNull(entry.orderId()).value());
    if (orders.isEmpty()) {
      return lines;
    }
    Map<Long, Long> amounts =
        CreditRefunds.amountsToShow(
            reader.read(queries -> queries.ofOrders(Table.STORE_CREDITS, orders)));
    return lines.stream().flatMap(line -> shown(line, amounts.get(line.entry().id()))).toList();
  }

  private static boolean mayBeOfCredit(BalanceEntry entry) {
    return entry.orderId() != null
        && (entry.type() == BalanceEntryType.STORE_CREDIT
            || entry.type() == BalanceEntryType.WITHDRAWAL);
  }

  private static Stream<StatementLine> shown(StatementLine line, @Nullable Long amount) {
    if (amount == null) {
      return Stream.of(line);
    }
    BalanceEntry entry = line.entry();
    var sum =
        new BalanceEntry(
            entry.id(),
            entry.type(),
            Money.of(amount),
            entry.issuedCouponId(),
            entry.createdAt(),
            entry.orderId(),
            entry.reason());
    return amount == 0 ? Stream.empty() : Stream.of(new StatementLine(sum, line.balanceAfter()));
  }

  private Page<StatementLine> entries(long userId, PageRequest request) {
    Instant settled = reader.now().minus(COMMIT_DELAY);
    Page<Place> page =
        reader.page(
            request,
            (queries, keyset) ->
                places(
                    read(userId, request, keyset, settled, queries), keyset.newestFirst(), queries),
            Place::position,
            place -> place);
    return new Page<>(
        page.items().stream().map(Place::line).toList(),
        page.next().map(next -> carry(next, page.items(), settled)));
  }

  /** Takes no stamp for a first page, because most readers stop there. */
  private static StampedRows read(
      long userId, PageRequest request, Keyset keyset, Instant settled, StoreQueries queries) {
    Position after = request.after();
    if (after == null) {
      return new StampedRows(
          request.newestFirst()
              ? queries.statement(userId, keyset)
              : new StatementRows(queries.balanceHistory(userId, keyset), 0),
          null);
    }
    Money carried = request.runningTotal();
    if (carried != null && belongsTo(userId, after, queries)) {
      var rows = new StatementRows(queries.balanceHistory(userId, keyset), carried.amount());
      Long stamp = request.totalStamp();
      if (stamp == null || stamp == stamp(userId, queries)) {
        return new StampedRows(rows, stamp);
      }
    }
    Long stamp = after.createdAt().isAfter(settled) ? stamp(userId, queries) : null;
    return new StampedRows(queries.statement(userId, keyset), stamp);
  }

  private static long stamp(long userId, StoreQueries queries) {
    BalanceRow row = queries.find(Table.BALANCES, userId);
    return row == null
        ? 0
        : row.balance() * STAMP_FACTOR + ChronoUnit.MICROS.between(Instant.EPOCH, row.modifiedAt());
  }

  private static boolean belongsTo(long userId, @Nullable Position position, StoreQueries queries) {
    BalanceHistoryRow entry =
        position == null ? null : queries.find(Table.BALANCE_HISTORIES, position.id());
    return entry != null && entry.balanceId() == userId;
  }

  private static List<Place> places(StampedRows read, boolean newestFirst, StoreQueries queries) {
    StatementRows rows = read.rows();
    if (rows.entries().isEmpty()) {
      return List.of();
    }
    List<BalanceHistoryRow> byTime = newestFirst ? reversed(rows.entries()) : rows.entries();
    long balance = newestFirst ? rows.start() - sum(byTime) : rows.start();
    List<StatementLine> lines = lines(byTime, balance, queries);
    List<Place> places = new ArrayList<>();
    for (int i = 0; i < byTime.size(); i++) {
      BalanceHistoryRow row = byTime.get(i);
      long after = balance + row.amount();
      places.add(
          new Place(
              QueryGateway.position(row),
              newestFirst ? balance : after,
              read.stamp(),
              lines.get(i)));
      balance = after;
    }
    return newestFirst ? reversed(places) : places;
  }

  /** Returns the lines at the places of these entries, oldest first. */
  private static List<StatementLine> lines(
      List<BalanceHistoryRow> page, long opening, StoreQueries queries) {
    List<BalanceHistoryRow> older =
        opening < 0 ? reversed(neighbors(page.get(0), true, queries)) : List.of();
    List<BalanceHistoryRow> newer =
        opening + sum(page) < 0 ? neighbors(page.get(page.size() - 1), false, queries) : List.of();
    long start = opening - sum(older);
    List<BalanceHistoryRow> listed =
        StatementOrder.of(Stream.of(older, page, newer).flatMap(List::stream).toList(), start);
    long balance = start + sum(listed.subList(0, older.size()));
    List<StatementLine> lines = new ArrayList<>();
    for (BalanceEntry entry :
        BalanceEntryReader.of(listed.subList(older.size(), older.size() + page.size()), queries)) {
      balance += entry.amount().amount();
      lines.add(new StatementLine(entry, Money.of(balance)));
    }
    return lines;
  }

  private static List<BalanceHistoryRow> neighbors(
      BalanceHistoryRow entry, boolean older, StoreQueries queries) {
    var keyset = new Keyset(older, QueryGateway.position(entry), StatementOrder.MAX_OVERDRAFT);
    return queries.balanceHistory(entry.balanceId(), keyset);
  }

  private static long sum(List<BalanceHistoryRow> entries) {
    return entries.stream().mapToLong(BalanceHistoryRow::amount).sum();
  }

  private static <T> List<T> reversed(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.reverse(copy);
    return copy;
  }

  private static PageRequest carry(PageRequest next, List<Place> places, Instant settled) {
    Place last = places.get(places.size() - 1);
    boolean isFinal = !last.position().createdAt().isAfter(settled);
    return isFinal || last.stamp() != null
        ? new PageRequest(
            next.size(),
            next.newestFirst(),
            next.after(),
            Money.of(last.nextStart()),
            isFinal ? null : last.stamp())
        : next;
  }
}
