package io.orderingengine.internal.command;

import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Objects;

/**
 * An order as it was read for a command, so that the command can name its rows.
 *
 * @param payments its payments from outside the engine; may be empty if the order's row says all
 *     about them
 * @param repayments the repayments of these payments, done or due
 */
public record KnownOrder(
    OrderRows rows, List<OutsidePaymentRow> payments, List<RepaymentRow> repayments) {
  /** Reads an order's payments and repayments only if its row does not say all about them. */
  public static KnownOrder of(OrderRows rows, StoreQueries queries) {
    return rows.order().outsideAmount() == null
        ? new KnownOrder(rows, List.of(), List.of())
        : whole(rows, queries);
  }

  /** Reads all payments of an order too. */
  public static KnownOrder whole(OrderRows rows, StoreQueries queries) {
    long id = rows.order().id();
    return new KnownOrder(rows, queries.outsidePayments(id), queries.repayments(id));
  }

  /** The order as it is now. */
  public KnownOrder readAgain(StoreQueries queries) {
    return of(Objects.requireNonNull(queries.order(rows.order().id())), queries);
  }

  /**
   * Whether the payments and repayments are still as they were read. Every change to them gives the
   * order a new version. The exception is money that is due back as soon as it arrives, which
   * changes only the payment's row.
   */
  boolean isCurrent(Rows present) {
    OrderRow order = Command.here(Table.ORDERS, rows.order().id(), present);
    if (payments.isEmpty() && order.outsideAmount() == null) {
      return true;
    }
    return order.version() == rows.order().version()
        && payments.stream()
            .allMatch(
                each -> each.equals(present.find(Table.OUTSIDE_PAYMENTS.key(each.reference()))));
  }
}
