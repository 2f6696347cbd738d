package io.orderingengine.contract;

import org.junit.jupiter.api.Nested;

/**
 * The complete store contract. To test a store, extend this class and implement {@link
 * #newFixture}. The subclass also runs any tests that later versions add.
 *
 * <p>The tests with the tag {@code storage} cover what a store can get wrong: guards, commits,
 * keys, queries and races. The other tests check rules that are the same on every store.
 *
 * <p>The suite prints the engine's log only for failed tests, unless you configure logging.
 */
public abstract class StoreContractSuite extends CommandContractSuite {
  @Nested
  class RememberedRows extends RememberedRowsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }

  @Nested
  class Groups extends GroupsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }

  @Nested
  class GroupDecisions extends GroupDecisionsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }

  @Nested
  class GroupFailures extends GroupFailuresContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }

  @Nested
  class GroupedExternalIds extends GroupedExternalIdsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }

  @Nested
  class GroupEnds extends GroupEndsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }

  @Nested
  class GroupStages extends GroupStagesContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }

  @Nested
  class GroupedAfterSales extends GroupedAfterSalesContract {
    @Override
    protected StoreFixture newFixture() {
      return StoreContractSuite.this.newFixture();
    }
  }
}
