package io.orderingengine.support;

import org.jspecify.annotations.Nullable;

/**
 * Truncates values for exception messages, problem responses and log lines, so that a huge input is
 * never copied into them. Strings that have passed {@link Require#text} need no truncation.
 */
public final class Truncate {
  private static final int MAX_FAILURE_LENGTH = 1_000;

  private Truncate() {}

  /** Returns the value as a string, truncated to {@link Require#TEXT} characters. */
  public static String value(@Nullable Object value) {
    return toLength(String.valueOf(value), Require.TEXT);
  }

  /** Returns the class and the message of a failure, truncated to 1,000 characters. */
  public static String failure(Throwable failure) {
    return toLength(String.valueOf(failure), MAX_FAILURE_LENGTH);
  }

  /**
   * Truncates a string longer than {@code max} and appends an ellipsis. Never splits a surrogate
   * pair.
   */
  public static String toLength(String text, int max) {
    if (text.length() <= max) {
      return text;
    }
    return text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max) + "…";
  }
}
