package io.orderingengine.engine;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Grouping;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the store contract on the in-memory store with group commit enabled. */
@Tag("soak")
@Execution(ExecutionMode.CONCURRENT)
class InMemoryGroupCommitTest extends StoreContractSuite {
  @Override
  protected StoreFixture newFixture() {
    InMemoryStore store = InMemoryStore.create();
    return () -> new GroupCommitStore(store, Grouping.of(1, 1_000));
  }

  @Override
  protected int people() {
    return 2_000;
  }

  @Override
  protected int sequences() {
    return 2_000;
  }
}
