package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.CheckoutContract;
import io.orderingengine.contract.CommitContract;
import io.orderingengine.contract.GuardsContract;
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
 * The parts of the store contract that test reads and commits in a host's transactions. The other
 * parts send the same statements, or queries that do not join; {@link JoinedContractSuite} runs all
 * parts.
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
      return databases.take().hosted();
    }
  }

  @Nested
  class Guards extends GuardsContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().hosted();
    }
  }

  @Nested
  class Checkouts extends CheckoutContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().hosted();
    }
  }

  @Nested
  class Parcels extends ParcelsContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().hosted();
    }
  }

  @Nested
  class Overtaken extends OvertakenContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().hosted();
    }
  }

  @Nested
  class OvertakenMoney extends OvertakenMoneyContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().hosted();
    }
  }

  @Nested
  class Racing extends RacesContract {
    @Override
    protected StoreFixture newFixture() {
      return databases.take().hosted();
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
      return databases.take().hosted();
    }

    @Override
    protected int sequences() {
      return 20;
    }
  }
}
