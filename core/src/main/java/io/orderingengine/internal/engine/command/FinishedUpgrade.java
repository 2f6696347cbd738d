package io.orderingengine.internal.engine.command;

import io.orderingengine.value.UpgradeNotFinished;
import java.util.function.Supplier;

/**
 * The features whose data the release before them misreads. A command that first stores such data
 * decides through {@link #unlessUnfinished}.
 */
public enum FinishedUpgrade {
  /** Version 16 would cancel an order whose edit is overdue, and refund all of it. */
  FOR_EDITS(17),

  /** Version 16 would give back only the first coupon of a cancelled order. */
  FOR_STACK_LEVELS(17);

  private final int schemaVersion;

  FinishedUpgrade(int schemaVersion) {
    this.schemaVersion = schemaVersion;
  }

  /** Returns the decision once the operator has finished the upgrade, and otherwise rejects. */
  public <T> Decision<T> unlessUnfinished(DecisionContext context, Supplier<Decision<T>> decision) {
    Boolean isFinished =
        context.later().lookUp(this, queries -> queries.isUpgradeFinished(schemaVersion));
    if (isFinished == null) {
      return Decision.needsRows();
    }
    return isFinished ? decision.get() : Decision.reject(new UpgradeNotFinished(schemaVersion));
  }
}
