package io.orderingengine.internal.history;

/** A provider payment at one point of a {@link Replay}. Used by one thread. */
final class PaymentState {
  private final boolean isRefused;
  private long received;
  private long sent;
  private long reversed;

  /** The refunds that have no time of their own, and that no step has made owed yet. */
  long sentWhenOwed;

  PaymentState(boolean isRefused) {
    this.isRefused = isRefused;
  }

  boolean isRefused() {
    return isRefused;
  }

  boolean isReceived() {
    return received > 0;
  }

  void apply(Step step) {
    switch (step.type) {
      case PAYMENT_RECEIVED -> received += step.amount;
      case CHARGED_BACK -> reversed += step.amount;
      case REINSTATED -> reversed -= step.amount;
      default -> sent += step.sent;
    }
  }

  /** Sends the refunds without a time, up to this amount. A refused payment is owed in full. */
  void send(long owed) {
    long amount = isReceived() ? Math.min(sentWhenOwed, isRefused ? sentWhenOwed : owed) : 0;
    sentWhenOwed -= amount;
    sent += amount;
  }

  /** Returns what counts towards the order, as in {@code PaymentLedger.held}. */
  long held() {
    long held = received - sent - Math.max(0, reversed);
    return isRefused ? Math.min(0, held) : held;
  }
}
