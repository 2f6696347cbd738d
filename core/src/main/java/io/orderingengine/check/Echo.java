package io.orderingengine.check;

import org.jspecify.annotations.Nullable;

/**
 * Shortens values for exception messages, problem responses and log lines, so that a huge input is
 * never copied into them. A text that has passed {@link Require#text} is short enough already.
 */
public final class Echo {
  private static final int FAILURE = 1_000;

  private Echo() {}

  /** Returns the value as a text, cut after {@link Require#TEXT} characters. */
  public static String of(@Nullable Object value) {
    return cut(String.valueOf(value), Require.TEXT);
  }

  /** Returns the class and the message of a failure, cut after 1,000 characters. */
  public static String failure(Throwable failure) {
    return cut(String.valueOf(failure), FAILURE);
  }

  /** Marks a cut with an ellipsis, and never splits a surrogate pair. */
  static String cut(String text, int max) {
    if (text.length() <= max) {
      return text;
    }
    return text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max) + "…";
  }
}
