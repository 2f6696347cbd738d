package io.orderingengine.stripe;

import static io.orderingengine.stripe.PaymentSnapshot.send;

import com.stripe.StripeClient;
import com.stripe.exception.ApiException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.checkout.Session;
import com.stripe.net.RequestOptions;
import com.stripe.param.PaymentIntentConfirmParams;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentRetrieveParams;
import com.stripe.param.checkout.SessionCreateParams;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.stripe.PaymentSnapshot.State;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Creates and closes Stripe payments, so that each order has at most one payment that the customer
 * can pay. Thread-safe.
 *
 * <p>Before a payment is returned, it is recorded in the engine as open, and the order's other open
 * payments are ended at Stripe. If two callers race, at least one of them therefore sees the
 * other's payment, and reuses or cancels it.
 *
 * <p>Idempotency keys serve only to avoid surplus payments. A crash can leave a payment unrecorded.
 * That is harmless, because the payment was never confirmed and no customer has its client secret.
 */
record OrderPaymentCoordinator(
    OrderingEngine engine, StripeEventReader events, String shop, boolean isLive) {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.stripe");
  private static final Duration CHECK_AGAIN_AFTER = Duration.ofHours(1);
  private static final Duration MAX_BACKOFF = Duration.ofDays(1);
  private static final Duration BANK_TRANSFER_LIMIT = Duration.ofDays(14);
  private static final int MAX_ROUNDS = 10;
  private static final Set<OrderState> ENDED = Set.of(OrderState.CANCELLED, OrderState.EXPIRED);

  /**
   * Returns the order's payable or in-progress payment, and creates one if necessary. Returns an
   * empty optional if nothing is due or the order is cancelled.
   */
  Optional<PaymentSnapshot> start(OrderId id, Function<Order, PaymentParams> paramsOf)
      throws StripeException {
    Set<String> open = new LinkedHashSet<>();
    Set<String> ofOtherAccount = new HashSet<>();
    PaymentSnapshot created = null;
    String replaced = "";
    for (int round = 0; round < MAX_ROUNDS; round++) {
      // The open payments are read first and the order second, so that a payment that closes
      // between the two reads is not missed.
      List<String> recorded = openPayments(id);
      open.addAll(recorded);
      open.removeAll(ofOtherAccount);
      Order order = find(id);
      if (!order.toPay().isPositive() || ENDED.contains(order.state())) {
        return Optional.empty();
      }
      PaymentParams params = paramsOf.apply(order);
      if (open.isEmpty()) {
        String key = shop + "/" + id + "/" + order.createdAt() + "/" + order.version();
        String newId = create(params, key + "/" + params.fingerprint() + "/" + replaced);
        created = PaymentSnapshot.retrieve(events.client(), newId); // the response may be a replay
        if (isOfEarlierTestRun(created, id)) {
          replaced = UUID.randomUUID().toString();
        } else {
          engine.payments().open(id, newId).orElseThrow();
          open.add(newId);
        }
        continue;
      }
      List<PaymentSnapshot> current =
          created != null && open.size() == 1 && recorded.contains(created.id())
              ? List.of(created)
              : retrieve(open, ofOtherAccount);
      created = null;
      List<PaymentSnapshot> payments = cancelAllButMatching(current, params.fingerprint());
      List<PaymentSnapshot> finished =
          payments.stream().filter(OrderPaymentCoordinator::isFinished).toList();
      if (finished.isEmpty() && !payments.isEmpty()) {
        return Optional.of(finish(payments.get(0), params));
      }
      for (PaymentSnapshot payment : finished) {
        eventsOf(payment).forEach(event -> engine.payments().record(id, event).orElseThrow());
        engine.payments().close(id, payment.id()).orElseThrow();
        open.remove(payment.id());
        replaced = payment.id();
      }
    }
    throw new IllegalStateException("concurrent calls keep replacing the payment of order " + id);
  }

  /**
   * Returns whether a sandbox has replayed the payment of another store. Tests with a fixed clock
   * repeat their idempotency keys. This store's own payments are open before anyone can use them.
   */
  private boolean isOfEarlierTestRun(PaymentSnapshot created, OrderId id) {
    return !isLive && created.state() != State.PAYABLE && !openPayments(id).contains(created.id());
  }

  /** Fetches payments. One that this account lacks stays open, because the key may be wrong. */
  private List<PaymentSnapshot> retrieve(Set<String> ids, Set<String> missing)
      throws StripeException {
    List<PaymentSnapshot> payments = new ArrayList<>();
    for (String id : ids) {
      try {
        payments.add(PaymentSnapshot.retrieve(events.client(), id));
      } catch (InvalidRequestException e) {
        if (!"resource_missing".equals(e.getCode())) {
          throw e;
        }
        LOGGER.log(Level.WARNING, "open payment " + id + " does not exist in this Stripe account");
        missing.add(id);
      }
    }
    return payments;
  }

  private Order find(OrderId id) {
    return engine
        .orders()
        .find(id)
        .orElseThrow(() -> new IllegalArgumentException("there is no order " + id));
  }

  /**
   * Cancels every payment that the customer can still pay, except the first one with the given
   * fingerprint. That payment is cancelled too if another payment is in progress. Returns the
   * resulting state of all payments.
   */
  private List<PaymentSnapshot> cancelAllButMatching(List<PaymentSnapshot> all, String fingerprint)
      throws StripeException {
    List<PaymentSnapshot> payments = new ArrayList<>();
    PaymentSnapshot matching = null;
    for (PaymentSnapshot payment : all) {
      if (payment.state() != State.PAYABLE) {
        payments.add(payment);
      } else if (matching == null && payment.hasFingerprint(fingerprint)) {
        matching = payment;
      } else {
        payments.add(payment.cancel(events.client()));
      }
    }
    if (matching != null) {
      boolean isAlone = payments.stream().allMatch(OrderPaymentCoordinator::isFinished);
      payments.add(isAlone ? matching : matching.cancel(events.client()));
    }
    return payments;
  }

  private static boolean isFinished(PaymentSnapshot payment) {
    return payment.state() == State.PAID || payment.state() == State.ENDED;
  }

  private String create(PaymentParams params, String key) throws StripeException {
    try {
      return createOnce(params, key);
    } catch (ApiException e) {
      if (!Integer.valueOf(500).equals(e.getStatusCode())) {
        throw e;
      }
      return createOnce(params, key + "/2"); // Stripe caches the 500 for the old key for a day
    }
  }

  private String createOnce(PaymentParams params, String key) throws StripeException {
    StripeClient client = events.client();
    var options = RequestOptions.builder().setIdempotencyKey(key).build();
    if (params.isSession()) {
      var session = SessionCreateParams.builder().putAllExtraParam(params.create());
      Session created =
          send(() -> client.v1().checkout().sessions().create(session.build(), options));
      SessionTotal.requireFreeShipping(created);
      return created.getId();
    }
    var intent = PaymentIntentCreateParams.builder().putAllExtraParam(params.create());
    return send(() -> client.v1().paymentIntents().create(intent.build(), options)).getId();
  }

  private PaymentSnapshot finish(PaymentSnapshot payment, PaymentParams params)
      throws StripeException {
    Map<String, Object> confirm = params.confirm();
    if (confirm != null && payment.state() == State.PAYABLE) {
      return confirm(payment, confirm);
    }
    Object expand = params.create().get("expand");
    if (expand == null || payment.session() != null) {
      return payment;
    }
    var expanded = PaymentIntentRetrieveParams.builder().putExtraParam("expand", expand).build();
    return PaymentSnapshot.of(
        send(() -> events.client().v1().paymentIntents().retrieve(payment.id(), expanded)));
  }

  /**
   * Confirms a PaymentIntent. No stable idempotency key is needed, because a PaymentIntent can
   * succeed only once.
   */
  private PaymentSnapshot confirm(PaymentSnapshot payment, Map<String, Object> confirm)
      throws StripeException {
    try {
      var attempt = PaymentIntentConfirmParams.builder().putAllExtraParam(confirm).build();
      PaymentIntent intent =
          send(() -> events.client().v1().paymentIntents().confirm(payment.id(), attempt));
      return PaymentSnapshot.of(intent);
    } catch (InvalidRequestException refusal) {
      PaymentSnapshot current = PaymentSnapshot.retrieve(events.client(), payment.id());
      if (current.state() == State.PAYABLE || current.state() == State.ENDED) {
        throw refusal;
      }
      return current; // confirmed by a concurrent call
    }
  }

  CloseResult close(CloseRequest request) throws StripeException {
    if (!PaymentSnapshot.isStripeId(request.paymentId())) {
      throw new UnknownPaymentException(request.paymentId());
    }
    PaymentSnapshot payment;
    if (request.paymentId().startsWith("cs_")) {
      Session session = PaymentSnapshot.retrieveSession(events.client(), request.paymentId());
      List<PaymentEvent> receipt =
          request.isWanted() ? List.of() : receipt(request.orderId(), session);
      if (!receipt.isEmpty()) {
        return CloseResult.paid(receipt);
      }
      payment = PaymentSnapshot.of(events.client(), session);
    } else {
      payment = PaymentSnapshot.retrieve(events.client(), request.paymentId());
    }
    if (payment.state() == State.PAYABLE
        || (payment.state() == State.IN_PROGRESS && !request.isWanted())) {
      payment = payment.cancel(events.client());
    }
    return switch (payment.state()) {
      case PAID -> CloseResult.paid(eventsOf(payment));
      case ENDED -> CloseResult.cancelled();
      case PAYABLE, IN_PROGRESS ->
          payment.awaitsBankTransfer()
              ? awaitBankTransfer(request, payment)
              : CloseResult.inProgress(CHECK_AGAIN_AFTER);
    };
  }

  /** Returns the receipt of a session's payment, if a webhook has already recorded it. */
  private List<PaymentEvent> receipt(OrderId id, Session session) {
    return engine.payments().history(id).stream()
        .map(RecordedPaymentEvent::event)
        .filter(event -> event.type() == PaymentEvent.Type.RECEIVED)
        .filter(event -> event.paymentId().equals(session.getPaymentIntent()))
        .toList();
  }

  /**
   * Waits for a transfer with growing pauses, and then gives up. A later transfer is still recorded
   * by its webhook, and refunded. Each pause moves the deadline, which therefore shows the age.
   *
   * <p>The age counts from the PaymentIntent, which Stripe creates when the customer confirms the
   * Checkout page. The order's time is a lower bound, in case the engine's clock is ahead.
   */
  private CloseResult awaitBankTransfer(CloseRequest request, PaymentSnapshot payment) {
    Order order = find(request.orderId());
    if (!request.isWanted() || order.expiresAt() == null) {
      return CloseResult.inProgress(BANK_TRANSFER_LIMIT);
    }
    Instant chosen = Instant.ofEpochSecond(Objects.requireNonNull(payment.intent()).getCreated());
    Instant start = Collections.max(List.of(order.createdAt(), chosen));
    Duration age = Duration.between(start, order.expiresAt());
    Duration pause = Collections.max(List.of(CHECK_AGAIN_AFTER, age.dividedBy(4)));
    return age.compareTo(BANK_TRANSFER_LIMIT) >= 0
        ? CloseResult.cancelled()
        : CloseResult.inProgress(Collections.min(List.of(pause, MAX_BACKOFF)));
  }

  private List<PaymentEvent> eventsOf(PaymentSnapshot payment) throws StripeException {
    PaymentIntent intent = payment.intent();
    return intent == null ? List.of() : events.read(intent).events();
  }

  private List<String> openPayments(OrderId id) {
    return engine.payments().openPayments(id).stream().filter(PaymentSnapshot::isStripeId).toList();
  }
}
