package io.orderingengine.internal.execution;

import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Protects the application's transactions from an older SQL store that declares every table
 * present. On PostgreSQL, a query of a missing table would abort the transaction. The first joined
 * call therefore finds such tables outside its transaction. Other stores are not probed.
 * Thread-safe.
 */
public final class DeclaringStore extends ForwardingStore {
  /** Bounds the waits of a pool that never has a second connection. */
  private static final int MAX_FAILURES = 3;

  private final AtomicInteger failures = new AtomicInteger();
  private volatile @Nullable MissingTables found;

  public DeclaringStore(OrderingStore store) {
    super(store);
  }

  @Override
  public boolean canReplaceKeys() {
    return store().canReplaceKeys();
  }

  @Override
  public @Nullable OrderingStore joined() {
    OrderingStore joined = super.joined();
    if (joined == null) {
      return null;
    }
    MissingTables missing = missing();
    return missing == null || missing.tables().isEmpty() ? joined : new Joined(joined, missing);
  }

  private @Nullable MissingTables missing() {
    if (found == null && failures.get() < MAX_FAILURES) {
      try {
        found = MissingTables.wronglyDeclared(queries());
      } catch (RuntimeException | AssertionError inconclusive) {
        failures.incrementAndGet(); // the call then probes the tables that it reads
      }
    }
    return found;
  }

  private static final class Joined extends ForwardingStore {
    private final MissingTables missing;

    Joined(OrderingStore joined, MissingTables missing) {
      super(joined);
      this.missing = missing;
    }

    @Override
    public StoreQueries queries() {
      return missing.declaredBy(super.queries());
    }

    @Override
    public boolean canReplaceKeys() {
      return store().canReplaceKeys();
    }
  }
}
