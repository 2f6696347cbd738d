package io.orderingengine.jdbi.multiprocess;

import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;

/**
 * The result of a call in a child process, which is passed to the test as one line of text.
 *
 * @param call the call's name, without spaces; calls with the same idempotency key have the same
 *     name in both processes
 * @param detail an id if the call was accepted, a rejection code, or a stack trace
 */
record CallResult(String call, Status status, String detail) {
  private static final String NEW_LINE = " // ";

  /** The ways in which a call can end. */
  enum Status {
    ACCEPTED,
    REJECTED,
    FAILED
  }

  /** Makes the call, and returns its outcome or exception as a result. */
  static <T> CallResult of(String name, Callable<Outcome<T>> call, ToLongFunction<T> id) {
    try {
      return call.call()
          .fold(
              value -> new CallResult(name, Status.ACCEPTED, String.valueOf(id.applyAsLong(value))),
              reason -> rejected(name, reason));
    } catch (Exception e) {
      return failed(name, e);
    }
  }

  static CallResult failed(String name, Exception failure) {
    var trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace, true));
    return new CallResult(name, Status.FAILED, trace.toString());
  }

  private static CallResult rejected(String name, Rejection reason) {
    return new CallResult(name, Status.REJECTED, reason.code());
  }

  static CallResult parse(String line) {
    String[] parts = line.split(" ", 3);
    return new CallResult(parts[0], Status.valueOf(parts[1]), parts[2].replace(NEW_LINE, "\n"));
  }

  boolean isAccepted() {
    return status == Status.ACCEPTED;
  }

  /** Returns the id that an accepted call returned. */
  long id() {
    return Long.parseLong(detail);
  }

  /** Returns whether the call's name starts with {@code kind} followed by a hyphen. */
  boolean is(String kind) {
    return call.startsWith(kind + "-");
  }

  @Override
  public String toString() {
    return String.join(" ", call, status.name(), detail.strip().replace("\n", NEW_LINE));
  }
}
