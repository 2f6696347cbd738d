package io.orderingengine.spring.console.internal.text;

/**
 * Thrown if a request parameter is missing or invalid. The message is localized, and is shown to
 * the operator.
 */
public final class InvalidInputException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The name of the form field at which the message is shown too, or "". */
  public final String field;

  public InvalidInputException(String message) {
    this("", message);
  }

  public InvalidInputException(String field, String message) {
    super(message, null, false, false);
    this.field = field;
  }
}
