package io.orderingengine.internal.balance;

import io.orderingengine.balance.Balance;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.user.CreditRecipient;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;

/** Commits a withdrawal together with another user's top-up of the same amount. */
record TransferBalance(ChangeBalance withdrawal, ChangeBalance topUp)
    implements IdempotentCommand<Balance> {
  @Override
  public String kind() {
    return "transfer";
  }

  @Override
  public long scope() {
    return withdrawal.scope();
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    withdrawal.describe(fingerprint);
    fingerprint.number(topUp.userId().value());
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder()
        .row(Table.BALANCES, withdrawal.userId().value())
        .row(Table.BALANCES, topUp.userId().value())
        .build();
  }

  @Override
  public Decision<Balance> decide(DecisionContext context) {
    context.followBalances(keys()); // gives both entries one time, and so one day in the reports
    Rejection rejection = withdrawal.apply(context);
    if (rejection == null) {
      rejection = topUp.apply(context);
    }
    return rejection == null
        ? CreditRecipient.unlessErased(
            topUp.userId().value(),
            context,
            () -> Decision.acceptAndRead(context, this, withdrawal.userId().value()))
        : Decision.reject(rejection);
  }

  @Override
  public Balance read(StoreQueries queries, long resultId, Instant now) {
    return withdrawal.read(queries, resultId, now);
  }
}
