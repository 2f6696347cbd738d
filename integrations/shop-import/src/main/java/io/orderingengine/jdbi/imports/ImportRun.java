package io.orderingengine.jdbi.imports;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.jdbi.imports.RowWriter.Unit;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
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
 * One run of an import. It reads all orders two or three times: to learn how the shop calculates
 * its amounts, to check the orders, and to copy them. Finding the {@link OpenUnits} takes another
 * pass.
 */
final class ImportRun {
  private final ImportSettings told;
  private final Jdbi jdbi;
  private final OldTables tables;
  private final Map<String, Long> rows = new LinkedHashMap<>();
  private final long lastId;
  private final StockTaken stockTaken;

  /** The units to subtract from the stock. Empty until the survey has ended. */
  private OpenUnits inStock = new OpenUnits(StockTaken.AT_ORDER);

  /** Keeps a store open when the engine that audits it is closed. */
  private static final class OpenStore extends ForwardingStore {
    OpenStore(OrderingStore store) {
      super(store);
    }

    @Override
    public void close() {}
  }

  ImportRun(ImportSettings told) {
    this.told = told;
    stockTaken = Objects.requireNonNullElse(told.stockTaken, StockTaken.AT_ORDER);
    jdbi = Jdbi.create(told.database).setTemplateEngine(TemplateEngine.NOP);
    tables = jdbi.withHandle(handle -> OldTables.of(handle, told.selects, told.ignored));
    long last = 0;
    for (Table<?> table : tables.all()) {
      OldTables.Size size = jdbi.withHandle(handle -> tables.size(table, handle));
      rows.put(table.name(), size.rows());
      last = Math.max(last, size.largestId());
    }
    lastId = last;
  }

  ImportReport check() {
    return read(null, null, survey(part(0, 1.0 / 2)), told.reader, part(1.0 / 2, 1));
  }

  ImportReport copyTo(OrderingStore store) {
    Survey survey = survey(part(0, 1.0 / 4));
    var target = new TargetStore(store, tables.all());
    ImportReport checked = read(null, target::compare, survey, told.reader, part(1.0 / 4, 1.0 / 2));
    if (!checked.isReady()) {
      throw new IllegalStateException(checked.toString());
    }
    target.requireNoOtherRows();
    return read(store, target::write, survey, again -> {}, part(1.0 / 2, 1));
  }

  /** Reports the progress of a part of the work. */
  private DoubleConsumer part(double start, double end) {
    return fraction -> told.progress.accept(start + (end - start) * fraction);
  }

  private Survey survey(DoubleConsumer progress) {
    var survey = new Survey(tables.has(Table.PAYMENTS));
    scan(survey, progress);
    survey.decide(told.accepted);
    if (stockTaken != StockTaken.AT_ORDER) {
      inStock = scan(survey, fraction -> {}); // which orders are paid depends on the decision
    }
    return survey;
  }

  /** Reads all rows, and discards them and their findings. */
  private OpenUnits scan(Survey survey, DoubleConsumer progress) {
    var findings = new Findings(Set.of(), told.decimals, later -> {});
    var words = new Vocabulary.Reader(told.vocabulary);
    return copy(null, null, survey, words, new OutsidePayments(), findings, progress);
  }

  /**
   * @param store null if nothing is to be written
   * @param batches receives the copied rows; null to discard them
   */
  private ImportReport read(
      @Nullable OrderingStore store,
      @Nullable Consumer<List<Unit<?>>> batches,
      Survey survey,
      Consumer<ImportFinding> reader,
      DoubleConsumer progress) {
    var findings = new Findings(told.accepted, told.decimals, reader);
    if (store == null) {
      jdbi.useHandle(handle -> new UnreadColumns(tables, findings, handle).ask());
    }
    var payments = new OutsidePayments();
    new IdCheck(jdbi, tables, payments, findings).run();
    var words = new Vocabulary.Reader(told.vocabulary);
    OpenUnits found = copy(store, batches, survey, words, payments, findings, progress);
    List<String> assumptions = assumptions(findings, words, survey);
    return new ImportReport(
        rows,
        words.understood(),
        warning(found.unpaid()),
        assumptions,
        findings.kinds(),
        audit(store));
  }

  /** Returns the lines of a warning. A question would stop programs that have no answer to it. */
  private List<String> warning(long unpaid) {
    if (unpaid == 0
        || told.stockTaken != null
        || !tables.has(Table.PRODUCT_OPTIONS)
        || tables.has(Table.PRODUCT_OPTIONS, "available_stock")) {
      return List.of();
    }
    return List.of(
        "WARNING: the %,d units of unpaid orders are added to the stock when those orders expire."
            .formatted(unpaid),
        "  If your shop has not subtracted them yet, the engine will sell units that do not exist.",
        "  → stockTaken(StockTaken.AT_PAYMENT) or AT_SHIPMENT; or AT_ORDER, if they are subtracted");
  }

  private OpenUnits copy(
      @Nullable OrderingStore store,
      @Nullable Consumer<List<Unit<?>>> batches,
      Survey survey,
      Vocabulary.Reader words,
      OutsidePayments payments,
      Findings findings,
      DoubleConsumer progress) {
    long all = rows.values().stream().mapToLong(count -> count).sum();
    var shop =
        new OldShop(jdbi, tables, told.zone, told.decimals, findings, new Counter(all, progress));
    var ids = new NewIds(lastId, store);
    Map<Long, CouponTerms> coupons = new HashMap<>();
    var found = new OpenUnits(stockTaken);
    try (var writer = new RowWriter(batches)) {
      new CouponCopy(shop, words, coupons, writer, ids).run();
      var catalog = new CatalogCopy(shop, words, writer, ids, inStock, found);
      catalog.run();
      new CustomerCopy(shop, words, coupons, catalog, survey, payments, writer, ids).run();
      catalog.addStocks();
      writer.finish();
    }
    progress.accept(1);
    return found;
  }

  private static @Nullable AuditReport audit(@Nullable OrderingStore store) {
    if (store == null) {
      return null;
    }
    try (OrderingEngine engine = OrderingEngine.builder().store(new OpenStore(store)).build()) {
      return engine.audit();
    }
  }

  /** Returns the assumptions that the import makes where the tables give no answer. */
  private List<String> assumptions(Findings findings, Vocabulary.Reader words, Survey survey) {
    String sample = findings.sample();
    boolean isWhole = told.decimals > 0 && !findings.hasFractions();
    boolean hasOrders = tables.has(Table.ORDERS);
    boolean hasCoupons = tables.has(Table.COUPONS);
    return Stream.of(
            survey.assumption(),
            "Times without a zone are in " + told.zone + ".",
            when(sample != null, "An amount of " + sample + "." + when(isWhole, " Is that right?")),
            when(hasOrders && tables.has(Table.PRODUCT_OPTIONS), stockAssumption()),
            when(
                hasCoupons && !tables.has(Table.COUPONS, "quantity_left"),
                "A coupon's quantity is the number that can still be issued."),
            when(
                hasCoupons && !tables.has(Table.COUPONS, "valid_days"),
                "Coupons that are issued from now on are valid for a year, or until the coupon ends."),
            when(
                hasOrders && !tables.has(Table.ORDERS, "expires_at"),
                "Unpaid orders count as expired: the first maintenance run cancels them."),
            when(
                hasOrders && !tables.has(Table.ORDERS, "shipped_at"),
                "Only orders whose status says so were shipped. All others can be cancelled."),
            when(
                tables.all().stream().anyMatch(tables::hasTextIds),
                "Text ids are replaced by numeric ids, and kept as external ids."),
            list("These values were mapped, but no row has them: ", words.unused()),
            list("Columns with other names: ", tables.renamed()),
            list("Not copied: ", tables.leftBehind()))
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private String stockAssumption() {
    return switch (stockTaken) {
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

  /** Reports progress. */
  private static final class Counter implements Runnable {
    private static final int STEP = 10_000;

    private final long all;
    private final DoubleConsumer progress;
    private long read;

    Counter(long all, DoubleConsumer progress) {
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
