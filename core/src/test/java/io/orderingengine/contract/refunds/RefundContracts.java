package io.orderingengine.contract.refunds;

import org.junit.jupiter.api.Nested;

/** The tests of granting and sending refunds, and exchanges. */
public abstract class RefundContracts {

  @Nested
  class UnitRefunds extends UnitRefundsContract {}

  @Nested
  class CreditNoteLines extends CreditNoteLinesContract {}

  @Nested
  class FeeRefundsAndReductions extends FeeRefundsAndReductionsContract {}

  @Nested
  class ReturnKeys extends ReturnKeysContract {}

  @Nested
  class PendingRefunds extends PendingRefundsContract {}

  @Nested
  class RefundSending extends RefundSendingContract {}

  @Nested
  class RefundLeases extends RefundLeasesContract {}

  @Nested
  class FailingHandlers extends FailingHandlersContract {}

  @Nested
  class DashboardRefunds extends DashboardRefundsContract {}

  @Nested
  class ClaimedRefunds extends ClaimedRefundsContract {}

  @Nested
  class UnidentifiedRefunds extends UnidentifiedRefundsContract {}

  @Nested
  class Exchanges extends ExchangesContract {}

  @Nested
  class SameOptionExchanges extends SameOptionExchangesContract {}

  @Nested
  class RandomMoney extends RandomMoneyContract {}
}
