package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.CachedRows;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.internal.engine.command.LaterReads;
import io.orderingengine.internal.engine.command.NotFoundCommand;
import io.orderingengine.internal.order.mapper.HoldEncoding;
import io.orderingengine.internal.order.model.Holds;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.Quote;
import io.orderingengine.order.TooManyHolds;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Cancels an order and places another one in one commit. The new order is decided on the rows as
 * the cancellation leaves them, as in a group commit, so neither command's rules are repeated here.
 */
final class ReplaceOrder implements IdempotentCommand<Order> {
  private final ReplacedOrder old;
  private final PlaceOrder next;

  private ReplaceOrder(ReplacedOrder old, PlaceOrder next) {
    this.old = old;
    this.next = next;
  }

  /** Looks up the order that the cart replaces, and returns the command. */
  static Command<Order> of(PlaceOrder next, @Nullable String key, StoreQueries queries) {
    ReplacedOrder old = ReplacedOrder.find(next, queries);
    UniqueKey<CommandKeyRow> used =
        key == null ? null : Table.COMMAND_KEYS.key(next.scope(), next.kind(), key);
    if (old == null && used != null && namesItsResult(next.checkout(), used, queries)) {
      old = ReplacedOrder.find(next, next.userId(), queries);
    }
    if (old == null) {
      return new NotFoundCommand<>(next.kind(), notFound(next), used);
    }
    var command = new ReplaceOrder(old, next);
    return key == null ? command : new KeyedCommand<>(command, key);
  }

  /**
   * Returns whether the cart names the order that its key has created. After a double click, the
   * session may hold that order's id together with the previous order's owner.
   */
  private static boolean namesItsResult(
      Checkout cart, UniqueKey<CommandKeyRow> key, StoreQueries queries) {
    CommandKeyRow used = queries.find(key);
    return used != null && OrderId.of(used.resultId()).equals(cart.replacedOrderId());
  }

  /** Looks up the order that the cart replaces, and returns the command that only quotes it. */
  static Command<Quote> quote(PlaceOrder next, StoreQueries queries) {
    ReplacedOrder old = ReplacedOrder.find(next, queries);
    return old == null ? next.quote(notFound(next)) : new QuoteReplacement(old, next);
  }

  private static Rejection notFound(PlaceOrder next) {
    return new OrderNotFound(Objects.requireNonNull(next.checkout().replacedOrderId()));
  }

  @Override
  public String kind() {
    return next.kind();
  }

  @Override
  public long scope() {
    return next.scope();
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    next.describe(fingerprint);
  }

  /**
   * Checks the old order, which is not in the fingerprint. After a double click, the first request
   * may already have stored its new order's id in the session, and the second request then names
   * that order.
   */
  @Override
  public boolean isAnsweredBy(long resultId, Rows rows) {
    return resultId == old.id().value() || old.isCancelled(rows);
  }

  @Override
  public RowKeys keys() {
    return RowKeys.union(List.of(old.keys(), next.keys()));
  }

  @Override
  public void anticipate(CachedRows cache, LaterReads later) {
    next.anticipate(cache, later);
  }

  @Override
  public int estimatedRows(RowKeys keys) {
    return next.estimatedRows(keys);
  }

  @Override
  public Decision<Order> decide(DecisionContext context) {
    Decision<?> cancelled = cancel(old, next, context);
    if (cancelled instanceof Decision.Reject<?> rejected) {
      return Decision.reject(rejected.reason());
    }
    if (cancelled instanceof Decision.Undecided) {
      return Decision.outdated();
    }
    DecisionContext after = context.after(cancelled.changes());
    Decision<Order> placed = next.holding(holds(old, next, context)).decide(after);

    // An order that had already ended needs a link only to lead from its holds to the new ones.
    boolean isLinked = !cancelled.changes().isEmpty() || !oldHolds(old, context).isEmpty();
    if (isLinked && placed instanceof Decision.Accept<Order> accepted) {
      old.passOn(accepted.value(), after);
    }
    return placed.withChanges(after.changes());
  }

  private static Decision<?> cancel(ReplacedOrder old, PlaceOrder next, DecisionContext context) {
    Decision<?> cancelled = old.cancel(next.paysNow(), context);
    return cancelled instanceof Decision.Accept<?> && holds(old, next, context).areTooMany()
        ? Decision.reject(new TooManyHolds(old.id()))
        : cancelled;
  }

  /** A customer must not escape a review by changing her items. */
  private static Holds holds(ReplacedOrder old, PlaceOrder next, DecisionContext context) {
    return oldHolds(old, context).plus(next.checkout().holds());
  }

  private static Holds oldHolds(ReplacedOrder old, DecisionContext context) {
    return HoldEncoding.decode(context.get(Table.ORDERS, old.id().value()));
  }

  @Override
  public Order read(StoreQueries queries, long resultId, Instant now) {
    return next.read(queries, resultId, now);
  }

  /** If the old order cannot be replaced, that is the first problem of a quote on the same rows. */
  private record QuoteReplacement(ReplacedOrder old, PlaceOrder next) implements Command<Quote> {
    @Override
    public String kind() {
      return next.quote(null).kind();
    }

    @Override
    public RowKeys keys() {
      return RowKeys.union(List.of(old.keys(), next.keys()));
    }

    @Override
    public Decision<Quote> decide(DecisionContext context) {
      Decision<?> cancelled = cancel(old, next, context);
      if (cancelled instanceof Decision.Undecided) {
        return Decision.outdated();
      }
      Rejection problem =
          cancelled instanceof Decision.Reject<?> rejected ? rejected.reason() : null;
      return next.quote(problem).decide(context.after(cancelled.changes()));
    }
  }
}
