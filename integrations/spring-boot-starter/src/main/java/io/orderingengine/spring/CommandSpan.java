package io.orderingengine.spring;

import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.monitoring.EndedCommand;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** What a trace shows of a command. It holds no customer's data. */
record CommandSpan(EndedCommand command, Instant end) {
  String name() {
    return "ordering-engine " + command.kind();
  }

  Instant start() {
    return end.minus(command.time());
  }

  Map<String, String> attributes() {
    return Map.of(
        "ordering.command", command.kind(),
        "ordering.result", command.result(),
        "ordering.wait.ms", Long.toString(command.waited().toMillis()),
        "ordering.attempts", Integer.toString(command.attempts()));
  }

  /** Describes the failure, if any. Other messages than these, and all causes, can quote a row. */
  Optional<String> error() {
    return Optional.ofNullable(command.failure())
        .map(
            failure ->
                failure instanceof StoreTimeoutException
                        || failure instanceof StoreUnavailableException
                    ? command.result() + ": " + failure.getMessage()
                    : command.result());
  }
}
