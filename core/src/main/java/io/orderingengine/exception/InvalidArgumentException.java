package io.orderingengine.exception;

import org.jspecify.annotations.Nullable;

/** An argument is invalid. Nothing was written. */
public final class InvalidArgumentException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String field;
  private final transient @Nullable Object value;

  /**
   * An exception for one argument.
   *
   * @param rule the rest of a sentence that starts with the field, such as {@code must not be
   *     negative}
   */
  public InvalidArgumentException(String field, @Nullable Object value, String rule) {
    this(field, value, rule, null);
  }

  /** An exception for one argument, with its cause. */
  public InvalidArgumentException(
      String field, @Nullable Object value, String rule, @Nullable Throwable cause) {
    super(field + " " + rule, cause);
    this.field = field;
    this.value = value;
  }

  /** The name of the argument, such as {@code quantity}. */
  public String field() {
    return field;
  }

  /** The argument itself. */
  public @Nullable Object value() {
    return value;
  }
}
