package io.orderingengine.contract.balances;

import org.junit.jupiter.api.Nested;

/** The tests of balances, top-ups, payouts and store credit. */
public abstract class BalanceContracts {

  @Nested
  class Balances extends BalancesContract {}

  @Nested
  class Statements extends StatementsContract {}

  @Nested
  class BalanceTransfers extends BalanceTransfersContract {}

  @Nested
  class TopUps extends TopUpsContract {}

  @Nested
  class Payouts extends PayoutsContract {}

  @Nested
  class StoreCredit extends StoreCreditContract {}

  @Nested
  class PendingRefundsAsCredit extends PendingRefundsAsCreditContract {}

  @Nested
  class CreditToCard extends CreditToCardContract {}
}
