package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.H2Databases;
import org.junit.jupiter.api.Tag;

/** The store contract on H2 in memory with its default settings, as Spring Boot opens it. */
@Tag("soak")
class H2DefaultSettingsContractTest extends H2InMemoryContractTest {
  @Override
  protected StoreFixture newFixture() {
    return H2Databases.IN_MEMORY.take();
  }
}
