package io.orderingengine.internal.engine.gateway;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.IdGenerator;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.function.Function;

/**
 * Lets a command decide, and discards its changes. It takes no lock and no id, and listeners do not
 * see it.
 */
final class DryRun {
  private static final int MAX_LOOKUPS = 5;

  private DryRun() {}

  static <T> Outcome<T> of(
      CommandLookup<T> lookup, Function<RowKeys, Rows> read, StoreQueries queries, Instant now) {
    var call = new CommandCall<>(lookup.command(queries), lookup);
    for (int i = 0; i < MAX_LOOKUPS; i++) {
      Decision<T> decision =
          call.decide(
              new DecisionContext(
                  read.apply(call.keys()), call.later(), now, new UnusedIds(), false));
      if (!(decision instanceof Decision.Undecided)) {
        return decision.outcome(query -> query.apply(queries), () -> now);
      }
      call.fetch(queries);
    }
    throw new StoreConflictException("the rows changed while they were read");
  }

  private static final class UnusedIds implements IdGenerator {
    /** Starts above all real ids, so that new rows sort last. */
    private long nextId = Long.MAX_VALUE / 2;

    @Override
    public long next() {
      return nextId++;
    }

    @Override
    public boolean hasIssued(long id) {
      return true;
    }

    @Override
    public String key(long id) {
      return "dry-run-" + id;
    }
  }
}
