package io.orderingengine.memory;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The store contract, bound to the in-memory store. */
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
