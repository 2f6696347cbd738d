package io.orderingengine.internal.execution;

import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Protects the application's transactions from an older SQL store that does not list its tables. On
 * PostgreSQL, a query of a missing table would abort the transaction. The first joined call that
 * needs a table of version 11 or later therefore looks for it outside its transaction. Thread-safe.
 */
public final class DeclaringStore extends ForwardingStore {
  /** Bounds the waits of a pool that never has a second connection. */
  private static final int MAX_FAILURES = 3;

  private static final List<Table<? extends Row>> NEWER =
      Table.WITH_ID.subList(Table.ORDER_REPLACEMENTS.ordinal(), Table.WITH_ID.size());

  private final AtomicInteger failures = new AtomicInteger();
  private final Map<Table<?>, Boolean> missing = new ConcurrentHashMap<>();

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
    return joined == null ? null : new Joined(joined);
  }

  private boolean isMissing(Table<?> table) {
    int index = NEWER.indexOf(table);
    if (index >= 0 && !missing.containsKey(table) && failures.get() < MAX_FAILURES) {
      try {
        missing.put(table, MissingTables.isUndefined(NEWER.get(index), queries()));
      } catch (RuntimeException | AssertionError inconclusive) {
        failures.incrementAndGet(); // the call then probes the table in its transaction
      }
    }
    return missing.getOrDefault(table, false);
  }

  private final class Joined extends ForwardingStore {
    Joined(OrderingStore joined) {
      super(joined);
    }

    @Override
    public StoreQueries queries() {
      StoreQueries own = super.queries();
      Predicate<Table<?>> isUndeclared =
          table -> OptionalTables.presenceOf(table, own) == TablePresence.UNKNOWN;
      return NEWER.stream().noneMatch(isUndeclared)
          ? own
          : MissingTables.declaring(isUndeclared.and(DeclaringStore.this::isMissing), own);
    }

    @Override
    public boolean canReplaceKeys() {
      return store().canReplaceKeys();
    }
  }
}
