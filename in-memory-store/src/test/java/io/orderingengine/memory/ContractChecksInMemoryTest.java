package io.orderingengine.memory;

import io.orderingengine.contract.ContractChecksSuite;
import io.orderingengine.contract.StoreFixture;

/** Uses the in-memory store to check that the contract tests detect seeded bugs. */
class ContractChecksInMemoryTest extends ContractChecksSuite {
  @Override
  protected StoreFixture newFixture() {
    InMemoryStore store = InMemoryStore.create();
    return () -> store;
  }
}
