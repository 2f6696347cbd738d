package io.orderingengine.stripe;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.net.RequestOptions;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.checkout.SessionCreateParams;
import io.orderingengine.Maintenance;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.support.ConfiguredHandlers;
import io.orderingengine.support.StoreStatus;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects an engine to Stripe. It creates Checkout Sessions and PaymentIntents, records webhook
 * events in the engine's payment ledger, closes the payments of orders that expire, and sends
 * refunds as the engine's {@link RefundHandler}. Spring Boot auto-configures it as a bean.
 * Thread-safe.
 */
public final class StripePayments implements RefundHandler, PaymentCloser {
  private final StripeClient client;
  private final StripeCurrency currency;
  private final OrderPaymentCoordinator payments;
  private final StripeEventReader events;
  private final RefundErrorTranslator errors;
  private final StripeWebhook webhook;

  private StripePayments(OrderingEngine engine, Builder settings, Currency shopCurrency) {
    client =
        StripeClient.builder()
            .setApiKey(settings.apiKey)
            .setApiBase(settings.apiBase)
            .setConnectTimeout(5_000)
            .setReadTimeout(20_000) // all three HTTP attempts must fit in the refund's lease
            .setMaxNetworkRetries(2)
            .build();
    currency = StripeCurrency.of(shopCurrency);
    events = new StripeEventReader(client, currency);
    boolean isLive = settings.isLive();
    payments = new OrderPaymentCoordinator(engine, events, settings.shop, isLive);
    errors = new RefundErrorTranslator(engine);

    webhook = new StripeWebhook(engine, events, settings.webhookSecret, settings.shop, isLive);
  }

  /** Returns a builder. An API key, a webhook secret and a currency are required. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Returns the URL of a Stripe Checkout page for the amount due. A repeated call returns the same
   * page, unless the amount or the arguments have changed: then the order's earlier payment is
   * cancelled first.
   *
   * @param successUrl where Stripe sends the customer after the payment
   * @return an empty optional if the customer has nothing to pay: nothing is due, the order is
   *     cancelled, or its payment is authorized or processing
   * @throws IllegalArgumentException as {@link #createPaymentIntent(OrderId)} does
   * @throws StripeException if Stripe rejects the request or cannot be reached; the call is safe to
   *     retry
   */
  public Optional<String> checkoutUrl(OrderId orderId, String successUrl) throws StripeException {
    return checkoutUrl(orderId, successUrl, params -> {});
  }

  /**
   * Returns a URL like {@link #checkoutUrl(OrderId, String)}, with additional parameters.
   *
   * @param options sets additional parameters, such as the cancel URL. The mode and the line items
   *     cannot be overridden. A top-up takes only cards, unless the options call {@code
   *     addAllowedPaymentMethodType}
   * @throws IllegalArgumentException if the options would change the total, as automatic tax, a
   *     paid shipping rate and promotion codes do
   */
  public Optional<String> checkoutUrl(
      OrderId orderId, String successUrl, Consumer<SessionCreateParams.Builder> options)
      throws StripeException {
    var builder = SessionCreateParams.builder().setSuccessUrl(successUrl);
    options.accept(builder);
    return payments
        .start(
            orderId,
            order ->
                PaymentParams.of(builder.build(), order, price(order), webhook.metadata(order)))
        .filter(payment -> payment.state() == PaymentSnapshot.State.PAYABLE)
        .map(payment -> Objects.requireNonNull(payment.session()))
        .map(
            session ->
                Objects.requireNonNull(session.getUrl(), "the session's UI mode must be hosted"));
  }

  private Map<String, Object> price(Order order) {
    String name = order.topsUpBalance() ? order.items().get(0).name() + " #" : "#";
    return Map.of(
        "currency", currency.code(),
        "unit_amount", currency.toStripe(order.toPay()),
        "product_data", Map.of("name", name + order.id()));
  }

  /**
   * Returns the order's PaymentIntent for the amount due, or an empty optional if nothing is due or
   * the order is cancelled. A repeated call returns the same PaymentIntent in its current state,
   * unless the amount or the parameters have changed: then the order's earlier payment is cancelled
   * first. A payment that is authorized or processing is returned as it is, and one that has
   * succeeded is recorded.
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
   * @param options sets additional parameters, such as the email address for the receipt. The
   *     amount and the currency cannot be overridden. With {@code setConfirm(true)}, each call is
   *     an attempt to pay the same PaymentIntent. A top-up takes only cards, unless the options
   *     call {@code addAllowedPaymentMethodType}
   */
  public Optional<PaymentIntent> createPaymentIntent(
      OrderId orderId, Consumer<PaymentIntentCreateParams.Builder> options) throws StripeException {
    var builder = PaymentIntentCreateParams.builder();
    options.accept(builder);
    return payments
        .start(orderId, order -> params(builder, order))
        .flatMap(payment -> Optional.ofNullable(payment.intent()));
  }

  private PaymentParams params(PaymentIntentCreateParams.Builder builder, Order order) {
    builder.setAmount(currency.toStripe(order.toPay())).setCurrency(currency.code());
    return PaymentParams.of(builder.putAllMetadata(webhook.metadata(order)).build(), order);
  }

  /**
   * Closes a PaymentIntent or a Checkout Session. The engine's maintenance calls this method.
   *
   * <p>The result depends on whether the order is at its deadline, or needs no money because it is
   * cancelled or paid:
   *
   * <ul>
   *   <li>A payment that has succeeded is recorded, and any excess is refunded.
   *   <li>A processing payment, such as a SEPA debit, keeps its order, and is checked every hour.
   *       If it is not needed, it is <a
   *       href="https://docs.stripe.com/api/payment_intents/cancel">cancelled if Stripe allows
   *       it</a>, or else refunded once it succeeds.
   *   <li>An authorized payment keeps its order until you capture it or the authorization ends. If
   *       it is not needed, it is cancelled, which releases the hold.
   *   <li>A voucher that Stripe cannot cancel, such as OXXO or Boleto, keeps its order until it is
   *       paid or expires. If it is paid but not needed, it is refunded.
   *   <li>A bank transfer through Checkout keeps its order for 14 to 15 days after the customer
   *       confirms the page, with pauses between checks that grow from an hour to a day. A transfer
   *       that is later or not needed is refunded.
   *   <li>A payment that is not in this Stripe account keeps its order for the grace period,
   *       because the key may be wrong. If it is not needed, it is checked again for up to 180
   *       days.
   *   <li>Any other payment is cancelled, and an overdue order then expires.
   * </ul>
   *
   * <p>If a card is authorized in the instant in which its PaymentIntent is cancelled, the hold is
   * released, and the customer pays nothing.
   *
   * @throws UnknownPaymentException if the id is not one of Stripe's
   */
  @Override
  public CloseResult close(CloseRequest request) throws StripeException {
    return payments.close(request);
  }

  /**
   * Verifies a webhook's signature and records the payment that it reports. Call this method
   * outside any transaction.
   *
   * <p>Amounts are recorded as follows:
   *
   * <ul>
   *   <li>For a partial capture, only the captured amount counts as received.
   *   <li>A refund that is pending at Stripe counts as refunded unless it later fails.
   *   <li>A dispute <a
   *       href="https://docs.stripe.com/disputes/how-disputes-work#inquiries">inquiry</a> changes
   *       no amounts.
   *   <li>ISK, UGX and MGA amounts are converted to <a
   *       href="https://docs.stripe.com/currencies#special-cases">Stripe's units</a>.
   *   <li>If your account settles in another currency, and Stripe returns part of a <a
   *       href="https://docs.stripe.com/disputes/best-practices#partial-refund-bp">lost
   *       dispute</a>, the amount recorded as {@code reinstated} can vary with the exchange rate.
   * </ul>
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
   * <p>Status 400 or 402, or a refund that fails at once, is a definite refusal, which gets a new
   * key because Stripe <a href="https://docs.stripe.com/error-low-level">replays errors</a>.
   * However, {@code charge_already_refunded}, an invalid amount, an idempotency conflict, any other
   * status and a timeout count as unknown outcomes.
   *
   * <p>A handler that delegates to {@code StripePayments} must pass on its {@code
   * RefundRefusedException} and {@code UnknownPaymentException}.
   *
   * <p>If a refund request fails with status 500, Stripe <a
   * href="https://docs.stripe.com/idempotency">returns the same error</a> to retries for a day, so
   * the refund may need an operator.
   *
   * @throws UnknownPaymentException if the payment is not a PaymentIntent of this account
   * @throws RefundRefusedException if Stripe has definitely refused the refund
   * @throws StripeException if the outcome is unknown. Unless the engine is sending a refund of
   *     this payment, every error response of Stripe is thrown as this exception
   */
  @Override
  public String refund(RefundRequest request) throws StripeException {
    if (!isPaymentIntentId(request.paymentId())) {
      throw new UnknownPaymentException(request.paymentId());
    }
    var params =
        RefundCreateParams.builder()
            .setPaymentIntent(request.paymentId())
            .setAmount(currency.toStripe(request.amount()))
            .putMetadata(StripeEventReader.REFUND_KEY, request.key())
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
    if (StripeEventReader.hasFailed(refund)) {
      throw new RefundRefusedException(
          "refund " + refund.getId() + " failed: " + refund.getFailureReason());
    }
    return refund.getId();
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws StripeException {
    if (!isPaymentIntentId(paymentId)) {
      return Optional.empty();
    }
    PaymentIntent intent;
    try {
      intent = client.v1().paymentIntents().retrieve(paymentId);
    } catch (StripeException e) {
      errors.throwIfUnknownPayment(paymentId, e);
      throw e;
    }
    StripeEventReader.Result report = events.read(intent);
    report.throwIfRetryable();
    return Optional.of(report.events());
  }

  @Override
  public Duration keyLifetime() {
    return Duration.ofDays(1);
  }

  private static boolean isPaymentIntentId(String paymentId) {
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
     * Creates the Stripe integration for the given engine, which then closes Stripe's payments and
     * sends their refunds. Call this method before you start maintenance. Makes no request to
     * Stripe.
     *
     * <p>A {@link PaymentCloser} on the engine's builder keeps the other providers' payments. Your
     * own {@link RefundHandler} is called first, whenever you set it. Stripe gets the refunds for
     * which that handler throws an {@link UnknownPaymentException}.
     *
     * @throws IllegalStateException if a setting is missing or malformed, if stripe-java is older
     *     than 34.1.0, or if the key is a live key and the engine keeps its data in memory
     */
    public StripePayments build(OrderingEngine engine) {
      PaymentParams.requireSupportedSdk();
      require(
          apiKey.matches("([sr]k_(live|test)|rkcs_test)_\\S+"),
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
      Maintenance maintenance = engine.maintenance();
      if (isLive() && maintenance instanceof StoreStatus store && store.isInMemory()) {
        throw new IllegalStateException(
            "the Stripe key is a live key, but the engine keeps its data in memory, so a restart"
                + " would lose paid orders: use a database server (on Spring Boot, set"
                + " spring.datasource.url), or a test key (sk_test_...), also with a mock");
      }
      var stripe = new StripePayments(engine, this, currency);
      if (maintenance != null) { // a mocked engine returns null
        register(stripe, maintenance);
      }
      return stripe;
    }

    private static void register(StripePayments stripe, Maintenance maintenance) {
      MaintenanceSettings settings = MaintenanceSettings.of(maintenance);
      var handlers = (ConfiguredHandlers) maintenance;
      PaymentCloser others = handlers.fromBuilder(PaymentCloser.class);
      settings.paymentCloser(others == null ? stripe : beside(stripe, others));
      handlers.fallBackTo(stripe);
    }

    private static PaymentCloser beside(StripePayments stripe, PaymentCloser others) {
      return request ->
          (PaymentSnapshot.isStripeId(request.paymentId()) ? stripe : others).close(request);
    }

    private boolean isLive() {
      return apiKey.startsWith("live_", "sk_".length());
    }

    private static void require(boolean isValid, String setting) {
      if (!isValid) {
        throw new IllegalStateException("for Stripe, set " + setting);
      }
    }
  }
}
