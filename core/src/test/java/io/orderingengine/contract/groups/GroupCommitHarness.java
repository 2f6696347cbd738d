package io.orderingengine.contract.groups;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.groups.GroupInterceptingStore.Step;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Rows;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Wraps an engine so that a test can control which commands form a group. The harness blocks a
 * commit thread with a command that changes nothing, queues the test's calls one by one, and then
 * releases the thread.
 */
public final class GroupCommitHarness implements AutoCloseable {
  private static final UserId UNKNOWN_USER = UserId.of(Long.MAX_VALUE);

  private final GroupInterceptingStore store;
  private final OrderingEngine engine;
  private final List<CommitThreadGate> gates = new ArrayList<>();

  private GroupCommitHarness(GroupInterceptingStore store, OrderingEngine engine) {
    this.store = store;
    this.engine = engine;
  }

  public static GroupCommitHarness over(
      OrderingStore store, UnaryOperator<OrderingEngineBuilder> settings) {
    var intercepting = new GroupInterceptingStore(store);
    return new GroupCommitHarness(
        intercepting,
        settings
            .apply(OrderingEngine.builder().manualMaintenance().store(intercepting).events(true))
            .build());
  }

  public OrderingEngine engine() {
    return engine;
  }

  /** Passes the result of every read through {@code interceptor} before commands see it. */
  public void interceptRows(UnaryOperator<Rows> interceptor) {
    store.interceptRows(interceptor);
  }

  /** Returns the number of groups that have started since the commit thread was last blocked. */
  public int groupCount() {
    return store.observedGroups().size();
  }

  GroupInterceptingStore store() {
    return store;
  }

  /** Returns a gate that blocks each group of commands at the given step of its group commit. */
  CommitThreadGate blockAt(Step step) {
    var gate = new CommitThreadGate();
    gates.add(gate);
    store.at(step, gate);
    return gate;
  }

  /**
   * Blocks a commit thread until the returned gate is released. The blocking command is a top-up
   * for an unknown user, so it is rejected and writes nothing.
   */
  CommitThreadGate blockCommitThread() {
    CommitThreadGate gate = blockAt(Step.DECIDE);
    start(() -> engine.balances().topUp(UNKNOWN_USER, Money.of(1)));
    gate.awaitBlocked(1);
    store.clearObservedGroups();
    return gate;
  }

  <R> BackgroundCall<R> start(Supplier<R> call) {
    return new BackgroundCall<>(call);
  }

  /** Starts a call, and waits until it is queued for a commit thread or has returned. */
  <R> BackgroundCall<R> queue(Supplier<R> call) {
    BackgroundCall<R> queued = start(call);
    queued.awaitQueuedOrDone();
    return queued;
  }

  /**
   * Queues the calls in order while the only commit thread is blocked, so that they form the next
   * group.
   */
  public <R> List<BackgroundCall<R>> runAsGroup(List<? extends Supplier<R>> calls) {
    CommitThreadGate gate = blockCommitThread();
    List<BackgroundCall<R>> queued = new ArrayList<>();
    for (Supplier<R> call : calls) {
      queued.add(queue(call));
    }
    gate.releaseAll();
    return queued;
  }

  /** Releases all blocked groups and closes the engine. */
  @Override
  public void close() {
    gates.forEach(CommitThreadGate::releaseAll);
    engine.close();
  }
}
