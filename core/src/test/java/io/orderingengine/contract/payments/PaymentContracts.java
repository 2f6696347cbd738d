package io.orderingengine.contract.payments;

import org.junit.jupiter.api.Nested;

/** The tests of the ways in which an order is paid. */
public abstract class PaymentContracts {

  @Nested
  class UnpaidOrders extends UnpaidOrdersContract {}

  @Nested
  class ProviderPayments extends ProviderPaymentsContract {}

  @Nested
  class Ledger extends LedgerContract {}

  @Nested
  class IrregularPayments extends IrregularPaymentsContract {}

  @Nested
  class OpenPayments extends OpenPaymentsContract {}

  @Nested
  class UnwantedPayments extends UnwantedPaymentsContract {}

  @Nested
  class BankTransfer extends BankTransferContract {}

  @Nested
  class WrongTransfer extends WrongTransferContract {}

  @Nested
  class PaymentCorrection extends PaymentCorrectionContract {}

  @Nested
  class SharedPaymentIds extends SharedPaymentIdsContract {}

  @Nested
  class RefusedPayments extends RefusedPaymentsContract {}

  @Nested
  class UntypedEvents extends UntypedEventsContract {}
}
