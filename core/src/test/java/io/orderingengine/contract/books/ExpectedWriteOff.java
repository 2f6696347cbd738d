package io.orderingengine.contract.books;

/** Whether the shop has stopped pursuing the amount that is due for one order. */
final class ExpectedWriteOff {
  private long limit;
  private long lastDue;
  private boolean hasLaterReversal;

  /** Returns the amount due if it is written off, and otherwise zero. */
  long covered(long due, boolean isInvoice) {
    return isInForce(due, isInvoice) ? due : 0;
  }

  boolean isInForce(long due, boolean isInvoice) {
    return limit > 0 && due <= limit && (isInvoice || !hasLaterReversal);
  }

  void begin(long due) {
    limit = due;
    hasLaterReversal = false;
  }

  /** Ends the write-off if a call has raised the amount due, except on an invoice. */
  void noteDue(long due, boolean isInvoice) {
    if (!isInvoice && due > lastDue) {
      end();
    }
    lastDue = due;
  }

  void noteReversal() {
    hasLaterReversal = true;
  }

  void end() {
    limit = 0;
  }
}
