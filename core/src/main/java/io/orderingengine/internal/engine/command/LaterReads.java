package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a call reads besides its command's keys: rows whose keys only an earlier read can tell, and
 * the results of queries. A decision asks for them. If any are missing, it ends undecided, and runs
 * again after all that it has asked for was read. Used by one thread at a time.
 */
public final class LaterReads {
  private static final RowKeys NO_KEYS = RowKeys.builder().build();

  private RowKeys keys = NO_KEYS;
  private final List<RowKeys> added = new ArrayList<>(0);
  private final Map<Object, Object> results = new HashMap<>(0);
  private final List<RowKeys> missingKeys = new ArrayList<>(0);
  private final List<Lookup<?>> missingResults = new ArrayList<>(0);

  private record Lookup<V>(
      Object name, Function<StoreQueries, V> query, Function<V, RowKeys> rows) {}

  /**
   * Returns whether these rows were read together with the command's own. If not, asks for them.
   */
  public boolean has(RowKeys wanted) {
    boolean isRead = keys.uniqueKeys().containsAll(wanted.uniqueKeys());
    for (Table<?> table : wanted.tables()) {
      isRead &= keys.ids(table).and(wanted.ids(table)).size() == keys.ids(table).size();
    }
    if (!isRead) {
      missingKeys.add(wanted);
    }
    return isRead;
  }

  /**
   * Returns a query's result, or asks for it and returns null. No guard covers the result.
   *
   * @param name identifies the result, and must differ whenever the result can differ
   */
  public <V> @Nullable V lookUp(Object name, Function<StoreQueries, V> query) {
    return lookUp(name, query, result -> NO_KEYS);
  }

  /** Returns a query's result or null, and also reads the rows that the result names. */
  @SuppressWarnings("unchecked") // a name belongs to one query
  public <V> @Nullable V lookUp(
      Object name, Function<StoreQueries, V> query, Function<V, RowKeys> rows) {
    V result = (V) results.get(name);
    if (result == null) {
      missingResults.add(new Lookup<>(name, query, rows));
    }
    return result;
  }

  /** Adds rows to the next read. */
  public void add(RowKeys more) {
    added.add(more);
  }

  /** Adds the result of a lookup with its rows, unless that lookup has a result. */
  public void add(Object name, Object result, RowKeys rows) {
    if (results.putIfAbsent(name, result) == null) {
      add(rows);
    }
  }

  /** Returns the keys of the next read: the command's own, and all that were added. */
  public RowKeys nextRead(RowKeys own) {
    if (!added.isEmpty()) {
      keys = added.size() == 1 ? added.get(0) : RowKeys.union(added);
    }
    return keys.size() == 0 ? own : RowKeys.union(List.of(own, keys));
  }

  /** Discards what an earlier decision has asked for, but was not fetched. */
  public void beginDecision() {
    missingKeys.clear();
    missingResults.clear();
  }

  /** Adds what the last decision has asked for, and returns the results of the queries that ran. */
  public List<Object> fetch(StoreQueries queries) {
    added.addAll(missingKeys);
    List<Object> fetched = new ArrayList<>();
    for (Lookup<?> lookup : missingResults) {
      if (!results.containsKey(lookup.name())) {
        fetched.add(fetch(lookup, queries));
      }
    }
    return fetched;
  }

  private <V> V fetch(Lookup<V> lookup, StoreQueries queries) {
    V result = lookup.query().apply(queries);
    add(lookup.name(), result, lookup.rows().apply(result));
    return result;
  }
}
