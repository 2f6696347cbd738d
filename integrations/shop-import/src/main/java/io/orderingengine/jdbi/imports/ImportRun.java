package io.orderingengine.jdbi.imports;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.jdbi.imports.BatchingRowWriter.RowGroup;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.TemplateEngine;
import org.jspecify.annotations.Nullable;

/**
 * A single execution of the import, either a dry run or a copy. Makes up to three passes over all
 * orders: the first infers how the shop calculates its amounts, the second checks the orders, and
 * the third copies them. Counting the {@link UnsubtractedUnits} takes an extra pass.
 */
final class ImportRun {
  private final ImportSettings settings;
  private final Jdbi jdbi;
  private final SourceTables tables;
  private final Map<String, Long> rows = new LinkedHashMap<>();
  private final long lastId;
  private final int decimals;

  /** The units to subtract from the stock. Empty until the analysis pass has ended. */
  private UnsubtractedUnits unsubtractedUnits = new UnsubtractedUnits(StockTaken.AT_ORDER);

  /**
   * A store wrapper that ignores {@code close()}. The import audits the store with a temporary
   * engine, which would otherwise close the store.
   */
  private static final class NonClosingStore extends ForwardingStore {
    NonClosingStore(OrderingStore store) {
      super(store);
    }

    @Override
    public void close() {}
  }

  ImportRun(ImportSettings settings) {
    this.settings = settings;
    decimals = Objects.requireNonNullElse(settings.decimals, 0);
    jdbi = Jdbi.create(settings.database).setTemplateEngine(TemplateEngine.NOP);
    tables = jdbi.withHandle(handle -> SourceTables.of(handle, settings.selects, settings.ignored));
    long last = 0;
    for (Table<?> table : tables.all()) {
      SourceTables.TableSize size = jdbi.withHandle(handle -> tables.size(table, handle));
      rows.put(table.name(), size.rows());
      last = Math.max(last, size.largestId());
    }
    lastId = last;
  }

  ImportReport check() {
    return read(
        null,
        null,
        analyze(progressRange(0, 1.0 / 2)),
        settings.findingListener,
        progressRange(1.0 / 2, 1));
  }

  ImportReport copyTo(OrderingStore store) {
    OrderAnalysis analysis = analyze(progressRange(0, 1.0 / 4));
    var target = new TargetStore(store, tables.all());
    ImportReport checked =
        read(
            null,
            target::compare,
            analysis,
            settings.findingListener,
            progressRange(1.0 / 4, 1.0 / 2));
    if (!checked.isReady()) {
      throw new IllegalStateException(checked.toString());
    }
    target.requireNoOtherRows();
    return read(store, target::write, analysis, again -> {}, progressRange(1.0 / 2, 1));
  }

  /**
   * Returns a progress callback for one pass. The callback maps the pass's completed fraction to
   * the range from {@code start} to {@code end}.
   */
  private DoubleConsumer progressRange(double start, double end) {
    return fraction -> settings.progress.accept(start + (end - start) * fraction);
  }

  private OrderAnalysis analyze(DoubleConsumer progress) {
    var analysis = new OrderAnalysis(tables.has(Table.PAYMENTS));
    scan(analysis, progress);
    analysis.decide(settings.accepted);
    if (settings.stockTaken != null && settings.stockTaken != StockTaken.AT_ORDER) {
      unsubtractedUnits = scan(analysis, fraction -> {}); // the analysis identifies the paid orders
    }
    return analysis;
  }

  /**
   * Runs the copy logic on all source rows, but discards the copied rows and the findings. Returns
   * the units that must still be subtracted from the stock.
   */
  private UnsubtractedUnits scan(OrderAnalysis analysis, DoubleConsumer progress) {
    var findings = new FindingCollector(Set.of(), decimals, later -> {});
    var statuses = new StatusVocabulary.StatusReader(settings.vocabulary);
    return copy(null, null, analysis, statuses, new ProviderPaymentCopier(), findings, progress);
  }

  /**
   * Reads all source rows, either to check them or to copy them, and returns the report.
   *
   * @param store the target store, or null if the rows are only checked
   * @param batches receives the copied rows, or is null if they are discarded
   */
  private ImportReport read(
      @Nullable OrderingStore store,
      @Nullable Consumer<List<RowGroup<?>>> batches,
      OrderAnalysis analysis,
      Consumer<ImportFinding> reader,
      DoubleConsumer progress) {
    var findings = new FindingCollector(settings.accepted, decimals, reader);
    if (store == null) {
      jdbi.useHandle(handle -> new UnrecognizedColumnCheck(tables, findings, handle).run());
    }
    var payments = new ProviderPaymentCopier();
    new DuplicateIdCheck(jdbi, tables, payments, findings).run();
    var statuses = new StatusVocabulary.StatusReader(settings.vocabulary);
    copy(store, batches, analysis, statuses, payments, findings, progress);
    if (settings.decimals == null) {
      findings.askForDecimals();
    }
    if (settings.zone == null) {
      findings.askForZone();
    }
    List<String> assumptions = assumptions(findings, statuses, analysis);
    return new ImportReport(
        rows, statuses.interpretations(), assumptions, findings.groups(), audit(store));
  }

  private UnsubtractedUnits copy(
      @Nullable OrderingStore store,
      @Nullable Consumer<List<RowGroup<?>>> batches,
      OrderAnalysis analysis,
      StatusVocabulary.StatusReader statuses,
      ProviderPaymentCopier payments,
      FindingCollector findings,
      DoubleConsumer progress) {
    long all = rows.values().stream().mapToLong(count -> count).sum();
    var shop =
        new SourceShopReader(
            jdbi,
            tables,
            Objects.requireNonNullElse(settings.zone, ZoneOffset.UTC),
            decimals,
            findings,
            new ProgressCounter(all, progress));
    var ids = new ImportIdGenerator(lastId, store);
    Map<Long, CopiedCoupon> coupons = new HashMap<>();
    var found = new UnsubtractedUnits(settings.stockTaken);
    try (var writer = new BatchingRowWriter(batches)) {
      new CouponCopier(shop, statuses, coupons, writer, ids).run();
      var catalog = new CatalogCopier(shop, statuses, writer, ids, unsubtractedUnits, found);
      catalog.run();
      new CustomerCopier(shop, statuses, coupons, catalog, analysis, payments, writer, ids).run();
      catalog.addOpeningStocks();
      writer.finish();
    }
    progress.accept(1);
    return found;
  }

  private static @Nullable AuditReport audit(@Nullable OrderingStore store) {
    if (store == null) {
      return null;
    }
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(new NonClosingStore(store)).build()) {
      return engine.audit();
    }
  }

  /** Returns the assumptions that the import makes where the source tables are ambiguous. */
  private List<String> assumptions(
      FindingCollector findings, StatusVocabulary.StatusReader statuses, OrderAnalysis analysis) {
    String sample = findings.sample();
    boolean isWhole = decimals > 0 && !findings.hasFractions();
    boolean hasOrders = tables.has(Table.ORDERS);
    boolean hasCoupons = tables.has(Table.COUPONS);
    return Stream.of(
            analysis.assumption(),
            when(settings.zone != null, "Times without a zone are in " + settings.zone + "."),
            when(sample != null, "An amount of " + sample + "." + when(isWhole, " Is that right?")),
            when(hasOrders && tables.has(Table.PRODUCT_OPTIONS), stockAssumption()),
            when(
                hasCoupons && !tables.has(Table.COUPONS, "quantity_left"),
                "A coupon's quantity is the number that can still be issued."),
            when(
                hasCoupons && !tables.has(Table.COUPONS, "valid_days"),
                "Coupons that are issued from now on are valid for a year, or until the coupon ends."),
            when(
                hasOrders && !tables.has(Table.ORDERS, "shipped_at"),
                "Only orders whose status says so were shipped. All others can be cancelled."),
            when(
                tables.all().stream().anyMatch(tables::hasTextIds),
                "Text ids are replaced by numeric ids, and kept as external ids."),
            list("These values were mapped, but no row has them: ", statuses.unused()),
            list("Columns with other names: ", tables.renamed()),
            list("Not copied: ", tables.uncopiedColumns()))
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private String stockAssumption() {
    return switch (Objects.requireNonNullElse(settings.stockTaken, StockTaken.AT_ORDER)) {
      case AT_ORDER -> "The stock is what can still be sold: unpaid orders have taken their units.";
      case AT_PAYMENT -> "The units of unpaid orders are subtracted from the stock.";
      case AT_SHIPMENT -> "The units of unshipped orders are subtracted from the stock.";
    };
  }

  private static String when(boolean isSo, String text) {
    return isSo ? text : "";
  }

  private static String list(String title, Collection<String> all) {
    return when(!all.isEmpty(), title + String.join(", ", all) + ".");
  }

  /** Counts the rows read, and periodically reports the progress. */
  private static final class ProgressCounter implements Runnable {
    private static final int STEP = 10_000;

    private final long all;
    private final DoubleConsumer progress;
    private long read;

    ProgressCounter(long all, DoubleConsumer progress) {
      this.all = all;
      this.progress = progress;
    }

    @Override
    public void run() {
      if (++read % STEP == 0) {
        progress.accept(Math.min(1, (double) read / all));
      }
    }
  }
}
