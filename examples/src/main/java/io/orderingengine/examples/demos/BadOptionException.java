package io.orderingengine.examples.demos;

/**
 * Thrown when a command-line option is invalid. The message is a full sentence that names the
 * option.
 */
final class BadOptionException extends RuntimeException {
  private static final long serialVersionUID = 1;

  BadOptionException(String option, String complaint) {
    super("Option " + option + " " + complaint);
  }
}
