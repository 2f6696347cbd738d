package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.SuitePart;
import io.orderingengine.contract.books.trade.RandomTrade;
import io.orderingengine.contract.books.trade.TradeBooks;
import io.orderingengine.contract.books.trade.TradeSession;
import io.orderingengine.contract.books.trade.TradeSituation;
import io.orderingengine.contract.support.ClosedMarkInvariant;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.spi.OrderingStore;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a few days of random shop activity, and compares the engine's histories, totals and
 * statements with independently computed values (the "books"). {@code -Dbooks.seeds=N} sets the
 * number of seeds, {@code -Dbooks.from=SEED} the first seed, and {@code -Dbooks.steps=N} the length
 * of each run.
 */
@Tag("storage")
@Tag("everything")
public abstract class BooksContract extends SuitePart {
  private static final int DEFAULT_STEPS = 150;
  private static final int STEPS = Integer.getInteger("books.steps", DEFAULT_STEPS);
  private static final int STEPS_PER_CHECK = 75;
  private static final int DEFAULT_DAYS = 4;

  /** The number of seeds, from 1, in which every {@link TradeSituation} occurs. */
  private static final int COVERING_SEEDS = 8;

  /** Returns the default number of seeds. */
  private int seeds() {
    return Math.max(2, Math.min(16, sequences() / 50));
  }

  @Test
  void reportsMatchExpectedBooksExactly() {
    run(ClockMode.TICKING, seeds());
  }

  @Test
  void reportsStayConsistentWithFrozenClock() {
    run(ClockMode.FROZEN, seeds() / 2);
  }

  @Test
  void reportsStayConsistentWithClockSkew() {
    run(ClockMode.SKEWED, seeds() / 2);
  }

  @Test
  void equalAndSlowClocksChangeNeitherHistoriesNorClosedDays() {
    long from = Long.getLong("books.from", 1);
    for (long seed = from; seed < from + Long.getLong("books.seeds", seeds() / 2); seed++) {
      List<String> expected = books(seed, Duration.ofSeconds(1), Duration.ZERO);
      for (long minutes : List.of(0, 1, 180)) {
        List<String> actual = books(seed, Duration.ZERO, Duration.ofMinutes(minutes));
        for (int i = 0; i < expected.size(); i++) {
          assertThat(actual.get(i))
              .as("-Dbooks.from=%s, with a clock that is %s minutes behind", seed, minutes)
              .isEqualTo(expected.get(i));
        }
      }
    }
  }

  private List<String> books(long seed, Duration tick, Duration lag) {
    try (StoreFixture fixture = newFixture();
        var shop = new ClockedShop(fixture.open(), seed, tick, lag)) {
      return shop.run();
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "-Dbooks.from=%s, lag %s: %s".formatted(seed, lag, failure.getMessage()), failure);
    }
  }

  @Test
  void daysAddUpToAnyPeriod() {
    try (StoreFixture fixture = newFixture()) {
      new DailyActivity(Long.getLong("books.from", 1)).run(fixture.open(), 20);
    }
  }

  @Test
  void exchangesCreditAndClaimsMatchExpectedBooks() {
    long from = Long.getLong("books.from", 1);
    long seeds = Long.getLong("books.seeds", seeds() / 2);
    Set<TradeSituation> seen = EnumSet.noneOf(TradeSituation.class);
    for (long seed = from; seed < from + seeds; seed++) {
      seen.addAll(trade(seed).keySet());
    }
    if (seeds >= (from == 1 ? COVERING_SEEDS : 100)) {
      assertThat(seen).as("situations that occurred").contains(TradeSituation.values());
    }
  }

  @Test
  void refundLinesAndChargesMatchExpectedBooks() {
    long from = Long.getLong("books.from", 1);
    for (long seed = from; seed < from + Long.getLong("books.seeds", seeds() / 2); seed++) {
      tradeWithCharges(seed);
    }
  }

  private void tradeWithCharges(long seed) {
    var clock = new ContractClock(TradeBooks.DAY.atStartOfDay().toInstant(ZoneOffset.UTC));
    Clock behind = Clock.offset(clock, ChargesTrade.SKEW.negated());
    try (StoreFixture fixture = newFixture()) {
      OrderingStore store = fixture.open();
      try (OrderingEngine one =
              OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build();
          OrderingEngine late =
              OrderingEngine.builder().manualMaintenance().store(store).clock(behind).build()) {
        var trade = new ChargesTrade(seed, List.of(one, late), clock);
        try {
          trade.run(Math.max(2, STEPS * DEFAULT_DAYS / DEFAULT_STEPS));
        } catch (AssertionError | RuntimeException failure) {
          throw new AssertionError(
              "-Dbooks.from=%s: %s\n%s"
                  .formatted(seed, failure.getMessage(), String.join("\n", trade.calls)),
              failure);
        }
      }
    }
  }

  @Test
  void newDoubleRefundAfterWriteOffIsListed() {
    try (StoreFixture fixture = newFixture();
        OrderingEngine engine =
            OrderingEngine.builder().manualMaintenance().store(fixture.open()).build()) {
      var scenario = EndedWriteOffScenario.create(engine);
      scenario.refundInDashboard(400);
      scenario.assertOutstanding(400);
    }
  }

  @Test
  void cancellingDoesNotRestoreWriteOffOfVoidedShipment() {
    try (StoreFixture fixture = newFixture();
        OrderingEngine engine =
            OrderingEngine.builder().manualMaintenance().store(fixture.open()).build()) {
      var scenario = EndedWriteOffScenario.create(engine);
      long shipment = engine.orders().details(scenario.id()).orElseThrow().shipments().get(0).id();
      engine.orders().voidShipment(scenario.id(), shipment).orElseThrow();
      scenario.refundInDashboard(100);
      scenario.assertOutstanding(100);
      engine.orders().cancel(scenario.id()).orElseThrow();
      scenario.assertOutstanding(100);
    }
  }

  /** Runs one random trade, and returns how often each situation occurred. */
  Map<TradeSituation, Integer> trade(long seed) {
    var clock = new ContractClock(TradeBooks.DAY.atTime(9, 0).toInstant(ZoneOffset.UTC));
    try (StoreFixture fixture = newFixture()) {
      OrderingStore store = fixture.open();
      try (OrderingEngine one =
              OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build();
          OrderingEngine other =
              OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build()) {
        var trade = new TradeSession(seed, List.of(one, other), clock);
        try {
          new RandomTrade(trade).run(STEPS);
          ClosedMarkInvariant.assertHolds(one, store);
          return trade.situations;
        } catch (AssertionError | RuntimeException failure) {
          throw new AssertionError(
              "-Dbooks.from=%s: %s\n%s"
                  .formatted(seed, failure.getMessage(), String.join("\n", trade.calls)),
              failure);
        }
      }
    }
  }

  private void run(ClockMode timing, int seeds) {
    long from = Long.getLong("books.from", 1);
    for (long seed = from; seed < from + Long.getLong("books.seeds", seeds); seed++) {
      run(seed, timing);
    }
  }

  void run(long seed, ClockMode timing) {
    var activity = new RandomShopActivity(seed, timing);
    try (StoreFixture fixture = newFixture()) {
      OrderingStore store = fixture.open();
      try (OrderingEngine engine = engine(store, activity, Duration.ZERO);
          OrderingEngine late = engine(store, activity, RandomShopActivity.SKEW)) {
        List<ShopFacade> shops = List.of(new EngineShopFacade(engine), new EngineShopFacade(late));
        simulate(
            activity,
            shops.subList(0, timing == ClockMode.SKEWED ? 2 : 1),
            new BooksVerifier(engine, activity, seed));
        ClosedMarkInvariant.assertHolds(engine, store);
      }
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "-Dbooks.from=%s: %s\n%s".formatted(seed, failure.getMessage(), activity.calls()),
          failure);
    }
  }

  private static void simulate(
      RandomShopActivity activity, List<ShopFacade> shops, BooksVerifier check) {
    for (int step = 1; step <= STEPS; step++) {
      activity.step(shops, ApiVersion.CURRENT);
      if (step % STEPS_PER_CHECK == 0 || step == STEPS) {
        check.run();
      }
    }
  }

  private static OrderingEngine engine(
      OrderingStore store, RandomShopActivity activity, Duration lag) {
    Clock clock = Clock.offset(activity.clock(), lag.negated());
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store)
        .clock(clock)
        .sharedRefunds(activity.sharesRefunds())
        .build();
  }
}
