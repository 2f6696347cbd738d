package io.orderingengine.jdbi.sql;

import java.time.Instant;

/** The column types that the store's tables use. */
public enum SqlType {
  /** A {@link Long}. */
  BIGINT,
  /** A {@link String} with any characters. */
  TEXT,
  /** The name of an enum constant. */
  ENUM,
  /** An {@link Instant}. */
  TIME,
  /** A {@link Boolean}. */
  BOOLEAN;

  /** Returns the column type for a record component. */
  public static SqlType of(Class<?> component) {
    if (component == long.class || component == Long.class) {
      return BIGINT;
    }
    if (component.isEnum()) {
      return ENUM;
    }
    if (component == Instant.class) {
      return TIME;
    }
    return component == boolean.class ? BOOLEAN : TEXT;
  }
}
