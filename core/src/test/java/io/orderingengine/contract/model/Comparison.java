package io.orderingengine.contract.model;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.audit.Drift;
import io.orderingengine.contract.ContractClock;
import io.orderingengine.contract.GroupedEngine;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.Rows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs a sequence of calls on a model and on an engine with a new store, and finds the first
 * difference between them.
 */
final class Comparison {
  private static final Instant START = Instant.parse("2026-03-01T10:00:00.123456Z");
  private static final Duration UNPAID_FOR = Duration.ofMinutes(30);

  private final Supplier<StoreFixture> stores;
  private final BiFunction<Instant, Duration, Model> models;
  private final Consumer<String> seen;

  /**
   * Creates a comparison.
   *
   * @param models creates a model from the start time and the time allowed for payment
   * @param seen receives each result on which the model and the engine agree
   */
  Comparison(
      Supplier<StoreFixture> stores,
      BiFunction<Instant, Duration, Model> models,
      Consumer<String> seen) {
    this.stores = stores;
    this.models = models;
    this.seen = seen;
  }

  /** Returns the model's results for the calls, without using an engine. */
  static Stream<String> answers(List<Call> calls) {
    Model model = new Model(START, UNPAID_FOR);
    return calls.stream().map(model::answer);
  }

  /**
   * Returns whether the model under test and the correct model differ in a result or in their final
   * rows.
   */
  boolean differsFromTheModel(List<Call> calls) {
    Model model = new Model(START, UNPAID_FOR);
    Model other = models.apply(START, UNPAID_FOR);
    return calls.stream().anyMatch(call -> !model.answer(call).equals(other.answer(call)))
        || !model.lines().equals(other.lines());
  }

  /**
   * Runs the calls one at a time, and describes the first difference. Returns empty if there is
   * none.
   */
  Optional<String> difference(List<Call> calls) {
    var clock = new ContractClock(START);
    try (StoreFixture fixture = stores.get();
        OrderingEngine engine =
            settings(OrderingEngine.builder().store(fixture.open()), clock, calls).build()) {
      var side = new EngineSide(engine, clock, true);
      return difference(calls, new Alone(side), () -> rows(fixture, engine, side));
    }
  }

  /** Runs the calls on an engine and returns the audit's findings. */
  List<Drift> drifts(List<Call> calls) {
    var clock = new ContractClock(START);
    try (StoreFixture fixture = stores.get();
        OrderingEngine engine =
            settings(OrderingEngine.builder().store(fixture.open()), clock, calls).build()) {
      var side = new EngineSide(engine, clock, false);
      for (Call call : calls) {
        Objects.requireNonNull(side.make(call).get());
      }
      return engine.audit().drifts();
    }
  }

  /**
   * Runs consecutive calls in one group commit where possible, and describes the first difference.
   */
  Optional<String> differenceInGroups(List<Call> calls, UnaryOperator<Rows> lens) {
    var clock = new ContractClock(START);
    try (StoreFixture fixture = stores.get();
        GroupedEngine groups = grouped(fixture, clock, calls)) {
      groups.seeThrough(lens);
      var side = new EngineSide(groups.engine(), clock, false);
      var asking = new InGroups(side, groups, calls);
      return difference(calls, asking, () -> rows(fixture, groups.engine(), side));
    }
  }

  private static GroupedEngine grouped(
      StoreFixture fixture, ContractClock clock, List<Call> calls) {
    return GroupedEngine.over(
        fixture.open(), builder -> settings(builder, clock, calls).grouping(Grouping.of(1, 1_000)));
  }

  /** Closes the engine and returns the store's rows as text lines. */
  private static List<String> rows(StoreFixture fixture, OrderingEngine engine, EngineSide side) {
    engine.close();
    return StoreLines.of(fixture.open().queries(), side.numbers());
  }

  private Optional<String> difference(
      List<Call> calls, Asking asking, Supplier<List<String>> rowsKept) {
    Model model = models.apply(START, UNPAID_FOR);
    for (int next = 0; next < calls.size(); ) {
      List<Call> some = asking.first(calls.subList(next, calls.size()));
      List<String> told = asking.answers(some);
      for (int i = 0; i < some.size(); i++) {
        String expected = model.answer(some.get(i));
        if (!expected.equals(told.get(i))) {
          return Optional.of(
              some.get(i)
                  + ": the model says '"
                  + expected
                  + "', the engine '"
                  + told.get(i)
                  + "'");
        }
        seen.accept(expected);
      }
      next += some.size();
    }
    return rowDifference(model.lines(), rowsKept.get());
  }

  private static OrderingEngineBuilder settings(
      OrderingEngineBuilder builder, ContractClock clock, List<Call> calls) {
    OrderingEngineBuilder common =
        builder
            .clock(clock)
            .unpaidOrdersExpireAfter(UNPAID_FOR)
            .openPaymentGracePeriod(ScriptedCloser.GRACE_PERIOD)
            .events(true)
            .bestSellers(true)
            .sharedRefunds(calls.contains(new Call.ShareRefunds()));
    return Call.followShop(calls)
        ? common
        : common.repayments(calls.contains(new Call.RememberRepayments()));
  }

  private static Optional<String> rowDifference(List<String> expected, List<String> kept) {
    if (expected.equals(kept)) {
      return Optional.empty();
    }
    return Optional.of(
        "rows that only the model has: %s, that only the store has: %s"
            .formatted(without(expected, kept), without(kept, expected)));
  }

  private static List<String> without(List<String> lines, List<String> others) {
    List<String> rest = new ArrayList<>(lines);
    others.forEach(rest::remove);
    return rest;
  }
}
