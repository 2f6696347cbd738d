package io.orderingengine.contract.model;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.audit.Drift;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.groups.GroupCommitHarness;
import io.orderingengine.contract.model.drivers.EngineDriver;
import io.orderingengine.contract.model.drivers.ScriptedCloser;
import io.orderingengine.contract.model.rules.ReferenceModel;
import io.orderingengine.contract.support.ClosedMarkInvariant;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.JournalInvariants;
import io.orderingengine.contract.support.SalesInvariants;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Rows;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs a sequence of calls on a model and on an engine with a new store, and finds the first
 * difference between them.
 */
final class ModelComparison {
  static final Instant START = Instant.parse("2026-03-01T10:00:00.123456Z");
  private static final Duration UNPAID_FOR = Duration.ofMinutes(30);

  private final Supplier<StoreFixture> stores;
  private final BiFunction<Instant, Duration, ReferenceModel> models;
  private final Consumer<String> onResult;

  /**
   * Creates a comparison.
   *
   * @param models creates a model from the start time and the time allowed for payment
   * @param onResult receives each result on which the model and the engine agree
   */
  ModelComparison(
      Supplier<StoreFixture> stores,
      BiFunction<Instant, Duration, ReferenceModel> models,
      Consumer<String> onResult) {
    this.stores = stores;
    this.models = models;
    this.onResult = onResult;
  }

  /** Omits the calls that need an optional feature which the store lacks. */
  private List<Call> supported(List<Call> calls) {
    return calls.stream().toList();
  }

  /** Returns the model's results for the calls, without using an engine. */
  static Stream<String> modelResults(List<Call> calls) {
    ReferenceModel model = new ReferenceModel(START, UNPAID_FOR);
    return calls.stream().map(model::apply);
  }

  /**
   * Returns whether the model under test and the correct model differ in a result or in their final
   * rows.
   */
  boolean differsFromTheModel(List<Call> calls) {
    ReferenceModel model = new ReferenceModel(START, UNPAID_FOR);
    ReferenceModel other = models.apply(START, UNPAID_FOR);
    return calls.stream().anyMatch(call -> !model.apply(call).equals(other.apply(call)))
        || !model.lines().equals(other.lines());
  }

  /**
   * Runs the calls one at a time, and describes the first difference between the engine and the
   * model. Returns empty if there is no difference.
   */
  Optional<String> difference(List<Call> sequence) {
    List<Call> calls = supported(sequence);
    var clock = new ContractClock(START);
    try (StoreFixture fixture = stores.get()) {
      OrderingStore store = fixture.open();
      try (OrderingEngine engine =
          settings(OrderingEngine.builder().manualMaintenance().store(store), clock, calls)
              .build()) {
        var driver = new EngineDriver(engine, store, clock, true);
        return difference(
            calls, new SequentialCallRunner(driver), () -> rows(fixture, engine, driver));
      }
    }
  }

  /**
   * Runs the calls, checks the closed marks after each and the reports at the end, and returns the
   * audit's findings.
   */
  List<Drift> drifts(List<Call> sequence) {
    List<Call> calls = supported(sequence);
    var clock = new ContractClock(START);
    try (StoreFixture fixture = stores.get()) {
      OrderingStore store = fixture.open();
      try (OrderingEngine engine =
          settings(OrderingEngine.builder().manualMaintenance().store(store), clock, calls)
              .build()) {
        var driver = new EngineDriver(engine, store, clock, false);
        var days = new TreeSet<LocalDate>(List.of(LocalDate.ofInstant(START, ZoneOffset.UTC)));
        for (Call call : calls) {
          Objects.requireNonNull(driver.execute(call).get());
          ClosedMarkInvariant.assertHolds(engine, store);
          days.add(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
        }
        var unused =
            JournalInvariants.assertHold(engine, days.first(), days.last(), ZoneOffset.UTC);
        SalesInvariants.assertHold(engine, days.first(), days.last(), ZoneOffset.UTC);
        return engine.audit().drifts();
      }
    }
  }

  /**
   * Runs consecutive calls in one group commit where possible, and describes the first difference
   * between the engine and the model.
   */
  Optional<String> differenceInGroups(List<Call> sequence, UnaryOperator<Rows> rowsDecorator) {
    List<Call> calls = supported(sequence);
    var clock = new ContractClock(START);
    try (StoreFixture fixture = stores.get()) {
      OrderingStore store = fixture.open();
      try (GroupCommitHarness groups = grouped(store, clock, calls)) {
        groups.interceptRows(rowsDecorator);
        var driver = new EngineDriver(groups.engine(), store, clock, false);
        var runner = new GroupedCallRunner(driver, groups);
        return difference(calls, runner, () -> rows(fixture, groups.engine(), driver));
      }
    }
  }

  private static GroupCommitHarness grouped(
      OrderingStore store, ContractClock clock, List<Call> calls) {
    return GroupCommitHarness.over(
        store, builder -> settings(builder, clock, calls).grouping(Grouping.of(1, 1_000)));
  }

  /** Closes the engine and returns the store's rows as text lines. */
  private static List<String> rows(
      StoreFixture fixture, OrderingEngine engine, EngineDriver driver) {
    engine.close();
    return StoreRowFormatter.of(fixture.open().queries(), driver.numbers(), SequenceDrift::remove);
  }

  private Optional<String> difference(
      List<Call> calls, CallRunner runner, Supplier<List<String>> storedRows) {
    ReferenceModel model = models.apply(START, UNPAID_FOR);
    for (int next = 0; next < calls.size(); ) {
      List<Call> batch = runner.nextBatch(calls.subList(next, calls.size()));
      List<String> actual = runner.run(batch);
      for (int i = 0; i < batch.size(); i++) {
        String expected = model.apply(batch.get(i));
        if (!expected.equals(actual.get(i))) {
          return Optional.of(
              batch.get(i)
                  + ": the model says '"
                  + expected
                  + "', the engine '"
                  + actual.get(i)
                  + "'");
        }
        onResult.accept(expected);
      }
      next += batch.size();
    }
    return rowDifference(model.lines(), storedRows.get());
  }

  private static OrderingEngineBuilder settings(
      OrderingEngineBuilder builder, ContractClock clock, List<Call> calls) {
    return builder
        .clock(clock)
        .unpaidOrdersExpireAfter(UNPAID_FOR)
        .openPaymentGracePeriod(ScriptedCloser.GRACE_PERIOD)
        .events(true)
        .bestSellers(true)
        .sharedRefunds(calls.contains(new Call.ShareRefunds()));
  }

  private static Optional<String> rowDifference(List<String> expected, List<String> stored) {
    if (expected.equals(stored)) {
      return Optional.empty();
    }
    return Optional.of(
        "rows that only the model has: %s, that only the store has: %s"
            .formatted(without(expected, stored), without(stored, expected)));
  }

  private static List<String> without(List<String> lines, List<String> others) {
    List<String> rest = new ArrayList<>(lines);
    others.forEach(rest::remove);
    return rest;
  }
}
