package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.order.mapper.ChangeSequence;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.Map;

/**
 * A command that applies an {@link OrderOperation} to a prefetched order.
 *
 * @param scope the scope of the idempotency key: the user's id, or 0 for the shop
 */
record OrderCommand<T>(
    PrefetchedOrder prefetched, OrderOperation<T> operation, long scope, OrderChangeOptions options)
    implements IdempotentCommand<T> {
  @Override
  public String kind() {
    return operation.kind();
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    operation
        .requireIdempotency()
        .arguments()
        .accept(fingerprint.number(prefetched.rows().order().id()));
    if (!options.restocks() && kind().equals(OrderOperation.CANCEL)) {
      fingerprint.text("without restocking");
    }
    if (options.asCredit() && OrderOperation.REFUNDING.contains(kind())) {
      fingerprint.text("as store credit");
    }
  }

  @Override
  public RowKeys keys() {
    RowKeys.Builder keys = prefetched.addKeys(RowKeys.builder());
    operation.rows().accept(prefetched.rows(), keys);
    return keys.build();
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    RowKeys keys = keys();
    if (!prefetched.isCurrent(context) || hasUnknownPayment(keys, context)) {
      return Decision.outdated();
    }
    OrderRow row = context.get(Table.ORDERS, prefetched.rows().order().id());
    if (options.version() != null && options.version() != row.version()) {
      return Decision.reject(
          new OrderChanged(OrderId.of(row.id()), options.version(), row.version()));
    }
    context.followBalances(keys);
    ChangeSequence.append(prefetched, context);
    if (!operation.prepare().test(prefetched, context)) {
      return Decision.needsRows();
    }
    try {
      var update = new OrderUpdate(prefetched, options, context);
      Rejection unsuitable = operation.topUps().check(update.order().facts());
      return unsuitable == null ? operation.body().apply(update) : Decision.reject(unsuitable);
    } catch (ArithmeticException beyond64Bits) {
      return Decision.reject(new AmountOutOfRange("money of the order", Money.of(Long.MAX_VALUE)));
    }
  }

  /**
   * Returns whether the provider payment that the operation refers to was added or changed after
   * the order was prefetched. Such a change does not always increment the order's version.
   */
  private boolean hasUnknownPayment(RowKeys keys, DecisionContext context) {
    return keys.uniqueKeys().stream()
        .anyMatch(
            key ->
                context.find(key) instanceof OutsidePaymentRow payment
                    && payment.orderId() == prefetched.rows().order().id()
                    && !prefetched.ledger().payments().contains(payment));
  }

  @Override
  public T read(StoreQueries queries, long resultId, Instant now) {
    return requireVisible(operation.requireIdempotency().reader().read(resultId, queries));
  }

  @Override
  public Map<Long, T> readAll(StoreQueries queries, RowIds resultIds, Instant now) {
    return operation.requireIdempotency().reader().readAll(resultIds, queries);
  }
}
