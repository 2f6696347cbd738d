package io.orderingengine.value;

/**
 * The previous release would misread what this call stores, and may still be running. Stop its
 * processes, and finish the upgrade. A new database needs no such step.
 *
 * @param schemaVersion the version whose upgrade must be finished
 */
public record UpgradeNotFinished(int schemaVersion) implements Rejection {
  @Override
  public String code() {
    return "UPGRADE_NOT_FINISHED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("The upgrade to schema version %s is not finished. Stop all processes of earlier releases, and call"
            + " Schema.in(dataSource).finishUpgrade(); see docs/operations/upgrades.md.")
        .formatted(schemaVersion);
  }
}
