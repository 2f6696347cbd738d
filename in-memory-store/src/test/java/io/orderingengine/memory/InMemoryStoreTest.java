package io.orderingengine.memory;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the store contract on the in-memory store. */
@Execution(ExecutionMode.CONCURRENT)
// tag::contract[]
class InMemoryStoreTest extends StoreContractSuite {
  @Override
  protected StoreFixture newFixture() {
    InMemoryStore store = InMemoryStore.create();
    return () -> store;
  }
}
// end::contract[]
