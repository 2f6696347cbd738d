package io.orderingengine.jdbi.database.innodb;

/** The SQL syntax that is specific to MariaDB. */
final class MariaDbSyntax extends InnoDbSyntax {
  /**
   * Makes a Galera node apply the earlier commits of other nodes before it reads, so that it does
   * not return stale rows.
   */
  static final String SYNC = "wsrep_sync_wait=1";

  /**
   * Lets a statement lock a row that has changed since the snapshot of the application's
   * transaction. By default, MariaDB 11.6.2 and later would roll the transaction back. The store's
   * guards detect such changes instead.
   */
  static final String LOCK_LATEST = "innodb_snapshot_isolation=OFF";

  private final boolean isCluster;
  private final boolean hasSnapshotIsolation;

  MariaDbSyntax(boolean isCluster, boolean hasSnapshotIsolation, String readOnlyVariable) {
    super("utf8mb4_nopad_bin", readOnlyVariable);
    this.isCluster = isCluster;
    this.hasSnapshotIsolation = hasSnapshotIsolation;
  }

  @Override
  public String withClusterSync(String select) {
    return isCluster ? "SET STATEMENT " + SYNC + " FOR " + select : select;
  }

  /**
   * Keeps unique checks on. Without both checks, an insert into an empty table would lock the whole
   * table for a bulk load.
   */
  @Override
  public String withoutForeignKeyChecks(String insert) {
    return "SET STATEMENT foreign_key_checks=0, unique_checks=1 FOR " + insert;
  }

  @Override
  public String withLatestRowLocks(String select) {
    return hasSnapshotIsolation ? "SET STATEMENT " + LOCK_LATEST + " FOR " + select : select;
  }

  /**
   * Compares bytes instead of characters, because MariaDB 10.11 treats all four-byte characters as
   * question marks.
   */
  @Override
  public String regexCondition(String column) {
    return "BINARY " + column + " REGEXP UNHEX(?)";
  }
}
