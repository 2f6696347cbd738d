package io.orderingengine.internal.job;

import io.orderingengine.internal.command.order.ExpireOrders;
import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.internal.execution.CommandCall;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.gateway.OrderGateway;
import io.orderingengine.internal.order.mapper.ClosedMarkEncoding;
import io.orderingengine.internal.order.mapper.GracePeriodEncoding;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.internal.order.model.GracePeriod;
import io.orderingengine.internal.order.model.OpenPayment;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Truncate;
import io.orderingengine.value.Position;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Cancels the orders that were not paid in time. Thread-safe. */
public final class OrderExpiry {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.orders");
  private static final int BATCH_SIZE = 100;

  /**
   * The maximum number of order items in one commit, unless a single order has more. The commit
   * must fit into one MariaDB or MySQL packet.
   */
  private static final int MAX_ITEMS = 1_000;

  /**
   * The maximum number of searches for overdue orders per batch. The search is repeated if other
   * processes have already expired all the orders that it found.
   */
  private static final int MAX_SEARCHES = 100;

  private static final OrderSelection SELECTION = OrderOperation.cancel().selection();

  private final OrderGateway calls;
  private final CommandGateway gateway;
  private final Duration grace;
  private final Supplier<Optional<PaymentCloser>> engineCloser;

  /**
   * Creates an instance.
   *
   * @param grace the length of the {@link GracePeriod}
   * @param engineCloser supplies the engine's current payment closer
   */
  public OrderExpiry(
      OrderGateway calls, Duration grace, Supplier<Optional<PaymentCloser>> engineCloser) {
    this.calls = calls;
    this.grace = grace;
    this.engineCloser = engineCloser;
    gateway = calls.gateway();
  }

  /** Checks one batch of open payments at the provider, and returns whether more could be due. */
  public boolean closePayments(
      PaymentCloser closer, BooleanSupplier isStopped, Consumer<Throwable> onFailure) {
    var period = new GracePeriod(grace, true);
    return new OpenPaymentCloser(calls, closer, period, isStopped, onFailure).run();
  }

  /** Does the work of the maintenance task, but calls no provider from inside a transaction. */
  public int closeAndExpire(int max) {
    Optional<PaymentCloser> closer = gateway.isJoined() ? Optional.empty() : engineCloser.get();
    closer.ifPresent(it -> closePayments(it, () -> false, alreadyLogged -> {}));
    return expire(max, closer.isPresent(), new LinkedHashSet<>());
  }

  /**
   * Cancels up to {@code max} expired orders, and returns how many were cancelled.
   *
   * @param hasCloser whether the caller also {@linkplain #closePayments closes payments}
   * @param failedIds receives the ids of the orders that cannot be cancelled
   */
  public int expire(int max, boolean hasCloser, Set<Long> failedIds) {
    var period = new GracePeriod(grace, hasCloser);
    int limit = gateway.isJoined() ? Math.min(max, BATCH_SIZE) : max;
    int expired = 0;
    int more;
    int known;
    do {
      known = failedIds.size();
      more = expireBatch(Math.min(max - expired, BATCH_SIZE), period, failedIds);
      expired += more;
    } while ((more == BATCH_SIZE || failedIds.size() > known)
        && expired < max
        && !gateway.isJoined());
    expired += expireWithOpenPayments(limit - expired, period, failedIds);
    if (!failedIds.isEmpty()) {
      LOGGER.log(
          Level.WARNING,
          "these unpaid orders cannot expire, because their option or coupon is missing, or"
              + " the refund would overflow the balance: {0}",
          Truncate.value(failedIds));
    }
    return expired;
  }

  private int expireBatch(int limit, GracePeriod period, Set<Long> failedIds) {
    int expired = 0;
    for (int search = 0; search < MAX_SEARCHES && expired == 0; search++) {
      List<PrefetchedOrder> overdue =
          gateway.read(queries -> findExpired(limit, failedIds, queries), gateway.deadline());
      if (overdue.isEmpty()) {
        return 0;
      }
      expired = commit(overdue, period, failedIds);
    }
    return expired;
  }

  private int commit(List<PrefetchedOrder> orders, GracePeriod period, Set<Long> failedIds) {
    int expired = 0;
    for (int done = 0; done < orders.size(); ) {
      List<PrefetchedOrder> batch = firstCommitBatch(orders.subList(done, orders.size()));
      done += batch.size();
      var expire =
          new CommandCall<>(
              new ExpireOrders(batch, calls.tracking(), period),
              queries -> new ExpireOrders(readAgain(batch, queries), calls.tracking(), period));
      ExpireOrders.Result result =
          gateway
              .run(expire.command().kind(), call -> call.run(expire, gateway.deadline()))
              .orElseThrow();
      expired += result.expired();
      failedIds.addAll(result.broken());
    }
    return expired;
  }

  private static List<PrefetchedOrder> readAgain(
      List<PrefetchedOrder> orders, StoreQueries queries) {
    return prefetch(
        orders.stream()
            .map(order -> Objects.requireNonNull(queries.order(order.rows().order().id())))
            .toList(),
        queries);
  }

  private static List<PrefetchedOrder> prefetch(List<OrderRows> orders, StoreQueries queries) {
    return OrderLoader.complete(orders, SELECTION, queries).stream()
        .map(PrefetchedOrder::of)
        .toList();
  }

  /** Pages through the overdue orders with open payments, to update or end their grace period. */
  private int expireWithOpenPayments(int max, GracePeriod period, Set<Long> failedIds) {
    Instant now = gateway.now();
    Instant latest =
        period.hasCloser() ? Collections.max(List.of(Instant.EPOCH, now.minus(grace))) : now;
    int expired = 0;
    Position after = null;
    while (expired < max) {
      var keyset = new Keyset(false, after, Math.min(max - expired, BATCH_SIZE));
      List<OrderRows> page =
          gateway.read(
              queries -> queries.expiredOrders(latest, latest, keyset), gateway.deadline());
      expired +=
          commit(
              gateway.read(queries -> atStartOrEnd(page, period, queries), gateway.deadline()),
              period,
              failedIds);
      if (page.size() < keyset.limit()) {
        break;
      }
      after = CommandGateway.position(page.get(page.size() - 1).order());
    }
    return expired;
  }

  private List<PrefetchedOrder> atStartOrEnd(
      List<OrderRows> page, GracePeriod period, StoreQueries queries) {
    Instant now = gateway.now();
    List<OrderRows> waiting =
        page.stream().filter(rows -> ClosedMarkEncoding.openPayments(rows.order()) > 0).toList();
    List<OpenPaymentRow> payments =
        waiting.isEmpty()
            ? List.of()
            : queries.openPayments(RowIds.of(waiting, rows -> rows.order().id()));
    List<OrderRows> found = new ArrayList<>();
    for (OrderRows rows : waiting) {
      Instant deadline = Objects.requireNonNull(rows.order().expiresAt());
      List<OpenPayment> open =
          payments.stream()
              .filter(row -> row.orderId() == rows.order().id() && row.checkAt() != null)
              .map(GracePeriodEncoding::decode)
              .toList();
      if (period.needsStep(open, deadline, now)) {
        found.add(rows);
      }
    }
    return prefetch(found, queries);
  }

  /** Returns overdue orders without open payments, except those that failed earlier in this run. */
  private List<PrefetchedOrder> findExpired(int limit, Set<Long> failedIds, StoreQueries queries) {
    return prefetch(
        queries.expiredOrders(gateway.now(), Instant.EPOCH, limit + failedIds.size()).stream()
            .filter(order -> !failedIds.contains(order.order().id()))
            .limit(limit)
            .toList(),
        queries);
  }

  /** Returns as many orders from the start of the list as one commit can cancel. */
  private static List<PrefetchedOrder> firstCommitBatch(List<PrefetchedOrder> orders) {
    int count = 1;
    int items = items(orders.get(0));
    while (count < orders.size() && items <= MAX_ITEMS - items(orders.get(count))) {
      items += items(orders.get(count++));
    }
    return orders.subList(0, count);
  }

  private static int items(PrefetchedOrder order) {
    return order.rows().items().size();
  }
}
