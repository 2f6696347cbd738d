package io.orderingengine.internal.order;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.ReadableRows;
import io.orderingengine.internal.order.mapper.ClosedMarkEncoding;
import io.orderingengine.internal.order.mapper.GracePeriodEncoding;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.internal.order.model.GracePeriod;
import io.orderingengine.internal.order.model.OpenPayment;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.WorkItem;
import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Finds and cancels overdue orders. Single-use; not thread-safe. */
final class ExpiryRun {
  private static final int BATCH_SIZE = 100;

  /**
   * The maximum number of order items in one commit, unless a single order has more. The commit
   * must fit into one MariaDB or MySQL packet.
   */
  private static final int MAX_ITEMS = 1_000;

  /** The maximum number of searches whose orders other processes have already expired. */
  private static final int MAX_FRUITLESS_SEARCHES = 100;

  private static final OrderSelection SELECTION = OrderOperation.cancel().selection();

  private final CommandGateway gateway;
  private final QueryGateway reader;
  private final GracePeriod period;
  private final IsolatedRun run;
  private final int max;

  /** The rows that were locked after a timeout. Each order that needs one would wait as long. */
  private RowKeys locked = RowKeys.builder().build();

  private int expired;

  ExpiryRun(CommandGateway gateway, GracePeriod period, int max, IsolatedRun run) {

    this.period = period;
    this.run = run;
    this.gateway = gateway;
    reader = gateway.reader();
    this.max = max;
  }

  /** Returns the number of cancelled orders. */
  int execute() {
    boolean isBlocked = false;
    try {
      expireOldestFirst();
    } catch (DamagedRowException damaged) {
      isBlocked = true;
    }
    pageThroughOverdue(isBlocked);
    run.finish();
    return expired;
  }

  private boolean isDone() {
    return expired == max || run.isOver();
  }

  /** Cancels the orders without open payments. The search cannot go past a damaged order. */
  private void expireOldestFirst() {
    for (int fruitless = 0; fruitless < MAX_FRUITLESS_SEARCHES && !isDone(); ) {
      int skipped = run.setAsideCount();
      int limit = skipped + Math.max(skipped, Math.min(max - expired, BATCH_SIZE));
      List<OrderRows> overdue =
          read(queries -> queries.expiredOrders(reader.now(), Instant.EPOCH, limit));
      int before = expired;
      process(overdue);
      if (overdue.size() < limit) {
        return;
      }
      fruitless += expired == before && run.setAsideCount() == skipped ? 1 : 0;
    }
  }

  /**
   * Updates or ends the grace periods of the orders with open payments.
   *
   * @param includesOthers whether to cancel the orders without open payments too
   */
  private void pageThroughOverdue(boolean includesOthers) {
    Instant now = reader.now();
    Instant latest = Collections.max(List.of(Instant.EPOCH, now.minus(period.timeWithoutStep())));
    Instant time = includesOthers ? now : latest;
    Position after = null;
    while (!isDone()) {
      Position from = after;
      List<OrderRows> page;
      try {
        page =
            ReadableRows.next(
                BATCH_SIZE,
                limit ->
                    read(
                        queries ->
                            queries.expiredOrders(time, latest, new Keyset(false, from, limit))));
      } catch (DamagedRowException damaged) {
        after = skip(damaged);
        continue;
      }
      if (page.isEmpty()) {
        return;
      }
      process(read(queries -> needingStep(page, includesOthers, queries)));
      after = QueryGateway.position(page.get(page.size() - 1).order());
    }
  }

  private Position skip(DamagedRowException damaged) {
    long id = damaged.orderId().orElseThrow(() -> damaged);
    run.fail(WorkItem.order(id), damaged);
    return read(
        queries -> QueryGateway.position(Objects.requireNonNull(queries.find(Table.ORDERS, id))));
  }

  private List<OrderRows> needingStep(
      List<OrderRows> page, boolean includesOthers, StoreQueries queries) {
    Instant now = reader.now();
    RowIds waiting =
        RowIds.of(
            page.stream().filter(ExpiryRun::hasOpenPayments).toList(), rows -> rows.order().id());
    List<OpenPaymentRow> payments = queries.ofOrders(Table.OPEN_PAYMENTS, waiting);
    return page.stream()
        .filter(
            rows -> hasOpenPayments(rows) ? needsStep(rows.order(), payments, now) : includesOthers)
        .toList();
  }

  private static boolean hasOpenPayments(OrderRows rows) {
    return ClosedMarkEncoding.openPayments(rows.order()) > 0;
  }

  private boolean needsStep(OrderRow order, List<OpenPaymentRow> payments, Instant now) {
    List<OpenPayment> open =
        payments.stream()
            .filter(row -> row.orderId() == order.id() && row.checkAt() != null)
            .map(GracePeriodEncoding::decode)
            .toList();
    return period.needsStep(open, Objects.requireNonNull(order.expiresAt()), now);
  }

  /** A failure in the application's transaction may have ended it, so nothing is isolated there. */
  private void process(List<OrderRows> found) {
    List<OrderRows> orders = found.stream().filter(rows -> !run.isSetAside(item(rows))).toList();
    for (int done = 0; done < orders.size() && !isDone(); ) {
      List<OrderRows> batch = firstCommitBatch(orders.subList(done, orders.size()));
      done += batch.size();
      run.process(batch, ExpiryRun::item, this::commit);
    }
  }

  private static WorkItem item(OrderRows rows) {
    return WorkItem.order(rows.order().id());
  }

  /** Returns as many orders from the start of the list as one commit can cancel. */
  private List<OrderRows> firstCommitBatch(List<OrderRows> orders) {
    int most = Math.min(orders.size(), Math.min(max - expired, BATCH_SIZE));
    int count = 1;
    int items = orders.get(0).items().size();
    while (count < most && items <= MAX_ITEMS - orders.get(count).items().size()) {
      items += orders.get(count++).items().size();
    }
    return orders.subList(0, count);
  }

  private void commit(List<OrderRows> batch) {
    if (expired == max) {
      return;
    }
    ExpireOrders command = read(queries -> command(batch, queries));
    requireUnlocked(command.keys());
    var call = new CommandCall<>(command, queries -> command(readAgain(batch, queries), queries));
    try {
      ExpireOrders.Result result =
          gateway.run(command.kind(), steps -> steps.run(call, reader.deadline())).orElseThrow();
      expired += result.expired();
      result.broken().forEach(id -> run.fail(WorkItem.order(id), broken(id)));
    } catch (StoreTimeoutException timeout) {
      locked = RowKeys.union(List.of(locked, reader.lockedRows(command.keys())));
      throw timeout;
    }
  }

  private static DamagedRowException broken(long orderId) {
    return DamagedRowException.ofOrder(
        orderId, "its option or coupon is missing, or its refund would overflow the balance", null);
  }

  private void requireUnlocked(RowKeys needed) {
    for (Table<? extends Row> table : locked.tables()) {
      for (long id : needed.ids(table).toArray()) {
        if (locked.ids(table).indexOf(id) >= 0) {
          throw new StoreTimeoutException("another transaction has locked " + table + " " + id);
        }
      }
    }
  }

  private ExpireOrders command(List<OrderRows> orders, StoreQueries queries) {
    return new ExpireOrders(
        OrderLoader.complete(orders, SELECTION, queries).stream().map(PrefetchedOrder::of).toList(),
        period);
  }

  private static List<OrderRows> readAgain(List<OrderRows> orders, StoreQueries queries) {
    return orders.stream()
        .map(rows -> Objects.requireNonNull(queries.order(rows.order().id())))
        .toList();
  }

  private <R> R read(Function<StoreQueries, R> query) {
    return reader.read(query, reader.deadline());
  }
}
