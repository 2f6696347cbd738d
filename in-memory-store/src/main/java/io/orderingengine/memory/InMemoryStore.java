package io.orderingengine.memory;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory store. The data lives as long as the store object. Closing the store keeps the data,
 * so another engine can be built on the same store. Thread-safe.
 *
 * <p>A three-item order with an idempotency key uses about 1,100 bytes of memory, including the
 * payment, event and balance history. This was measured on a 64-bit JVM with compressed pointers.
 *
 * <p>If memory runs out in the middle of a commit, the store rejects every further call, because
 * the commit may be half written.
 */
public final class InMemoryStore implements OrderingStore {
  /**
   * The upper limit for the memory that one order uses: the figure in the class Javadoc, plus a
   * margin for other JVMs. {@code MemoryPerOrderTest} checks this limit.
   */
  static final int BYTES_PER_ORDER = 1_200;

  private static final ReadIsolation ALREADY_LOCKED =
      new ReadIsolation() {
        @Override
        public <R extends @Nullable Object> R read(Supplier<R> query) {
          return query.get();
        }
      };

  private final InMemoryTables tables = new InMemoryTables();
  private final StoreQueries queries = new InMemoryQueries(tables, tables);

  private InMemoryStore() {}

  /** Creates an empty store. */
  public static InMemoryStore create() {
    return new InMemoryStore();
  }

  @Override
  public Rows read(RowKeys keys) {
    return tables.read(keys);
  }

  @Override
  public void commit(Changes changes) {
    tables.commit(new InMemoryCommit(tables, changes));
  }

  @Override
  public boolean isInMemory() {
    return true;
  }

  @Override
  public StoreQueries queries() {
    return queries;
  }

  /** Runs the reads on a consistent snapshot, blocking commits until the reads have finished. */
  @Override
  public <R> R atOneMoment(Function<StoreQueries, R> reads) {
    return tables.read(() -> reads.apply(new InMemoryQueries(tables, ALREADY_LOCKED)));
  }

  @Override
  public long reserveIds(int count) {
    return tables.reserveIds(count);
  }

  @Override
  public void reserveIdsUpTo(long last) {
    tables.reserveIdsUpTo(last);
  }

  @Override
  public void close() {}
}
