package io.orderingengine.stripe;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.ApiException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.net.RequestOptions;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.RefundCreateParams;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects an engine to Stripe. It creates PaymentIntents, records webhook events in the engine's
 * payment ledger, and sends refunds as the engine's {@link RefundHandler}. Spring Boot
 * auto-configures it as a bean. Thread-safe.
 */
public final class StripePayments implements RefundHandler {
  private final OrderingEngine engine;
  private final StripeClient client;
  private final StripeCurrency currency;
  private final String shop;
  private final StripeEvents events;
  private final RefundErrors errors;
  private final StripeWebhook webhook;

  private StripePayments(OrderingEngine engine, Builder settings, Currency shopCurrency) {
    this.engine = engine;
    client =
        StripeClient.builder()
            .setApiKey(settings.apiKey)
            .setApiBase(settings.apiBase)
            .setConnectTimeout(5_000)
            .setReadTimeout(20_000) // three attempts end well within the refund lease
            .setMaxNetworkRetries(2)
            .build();
    currency = StripeCurrency.of(shopCurrency);
    shop = settings.shop;
    events = new StripeEvents(client, currency);
    errors = new RefundErrors(engine);
    boolean isLive = settings.apiKey.startsWith("live_", "sk_".length());
    webhook = new StripeWebhook(engine, events, settings.webhookSecret, shop, isLive);
  }

  /** Returns a builder. An API key, a webhook secret and a currency are required. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Creates a PaymentIntent for the amount due, or returns an empty optional if nothing is due or
   * the order is cancelled. If the order has not changed, repeated calls within a day return the
   * same PaymentIntent. The returned object shows the PaymentIntent's state at creation, not its
   * current state.
   *
   * @throws IllegalArgumentException if the order does not exist, or the amount due is not a whole
   *     multiple of Stripe's smallest unit for the currency
   * @throws StripeException if Stripe rejects the request or cannot be reached; the call is safe to
   *     retry
   */
  public Optional<PaymentIntent> createPaymentIntent(OrderId orderId) throws StripeException {
    return createPaymentIntent(orderId, params -> {});
  }

  /**
   * Creates a PaymentIntent like {@link #createPaymentIntent(OrderId)}, with additional parameters.
   *
   * @param options sets additional parameters, such as the email address for the receipt. A
   *     repeated call must set the same parameters. The amount and the currency cannot be
   *     overridden
   */
  public Optional<PaymentIntent> createPaymentIntent(
      OrderId orderId, Consumer<PaymentIntentCreateParams.Builder> options) throws StripeException {
    Order order =
        engine
            .orders()
            .find(orderId)
            .orElseThrow(() -> new IllegalArgumentException("there is no order " + orderId));
    if (!order.toPay().isPositive() || order.status() == OrderStatus.CANCELLED) {
      return Optional.empty();
    }
    var builder = PaymentIntentCreateParams.builder();
    options.accept(builder);
    builder.setAmount(currency.toStripe(order.toPay())).setCurrency(currency.code());
    var params = builder.putAllMetadata(webhook.metadata(order)).build();
    String key = shop + "/" + orderId + "/" + order.createdAt() + "/" + order.version();
    try {
      return Optional.of(client.v1().paymentIntents().create(params, idempotent(key)));
    } catch (ApiException e) {
      // Stripe replays a 500 under its key for a day. A second key is safe unless it charges.
      if (!Integer.valueOf(500).equals(e.getStatusCode())
          || Boolean.TRUE.equals(params.getConfirm())) {
        throw e;
      }
      return Optional.of(client.v1().paymentIntents().create(params, idempotent(key + "/2")));
    }
  }

  /**
   * Verifies a webhook's signature and records the payment that it reports. Call this method
   * outside any transaction.
   *
   * @param body the raw request body, at most 1 MiB
   * @param signature the {@code Stripe-Signature} header, or null if there is none
   * @return the HTTP status to respond with: 200 if the event is recorded or ignored, 400 if the
   *     signature or the event is invalid, 413 if the body is too large, 503 if Stripe must retry
   * @throws IOException if the body cannot be read
   */
  public int handleWebhook(InputStream body, @Nullable String signature) throws IOException {
    return webhook.handle(body, signature);
  }

  /**
   * Creates a refund at Stripe.
   *
   * @throws UnknownPaymentException if the payment is not a PaymentIntent of this account
   * @throws RefundRefusedException if Stripe has definitely refused the refund
   * @throws StripeException if the outcome is unknown. Unless the engine is sending a refund of
   *     this payment, every error response of Stripe is thrown as this exception
   */
  @Override
  public String refund(RefundRequest request) throws StripeException {
    if (!isStripes(request.paymentId())) {
      throw new UnknownPaymentException(request.paymentId());
    }
    var params =
        RefundCreateParams.builder()
            .setPaymentIntent(request.paymentId())
            .setAmount(currency.toStripe(request.amount()))
            .putMetadata(StripeEvents.REFUND_KEY, request.key())
            .build();
    String key = request.paymentId() + "/" + request.key();
    Refund refund;
    try {
      refund = client.v1().refunds().create(params, idempotent(key));
    } catch (StripeException e) {
      errors.throwIfUnknownPayment(request.paymentId(), e);
      errors.throwIfRefused(request.paymentId(), e);
      throw e;
    }
    if (StripeEvents.hasFailed(refund)) {
      throw new RefundRefusedException(
          "refund " + refund.getId() + " failed: " + refund.getFailureReason());
    }
    return refund.getId();
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws StripeException {
    if (!isStripes(paymentId)) {
      return Optional.empty();
    }
    PaymentIntent intent;
    try {
      intent = client.v1().paymentIntents().retrieve(paymentId);
    } catch (StripeException e) {
      errors.throwIfUnknownPayment(paymentId, e);
      throw e;
    }
    if (!currency.code().equals(intent.getCurrency())) {
      throw new IllegalStateException("payment " + paymentId + " is in " + intent.getCurrency());
    }
    return Optional.of(events.of(intent));
  }

  @Override
  public Duration keyLifetime() {
    return Duration.ofDays(1);
  }

  private static boolean isStripes(String paymentId) {
    return paymentId.startsWith("pi_");
  }

  private static RequestOptions idempotent(String key) {
    return RequestOptions.builder().setIdempotencyKey(key).build();
  }

  /** A builder for {@link StripePayments}. Not thread-safe. */
  public static final class Builder {
    private String apiKey = "";
    private String webhookSecret = "";
    private @Nullable Currency currency;
    private String shop = "shop";
    private String apiBase = Stripe.LIVE_API_BASE;

    private Builder() {}

    /**
     * Sets the secret or restricted API key. The key determines whether the shop is in live mode or
     * test mode.
     */
    public Builder apiKey(String apiKey) {
      this.apiKey = apiKey;
      return this;
    }

    /** Sets the signing secret of the webhook endpoint. */
    public Builder webhookSecret(String webhookSecret) {
      this.webhookSecret = webhookSecret;
      return this;
    }

    /**
     * Sets the shop's currency. The engine's amounts must be in the ISO 4217 minor unit of this
     * currency, such as cents.
     */
    public Builder currency(Currency currency) {
      this.currency = currency;
      return this;
    }

    /**
     * Sets the shop's name, by default {@code shop}. The name identifies this shop's payments when
     * several shops share a Stripe account. Do not change the name while payments are in progress.
     */
    public Builder shop(String shop) {
      this.shop = shop;
      return this;
    }

    /** Sets the base URL of Stripe's API, for example to use a mock server. */
    public Builder apiBase(String apiBase) {
      this.apiBase = apiBase;
      return this;
    }

    /**
     * Creates the Stripe integration for the given engine. Makes no request to Stripe.
     *
     * @throws IllegalStateException if a setting is missing or malformed
     */
    public StripePayments build(OrderingEngine engine) {
      require(
          apiKey.matches("[sr]k_(live|test)_\\S+"),
          "the API key to a secret key (sk_...) or a restricted key (rk_...)");
      require(
          webhookSecret.matches("whsec_\\S+"),
          "the webhook secret to the endpoint's signing secret (whsec_...)");
      require(
          shop.matches("[\\w.-]{1,64}"),
          "the shop to 1 to 64 ASCII letters, digits, '.', '_' or '-'");
      if (currency == null) {
        throw new IllegalStateException("for Stripe, set the currency of the shop's amounts");
      }
      return new StripePayments(engine, this, currency);
    }

    private static void require(boolean isValid, String setting) {
      if (!isValid) {
        throw new IllegalStateException("for Stripe, set " + setting);
      }
    }
  }
}
