package io.orderingengine.internal.erasure;

import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.user.ChangeUser;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * One of the commits with which an erasure changes the user's row.
 *
 * <p>While an erasure is under way, the row has no name, but still an email address, which is empty
 * if the user had none. No other row has that form, so a repeated call can finish the erasure, and
 * emit its event once.
 */
record ErasureStep(UserId id, BiFunction<UserRow, DecisionContext, UserRow> change)
    implements Command<ErasureStep.Result> {
  static final String KIND = "erase-user";

  /** The user's row before and after the step. */
  record Result(UserRow before, UserRow after) {}

  /** Removes the name, which makes every commit that stores metadata fail. */
  static ErasureStep begin(UserId id) {
    return new ErasureStep(
        id,
        (row, context) ->
            ChangeUser.isErased(row)
                ? row
                : row.with("", Objects.requireNonNullElse(row.email(), ""), row.modifiedAt()));
  }

  /**
   * Restores what {@link #begin} has changed, unless another call has renamed or erased the user.
   */
  static ErasureStep undo(UserId id, Result begun) {
    return new ErasureStep(
        id,
        (row, context) ->
            isUnderWay(row)
                ? row.with(begun.before.name(), begun.before.email(), row.modifiedAt())
                : row);
  }

  /** Removes the email address and the external id, unless the user has a name again. */
  static ErasureStep finish(UserId id) {
    return new ErasureStep(
        id,
        (row, context) -> {
          if (!isUnderWay(row)) {
            return row;
          }
          context.emit(EventType.USER_ERASED, row.id(), row.id(), 0);
          return row.erased(context.now());
        });
  }

  static boolean isUnderWay(UserRow row) {
    return ChangeUser.isErased(row) && row.email() != null;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.USERS, id.value()).build();
  }

  @Override
  public Decision<Result> decide(DecisionContext context) {
    UserRow row = context.find(Table.USERS, id.value());
    if (row == null) {
      return Decision.reject(new UserNotFound(id));
    }
    UserRow after = change.apply(row, context);
    context.update(Table.USERS, row, after);
    return Decision.accept(context, new Result(row, after), row.id());
  }
}
