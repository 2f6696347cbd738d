package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.CheckoutContract;
import io.orderingengine.contract.CommitContract;
import io.orderingengine.contract.OvertakenContract;
import io.orderingengine.contract.OvertakenMoneyContract;
import io.orderingengine.contract.ParcelsContract;
import io.orderingengine.contract.RacesContract;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.ModelContract;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * Runs the store contract's read and commit tests inside the application's transactions. To keep CI
 * short, it omits the tests that send the same SQL statements as these tests or as the engine's own
 * transactions. {@link JoinedContractSuite} runs the whole contract.
 */
@Tag("everything")
abstract class JoinedCommitsSuite {
  private final TestDatabase.Supply databases;

  JoinedCommitsSuite(TestDatabase.Supply databases) {
    this.databases = databases;
  }

  @Nested
  class Commits extends CommitContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().joined();
    }
  }

  @Nested
  class Checkouts extends CheckoutContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().joined();
    }
  }

  @Nested
  class Parcels extends ParcelsContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().joined();
    }
  }

  @Nested
  class Overtaken extends OvertakenContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().joined();
    }
  }

  @Nested
  class OvertakenMoney extends OvertakenMoneyContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().joined();
    }
  }

  @Nested
  class Racing extends RacesContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().joined();
    }

    @Override
    protected int people() {
      return 200;
    }
  }

  @Nested
  class AgainstTheModel extends ModelContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().joined();
    }

    @Override
    protected int sequences() {
      return 20;
    }
  }
}
