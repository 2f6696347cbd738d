package io.orderingengine.jdbi;

import io.orderingengine.contract.StoreFixture;
import org.junit.jupiter.api.Tag;

/** The store contract on H2 in memory with its default settings, as Spring Boot opens it. */
@Tag("soak")
class H2DefaultsTest extends H2InMemoryTest {
  @Override
  protected StoreFixture newFixture() {
    return H2Databases.IN_MEMORY.take();
  }
}
