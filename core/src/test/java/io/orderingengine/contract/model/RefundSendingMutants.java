package io.orderingengine.contract.model;

import io.orderingengine.contract.model.rules.ReferenceModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Mutants of the model, each with one seeded bug in how refunds are sent. */
final class RefundSendingMutants {
  static final List<ModelMutant> ALL =
      List.of(
          new ModelMutant("retries under a new key", "request", NewKey::new),
          new ModelMutant(
              "repeats a request after its key has expired", "NEEDS_OPERATOR", EternalKey::new),
          new ModelMutant("retries a refusal under its key", "request", ReplaysRefusal::new),
          new ModelMutant("takes a claimed refund for unsent", "OUTCOME_UNKNOWN", TrustsClaim::new),
          new ModelMutant("does not double the backoff", "sent", ConstantBackoff::new),
          new ModelMutant("makes an eleventh attempt", "NEEDS_OPERATOR", ElevenAttempts::new));

  private RefundSendingMutants() {}

  private static final class NewKey extends ReferenceModel {
    NewKey(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public boolean reusesKeyOnRetry() {
      return false;
    }
  }

  private static final class ReplaysRefusal extends ReferenceModel {
    ReplaysRefusal(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public boolean needsNewKeyAfterRefusal(boolean hasUnknownOutcome) {
      return false;
    }
  }

  private static final class EternalKey extends ReferenceModel {
    EternalKey(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public boolean isKeyStillValid(Instant firstAttempt) {
      return true;
    }
  }

  private static final class TrustsClaim extends ReferenceModel {
    TrustsClaim(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public boolean mayHaveSentClaimed() {
      return false;
    }
  }

  private static final class ConstantBackoff extends ReferenceModel {
    ConstantBackoff(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public Duration backoff(int attempts) {
      return super.backoff(1);
    }
  }

  private static final class ElevenAttempts extends ReferenceModel {
    ElevenAttempts(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public int maxAttempts() {
      return 11;
    }
  }
}
