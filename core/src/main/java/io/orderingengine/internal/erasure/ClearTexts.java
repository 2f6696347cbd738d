package io.orderingengine.internal.erasure;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.user.ChangeUser;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.UserId;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Clears the personal texts in rows of one table, unless their user has a name again. Orders keep
 * their versions, and their histories get no entry.
 */
record ClearTexts<R extends Row>(
    UserId userId, Table<R> table, List<R> found, UnaryOperator<R> cleared)
    implements Command<Integer> {

  @Override
  public String kind() {
    return "erase-metadata";
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder()
        .row(Table.USERS, userId.value())
        .rows(table, RowIds.of(found, Row::id))
        .build();
  }

  @Override
  public Decision<Integer> decide(DecisionContext context) {
    UserRow user = context.get(Table.USERS, userId.value());
    if (!ChangeUser.isErased(user)) {
      return Decision.accept(context, 0, 0);
    }
    context.guard(Table.USERS, user);
    for (R known : found) {
      // The snapshot of the application's transaction may lack a row that a locking read has found.
      R row = Objects.requireNonNullElse(context.find(table, known.id()), known);
      context.update(table, row, cleared.apply(row));
    }
    return Decision.accept(context, found.size(), 0);
  }
}
