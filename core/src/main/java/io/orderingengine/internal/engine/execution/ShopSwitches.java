package io.orderingengine.internal.engine.execution;

import io.orderingengine.exception.StoreException;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Which {@link ShopFeature}s are on, as far as this process has read. Thread-safe.
 *
 * <p>Switches are only appended, with consecutive ids, so the known state is current while the next
 * id is unused. Every command verifies that without a statement of its own:
 *
 * <ul>
 *   <li>A commit in the engine's own transaction has the {@linkplain Changes#unusedSettingId
 *       guard}. A store does not tell which guard has failed, so the next read also asks for the
 *       switch.
 *   <li>In the application's transaction, every read asks for it.
 * </ul>
 */
public final class ShopSwitches {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.settings");
  private static final int CHUNK = 1_000;

  private final OrderingStore store;
  private final InstantSource clock;
  private volatile SwitchState state = SwitchState.INITIAL;

  /** The features that this process must still switch on. */
  private final Set<ShopFeature> requested = new ConcurrentSkipListSet<>();

  private final AtomicLong guardFailures = new AtomicLong();
  private final AtomicLong checkedFailures = new AtomicLong();

  public ShopSwitches(OrderingStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /**
   * Reads the shop's switches, and switches on those features that are off. If the store cannot
   * write now, the next command or expiry run does so.
   */
  public void switchOn(Set<ShopFeature> wanted) {
    requested.addAll(wanted);
    try {
      refresh(store.queries());
      storeEach();
    } catch (RuntimeException failure) {
      if (!requested.isEmpty()) {
        LOGGER.log(
            Level.WARNING, "cannot switch " + requested + " on yet, and will retry", failure);
      }
    }
  }

  /** Reads the switches of other processes, and keeps the known state if the store fails. */
  public void tryRefresh() {
    switchOn(Set.of());
  }

  /** Stores the switches that {@link #switchOn} could not. Usually does nothing. */
  public void storeRequested() {
    if (!requested.isEmpty()) {
      refresh(store.queries());
      storeEach();
    }
  }

  /** Stores that a feature is off, or throws. */
  public void switchOff(ShopFeature feature) {
    requested.remove(feature);
    refresh(store.queries());
    if (!store(feature, false)) {
      throw new StoreException("the store is read-only, so " + feature + " stays on");
    }
  }

  private void storeEach() {
    requested.removeIf(feature -> store(feature, true));
  }

  /** Returns false if the store is read-only. */
  private boolean store(ShopFeature feature, boolean isOn) {
    for (SwitchState known = state; known.isOn(feature) != isOn; known = state) {
      if (store.isReadOnly()) {
        return false;
      }
      SettingRow row = known.next(feature, isOn, clock.instant());
      try {
        store.commit(Changes.none().with(Table.SETTINGS, row));
        apply(row);
      } catch (StoreGuardException taken) {
        refresh(store.queries());
        if (state.nextId() == known.nextId()) {
          throw taken;
        }
      }
    }
    return true;
  }

  private synchronized void apply(SettingRow row) {
    if (row.id() >= state.nextId()) {
      state = state.after(row);
    }
  }

  private void refresh(StoreQueries queries) {
    List<SettingRow> rows;
    do {
      rows = queries.chunk(Table.SETTINGS, state.nextId() - 1, CHUNK);
      rows.forEach(this::apply);
    } while (rows.size() == CHUNK);
  }

  /** Returns whether the feature is on as far as is known, or this process will switch it on. */
  public boolean isOn(ShopFeature feature) {
    return requested.contains(feature) || state.isOn(feature);
  }

  /** Like {@link #isOn(ShopFeature)}, after reading the switches of other processes. */
  public boolean isOn(ShopFeature feature, StoreQueries queries) {
    refresh(queries);
    return isOn(feature);
  }

  SwitchState state() {
    return state;
  }

  /** Reads a command's rows for the engine's own transaction. */
  Rows read(RowKeys keys) {
    long failures = guardFailures.get();
    if (failures == checkedFailures.get()) {
      return store.read(keys);
    }
    Rows rows = readWithSwitch(store, keys);
    checkedFailures.accumulateAndGet(failures, Math::max);
    return rows;
  }

  /** Reads a command's rows, and any new switch with them. */
  Rows readWithSwitch(OrderingStore from, RowKeys keys) {
    long nextId = state.nextId();
    RowKeys next = RowKeys.builder().row(Table.SETTINGS, nextId).build();
    Rows rows = from.read(RowKeys.union(List.of(keys, next)));
    if (rows.find(Table.SETTINGS, nextId) != null) {
      refresh(from.queries());
    }
    return rows;
  }

  /**
   * Commits in the engine's own transaction, and fails if there is a switch after {@code known}.
   */
  void commit(Changes changes, SwitchState known) {
    try {
      store.commit(changes.withUnusedSettingId(known.nextId()));
    } catch (StoreGuardException failure) {
      guardFailures.incrementAndGet();
      throw failure;
    }
  }
}
