package io.orderingengine.internal.order.ledger;

/** A refund, reversal or reinstatement of a provider payment. */
public sealed interface LedgerEntry permits ProviderRefund, Reversal, Reinstatement {
  LedgerEntryId entryId();

  String paymentId();

  long amount();

  default long id() {
    return entryId().value();
  }
}
