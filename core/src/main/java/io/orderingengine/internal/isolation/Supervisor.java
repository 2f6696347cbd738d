package io.orderingengine.internal.isolation;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The caller of a background job.
 *
 * @param isStopped checked before each item; true ends the run
 * @param onFailure receives the failure of each item, which the job also logs
 */
public record Supervisor(BooleanSupplier isStopped, Consumer<Throwable> onFailure) {
  /** For a call that neither stops nor gets a report. */
  public static final Supervisor NONE = new Supervisor(() -> false, failure -> {});

  /** Returns a copy that also stops when the condition holds. */
  public Supervisor until(BooleanSupplier condition) {
    return new Supervisor(() -> isStopped.getAsBoolean() || condition.getAsBoolean(), onFailure);
  }
}
