package io.orderingengine.contract;

import io.orderingengine.contract.model.BrokenRulesContract;
import io.orderingengine.contract.races.PlantedBugsContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * Verifies that the contract tests detect seeded bugs. This checks the tests rather than a
 * database, so it runs on only a few stores.
 */
@Tag("everything")
public abstract class ContractChecksSuite {
  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  @Nested
  class PlantedBugs extends PlantedBugsContract {
    @Override
    protected StoreFixture newFixture() {
      return ContractChecksSuite.this.newFixture();
    }
  }

  @Nested
  class BrokenRules extends BrokenRulesContract {
    @Override
    protected StoreFixture newFixture() {
      return ContractChecksSuite.this.newFixture();
    }
  }
}
