package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the write lock's workaround for an H2 bug. In a file database, H2 2.3 to 2.5 can apply part
 * of a rollback twice if another transaction commits at the same moment. The repeated part
 * overwrites any value that was committed in between, so rollbacks and commits must not overlap.
 *
 * <p>The test runs many commits and rollbacks concurrently. It takes several seconds because the
 * race is rare. Without the write lock, a run of this length almost always ends with wrong stock.
 */
@Tag("everything")
class H2RollbackTest {
  private static final int CALLERS = 8;
  private static final int TRANSACTIONS = 1_000;
  private static final long STOCK = 1_000_000;

  @Test
  void rollbackDoesNotUndoConcurrentCommits() throws Exception {
    TestDatabase database = H2Databases.IN_FILE.take();
    OrderingStore store = database.open();
    List<Long> options = options(store);
    long[] taken = new long[options.size()];
    ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
    List<Future<long[]>> calls = new ArrayList<>();
    for (int i = 0; i < CALLERS; i++) {
      var random = new SplittableRandom(i);
      calls.add(callers.submit(() -> take(store, options, random)));
    }
    for (Future<long[]> call : calls) {
      long[] byOne = call.get();
      for (int i = 0; i < taken.length; i++) {
        taken[i] += byOne[i];
      }
    }
    callers.shutdown();
    for (int i = 0; i < taken.length; i++) {
      assertThat(store.queries().find(Table.PRODUCT_OPTIONS, options.get(i)).stock())
          .as("stock of option %s", i)
          .isEqualTo(STOCK - taken[i]);
    }
    store.close();
  }

  private static List<Long> options(OrderingStore store) {
    NewProduct product = NewProduct.of("Acme", "Mug");
    for (int i = 0; i < 4; i++) {
      product = product.option("colour " + i, Money.of(1), STOCK);
    }
    OrderingEngine engine = OrderingEngine.builder().manualMaintenance().store(store).build();
    Product added = engine.catalog().add(product).orElseThrow();
    return added.options().stream().map(ProductOption::id).map(id -> id.value()).toList();
  }

  /**
   * Runs one caller's transactions, and returns the number of units taken from each option's stock.
   */
  private static long[] take(OrderingStore store, List<Long> options, SplittableRandom random) {
    long[] taken = new long[options.size()];
    for (int i = 0; i < TRANSACTIONS; i++) {
      int option = random.nextInt(options.size() - 1);
      int variant = random.nextInt(3);
      try {
        if (transaction(store, options.get(option), options.get(3), variant)) {
          taken[option]++;
        }
      } catch (StoreGuardException expected) {
        // The transaction was rolled back.
      }
    }
    return taken;
  }

  /**
   * Takes one unit from the stock of {@code option}. If {@code variant} is 2, the transaction then
   * fails an optimistic check on the option {@code last} and is rolled back.
   */
  private static boolean transaction(OrderingStore store, long option, long last, int variant) {
    RowIds ids = RowIds.of(option, last);
    Rows rows = store.read(RowKeys.builder().rows(Table.PRODUCT_OPTIONS, ids).build());
    ProductOptionRow seen = rows.find(Table.PRODUCT_OPTIONS, option);
    ProductOptionRow other = rows.find(Table.PRODUCT_OPTIONS, last);
    Changes.Builder changes =
        Changes.builder().update(Table.PRODUCT_OPTIONS, seen, seen.plus(-1, Instant.now()));
    if (variant == 2) {
      ProductOptionRow stale = other.withPrice(2, Instant.now());
      changes.update(Table.PRODUCT_OPTIONS, stale, stale);
    }
    store.commit(changes.build());
    return true;
  }
}
