package io.orderingengine.memory;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.ModelContract;
import org.junit.jupiter.api.Tag;

/** More random sequences of calls than the contract runs: forty times as many as on a database. */
@Tag("everything")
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
