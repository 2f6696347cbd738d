package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Compares the engine with a model of the physical {@link Shelf}, over random histories. {@code
 * -Dshelf.seeds=N} runs more histories, and {@code -Dshelf.from=SEED} sets the first seed.
 */
public abstract class ShelfContract extends StoreContract {
  /** Slow stores run only two histories. These two have late counts, voids and races. */
  private static final long FIRST_SEED = 3;

  /** Returns the default number of histories. */
  protected abstract int histories();

  @Test
  void noMoreIsSoldThanExists() {
    long from = Long.getLong("shelf.from", FIRST_SEED);
    for (long seed = from; seed < from + Long.getLong("shelf.seeds", histories()); seed++) {
      if (seed > from && seed % 10 == 0) {
        // Fresh rows keep the audit of a long run fast.
        proveAndClose();
        open();
      }
      run(seed);
    }
  }

  private void run(long seed) {
    var overtaking = new OvertakingStore(store);
    var history = new ShelfHistory(seed, this, engine(overtaking, clock), overtaking);
    try {
      history.run();
      assertThat(engine.audit().drifts()).isEmpty();
    } catch (AssertionError | RuntimeException failure) {
      String steps = String.join("\n", history.log());
      throw new AssertionError(
          "-Dshelf.from=%s: %s\n%s".formatted(seed, failure.getMessage(), steps), failure);
    }
  }
}
