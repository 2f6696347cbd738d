package io.orderingengine.contract;

import org.junit.jupiter.api.Nested;

/** The tests of the deprecated payment and maintenance calls, which no other suite uses. */
public abstract class DeprecatedCallsSuite {
  /** Returns a fresh set of rows. */
  protected abstract StoreFixture newFixture();

  @Nested
  class Confirmations extends DeprecatedConfirmationsContract {
    @Override
    protected StoreFixture newFixture() {
      return DeprecatedCallsSuite.this.newFixture();
    }
  }

  @Nested
  class Repayments extends DeprecatedRepaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return DeprecatedCallsSuite.this.newFixture();
    }
  }

  @Nested
  class Ledger extends DeprecatedLedgerContract {
    @Override
    protected StoreFixture newFixture() {
      return DeprecatedCallsSuite.this.newFixture();
    }
  }

  @Nested
  class Jobs extends DeprecatedJobsContract {
    @Override
    protected StoreFixture newFixture() {
      return DeprecatedCallsSuite.this.newFixture();
    }
  }
}
