package io.orderingengine.contract.groups;

import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A store decorator that lets a test observe, block or fail each group of commands at a chosen
 * step.
 */
public final class GroupInterceptingStore extends ForwardingStore {
  /** The steps of a group commit, in execution order. */
  enum Step {
    /** The group is about to read its rows. */
    READ,
    /** The group has read its rows, and is about to evaluate its commands. */
    DECIDE,
    /**
     * The engine has run out of ids while evaluating the commands, and is about to reserve more.
     */
    RESERVE,
    /** The group is about to commit. A group with nothing to write skips this step. */
    COMMIT,
    /** The delegate has committed, but {@code commit} has not yet returned to the engine. */
    END
  }

  /**
   * One attempt to run a group, recorded when the group reads its rows. A retry is recorded
   * separately.
   */
  static final class ObservedGroup {
    private final Thread thread = Thread.currentThread();
    private final RowKeys keys;

    ObservedGroup(RowKeys keys) {
      this.keys = keys;
    }

    Thread thread() {
      return thread;
    }

    /** Returns the ids of the users whose balances the group requested, in ascending order. */
    List<Long> users() {
      return Arrays.stream(keys.ids(Table.BALANCES).toArray()).boxed().toList();
    }
  }

  private final List<ObservedGroup> seen = new CopyOnWriteArrayList<>();
  private final Map<Step, Consumer<ObservedGroup>> actions = new ConcurrentHashMap<>();

  /** The group that the current thread is running. A group reads and commits on the same thread. */
  private final ThreadLocal<ObservedGroup> current =
      ThreadLocal.withInitial(() -> new ObservedGroup(RowKeys.builder().build()));

  private volatile UnaryOperator<Rows> interceptor = rows -> rows;
  private volatile Runnable beforeQueries = () -> {};
  private volatile RowIds lockedBalances = RowIds.none();

  GroupInterceptingStore(OrderingStore store) {
    super(store);
  }

  /**
   * Runs the action whenever a group reaches {@code step}, replacing any earlier action for that
   * step.
   */
  void at(Step step, Consumer<ObservedGroup> action) {
    actions.put(step, action);
  }

  /** Passes the result of every read through the given function before commands see it. */
  void interceptRows(UnaryOperator<Rows> interceptor) {
    this.interceptor = interceptor;
  }

  /** Runs the action before each query. */
  void beforeQueries(Runnable action) {
    beforeQueries = action;
  }

  /**
   * Simulates another transaction's lock on these balances. A commit that updates one of them times
   * out.
   */
  void lockBalances(RowIds ids) {
    lockedBalances = ids;
  }

  /** Returns an action that throws on its first {@code times} calls. */
  static Consumer<ObservedGroup> failing(int times, Supplier<? extends Throwable> failure) {
    var left = new AtomicInteger(times);
    return group -> {
      if (left.getAndDecrement() > 0) {
        throwUnchecked(failure.get());
      }
    };
  }

  public static void throwUnchecked(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    throw (RuntimeException) failure;
  }

  /**
   * Returns the groups that have started since the last {@link #clearObservedGroups}, in starting
   * order.
   */
  List<ObservedGroup> observedGroups() {
    return List.copyOf(seen);
  }

  void clearObservedGroups() {
    seen.clear();
  }

  private void runAction(Step step) {
    actions.getOrDefault(step, any -> {}).accept(current.get());
  }

  @Override
  public Rows read(RowKeys keys) {
    current.set(new ObservedGroup(keys));
    seen.add(current.get());
    runAction(Step.READ);
    Rows rows = interceptor.apply(super.read(keys));
    runAction(Step.DECIDE);
    return rows;
  }

  @Override
  public long reserveIds(int count) {
    runAction(Step.RESERVE);
    return super.reserveIds(count);
  }

  @Override
  public void commit(Changes changes) {
    runAction(Step.COMMIT);
    if (changes.updates(Table.BALANCES).stream().anyMatch(this::isHeld)) {
      throw new StoreTimeoutException("planted: a balance is held");
    }
    super.commit(changes);
    runAction(Step.END);
  }

  private boolean isHeld(Changes.Update<?> update) {
    return lockedBalances.indexOf(update.before().id()) >= 0;
  }

  @Override
  public RowKeys held(RowKeys keys) {
    long[] found =
        Arrays.stream(keys.ids(Table.BALANCES).toArray())
            .filter(id -> lockedBalances.indexOf(id) >= 0)
            .toArray();
    return RowKeys.builder().rows(Table.BALANCES, RowIds.of(found)).build();
  }

  @Override
  public StoreQueries queries() {
    beforeQueries.run();
    return super.queries();
  }
}
