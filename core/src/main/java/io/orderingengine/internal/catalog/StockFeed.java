package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.SkuNotFound;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.internal.engine.command.BatchLookup;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.gateway.BulkItem;
import io.orderingengine.internal.engine.gateway.BulkJob;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Require;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Records the lines of a stock feed as a bulk job. Serves one call, on the caller's thread. */
final class StockFeed implements BatchLookup<StockLine, StockLevel> {
  private final CommandGateway gateway;
  private final StockCountRunner counts;

  /** The SKUs that have several lines, of which one could hide another. */
  private final Set<String> ambiguous = new HashSet<>();

  /** The options of the lines that were looked up, and have no outcome yet. */
  private final Map<String, ProductOptionId> options = new HashMap<>();

  StockFeed(CommandGateway gateway, StockCountRunner counts) {
    this.gateway = gateway;
    this.counts = counts;
  }

  Map<String, Outcome<StockLevel>> run(Collection<StockLine> lines) {
    Map<String, StockLine> bySku = new LinkedHashMap<>();
    for (StockLine line : lines) {
      StockLine first = bySku.putIfAbsent(line.sku(), line);
      if (first != null && !(first.equals(line) && isEmpty(line))) {
        ambiguous.add(line.sku());
      }
    }
    Map<String, Outcome<StockLevel>> outcomes = new LinkedHashMap<>();
    BulkJob.<StockLine, StockLevel>run(
        gateway,
        bySku.values(),
        this::item,
        call ->
            (line, outcome) -> {
              ProductOptionId id = options.remove(line.sku());
              outcomes.put(line.sku(), id == null ? outcome : counts.finish(id, outcome, call));
            });
    return Collections.unmodifiableMap(outcomes);
  }

  private static boolean isEmpty(StockLine line) {
    return line.onHand() == 0 && Objects.requireNonNullElse(line.incoming(), 0L) == 0;
  }

  private BulkItem<?, StockLevel> item(StockLine line) {
    Require.text("sku", line.sku(), Require.TEXT);
    if (ambiguous.contains(line.sku())) {
      throw new InvalidArgumentException("sku", line.sku(), "is listed twice: add its lines up");
    }
    StockCount.requireFigures("onHand", line.onHand(), line.incoming());
    return new BulkItem<>(this, line);
  }

  @Override
  public boolean needsLatestRows() {
    return true;
  }

  @Override
  public List<Command<StockLevel>> commands(List<StockLine> lines, StoreQueries queries) {
    Map<String, ProductOption> found =
        new ProductOptionReader(gateway.reader())
            .findAllByExternalId(lines.stream().map(StockLine::sku).toList());
    List<StockCount> known = new ArrayList<>();
    for (StockLine line : lines) {
      ProductOption option = found.get(line.sku());
      if (option != null) {
        options.put(line.sku(), option.id());
        known.add(counts.count(option.id(), line.onHand(), line.incoming()));
      }
    }
    Iterator<Command<StockLevel>> ofKnown = counts.commands(known, queries).iterator();
    List<Command<StockLevel>> commands = new ArrayList<>();
    for (StockLine line : lines) {
      commands.add(
          found.containsKey(line.sku())
              ? ofKnown.next()
              : new RejectedLine<>(RecordStockCount.KIND, new SkuNotFound(line.sku())));
    }
    return commands;
  }
}
