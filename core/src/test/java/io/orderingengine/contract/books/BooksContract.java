package io.orderingengine.contract.books;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.spi.OrderingStore;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs a few days of random shop activity, and compares the engine's histories, totals and
 * statements with independently kept books. {@code -Dbooks.seeds=N} sets the number of seeds, and
 * {@code -Dbooks.from=SEED} sets the first seed.
 */
public abstract class BooksContract {
  private static final int STEPS = 150;
  private static final int STEPS_PER_CHECK = 75;

  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  /** Returns the default number of seeds. */
  protected abstract int lives();

  @Test
  void reportsMatchExpectedBooksExactly() {
    run(Timing.TICKING, lives());
  }

  @Test
  void reportsStayConsistentWithFrozenClock() {
    run(Timing.STANDING, lives() / 2);
  }

  @Test
  void reportsStayConsistentWithClockSkew() {
    run(Timing.SKEWED, lives() / 2);
  }

  private void run(Timing timing, int lives) {
    long from = Long.getLong("books.from", 1);
    for (long seed = from; seed < from + Long.getLong("books.seeds", lives); seed++) {
      run(seed, timing);
    }
  }

  void run(long seed, Timing timing) {
    var life = new ShopLife(seed, timing);
    try (StoreFixture fixture = newFixture()) {
      OrderingStore store = fixture.open();
      try (OrderingEngine engine = engine(store, life, Duration.ZERO);
          OrderingEngine late = engine(store, life, ShopLife.SKEW)) {
        List<Shop> shops = List.of(new EngineShop(engine), new EngineShop(late));
        live(
            life,
            shops.subList(0, timing == Timing.SKEWED ? 2 : 1),
            new BooksCheck(engine, life, seed));
      }
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "-Dbooks.from=%s: %s\n%s".formatted(seed, failure.getMessage(), life.calls()), failure);
    }
  }

  private static void live(ShopLife life, List<Shop> shops, BooksCheck check) {
    for (int step = 1; step <= STEPS; step++) {
      life.step(shops, Api.CURRENT);
      if (step % STEPS_PER_CHECK == 0) {
        check.run();
      }
    }
  }

  private static OrderingEngine engine(OrderingStore store, ShopLife life, Duration lag) {
    Clock clock = Clock.offset(life.clock(), lag.negated());
    return OrderingEngine.builder()
        .store(store)
        .clock(clock)
        .repayments(true)
        .sharedRefunds(life.sharesRefunds())
        .build();
  }
}
