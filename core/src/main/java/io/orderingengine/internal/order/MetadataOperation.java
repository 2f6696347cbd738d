package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.order.mapper.MetadataRows;
import io.orderingengine.internal.order.model.ChangeType;
import io.orderingengine.internal.order.model.Metadata;
import io.orderingengine.internal.user.ChangeUser;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.UserErased;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Rejection;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The {@link OrderOperation} that changes an order's metadata. Only a query finds its rows. Every
 * change increments the order's version, so the rows are complete while that version is current.
 */
final class MetadataOperation {
  private static final String KIND = "change metadata";

  private final Map<String, @Nullable String> changes;

  private MetadataOperation(Map<String, @Nullable String> changes) {
    this.changes = changes;
  }

  /** Returns the operation that sets these values, and removes the keys whose value is null. */
  static OrderOperation<Order> of(Map<String, @Nullable String> changes) {
    return OrderOperation.<Order>deciding(
            KIND, OrderKeys::addNone, new MetadataOperation(changes)::readRows)
        .forTopUps(TopUpGate.ALWAYS);
  }

  private Decision<Order> readRows(OrderUpdate update) {
    OrderRow order = update.writer().rows().order();
    MetadataRows read =
        update
            .context()
            .later()
            .lookUp(
                "metadata of version " + order.version(),
                queries -> MetadataRows.read(RowIds.of(order.id()), queries).apply(order.id()),
                rows -> rows.addKeys(RowKeys.builder().row(Table.USERS, order.userId())).build());
    return read == null ? Decision.needsRows() : change(read.current(update.context()), update);
  }

  private Decision<Order> change(MetadataRows rows, OrderUpdate update) {
    UserRow user = update.context().get(Table.USERS, update.order().facts().userId());
    if (ChangeUser.isErased(user) && changes.values().stream().anyMatch(Objects::nonNull)) {
      return Decision.reject(new UserErased(UserId.of(user.id())));
    }
    Metadata before = rows.decode();
    Metadata after = before.with(changes);
    Rejection rejection =
        update.isByCustomer()
            ? update.order().changeMetadataAsCustomer(before, after)
            : update.order().changeMetadata(before, after);
    if (update.order().change() == ChangeType.METADATA_CHANGED) {
      update.context().guard(Table.USERS, user); // see UserErasure
      update.writer().writeMetadata(rows, after);
    }
    return update.decide(rejection);
  }
}
