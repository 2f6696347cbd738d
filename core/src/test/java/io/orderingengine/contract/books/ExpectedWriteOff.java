package io.orderingengine.contract.books;

/** Whether the shop has stopped pursuing the amount that is due for one order. */
public final class ExpectedWriteOff {
  private long limit;
  private long lastDue;
  private boolean hasLaterReversal;

  /** Returns the amount due if it is written off, and otherwise zero. */
  public long covered(long due, boolean isInvoice) {
    return isInForce(due, isInvoice) ? due : 0;
  }

  public boolean isInForce(long due, boolean isInvoice) {
    return limit > 0 && due <= limit && (isInvoice || !hasLaterReversal);
  }

  public void begin(long due) {
    limit = due;
    hasLaterReversal = false;
  }

  /** Ends the write-off if a call has raised the amount due, except on an invoice. */
  public void noteDue(long due, boolean isInvoice) {
    if (!isInvoice && due > lastDue) {
      end();
    }
    lastDue = due;
  }

  public void noteReversal() {
    hasLaterReversal = true;
  }

  public void end() {
    limit = 0;
  }
}
