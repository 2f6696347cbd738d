package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.H2Databases;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests on in-memory H2 with default settings, as Spring Boot configures it. */
@Tag("soak")
class H2DefaultSettingsContractTest extends H2InMemoryContractTest {
  @Override
  protected StoreFixture newFixture() {
    return H2Databases.IN_MEMORY.take();
  }
}
