package io.orderingengine.internal.user;

import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.UserErased;
import io.orderingengine.user.UserId;
import java.util.List;
import java.util.function.Supplier;

/** Keeps store credit and transfers from erased users, who could not spend them. */
public final class CreditRecipient {
  private CreditRecipient() {}

  /**
   * Returns the decision unless the user was erased. The check has no guard, so that it locks no
   * further row. Money that races with an erasure becomes a stranded balance.
   */
  public static <T> Decision<T> unlessErased(
      long userId, DecisionContext context, Supplier<Decision<T>> decision) {
    Boolean isErased =
        context
            .later()
            .lookUp(
                List.of(CreditRecipient.class, userId),
                queries -> {
                  UserRow user = queries.find(Table.USERS, userId);
                  return user != null && user.name().isEmpty();
                });
    if (isErased == null) {
      return Decision.needsRows();
    }
    return isErased ? Decision.reject(new UserErased(UserId.of(userId))) : decision.get();
  }
}
