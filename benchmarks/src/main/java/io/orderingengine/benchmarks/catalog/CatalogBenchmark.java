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
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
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
 * server. JMH varies the parameters in the order of their names, so the two values of {@code via}
 * run back to back.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(1)
@Warmup(iterations = 15, time = 1)
@Measurement(iterations = 4, time = 1)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class CatalogBenchmark {

  @Param({"5000", "50000"})
  public int products;

  /** The name of a {@link StoreKind}, in lower case. */
  @Param({"postgresql", "mysql"})
  public String store;

  @Param({"engine", "jdbc"})
  public String via;

  private SeededCatalog catalog;
  private boolean isEngine;

  @Setup
  public void open() throws IOException, SQLException {
    var kind = StoreKind.valueOf(store.toUpperCase(Locale.ROOT).replace('-', '_'));
    catalog = SeededCatalog.open(kind, products);
    requireSameResults();
    isEngine = via.equals("engine");
  }

  private void requireSameResults() throws SQLException {
    requireEqual(cheapestMugsOfEngine(), catalog.jdbc().cheapestForSale("mug"));
    requireEqual(search(ProductQuery.all()), catalog.jdbc().newest());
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

  private Found cheapestMugsOfEngine() {
    return search(
        ProductQuery.all().containing("mug").forSale().sortedBy(ProductSort.LOWEST_PRICE));
  }

  private Product findInEngine(long id) {
    return catalog.engine().find(ProductId.of(id)).orElseThrow();
  }

  @Benchmark
  public Object cheapestMugs() throws SQLException {
    return isEngine ? cheapestMugsOfEngine() : catalog.jdbc().cheapestForSale("mug");
  }

  @Benchmark
  public Object newest() throws SQLException {
    return isEngine ? search(ProductQuery.all()) : catalog.jdbc().newest();
  }

  @Benchmark
  public Product find() throws SQLException {
    long id = 1L + ThreadLocalRandom.current().nextInt(products);
    return isEngine ? findInEngine(id) : catalog.jdbc().find(id);
  }
}
