package io.orderingengine.jdbi.database;

import io.orderingengine.exception.InvalidArgumentException;
import java.util.regex.Pattern;

/**
 * The prefix of all table names. It cannot be empty, because {@code user} and {@code order} are
 * reserved words.
 */
public record TablePrefix(String value) {
  private static final Pattern ALLOWED = Pattern.compile("[a-z][a-z0-9_]{0,23}");

  public static final TablePrefix DEFAULT = new TablePrefix("ordering_");

  public TablePrefix {
    if (value == null || !ALLOWED.matcher(value).matches()) {
      throw new InvalidArgumentException(
          "tablePrefix",
          value,
          "must be 1 to 24 characters of a-z, 0-9 and _, and start with a letter, but was "
              + value);
    }
  }

  public String table(String name) {
    return value + name;
  }

  @Override
  public String toString() {
    return value;
  }
}
