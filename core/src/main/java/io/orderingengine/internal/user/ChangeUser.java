package io.orderingengine.internal.user;

import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Changes a user's name and email address. Does nothing if the values are unchanged. */
public record ChangeUser(UserId id, String name, @Nullable String email) implements Command<User> {
  /** Only an erasure leaves a user without a name. */
  public static boolean isErased(UserRow user) {
    return user.name().isEmpty();
  }

  @Override
  public String kind() {
    return "change-user";
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.USERS, id.value()).build();
  }

  @Override
  public Decision<User> decide(DecisionContext context) {
    UserRow row = context.find(Table.USERS, id.value());
    if (row == null) {
      return Decision.reject(new UserNotFound(id));
    }
    UserRow after = row.with(name, email, context.now());
    if (row.name().equals(name) && Objects.equals(row.email(), email)) {
      context.guard(Table.USERS, row);
      return Decision.accept(context, UserConverter.user(row), row.id());
    }
    context.update(Table.USERS, row, after);
    context.emit(EventType.USER_CHANGED, row.id(), row.id(), 0);
    return Decision.accept(context, UserConverter.user(after), row.id());
  }
}
