package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ConflictingCount;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.NotFoundCommand;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.MonitoredCall;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stock movements that {@link RecordStockCount}s need, and runs a single count. Serves
 * one call, whose counts have the same time.
 */
final class StockCountRunner {
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private final CommandGateway gateway;
  private final @Nullable Instant countedAt;
  private final @Nullable String reason;

  StockCountRunner(CommandGateway gateway, @Nullable Instant countedAt, @Nullable String reason) {
    this.gateway = gateway;
    this.countedAt = countedAt;
    this.reason = reason;
    Instant now = gateway.reader().now();
    if (countedAt != null && countedAt.isAfter(now.plus(CLOCK_SKEW))) {
      throw new InvalidArgumentException(
          "countedAt", countedAt, "must not be in the future, but was " + countedAt + " at " + now);
    }
  }

  Outcome<StockLevel> run(ProductOptionId id, long onHand, @Nullable Long incoming) {
    List<StockCount> only = List.of(count(id, onHand, incoming));
    return gateway.run(
        RecordStockCount.KIND,
        call -> finish(id, commit(queries -> commands(only, queries).get(0), call), call));
  }

  private Outcome<StockLevel> commit(CommandLookup<StockLevel> lookup, MonitoredCall call) {
    Deadline deadline = gateway.reader().deadline();
    Command<StockLevel> first = gateway.reader().readLatest(lookup::command, deadline);
    if (first instanceof NotFoundCommand<StockLevel> missing) {
      return Outcome.rejected(missing.reason());
    }
    var command = new CommandCall<>(first, lookup);
    Outcome<StockLevel> outcome = call.run(command, deadline);
    return outcome.isAccepted() && command.command().onlyPrepares()
        ? commit(lookup, call)
        : outcome;
  }

  StockCount count(ProductOptionId id, long onHand, @Nullable Long incoming) {
    return new StockCount(id, onHand, incoming, countedAt, reason);
  }

  /** Returns the command of each count. */
  List<Command<StockLevel>> commands(List<StockCount> counts, StoreQueries queries) {
    Instant now = gateway.reader().now();
    Instant since =
        countedAt == null || countedAt.isBefore(now.minus(RecordStockCount.MAX_AGE))
            ? now
            : countedAt;
    Map<Long, StockMovements> movements =
        queries.stockSince(RowIds.of(counts, count -> count.id().value()), since).stream()
            .collect(Collectors.toMap(each -> each.stock().option().id(), each -> each));
    Map<Long, IncomingStockRow> incoming =
        IncomingStock.rowsOf(
            movements.values().stream().map(each -> each.stock().option()).toList(), queries);
    List<Command<StockLevel>> commands = new ArrayList<>();
    for (StockCount count : counts) {
      StockMovements known = movements.get(count.id().value());
      List<IncomingStockRow> row = Stream.ofNullable(incoming.get(count.id().value())).toList();
      commands.add(
          known != null && isCountable(known.stock().option())
              ? new RecordStockCount(count, known, row, since).keyed()
              : new NotFoundCommand<>(
                  RecordStockCount.KIND, new ProductOptionNotFound(count.id()), /* key= */ null));
    }
    return commands;
  }

  /**
   * Accepts the option of top-ups only if it has a shortage, which version 14 could store and only
   * a count can end.
   */
  private static boolean isCountable(ProductOptionRow option) {
    return SellableRows.mayHaveId(option.id()) || StockEditor.shortage(option) > 0;
  }

  /**
   * Turns the outcome of a count's command into that of the count.
   *
   * <p>A concurrent cancellation can restock units just before the count stores a shortage. No
   * optimistic check detects that race, so the option ends up with both available units and a
   * shortage. This method then runs {@link CoverShortage}. Later cancellations cannot cause this
   * state, because their optimistic check includes the stored shortage.
   */
  Outcome<StockLevel> finish(ProductOptionId id, Outcome<StockLevel> outcome, MonitoredCall call) {
    if (countedAt != null && outcome.rejection().orElse(null) instanceof KeyReused) {
      return Outcome.rejected(new ConflictingCount(id, countedAt));
    }
    return outcome.map(
        level ->
            Math.min(level.available(), level.shortage()) > 0
                ? call.run(new CoverShortage<>(id, reason, StockEditor::level)).orElseThrow()
                : level);
  }
}
