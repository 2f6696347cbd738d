package io.orderingengine.contract.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.ClosedMarkInvariant;
import io.orderingengine.contract.support.StoreContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the engine's stock levels with a {@link ShelfModel} in random warehouse simulations.
 * {@code -Dshelf.seeds=N} sets the number of simulations, and {@code -Dshelf.from=SEED} sets the
 * first seed.
 */
@Tag("storage")
@Tag("everything")
abstract class ShelfContract extends StoreContract {
  /**
   * The default first seed. Slow stores run only two simulations, and seeds 3 and 4 together cover
   * late stock counts, voided shipments and races.
   */
  private static final long FIRST_SEED = 3;

  /** Returns the default number of simulations. */
  private int histories() {
    return Math.max(2, Math.min(40, sequences() / 50));
  }

  @Test
  void stockLevelsMatchPhysicalShelfInRandomSimulations() {
    long from = Long.getLong("shelf.from", FIRST_SEED);
    for (long seed = from; seed < from + Long.getLong("shelf.seeds", histories()); seed++) {
      if (seed > from && seed % 10 == 0) {
        // Switch to an empty store, so that the audit stays fast in a long run.
        verifyAndClose();
        open();
      }
      run(seed);
    }
  }

  private void run(long seed) {
    var interleaving = new InterleavingStore(store);
    var history = new WarehouseSimulation(seed, this, engine(interleaving, clock), interleaving);
    try {
      history.run();
      assertThat(engine.audit().drifts()).isEmpty();
      ClosedMarkInvariant.assertHolds(engine, store);
    } catch (AssertionError | RuntimeException failure) {
      String steps = String.join("\n", history.log());
      throw new AssertionError(
          "-Dshelf.from=%s: %s\n%s".formatted(seed, failure.getMessage(), steps), failure);
    }
  }
}
