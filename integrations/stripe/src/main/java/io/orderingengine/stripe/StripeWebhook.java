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
 * Handles webhooks. It takes only the id of the PaymentIntent from an event, and records all that
 * Stripe's API reports for that payment. The event's API version, its order and its repetitions
 * therefore do not matter. Thread-safe.
 */
final class StripeWebhook {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.stripe");
  private static final String SHOP = "ordering_engine_shop";
  private static final String ORDER = "ordering_engine_order";
  private static final String PLACED = "ordering_engine_placed";
  private static final int MAX_BYTES = 1 << 20;
  private static final Duration LONGEST_TRANSACTION = Duration.ofMinutes(10);
  private static final Pattern TYPES =
      Pattern.compile(
          "payment_intent\\.succeeded|charge\\.(captured|refund.*|dispute\\..*)|refund\\..*");

  private final OrderingEngine engine;
  private final StripeEvents events;
  private final String secret;
  private final String shop;
  private final boolean isLive;

  StripeWebhook(
      OrderingEngine engine, StripeEvents events, String secret, String shop, boolean isLive) {
    this.engine = engine;
    this.events = events;
    this.secret = secret;
    this.shop = shop;
    this.isLive = isLive;
  }

  /** Returns the metadata of an order's payment. The time tells apart orders with the same id. */
  Map<String, String> metadata(Order order) {
    return Map.of(SHOP, shop, ORDER, order.id().toString(), PLACED, order.createdAt().toString());
  }

  int handle(InputStream body, @Nullable String signature) throws IOException {
    byte[] bytes = body.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      return 413;
    }
    Optional<String> paymentId;
    try {
      String payload = new String(bytes, UTF_8);
      Webhook.Signature.verifyHeader(
          payload, Objects.requireNonNullElse(signature, ""), secret, Webhook.DEFAULT_TOLERANCE);
      paymentId = paymentId(JsonParser.parseString(payload).getAsJsonObject());
    } catch (SignatureVerificationException | RuntimeException e) { // such as for the header "t=x"
      LOGGER.log(Level.DEBUG, "refused a Stripe webhook", e);
      return 400;
    }
    return paymentId.map(this::update).orElse(200);
  }

  private Optional<String> paymentId(JsonObject event) {
    String type = event.get("type").getAsString();
    if (!TYPES.matcher(type).matches() || event.get("livemode").getAsBoolean() != isLive) {
      return Optional.empty();
    }
    JsonObject object = event.getAsJsonObject("data").getAsJsonObject("object");
    return Optional.ofNullable(
            object.get(type.startsWith("payment_intent.") ? "id" : "payment_intent"))
        .filter(JsonElement::isJsonPrimitive)
        .map(JsonElement::getAsString);
  }

  private int update(String paymentId) {
    try {
      PaymentIntent intent = events.client().v1().paymentIntents().retrieve(paymentId);
      Optional<Order> order = orderOf(intent);
      if (order.isPresent()) {
        record(order.get().id(), intent);
      }
      return 200;
    } catch (StripeException | RuntimeException e) {
      if (e instanceof StripeException refusal && "resource_missing".equals(refusal.getCode())) {
        return 200; // a payment of another account, such as a connected account
      }
      LOGGER.log(Level.WARNING, "payment " + paymentId + " is not recorded; Stripe will retry", e);
      return 503;
    }
  }

  /** Throws if the transaction that places the order may still be open. */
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

  /** Logs what the ledger can never accept, because a retry would not help. */
  private void record(OrderId order, PaymentIntent intent) throws StripeException {
    String problem = "payment " + intent.getId() + " of order " + order + " needs an operator: ";
    if (!events.currency().code().equals(intent.getCurrency())) {
      LOGGER.log(Level.ERROR, problem + "its currency is " + intent.getCurrency());
      return;
    }
    for (PaymentEvent event : events.of(intent)) {
      var rejection = engine.payments().record(order, event).rejection();
      rejection.ifPresent(reason -> LOGGER.log(Level.ERROR, problem + reason));
    }
  }
}
