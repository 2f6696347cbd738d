package io.orderingengine.jdbi.multiprocess;

import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;

/**
 * The result of a call in another process, as a line of text.
 *
 * @param call the call's name, without spaces, which is the same in both processes if they share a
 *     key
 * @param detail an id, a reason, or a stack trace
 */
record CallResult(String call, Answer answer, String detail) {
  private static final String NEW_LINE = " // ";

  /** How a call can end. */
  enum Answer {
    ACCEPTED,
    REFUSED,
    FAILED
  }

  /** Makes the call, and records its result or exception. */
  static <T> CallResult of(String name, Callable<Outcome<T>> call, ToLongFunction<T> id) {
    try {
      return call.call()
          .fold(
              value -> new CallResult(name, Answer.ACCEPTED, String.valueOf(id.applyAsLong(value))),
              reason -> refused(name, reason));
    } catch (Exception e) {
      return failed(name, e);
    }
  }

  static CallResult failed(String name, Exception failure) {
    var trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace, true));
    return new CallResult(name, Answer.FAILED, trace.toString());
  }

  private static CallResult refused(String name, Rejection reason) {
    return new CallResult(name, Answer.REFUSED, reason.code());
  }

  static CallResult parse(String line) {
    String[] parts = line.split(" ", 3);
    return new CallResult(parts[0], Answer.valueOf(parts[1]), parts[2].replace(NEW_LINE, "\n"));
  }

  boolean isAccepted() {
    return answer == Answer.ACCEPTED;
  }

  /** What was accepted. */
  long id() {
    return Long.parseLong(detail);
  }

  /** Whether the call is of this kind. */
  boolean is(String kind) {
    return call.startsWith(kind + "-");
  }

  @Override
  public String toString() {
    return String.join(" ", call, answer.name(), detail.strip().replace("\n", NEW_LINE));
  }
}
