package io.orderingengine.engine;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.ModelContract;
import io.orderingengine.memory.InMemoryStore;
import org.junit.jupiter.api.Tag;

/**
 * Runs the model-based test in memory, with 40 times as many random sequences as the database tests
 * use.
 */
@Tag("soak")
class LongModelTest extends ModelContract {
  @Override
  protected StoreFixture newFixture() {
    InMemoryStore store = InMemoryStore.create();
    return () -> store;
  }

  @Override
  protected int sequences() {
    return 40 * Integer.getInteger("model.sequences", 100);
  }
}
