package io.orderingengine.spring;

import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.monitoring.EndedCommand;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a trace shows of a command. It holds no customer's data.
 *
 * @param lockWait the attributes of a wait for a lock, or none
 */
record CommandSpan(EndedCommand command, Instant end, Map<String, String> lockWait) {
  String name() {
    return "ordering-engine " + command.kind();
  }

  Instant start() {
    return end.minus(command.time());
  }

  Map<String, String> attributes() {
    Map<String, String> all = new HashMap<>(lockWait);
    all.put("ordering.command", command.kind());
    all.put("ordering.result", command.result());
    all.put("ordering.wait.ms", Long.toString(command.waited().toMillis()));
    all.put("ordering.attempts", Integer.toString(command.attempts()));
    return all;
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
