package io.orderingengine.jdbi.database;

/** The SQL syntax that is specific to MySQL. */
final class MySqlSyntax extends InnoDbSyntax {
  MySqlSyntax() {
    super("utf8mb4_0900_bin");
  }

  @Override
  public String limitClause() {
    return " LIMIT ?";
  }

  /**
   * Returns true. With alternations instead of classes, a long search exceeds {@code
   * regexp_time_limit} on MySQL 8.0.19.
   */
  @Override
  public boolean hasUnicodeRegexClasses() {
    return true;
  }

  /**
   * Locks only the table with the alias {@code t}. MySQL reports an error if the lock also covers
   * the joined batch items.
   */
  @Override
  public String lockClause() {
    return " FOR UPDATE OF t";
  }

  @Override
  public String nthRowClause(int row) {
    return " LIMIT 1 OFFSET " + (row - 1);
  }
}
