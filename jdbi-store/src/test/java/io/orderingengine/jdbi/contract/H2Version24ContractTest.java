package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.OlderH2Driver;

/** Runs the storage tests on H2 2.4. */
class H2Version24ContractTest extends ReducedContractSuite {
  H2Version24ContractTest() {
    super(OlderH2Driver.V2_4.supply());
  }
}
