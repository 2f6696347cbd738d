package io.orderingengine.jdbi.database.innodb;

import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
import io.orderingengine.jdbi.sql.SqlStatement.Select;

/** The SQL syntax that is specific to MySQL. */
final class MySqlSyntax extends InnoDbSyntax {
  MySqlSyntax() {
    super("utf8mb4_0900_bin", "transaction_read_only");
  }

  @Override
  public Select<?> selectToken(long token, RowHandler result) {
    return Select.of("SELECT " + token + " AS token, @@transaction_isolation", result);
  }

  @Override
  public String withoutForeignKeyChecks(String insert) {
    return "INSERT /*+ SET_VAR(foreign_key_checks = OFF) */" + insert.substring("INSERT".length());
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

  @Override
  public String sharedLockOfTarget() {
    return " FOR SHARE OF t";
  }
}
