package io.orderingengine.spring.console;

/**
 * Thrown if a request parameter is missing or invalid. The message is localized, and is shown to
 * the operator.
 */
final class InvalidInputException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The name of the form field at which the message is shown too, or "". */
  final String field;

  InvalidInputException(String message) {
    this("", message);
  }

  InvalidInputException(String field, String message) {
    super(message, null, false, false);
    this.field = field;
  }
}
