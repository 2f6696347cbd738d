package io.orderingengine.support;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the SQLSTATE behind a failure. Uses reflection, because core does not require JDBC. */
public final class SqlStates {
  private static final int MAX_CAUSES = 20;

  /** The states of PostgreSQL, of MySQL and MariaDB, and H2's variants of the latter. */
  private static final Set<String> UNDEFINED_TABLE = Set.of("42P01", "42S02", "42S03", "42S04");

  /** The states of PostgreSQL and H2. MySQL also denies access to a table that does not exist. */
  private static final Set<String> ACCESS_DENIED = Set.of("42501", "90096");

  private SqlStates() {}

  /** Returns whether a database has reported that its user lacks a right on an existing table. */
  public static boolean isAccessDenied(Throwable failure) {
    return of(failure).filter(ACCESS_DENIED::contains).isPresent();
  }

  /** Returns the first state in the chain of causes. */
  public static Optional<String> of(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .flatMap(cause -> ownState(cause).stream())
        .findFirst();
  }

  private static Optional<String> ownState(Throwable failure) {
    try {
      Class<?> type = Class.forName("java.sql.SQLException");
      return type.isInstance(failure)
          ? Optional.ofNullable((String) type.getMethod("getSQLState").invoke(failure))
          : Optional.empty();
    } catch (ReflectiveOperationException withoutJdbc) {
      return Optional.empty();
    }
  }
}
