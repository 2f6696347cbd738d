package io.orderingengine.spring.console;

/** A request that the console cannot carry out. The message is in the language of the request. */
final class InvalidInput extends RuntimeException {
  private static final long serialVersionUID = 1;

  InvalidInput(String message) {
    super(message, null, false, false);
  }
}
