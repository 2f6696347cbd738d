package io.orderingengine.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.RateLimitException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.checkout.Session;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a PaymentIntent or a Checkout Session, as fetched from Stripe. Immutable.
 *
 * @param intent the PaymentIntent, or null for a session that the customer has not completed
 */
record PaymentSnapshot(
    String id, State state, @Nullable PaymentIntent intent, @Nullable Session session) {

  private static final int MAX_RETRIES = 4;

  enum State {
    PAYABLE,
    IN_PROGRESS,
    PAID,
    ENDED
  }

  interface Request<T> {
    T send() throws StripeException;
  }

  static boolean isStripeId(String id) {
    return id.startsWith("pi_") || id.startsWith("cs_");
  }

  static PaymentSnapshot retrieve(StripeClient client, String id) throws StripeException {
    return id.startsWith("cs_")
        ? of(client, retrieveSession(client, id))
        : of(send(() -> client.v1().paymentIntents().retrieve(id)));
  }

  static Session retrieveSession(StripeClient client, String id) throws StripeException {
    return send(() -> client.v1().checkout().sessions().retrieve(id));
  }

  static PaymentSnapshot of(PaymentIntent intent) {
    State state =
        switch (intent.getStatus()) {
          case "requires_payment_method", "requires_confirmation", "requires_action" ->
              State.PAYABLE;
          case "succeeded", "canceled" -> intent.getAmountReceived() > 0 ? State.PAID : State.ENDED;
          default -> State.IN_PROGRESS;
        };
    return new PaymentSnapshot(intent.getId(), state, intent, null);
  }

  /**
   * Returns the snapshot of a Checkout Session. A completed session whose delayed payment failed
   * counts as ended, because it cannot be paid again.
   */
  static PaymentSnapshot of(StripeClient client, Session session) throws StripeException {
    if (!session.getStatus().equals("complete") || session.getPaymentIntent() == null) {
      State state = session.getStatus().equals("open") ? State.PAYABLE : State.ENDED;
      return new PaymentSnapshot(session.getId(), state, null, session);
    }
    var intent = send(() -> client.v1().paymentIntents().retrieve(session.getPaymentIntent()));
    State state = of(intent).state();
    if (state == State.PAYABLE) {
      state =
          intent.getStatus().equals("requires_payment_method") ? State.ENDED : State.IN_PROGRESS;
    }
    return new PaymentSnapshot(session.getId(), state, intent, session);
  }

  /**
   * Tries to cancel the payment, and returns its resulting state. The payment is not cancelled if
   * the customer has already paid.
   */
  PaymentSnapshot cancel(StripeClient client) throws StripeException {
    try {
      if (intent == null) {
        return of(client, send(() -> client.v1().checkout().sessions().expire(id)));
      }
      if (session != null && !intent.getStatus().equals("requires_capture")) {
        return this; // a session's PaymentIntent can be cancelled only in status requires_capture
      }
      String intentId = intent.getId();
      PaymentSnapshot result = of(send(() -> client.v1().paymentIntents().cancel(intentId)));
      return new PaymentSnapshot(id, result.state, result.intent, session);
    } catch (InvalidRequestException refusal) {
      PaymentSnapshot current = retrieve(client, id);
      if (current.intent != null && current.intent.getStatus().equals("requires_action")) {
        // Stripe cannot cancel a voucher, such as OXXO or Boleto, until it is paid or expires.
        return new PaymentSnapshot(id, State.IN_PROGRESS, current.intent, current.session);
      }
      if (current.state == State.PAYABLE) {
        throw refusal;
      }
      return current;
    }
  }

  /** Returns whether Stripe waits for a bank transfer, which it does without any time limit. */
  boolean awaitsBankTransfer() {
    return intent != null
        && intent.getStatus().equals("requires_action")
        && intent.getNextAction() != null
        && "display_bank_transfer_instructions".equals(intent.getNextAction().getType());
  }

  /** Returns whether the payment was created with parameters that have this fingerprint. */
  boolean hasFingerprint(String fingerprint) {
    Map<String, String> metadata =
        session != null ? session.getMetadata() : Objects.requireNonNull(intent).getMetadata();
    return metadata != null && fingerprint.equals(metadata.get(PaymentParams.FINGERPRINT));
  }

  /**
   * Sends a request, and retries rate-limit errors for up to three seconds, because the SDK does
   * not retry them.
   */
  static <T> T send(Request<T> request) throws StripeException {
    for (int retry = 0; ; retry++) {
      try {
        return request.send();
      } catch (RateLimitException e) {
        if (retry == MAX_RETRIES || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        long millis = ThreadLocalRandom.current().nextLong(100, 200) << retry;
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
      }
    }
  }
}
