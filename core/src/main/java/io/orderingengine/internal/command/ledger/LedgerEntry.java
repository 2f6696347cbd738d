package io.orderingengine.internal.command.ledger;

/** Money that has left a provider payment, is owed from it, or has come back to it. */
public sealed interface LedgerEntry permits ProviderRefund, Reversal, Reinstatement {
  EntryId entryId();

  String paymentId();

  long amount();

  default long id() {
    return entryId().value();
  }
}
