package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.internal.engine.execution.ShopFeature;
import io.orderingengine.internal.engine.execution.ShopSwitches;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.sales.SalesLedger;
import io.orderingengine.internal.sales.SalesLedger.Sales;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.ProductSearchRows;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StoreQueries;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the best-selling products. A result is cached for one minute if its query read many
 * rows. After 30 seconds, one caller refreshes the result while other callers still get the cached
 * result. Thread-safe.
 */
public final class BestSellerService {
  /**
   * The row count above which a result is cached. Reading this many rows takes a few milliseconds.
   */
  private static final int CACHE_THRESHOLD_ROWS = 1_000;

  private static final int MAX_CACHE_SIZE = 100;
  private static final Duration CACHE_TTL = Duration.ofMinutes(1);

  private final QueryGateway reader;
  private final SalesLedger ledger;
  private final ShopSwitches switches;
  private final Map<Query, CachedResult> cache = new ConcurrentHashMap<>();

  public BestSellerService(QueryGateway reader, SalesLedger ledger, ShopSwitches switches) {
    this.switches = switches;
    this.reader = reader;
    this.ledger = ledger;
  }

  /**
   * The parameters of a best-seller query, also used as the cache key.
   *
   * @param until the end of the window, or null if the window ends now
   */
  private record Query(Duration window, @Nullable Instant until, int limit) {
    Instant from(Instant now) {
      return until == null
          ? now.minus(window).truncatedTo(ChronoUnit.HOURS)
          : SalesRow.periodOf(until.minus(window));
    }

    /** Returns the exclusive end of the window. */
    Instant end(Instant now) {
      Instant next = now.truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.HOURS);
      if (until == null || until.isAfter(next)) {
        return next;
      }
      Instant start = SalesRow.periodOf(until);
      return start.equals(until) ? until : start.plus(SalesRow.PERIOD);
    }
  }

  private record CachedResult(
      Instant time, List<BestSeller> products, AtomicBoolean refreshClaimed) {
    /**
     * Returns whether the caller may use this cached result. Once half of the result's lifetime has
     * passed, one caller gets false and must refresh the result.
     */
    boolean isUsable(Instant now) {
      Duration age = Duration.between(time, now);
      return !age.isNegative()
          && age.compareTo(CACHE_TTL) < 0
          && (age.compareTo(CACHE_TTL.dividedBy(2)) < 0 || refreshClaimed.getAndSet(true));
    }
  }

  /**
   * Returns the best sellers in a time window.
   *
   * @param until the end of the window, or null if the window ends now
   */
  public List<BestSeller> find(Duration window, @Nullable Instant until, int limit) {
    if (!switches.isOn(ShopFeature.BEST_SELLERS)
        && !reader.read(queries -> switches.isOn(ShopFeature.BEST_SELLERS, queries))) {
      throw ShopFeature.BEST_SELLERS.isOff();
    }
    var query = new Query(window, until, limit);
    Instant now = reader.now();
    CachedResult last = cache.get(query);
    return last != null && last.isUsable(now)
        ? last.products
        : reader.read(queries -> compute(query, now, queries));
  }

  /**
   * Compacts the sales counts, and returns whether there could be more expired rows to delete.
   *
   * @param removed receives the net number of rows removed
   */
  public boolean compact(IntConsumer removed, Supervisor supervisor) {
    return reader.read(queries -> ledger.compact(reader.now(), queries, removed, supervisor));
  }

  private List<BestSeller> compute(Query query, Instant now, StoreQueries queries) {
    Sales sales =
        ledger.between(
            query.from(now), query.end(now), query.limit, queries, reader.isJoined() ? null : now);
    List<BestSeller> products = withProducts(sales, queries);
    if (sales.rows() > CACHE_THRESHOLD_ROWS && !reader.isJoined()) {
      addToCache(query, new CachedResult(now, products, new AtomicBoolean()));
    }
    return products;
  }

  /** Reads the products with one query if the store can search. Leaves out deleted products. */
  private static List<BestSeller> withProducts(Sales sales, StoreQueries queries) {
    List<ProductId> ids = sales.top().stream().map(each -> ProductId.of(each.getKey())).toList();
    ProductSearchRows found =
        ids.size() < 2
            ? null
            : queries.searchProducts(ProductQuery.all().among(ids).page(1, ids.size()));
    Map<Long, ProductRows> byId = new HashMap<>();
    if (found != null) {
      found.page().forEach(rows -> byId.put(rows.product().id(), rows));
    }
    return sales.top().stream()
        .flatMap(
            sold ->
                Stream.ofNullable(byId.computeIfAbsent(sold.getKey(), queries::product))
                    .map(rows -> new BestSeller(CatalogConverter.product(rows), sold.getValue())))
        .toList();
  }

  private void addToCache(Query query, CachedResult result) {
    if (cache.size() >= MAX_CACHE_SIZE) {
      cache.clear();
    }
    cache.put(query, result);
  }
}
