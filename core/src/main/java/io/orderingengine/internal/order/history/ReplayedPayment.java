package io.orderingengine.internal.order.history;

/** The running totals of a provider payment during a {@link HistoryReplay}. Not thread-safe. */
final class ReplayedPayment {
  private final boolean isRefused;
  private long received;
  private long sent;
  private long reversed;

  /**
   * The total of the refunds that are not yet replayed and have no recorded sending time. The
   * replay treats these refunds as sent at the moment when the shop owes the money.
   */
  long sentWhenOwed;

  ReplayedPayment(boolean isRefused) {
    this.isRefused = isRefused;
  }

  boolean isRefused() {
    return isRefused;
  }

  boolean isReceived() {
    return received > 0;
  }

  /** Applies a step, and returns the change of what the payment holds. */
  long apply(HistoryStep step) {
    long before = held();
    switch (step.type) {
      case PAYMENT_RECEIVED, TOPPED_UP -> received += step.amount;
      case CHARGED_BACK, PAYMENT_CORRECTED -> reversed += step.amount;
      case REINSTATED -> reversed -= step.amount;
      default -> sent += step.sent;
    }
    return held() - before;
  }

  /**
   * Counts up to {@code owed} of the amount in {@code sentWhenOwed} as sent. If the shop refused
   * the payment, the whole amount counts as sent. Returns the change of what the payment holds.
   */
  long send(long owed) {
    long before = held();
    long amount = isReceived() ? Math.min(sentWhenOwed, isRefused ? sentWhenOwed : owed) : 0;
    sentWhenOwed -= amount;
    sent += amount;
    return held() - before;
  }

  /** Returns the net amount that counts towards the order; see {@code PaymentLedger.held}. */
  private long held() {
    long held = received - sent - Math.max(0, reversed);
    return isRefused ? Math.min(0, held) : held;
  }
}
