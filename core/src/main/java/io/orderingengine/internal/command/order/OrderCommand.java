package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.RepeatableCommand;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import java.time.Instant;

/**
 * A command that applies an {@link OrderOperation} to a prefetched order.
 *
 * @param scope the scope of the idempotency key: the user's id, or 0 for the shop
 */
public record OrderCommand<T>(
    KnownOrder known,
    OrderOperation<T> operation,
    long scope,
    RefundTracking tracking,
    ChangeOptions options)
    implements RepeatableCommand<T> {
  @Override
  public String kind() {
    return operation.kind();
  }

  @Override
  public void describe(Fingerprint content) {
    operation.requireIdempotency().arguments().accept(content.number(known.rows().order().id()));
    if (!options.restocks() && kind().equals(OrderOperation.CANCEL)) {
      content.text("without restocking");
    }
  }

  @Override
  public RowKeys keys() {
    RowKeys.Builder keys = known.name(RowKeys.builder());
    operation.rows().accept(known.rows(), keys);
    return keys.build();
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    if (!known.isCurrent(context) || hasUnknownPayment(context)) {
      return new Decision.More<>(
          queries ->
              new OrderCommand<>(known.readAgain(queries), operation, scope, tracking, options));
    }
    OrderRow row = context.get(Table.ORDERS, known.rows().order().id());
    if (options.version() != null && options.version() != row.version()) {
      return Decision.reject(
          new OrderChanged(OrderId.of(row.id()), options.version(), row.version()));
    }
    try {
      return operation.body().apply(new OrderUpdate(known, tracking, options, context));
    } catch (ArithmeticException beyond64Bits) {
      return Decision.reject(new AmountOutOfRange("money of the order", Money.of(Long.MAX_VALUE)));
    }
  }

  /**
   * Returns whether the operation's payment was added or changed after the prefetch. This can
   * happen without a new order version.
   */
  private boolean hasUnknownPayment(DecisionContext context) {
    return keys().uniqueKeys().stream()
        .anyMatch(
            key ->
                context.find(key) instanceof OutsidePaymentRow payment
                    && payment.orderId() == known.rows().order().id()
                    && !known.ledger().payments().contains(payment));
  }

  @Override
  public T read(StoreQueries queries, long resultId, Instant now) {
    return visible(operation.requireIdempotency().reader().read(resultId, tracking, queries));
  }
}
