package io.orderingengine.internal.engine.gateway;

import io.orderingengine.bulk.BulkCommand;
import io.orderingengine.internal.engine.command.BatchLookup;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.spi.StoreQueries;
import java.util.List;

/** One command of a {@link BulkJob}, before its lookup. All items of a job have equal lookups. */
public record BulkItem<A, T>(BatchLookup<A, T> lookup, A arguments) implements BulkCommand<T> {
  /** Returns the item of a command that needs no lookup. */
  public static <T> BulkItem<Command<T>, T> of(Command<T> command) {
    return new BulkItem<>((commands, queries) -> commands, command);
  }

  /** Looks up items of this item's job together. */
  @SuppressWarnings("unchecked") // the type of a job's results determines its lookup
  List<Command<T>> lookUp(List<BulkItem<?, T>> items, StoreQueries queries) {
    return lookup.commands(items.stream().map(item -> (A) item.arguments).toList(), queries);
  }

  CommandLookup<T> singleLookup() {
    return lookup.of(arguments);
  }
}
