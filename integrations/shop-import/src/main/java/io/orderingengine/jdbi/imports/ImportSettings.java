package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The settings of an import. An instance is changed only before it is shared. */
final class ImportSettings {
  final DataSource database;

  /** The SELECT given for each table; an empty string if the shop does not have the table. */
  final Map<Table<?>, String> selects = new HashMap<>();

  /** Columns to leave behind. */
  final Map<Table<?>, Set<String>> ignored = new HashMap<>();

  /**
   * The questions whose default was accepted, and the name of the chosen {@link Reading}, if any.
   */
  final Set<String> accepted = new HashSet<>();

  Vocabulary vocabulary = Vocabulary.usual();
  int decimals;

  /** Null if the application has not said. */
  @Nullable StockTaken stockTaken;

  ZoneId zone = ZoneId.systemDefault();
  Consumer<ImportFinding> reader = finding -> {};
  DoubleConsumer progress = fraction -> {};

  ImportSettings(DataSource database) {
    this.database = database;
  }

  ImportSettings copy() {
    var copy = new ImportSettings(database);
    copy.selects.putAll(selects);
    ignored.forEach((table, columns) -> copy.ignored.put(table, new HashSet<>(columns)));
    copy.accepted.addAll(accepted);
    copy.vocabulary = vocabulary;
    copy.decimals = decimals;
    copy.stockTaken = stockTaken;
    copy.zone = zone;
    copy.reader = reader;
    copy.progress = progress;
    return copy;
  }
}
