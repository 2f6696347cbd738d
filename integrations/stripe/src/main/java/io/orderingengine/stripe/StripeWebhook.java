package io.orderingengine.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.stripe.exception.SignatureVerificationException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.net.Webhook;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.support.ThrottledLogger;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles Stripe webhooks. An event is used only to identify the PaymentIntent, whose full state is
 * then fetched from Stripe's API and recorded. API versions, delivery order and duplicate events
 * therefore do not matter. Thread-safe.
 */
final class StripeWebhook {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.stripe");
  private static final String SHOP = "ordering_engine_shop";
  private static final String ORDER = "ordering_engine_order";
  private static final String PLACED = "ordering_engine_placed";
  static final int MAX_BYTES = 1 << 20;
  private static final Duration LONGEST_TRANSACTION = Duration.ofMinutes(10);
  private static final Pattern TYPES =
      Pattern.compile(
          "payment_intent\\.succeeded|charge\\.(captured|refund.*|dispute\\..*)|refund\\..*"
              + "|checkout\\.session\\.(completed|async_payment_succeeded)");

  /**
   * A webhook event's type, and the id of the Stripe object to fetch. That object is the
   * PaymentIntent or, for a Stripe "thin event", the event's related object.
   *
   * @param session the id of the Checkout Session that the customer has completed, or null
   */
  private record EventReference(String type, String id, @Nullable String session) {}

  private final OrderingEngine engine;
  private final StripeEventReader events;
  private final String secret;
  private final String shop;
  private final boolean isLive;
  private final ThrottledLogger refused =
      new ThrottledLogger(System.getLogger("io.orderingengine.stripe"));

  StripeWebhook(
      OrderingEngine engine, StripeEventReader events, String secret, String shop, boolean isLive) {
    this.engine = engine;
    this.events = events;
    this.secret = secret;
    this.shop = shop;
    this.isLive = isLive;
  }

  /**
   * Returns the metadata that links a payment to its order. The metadata includes the order's
   * creation time, to distinguish orders that have the same id in different databases.
   */
  Map<String, String> metadata(Order order) {
    return Map.of(SHOP, shop, ORDER, order.id().toString(), PLACED, order.createdAt().toString());
  }

  int handle(InputStream body, @Nullable String signature) throws IOException {
    byte[] bytes = body.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      return 413;
    }
    Optional<EventReference> subject;
    try {
      String payload = new String(bytes, UTF_8);
      Webhook.Signature.verifyHeader(
          payload, Objects.requireNonNullElse(signature, ""), secret, Webhook.DEFAULT_TOLERANCE);
      subject = subject(JsonParser.parseString(payload).getAsJsonObject());
    } catch (SignatureVerificationException
        | RuntimeException e) { // a malformed header such as "t=x" throws a RuntimeException
      refused.warnOrDebug("refused a Stripe webhook; check the webhook secret and the clock: " + e);
      return 400;
    }
    return subject.map(this::update).orElse(200);
  }

  private Optional<EventReference> subject(JsonObject event) {
    String type = event.get("type").getAsString().replaceFirst("^v1\\.", "");
    if (!TYPES.matcher(type).matches()) {
      LOGGER.log(Level.DEBUG, "a Stripe event of type " + type + " concerns no order");
      return Optional.empty();
    }
    if (event.get("livemode").getAsBoolean() != isLive) {
      LOGGER.log(Level.INFO, "ignored Stripe event " + event.get("id") + " of the other mode");
      return Optional.empty();
    }
    boolean isThin = event.has("related_object");
    JsonObject object =
        isThin
            ? event.getAsJsonObject("related_object")
            : event.getAsJsonObject("data").getAsJsonObject("object");
    JsonElement id =
        object.get(isThin || type.startsWith("payment_intent.") ? "id" : "payment_intent");
    String session =
        type.equals("checkout.session.completed") && object.has("id")
            ? object.get("id").getAsString()
            : null;
    return Optional.ofNullable(id)
        .filter(JsonElement::isJsonPrimitive)
        .map(it -> new EventReference(type, it.getAsString(), session));
  }

  private int update(EventReference subject) {
    try {
      String paymentId = paymentId(subject);
      if (paymentId == null || (subject.session() != null && hasPaidOrder(paymentId))) {
        return 200;
      }
      PaymentIntent intent = events.client().v1().paymentIntents().retrieve(paymentId);
      Optional<Order> order = orderOf(intent);
      if (order.isPresent()) {
        record(order.get().id(), intent, subject);
      } else {
        LOGGER.log(Level.INFO, "ignored payment " + paymentId + ": it has no order in this shop");
      }
      return 200;
    } catch (StripeException | RuntimeException e) {
      if (e instanceof StripeException refusal && "resource_missing".equals(refusal.getCode())) {
        LOGGER.log(Level.INFO, "ignored " + subject.id() + " of another Stripe account");
        return 200;
      }
      LOGGER.log(Level.WARNING, subject.id() + " is not fully recorded; Stripe will retry", e);
      return 503;
    }
  }

  private boolean hasPaidOrder(String paymentId) {
    return engine
        .orders()
        .findByPaymentReference(paymentId)
        .map(order -> paymentId.equals(order.payment().reference()))
        .orElse(false);
  }

  private @Nullable String paymentId(EventReference subject) throws StripeException {
    var api = events.client().v1();
    String id = subject.id();
    String type = subject.type();
    if (id.startsWith("pi_")) {
      return id;
    } else if (type.startsWith("checkout.")) {
      return api.checkout().sessions().retrieve(id).getPaymentIntent();
    } else if (type.startsWith("charge.dispute.")) {
      return api.disputes().retrieve(id).getPaymentIntent();
    } else if (type.contains("refund.")) {
      return api.refunds().retrieve(id).getPaymentIntent();
    }
    return api.charges().retrieve(id).getPaymentIntent();
  }

  /**
   * Returns the order that a PaymentIntent belongs to. Throws if the order is not found and the
   * PaymentIntent is recent, because the order might not be committed yet. The exception makes
   * Stripe retry the webhook.
   */
  private Optional<Order> orderOf(PaymentIntent intent) {
    Map<String, String> metadata = Objects.requireNonNullElse(intent.getMetadata(), Map.of());
    OrderId id = orderId(metadata.getOrDefault(ORDER, ""));
    if (id == null || !shop.equals(metadata.get(SHOP))) {
      return engine.orders().findByPaymentReference(intent.getId());
    }
    Optional<Order> order = engine.orders().find(id);
    Instant created = Instant.ofEpochSecond(intent.getCreated());
    if (order.isEmpty() && created.plus(LONGEST_TRANSACTION).isAfter(Instant.now())) {
      throw new IllegalStateException("order " + id + " does not exist yet");
    }
    order = order.filter(found -> found.createdAt().toString().equals(metadata.get(PLACED)));
    if (order.isEmpty()) {
      LOGGER.log(
          Level.WARNING, "ignored payment " + intent.getId() + ": its order is not in this shop");
    }
    return order;
  }

  private static @Nullable OrderId orderId(String text) {
    try {
      return OrderId.of(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /**
   * Records the payment's events. Events that the ledger can never accept are logged and skipped,
   * because a retry would not help. For a completed session, only the receipt is recorded, because
   * the customer waits for the redirect, and refunds and disputes have their own webhooks.
   */
  private void record(OrderId order, PaymentIntent intent, EventReference subject)
      throws StripeException {
    String problem = "payment " + intent.getId() + " of order " + order + " needs an operator: ";
    if (!events.currency().code().equals(intent.getCurrency())) {
      LOGGER.log(Level.ERROR, problem + "its currency is " + intent.getCurrency());
      return;
    }
    StripeEventReader.Result result =
        subject.session() == null ? events.read(intent) : events.receipt(intent);
    for (PaymentEvent event : result.events()) {
      var rejection = engine.payments().record(order, event).rejection();
      rejection.ifPresent(reason -> LOGGER.log(Level.ERROR, problem + reason));
    }
    if (subject.session() != null
        && "succeeded".equals(intent.getStatus())
        && engine.payments().openPayments(order).contains(subject.session())) {
      var unused = engine.payments().close(order, subject.session());
    }
    result.throwIfRetryable();
    if (result.disputeFailure() != null && subject.type().startsWith("charge.dispute.")) {
      throw new IllegalStateException("the API key may not read disputes", result.disputeFailure());
    }
  }
}
