package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.OlderH2Driver;

/** Runs the storage tests on H2 2.3. */
class H2Version23ContractTest extends ReducedContractSuite {
  H2Version23ContractTest() {
    super(OlderH2Driver.V2_3.supply());
  }
}
