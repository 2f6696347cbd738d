package io.orderingengine.spring.console;

/**
 * Thrown if a request parameter is missing or invalid. The message is localized, and is shown to
 * the operator.
 */
final class InvalidInputException extends RuntimeException {
  private static final long serialVersionUID = 1;

  InvalidInputException(String message) {
    super(message, null, false, false);
  }
}
