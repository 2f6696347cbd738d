package io.orderingengine.exception;

import org.jspecify.annotations.Nullable;

/** Thrown if an argument is invalid. Nothing was written. */
public final class InvalidArgumentException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String field;
  private final transient @Nullable Object value;

  /**
   * Creates an exception for an invalid argument.
   *
   * @param rule the text that follows the field name in the message, such as {@code must not be
   *     negative}
   */
  public InvalidArgumentException(String field, @Nullable Object value, String rule) {
    this(field, value, rule, null);
  }

  /** Creates an exception for an invalid argument, with the given cause. */
  public InvalidArgumentException(
      String field, @Nullable Object value, String rule, @Nullable Throwable cause) {
    super(field + " " + rule, cause);
    this.field = field;
    this.value = value;
  }

  /** Returns the name of the invalid argument, such as {@code quantity}. */
  public String field() {
    return field;
  }

  /**
   * Returns the invalid value, which may be null. The message has only the start of a long value.
   */
  public @Nullable Object value() {
    return value;
  }
}
