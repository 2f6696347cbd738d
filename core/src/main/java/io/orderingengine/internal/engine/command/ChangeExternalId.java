package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes or clears a row's external id. The table's unique key decides between concurrent claims.
 *
 * <p>Implementations emit the event of a rename.
 */
public interface ChangeExternalId<R extends Row, T> extends ReadBackCommand<T> {
  Table<R> table();

  long id();

  /** Returns the new external id, or null to clear it. */
  @Nullable String externalId();

  Rejection notFound();

  /** Updates the row, and emits the event. */
  void write(R row, DecisionContext context);

  @Override
  default String kind() {
    return "change-external-id";
  }

  /** Returns true: no guard covers an external id that seems to have the wanted value already. */
  @Override
  default boolean needsFreshRows() {
    return true;
  }

  @Override
  default RowKeys keys() {
    return new AssignedIds(table(), id(), externalId()).addKeys(RowKeys.builder()).build();
  }

  @Override
  default Decision<T> decide(DecisionContext context) {
    R row = context.find(table(), id());
    if (row == null) {
      return Decision.reject(notFound());
    }
    if (Objects.equals(table().keyColumns().get(0).get(row), externalId())) {
      context.guard(table(), row);
      return Decision.acceptAndRead(context, this, id());
    }
    Rejection taken = new AssignedIds(table(), 0, externalId()).checkUnused(context);
    if (taken != null) {
      return Decision.reject(taken);
    }
    write(row, context);
    return Decision.acceptAndRead(context, this, id());
  }
}
