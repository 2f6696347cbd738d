package io.orderingengine.internal.history;

/** The running totals of a provider payment during a {@link HistoryReplay}. Not thread-safe. */
final class ReplayedPayment {
  private final boolean isRefused;
  private long received;
  private long sent;
  private long reversed;

  /**
   * The sum of the refunds that have no timestamp and are not yet applied. They are applied as soon
   * as a step makes them owed.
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

  void apply(HistoryStep step) {
    switch (step.type) {
      case PAYMENT_RECEIVED -> received += step.amount;
      case CHARGED_BACK -> reversed += step.amount;
      case REINSTATED -> reversed -= step.amount;
      default -> sent += step.sent;
    }
  }

  /**
   * Applies up to {@code owed} of the refunds that have no timestamp. For a refused payment,
   * applies all of them.
   */
  void send(long owed) {
    long amount = isReceived() ? Math.min(sentWhenOwed, isRefused ? sentWhenOwed : owed) : 0;
    sentWhenOwed -= amount;
    sent += amount;
  }

  /** Returns the net amount that counts towards the order; see {@code PaymentLedger.held}. */
  long held() {
    long held = received - sent - Math.max(0, reversed);
    return isRefused ? Math.min(0, held) : held;
  }
}
