package io.orderingengine.contract.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Mutants of the model, each with one seeded bug in how refunds are sent. */
final class BentSending {
  static final List<BentMoney> ALL =
      List.of(
          new BentMoney("retries under a new key", "request", NewKey::new),
          new BentMoney(
              "repeats a request after its key has expired", "NEEDS_OPERATOR", EternalKey::new),
          new BentMoney("retries a refusal under its key", "request", ReplaysRefusal::new),
          new BentMoney("does not double the backoff", "sent", ConstantBackoff::new),
          new BentMoney("makes an eleventh attempt", "NEEDS_OPERATOR", ElevenAttempts::new));

  private BentSending() {}

  private static final class NewKey extends Model {
    NewKey(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    boolean keepsKey() {
      return false;
    }
  }

  private static final class ReplaysRefusal extends Model {
    ReplaysRefusal(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    boolean endsKey(boolean hasUnknownOutcome) {
      return false;
    }
  }

  private static final class EternalKey extends Model {
    EternalKey(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    boolean isKeyKept(Instant firstAttempt) {
      return true;
    }
  }

  private static final class ConstantBackoff extends Model {
    ConstantBackoff(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    Duration backoff(int attempts) {
      return super.backoff(1);
    }
  }

  private static final class ElevenAttempts extends Model {
    ElevenAttempts(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    int maxAttempts() {
      return 11;
    }
  }
}
