package io.orderingengine.contract.debts;

import org.junit.jupiter.api.Nested;

/** The tests of amounts due, and how they end. */
public abstract class DebtContracts {

  @Nested
  class ShippingBeforePayment extends ShippingBeforePaymentContract {}

  @Nested
  class AmountDue extends AmountDueContract {}

  @Nested
  class Collection extends CollectionContract {}

  @Nested
  class WriteOffs extends WriteOffsContract {}

  @Nested
  class InvoiceEnds extends InvoiceEndsContract {}
}
