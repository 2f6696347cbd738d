package io.orderingengine.simulation;

import io.orderingengine.contract.model.SerializabilityChecker;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.List;

/** A chronological log of everything that happened during one simulation run. */
final class SimulationLog {
  /** The keys of all committed commands, in commit order. */
  final List<CommandKeyRow> commits = new ArrayList<>();

  /** The events that the committed commands wrote. */
  final List<EventRow> events = new ArrayList<>();

  private final StringBuilder text = new StringBuilder();

  void log(Object what) {
    text.append(DeterministicScheduler.nanoTime()).append(' ').append(what).append('\n');
  }

  void commit(Changes changes) {
    commits.addAll(SerializabilityChecker.keysOf(changes));
    events.addAll(changes.inserts(Table.EVENTS));
    Table.ALL.forEach(
        table ->
            changes.inserts(table).forEach(row -> text.append("  + ").append(row).append('\n')));
    Table.WITH_ID.forEach(
        table ->
            changes.updates(table).forEach(row -> text.append("  * ").append(row).append('\n')));
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
