package io.orderingengine.memory;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.FoundRows;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Uses Lincheck to check that the store is linearizable: random concurrent calls must return the
 * same results as some sequential order of those calls. {@code -Dlincheck.scenarios=N} sets the
 * number of scenarios.
 *
 * <p>The test runs in its own JVM, because Lincheck instruments all loaded classes.
 */
@Tag("everything")
class LinearizabilityTest {
  /**
   * Returns options that run each random scenario only 100 times. Lincheck's threads busy-wait, so
   * repetitions are slow on a loaded machine. Extra scenarios also find more bugs than extra
   * repetitions.
   */
  private static StressOptions scenarios(int count) {
    return new StressOptions().iterations(count).invocationsPerIteration(100);
  }

  @Test
  void concurrentCallsAreLinearizable() {
    scenarios(Integer.getInteger("lincheck.scenarios", 30)).check(StoreOperations.class);
  }

  @Test
  void nonAtomicReadIsDetected() {
    StressOptions scenarios = scenarios(100).minimizeFailedScenario(false);
    assertThatThrownBy(() -> scenarios.check(NonAtomicReadOperations.class))
        .hasMessageContaining("Invalid execution results");
  }

  /**
   * The operations that Lincheck calls. They cover all shared state: rows, unique keys, ids and
   * time-ordered indexes.
   */
  @Param(name = "few", gen = IntGen.class, conf = "1:3")
  public static class StoreOperations {
    private static final ProductOptionRow RED = option(101, "red");
    private static final ProductOptionRow BLUE = option(102, "blue");
    private static final long USER = 103;

    private final OrderingStore store;

    /** Creates a store with two product options. */
    public StoreOperations() {
      this(store -> store);
    }

    StoreOperations(UnaryOperator<OrderingStore> decorator) {
      store = decorator.apply(InMemoryStore.create());
      store.commit(
          Changes.builder()
              .insert(Table.PRODUCT_OPTIONS, RED)
              .insert(Table.PRODUCT_OPTIONS, BLUE)
              .build());
    }

    private static ProductOptionRow option(long id, String value) {
      return ColumnValues.row(
          Table.PRODUCT_OPTIONS, id, 9, value, 1, 10, true, null, Instant.EPOCH, Instant.EPOCH);
    }

    private boolean isAccepted(Changes.Builder changes) {
      try {
        store.commit(changes.build());
        return true;
      } catch (StoreGuardException e) {
        return false;
      }
    }

    /** Updates two counter columns in one commit. */
    @Operation
    public boolean moveFromRedToBlue(@Param(name = "few") int units) {
      return isAccepted(
          Changes.builder()
              .update(Table.PRODUCT_OPTIONS, RED, RED.plus(-units, Instant.EPOCH))
              .update(Table.PRODUCT_OPTIONS, BLUE, BLUE.plus(units, Instant.EPOCH)));
    }

    /** Updates the price with an optimistic check of the old price. */
    @Operation
    public boolean raisePrice(@Param(name = "few") int seen) {
      ProductOptionRow before = RED.withPrice(seen, Instant.EPOCH);
      ProductOptionRow after = RED.withPrice(seen + 1L, Instant.EPOCH);
      return isAccepted(Changes.builder().update(Table.PRODUCT_OPTIONS, before, after));
    }

    @Operation
    public List<Long> stocksAndPrice() {
      RowKeys both =
          RowKeys.builder()
              .row(Table.PRODUCT_OPTIONS, RED.id())
              .row(Table.PRODUCT_OPTIONS, BLUE.id())
              .build();
      Rows rows = store.read(both);
      ProductOptionRow red = rows.find(Table.PRODUCT_OPTIONS, RED.id());
      return List.of(red.stock(), red.price(), rows.find(Table.PRODUCT_OPTIONS, BLUE.id()).stock());
    }

    /** Inserts a unique key, and appends a row to the user's time-ordered index. */
    @Operation
    public boolean topUp(@Param(name = "few") int request) {
      var key = new CommandKeyRow(USER, "top-up", "" + request, "", request, Instant.EPOCH);
      var entry =
          new BalanceHistoryRow(
              request, USER, null, 1, BalanceEntryType.TOP_UP, Instant.EPOCH, null, null);
      return isAccepted(
          Changes.builder().insert(Table.COMMAND_KEYS, key).insert(Table.BALANCE_HISTORIES, entry));
    }

    @Operation
    public List<Long> history() {
      return store.queries().balanceHistory(USER, new Keyset(false, null, 9)).stream()
          .map(BalanceHistoryRow::id)
          .toList();
    }

    @Operation
    public long reserveIds(@Param(name = "few") int count) {
      return store.reserveIds(count);
    }
  }

  /**
   * The operations on a store with a seeded bug: other threads can commit in the middle of a read.
   */
  public static final class NonAtomicReadOperations extends StoreOperations {
    /** Creates a store that reads each row separately. */
    public NonAtomicReadOperations() {
      super(NonAtomicReadStore::new);
    }
  }

  private static final class NonAtomicReadStore extends ForwardingStore {
    NonAtomicReadStore(OrderingStore store) {
      super(store);
    }

    @Override
    public Rows read(RowKeys keys) {
      var rows = new FoundRows(keys);
      for (long id : keys.ids(Table.PRODUCT_OPTIONS).toArray()) {
        rows.add(Table.PRODUCT_OPTIONS, store().queries().find(Table.PRODUCT_OPTIONS, id));
      }
      return rows;
    }
  }
}
