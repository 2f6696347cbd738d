package io.orderingengine.benchmarks.catalog;

import io.orderingengine.benchmarks.catalog.JdbcCatalog.Found;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Compares the catalog's queries with hand-written SELECTs. Each fork starts and fills its own
 * server.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(1)
@Warmup(iterations = 15, time = 1)
@Measurement(iterations = 4, time = 1)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class CatalogBenchmark {
  private static final ProductQuery NEWEST = ProductQuery.all().forSale();
  private static final ProductQuery BY_NAME = NEWEST.sortedBy(ProductSort.NAME);
  private static final ProductQuery CHEAPEST = NEWEST.sortedBy(ProductSort.LOWEST_PRICE);
  private static final ProductQuery CHEAPEST_MUGS = CHEAPEST.containing("mug");

  @Param({"5000", "50000"})
  public int products;

  /** The name of a {@link StoreKind}, in lower case. */
  @Param({"postgresql", "mysql"})
  public String store;

  private SeededCatalog catalog;

  @Setup
  public void open() throws IOException, SQLException {
    var kind = StoreKind.valueOf(store.toUpperCase(Locale.ROOT).replace('-', '_'));
    catalog = SeededCatalog.open(kind, products);
    requireSameResults();
  }

  private void requireSameResults() throws SQLException {
    requireEqual(search(NEWEST), catalog.jdbc().newest());
    requireEqual(search(BY_NAME), catalog.jdbc().byName());
    requireEqual(search(CHEAPEST), catalog.jdbc().cheapest());
    requireEqual(search(CHEAPEST_MUGS), catalog.jdbc().cheapestMugs());
    requireEqual(findInEngine(products), catalog.jdbc().find(products));
  }

  private static void requireEqual(Object engine, Object jdbc) {
    if (!engine.equals(jdbc)) {
      throw new IllegalStateException("the engine found " + engine + ", but JDBC found " + jdbc);
    }
  }

  private Found search(ProductQuery query) {
    ProductPage page = catalog.engine().search(query);
    return new Found(page.products(), page.total());
  }

  private Product findInEngine(long id) {
    return catalog.engine().find(ProductId.of(id)).orElseThrow();
  }

  /** The total milliseconds of each list. Divide by {@code rounds} for the time of one call. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Times {
    public long rounds;
    public double newestEngine;
    public double newestJdbc;
    public double byNameEngine;
    public double byNameJdbc;
    public double cheapestEngine;
    public double cheapestJdbc;
    public double wordEngine;
    public double wordJdbc;
  }

  /**
   * Lets the engine and JDBC take turns, so that both meet the same tables and the same machine.
   */
  @Benchmark
  @Warmup(iterations = 1, time = 20)
  @Measurement(iterations = 4, time = 10)
  public void lists(Times times) throws Exception {
    times.rounds++;
    times.newestEngine += millis(() -> search(NEWEST));
    times.newestJdbc += millis(catalog.jdbc()::newest);
    times.byNameEngine += millis(() -> search(BY_NAME));
    times.byNameJdbc += millis(catalog.jdbc()::byName);
    times.cheapestEngine += millis(() -> search(CHEAPEST));
    times.cheapestJdbc += millis(catalog.jdbc()::cheapest);
    times.wordEngine += millis(() -> search(CHEAPEST_MUGS));
    times.wordJdbc += millis(catalog.jdbc()::cheapestMugs);
  }

  private static double millis(Callable<Found> list) throws Exception {
    long start = System.nanoTime();
    list.call();
    return (System.nanoTime() - start) / 1e6;
  }

  @Benchmark
  public Product findEngine() {
    return findInEngine(anyId());
  }

  @Benchmark
  public Product findJdbc() throws SQLException {
    return catalog.jdbc().find(anyId());
  }

  private long anyId() {
    return 1L + ThreadLocalRandom.current().nextInt(products);
  }
}
