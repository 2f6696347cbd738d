package io.orderingengine.internal.command;

import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;

/**
 * Decides a command only if its orders still have the payments and repayments that were looked up.
 *
 * @param again repeats the lookup if they have changed
 */
public record OnKnownOrders<T>(List<KnownOrder> orders, Command<T> command, Lookup<T> again)
    implements Command<T> {
  @Override
  public String kind() {
    return command.kind();
  }

  @Override
  public RowKeys keys() {
    RowKeys keys = command.keys();
    for (KnownOrder order : orders) {
      for (OutsidePaymentRow payment : order.payments()) {
        keys = keys.with(Table.OUTSIDE_PAYMENTS.key(payment.reference()));
      }
    }
    return keys;
  }

  @Override
  public int rows(RowKeys keys) {
    return command.rows(keys);
  }

  @Override
  public Decision<T> decide(Rows rows, Instant now, Ids ids) {
    return orders.stream().allMatch(order -> order.isCurrent(rows))
        ? command.decide(rows, now, ids)
        : new Decision.More<>(again);
  }
}
