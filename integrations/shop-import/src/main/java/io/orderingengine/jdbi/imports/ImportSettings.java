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

/** The settings of an import. An instance is never modified after it has been shared. */
final class ImportSettings {
  final DataSource database;

  /** The custom SELECT for each table, or "" if the table is excluded. */
  final Map<Table<?>, String> selects = new HashMap<>();

  /** The source columns that are excluded from the import. */
  final Map<Table<?>, Set<String>> ignored = new HashMap<>();

  /**
   * The names passed to {@code ShopImport.accept}. Each name identifies a problem or an {@link
   * AmountInterpretation}.
   */
  final Set<String> accepted = new HashSet<>();

  StatusVocabulary vocabulary = StatusVocabulary.builtIn();

  /** The number of decimal places of the currency, or null if not configured. */
  @Nullable Integer decimals;

  /**
   * The point at which the source shop subtracts ordered units from its stock, or null if not
   * configured.
   */
  @Nullable StockTaken stockTaken;

  /** The zone of times that are stored without one, or null if not configured. */
  @Nullable ZoneId zone;

  Consumer<ImportFinding> findingListener = finding -> {};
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
    copy.findingListener = findingListener;
    copy.progress = progress;
    return copy;
  }
}
