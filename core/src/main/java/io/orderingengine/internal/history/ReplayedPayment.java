package io.orderingengine.internal.history;

/** The running totals of a provider payment during a {@link HistoryReplay}. Not thread-safe. */
final class ReplayedPayment {
  private final boolean isRefused;
  private long received;
  private long sent;
  private long reversed;

  /**
   * The total of the refunds that have no recorded sending time and are not yet replayed. The
   * replay treats them as sent as soon as the shop owes the money.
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
   * Replays the refunds that have no recorded sending time, up to the amount {@code owed}. That
   * limit does not apply if the shop refused the payment.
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
