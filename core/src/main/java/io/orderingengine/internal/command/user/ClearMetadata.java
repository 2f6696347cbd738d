package io.orderingengine.internal.command.user;

import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.spi.OrderMetadataRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Objects;

/**
 * Clears rows of order metadata. The orders keep their versions, and their histories get no entry.
 */
public record ClearMetadata(List<OrderMetadataRow> found) implements Command<Integer> {

  @Override
  public String kind() {
    return "erase-metadata";
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder()
        .rows(Table.ORDER_METADATA, RowIds.of(found, OrderMetadataRow::id))
        .build();
  }

  @Override
  public Decision<Integer> decide(DecisionContext context) {
    for (OrderMetadataRow known : found) {
      // The snapshot of the application's transaction may lack a row that a locking read has found.
      OrderMetadataRow row =
          Objects.requireNonNullElse(context.find(Table.ORDER_METADATA, known.id()), known);
      context.update(
          Table.ORDER_METADATA,
          row,
          new OrderMetadataRow(row.id(), row.orderId(), null, null, row.createdAt()));
    }
    return Decision.accept(context, found.size(), 0);
  }
}
