package io.orderingengine.engine;

import io.orderingengine.contract.ContractChecksSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.memory.InMemoryStore;

/** Uses the in-memory store to check that the contract tests detect seeded bugs. */
class ContractChecksInMemoryTest extends ContractChecksSuite {
  @Override
  protected StoreFixture newFixture() {
    InMemoryStore store = InMemoryStore.create();
    return () -> store;
  }
}
