package io.orderingengine.contract;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.StagedStore.Step;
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
public final class GroupedEngine implements AutoCloseable {
  private static final UserId NOBODY = UserId.of(Long.MAX_VALUE);

  private final StagedStore staged;
  private final OrderingEngine engine;
  private final List<Hold> holds = new ArrayList<>();

  private GroupedEngine(StagedStore staged, OrderingEngine engine) {
    this.staged = staged;
    this.engine = engine;
  }

  public static GroupedEngine over(
      OrderingStore store, UnaryOperator<OrderingEngineBuilder> settings) {
    var staged = new StagedStore(store);
    return new GroupedEngine(
        staged, settings.apply(OrderingEngine.builder().store(staged).events(true)).build());
  }

  public OrderingEngine engine() {
    return engine;
  }

  /** Passes the result of every read through {@code lens} before commands see it. */
  public void seeThrough(UnaryOperator<Rows> lens) {
    staged.through(lens);
  }

  /** Returns the number of groups that have started since the commit thread was last blocked. */
  public int groups() {
    return staged.seen().size();
  }

  StagedStore staged() {
    return staged;
  }

  /** Returns a gate that blocks every group that reaches {@code step}. */
  Hold holdAt(Step step) {
    var hold = new Hold();
    holds.add(hold);
    staged.at(step, hold);
    return hold;
  }

  /**
   * Blocks a commit thread until the returned gate is released. The blocking command is a top-up
   * for an unknown user, so it is rejected and writes nothing.
   */
  Hold takeLane() {
    Hold hold = holdAt(Step.DECIDE);
    start(() -> engine.balances().topUp(NOBODY, Money.of(1)));
    hold.awaitHeld(1);
    staged.forget();
    return hold;
  }

  <R> Calling<R> start(Supplier<R> call) {
    return new Calling<>(call);
  }

  /** Starts a call, and waits until it is queued for a commit thread or has returned. */
  <R> Calling<R> queue(Supplier<R> call) {
    Calling<R> queued = start(call);
    queued.awaitQueuedOrDone();
    return queued;
  }

  /**
   * Queues the calls in order while the only commit thread is blocked, so that they form the next
   * group.
   */
  public <R> List<Calling<R>> together(List<? extends Supplier<R>> calls) {
    Hold lane = takeLane();
    List<Calling<R>> queued = new ArrayList<>();
    for (Supplier<R> call : calls) {
      queued.add(queue(call));
    }
    lane.letGo();
    return queued;
  }

  /** Releases all blocked groups and closes the engine. */
  @Override
  public void close() {
    holds.forEach(Hold::letGo);
    engine.close();
  }
}
