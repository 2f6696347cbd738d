package io.orderingengine.internal.command.user;

import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.spi.OrderMetadataRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;

/**
 * Clears rows of order metadata. The orders keep their versions, and their histories get no entry.
 */
public record ClearMetadata(RowIds ids) implements Command<Integer> {

  @Override
  public String kind() {
    return "erase-metadata";
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().rows(Table.ORDER_METADATA, ids).build();
  }

  @Override
  public Decision<Integer> decide(DecisionContext context) {
    for (long id : ids.toArray()) {
      OrderMetadataRow row = context.get(Table.ORDER_METADATA, id);
      context.update(
          Table.ORDER_METADATA,
          row,
          new OrderMetadataRow(id, row.orderId(), null, null, row.createdAt()));
    }
    return context.accept(ids.size(), 0);
  }
}
