package io.orderingengine.contract;

import org.junit.jupiter.api.Nested;

/** Groups the tests of payment rows that exist in stored shops, but that no call writes. */
public abstract class StoredPaymentsSuite {
  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  @Nested
  class RefusedPayments extends RefusedPaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoredPaymentsSuite.this.newFixture();
    }
  }

  @Nested
  class UnidentifiedRefunds extends UnidentifiedRefundsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoredPaymentsSuite.this.newFixture();
    }
  }

  @Nested
  class UntypedEvents extends UntypedEventsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoredPaymentsSuite.this.newFixture();
    }
  }

  @Nested
  class ClaimedRefunds extends ClaimedRefundsContract {
    @Override
    protected StoreFixture newFixture() {
      return StoredPaymentsSuite.this.newFixture();
    }
  }
}
