package io.orderingengine.internal.command;

import io.orderingengine.event.EventType;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Instant;

/** Lets an order be shipped before it is paid. From then on it does not expire. */
public record AcceptUnpaid(OrderRows known) implements OrderCommand {
  /** The kind of command, as listeners see it. */
  public static final String KIND = "accept unpaid";

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public RowKeys keys() {
    return OrderCommand.name(known, RowKeys.builder()).build();
  }

  @Override
  public Decision<Order> decide(Rows rows, Instant now, Ids ids) {
    OrderRows present = OrderCommand.present(known, rows);
    OrderRow row = present.order();
    if (row.status() == OrderStatus.CANCELLED) {
      return Decision.reject(new NotPayable(OrderId.of(row.id()), row.status()));
    }
    Changes.Builder changes = Changes.builder();
    if (row.status() == OrderStatus.PAID || row.acceptedAt() != null) {
      return Decision.read(this, row.id(), changes.update(Table.ORDERS, row, row).build());
    }
    OrderRow after = row.accepted(now);
    changes.update(Table.ORDERS, row, after);
    changes.insert(Table.EVENTS, OrderEvents.of(ids.next(), EventType.ORDER_ACCEPTED, after, now));
    Order accepted = FromRows.order(new OrderRows(after, present.items(), present.payment()));
    return Decision.accept(accepted, row.id(), changes.build());
  }
}
