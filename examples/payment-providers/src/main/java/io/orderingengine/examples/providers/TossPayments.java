package io.orderingengine.examples.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Toss Payments integration for a shop with prices in won. It confirms payments, handles webhooks
 * and sends refunds. Open the payment window with {@link #newOrderId}, call {@link #confirm} from
 * the success URL, pass each webhook to {@link #webhook}, and use this object as the refund
 * handler.
 *
 * <p>Anyone can send a webhook, so its body is used only to identify a payment. This class fetches
 * that payment with the secret key, and records the events that the ledger is missing. Thread-safe.
 *
 * <p>Refused cancellations, such as for a wrong refund account, are retried with a new idempotency
 * key. {@code REFUSALS} lists their error codes; every other error keeps the key.
 *
 * <p>Not verified: the code assumes that Toss returns the error codes in {@code DECLINES} and
 * {@code REFUSALS} only if no money moved, never completes an {@code ABORTED} or {@code EXPIRED}
 * payment, supports a lookup by {@code orderId}, and gives a failed cancellation the status {@code
 * ABORTED}.
 *
 * <p>After an error response that is not in {@code DECLINES}, such as 409 or 504, {@code confirm}
 * looks the payment up.
 */
public final class TossPayments implements RefundHandler {
  private static final Logger LOGGER = System.getLogger(TossPayments.class.getName());
  private static final Gson GSON = new Gson();
  private static final int MAX_BODY = 256 * 1024;
  private static final int MAX_FETCHES = 5;
  private static final Pattern PAYMENT_KEY = Pattern.compile("[\\w-][\\w.=-]{0,199}");
  private static final String REASON = "Refund ";

  /**
   * The error codes that prove a refund was not made. Codes such as {@code NOT_CANCELABLE_AMOUNT}
   * are excluded, because Toss also returns them if an earlier attempt succeeded.
   */
  private static final Set<String> REFUSALS =
      Set.of(
          "EXCEED_CANCEL_AMOUNT_DISCOUNT_AMOUNT",
          "EXCEED_MAX_REFUND_DUE",
          "FORBIDDEN_BANK_REFUND_REQUEST",
          "FORBIDDEN_REQUEST",
          "INVALID_BANK",
          "INVALID_REFUND_ACCOUNT_INFO",
          "INVALID_REFUND_ACCOUNT_NUMBER",
          "INVALID_REQUEST",
          "NOT_ALLOWED_PARTIAL_REFUND",
          "NOT_ALLOWED_PARTIAL_REFUND_WAITING_DEPOSIT",
          "NOT_AVAILABLE_BANK",
          "NOT_CANCELABLE_PAYMENT_FOR_DORMANT_USER",
          "REFUND_REJECTED");

  /** The error codes that mean the card issuer or bank declined the payment. */
  private static final Set<String> DECLINES =
      Set.of(
          "INVALID_CARD_EXPIRATION",
          "INVALID_REJECT_CARD",
          "INVALID_STOPPED_CARD",
          "REJECT_ACCOUNT_PAYMENT",
          "REJECT_CARD_COMPANY",
          "REJECT_CARD_PAYMENT");

  /** The bank account that receives the refunds of a virtual account payment. */
  public record RefundAccount(String bank, String accountNumber, String holderName) {}

  /** An error response from Toss, such as for a declined card. */
  public static final class TossException extends IOException {
    private static final long serialVersionUID = 1;
    private final int status;
    private final String code;

    private TossException(int status, String code) {
      super("Toss responded with " + status + " " + code);
      this.status = status;
      this.code = code;
    }

    /** Returns Toss's error code, or an empty string if the response has none. */
    public String code() {
      return code;
    }
  }

  private record Webhook(@Nullable String orderId, @Nullable Subject data) {}

  private record Subject(@Nullable String orderId, @Nullable String paymentKey) {}

  private record Failure(@Nullable String code) {}

  private record Cancel(
      String transactionKey, BigDecimal cancelAmount, String cancelReason, String cancelStatus) {}

  private record Payment(
      String paymentKey,
      String orderId,
      String status,
      String currency,
      BigDecimal totalAmount,
      @Nullable Object virtualAccount,
      @Nullable List<Cancel> cancels) {}

  private final OrderingEngine engine;
  private final URI api;
  private final String authorization;
  private final String shop;
  private final Pattern orderIds;
  private final Function<OrderId, Optional<RefundAccount>> refundAccounts;

  /**
   * Creates the integration for one secret key.
   *
   * @param api the base URL of the Toss API, normally {@code https://api.tosspayments.com}
   * @param isLive true if {@code secretKey} must be a live key, false if it must be a test key
   * @param shop a name of 1 to 20 letters or digits, unique among the shops that share the key
   * @param refundAccounts returns the customer's bank account for refunding an order that was paid
   *     by virtual account
   */
  public TossPayments(
      OrderingEngine engine,
      URI api,
      String secretKey,
      boolean isLive,
      String shop,
      Function<OrderId, Optional<RefundAccount>> refundAccounts) {
    String mode = isLive ? "live_" : "test_";
    if (!secretKey.startsWith(mode)) {
      throw new IllegalArgumentException("the secret key must start with " + mode);
    }
    if (!shop.matches("\\p{Alnum}{1,20}")) {
      throw new IllegalArgumentException("shop must have 1 to 20 letters or digits");
    }
    this.engine = engine;
    this.api = api;
    this.authorization =
        "Basic " + Base64.getEncoder().encodeToString((secretKey + ":").getBytes(UTF_8));
    this.shop = shop;
    this.orderIds = Pattern.compile(shop + "-([1-9][0-9]{0,17})-[0-9a-f]{12}");
    this.refundAccounts = refundAccounts;
  }

  /**
   * Returns a new value for the {@code orderId} parameter of Toss's payment window. Toss requires a
   * different value for each payment.
   */
  public String newOrderId(OrderId order) {
    return shop + "-" + order + "-" + UUID.randomUUID().toString().substring(24);
  }

  /**
   * Confirms a payment with the parameters of the success URL, and records it. The call is safe to
   * retry. If Toss has only issued a virtual account, the returned order still awaits payment.
   *
   * @throws IllegalArgumentException if the parameters do not match an order of this shop and its
   *     amount due
   * @throws TossException if the payment has definitely failed; the customer may try another card
   * @throws IOException (other than {@code TossException}) if the outcome is unknown; a retry or
   *     the webhook records the outcome
   */
  public Order confirm(String paymentKey, String orderId, long amount) throws IOException {
    Order order = orderOf(orderId).orElse(null);
    if (order == null || !PAYMENT_KEY.matcher(paymentKey).matches()) {
      throw new IllegalArgumentException("this is not a payment of this shop");
    }
    TossException error = null;
    if (engine.orders().findByPaymentReference(paymentKey).isEmpty()) {
      if (amount <= 0 || amount != order.toPay().amount()) {
        throw new IllegalArgumentException("the amount due is " + order.toPay());
      }
      try {
        var body = Map.of("paymentKey", paymentKey, "orderId", orderId, "amount", amount);
        call("confirm", body, "confirm-" + paymentKey);
      } catch (TossException e) {
        if (e.status < 500 && DECLINES.contains(e.code())) {
          throw e;
        }
        error = e;
      }
    }
    recordOutcome(order.id(), paymentKey, error);
    return engine.orders().find(order.id()).orElseThrow();
  }

  /**
   * Fetches the payment and records its outcome. A confirmation may have succeeded even if Toss
   * returned an error.
   */
  private void recordOutcome(OrderId order, String paymentKey, @Nullable TossException error)
      throws IOException {
    Payment payment;
    try {
      payment = synchronize(order, paymentKey);
    } catch (TossException e) {
      throw new IOException("the lookup of payment " + paymentKey + " failed", e);
    }
    if (payment == null || Set.of("READY", "IN_PROGRESS").contains(payment.status())) {
      throw new IOException("the outcome of payment " + paymentKey + " is unknown", error);
    }
    if (Set.of("ABORTED", "EXPIRED").contains(payment.status())) {
      throw error == null ? new TossException(200, payment.status()) : error;
    }
  }

  /**
   * Handles the {@code PAYMENT_STATUS_CHANGED} and {@code DEPOSIT_CALLBACK} webhooks.
   *
   * <p>Throws if Toss or the engine's store fails. Respond with 500 in that case, so that Toss
   * retries.
   *
   * @return the HTTP status for the response
   */
  public int webhook(InputStream body) throws IOException {
    byte[] bytes = body.readNBytes(MAX_BODY + 1);
    if (bytes.length > MAX_BODY) {
      return 413;
    }
    Webhook webhook = parse(bytes, Webhook.class).orElse(null);
    if (webhook == null) {
      return 400;
    }
    Subject subject =
        Objects.requireNonNullElse(webhook.data(), new Subject(webhook.orderId(), null));
    Order order = orderOf(subject.orderId()).orElse(null);
    String key = subject.paymentKey();
    if (order != null && (key == null || PAYMENT_KEY.matcher(key).matches())) {
      try {
        synchronize(order.id(), key == null ? "orders/" + subject.orderId() : key);
      } catch (IllegalArgumentException | ArithmeticException permanent) {
        LOGGER.log(
            Level.ERROR,
            "Toss payment {0} needs an operator: {1}",
            subject.orderId(),
            permanent.getMessage());
      }
    }
    return 200;
  }

  private Optional<Order> orderOf(@Nullable String orderId) {
    return idOf(orderId).flatMap(engine.orders()::find);
  }

  private Optional<OrderId> idOf(@Nullable String orderId) {
    Matcher matcher = orderIds.matcher(Objects.requireNonNullElse(orderId, ""));
    return matcher.matches() ? Optional.of(OrderId.of(matcher.group(1))) : Optional.empty();
  }

  /**
   * Fetches a payment from Toss, and records the events that the ledger is missing.
   *
   * <p>A payment can return to an earlier status, and a concurrent call can record a newer status
   * than the one fetched here. So that a stale status never remains in the ledger, this method
   * first reads the ledger, then fetches the payment, and repeats both until no event is missing.
   *
   * @return the payment, or null if Toss has no such payment for the order
   */
  private @Nullable Payment synchronize(OrderId order, String path) throws IOException {
    for (int i = 0; i < MAX_FETCHES; i++) {
      List<RecordedPaymentEvent> history = engine.payments().history(order);
      Payment payment = fetch(path);
      if (payment == null || !idOf(payment.orderId()).equals(Optional.of(order))) {
        return null;
      }
      if (!"KRW".equals(payment.currency())) {
        throw new IllegalArgumentException("the payment is in " + payment.currency());
      }
      List<PaymentEvent> missing = missing(payment, history);
      if (missing.isEmpty()) {
        return payment;
      }
      for (PaymentEvent event : missing) {
        engine
            .payments()
            .record(order, event)
            .orElseThrow(rejection -> new IllegalArgumentException(rejection.toString()));
      }
    }
    throw new IOException("the payment of order " + order + " keeps changing");
  }

  private static List<PaymentEvent> missing(Payment payment, List<RecordedPaymentEvent> history) {
    String key = payment.paymentKey();
    List<PaymentEvent> known =
        history.stream()
            .map(recorded -> recorded.event().withRefundKey(null))
            .filter(event -> event.paymentId().equals(key))
            .toList();
    Money total = Money.of(payment.totalAmount().longValueExact());
    long reversals = count(known, PaymentEvent.Type.REVERSED);
    boolean isReversed = reversals > count(known, PaymentEvent.Type.REINSTATED);
    boolean isCounted = !known.isEmpty() && !isReversed;
    boolean isPaid = Set.of("DONE", "PARTIAL_CANCELED").contains(payment.status());
    List<PaymentEvent> events = new ArrayList<>();
    // A cancelled payment is recorded only if the ledger already shows it as received, because the
    // customer might never have paid. Toss's refunds are recorded before the payment, so that the
    // engine does not refund the same money again.
    if (isPaid || (isCounted && payment.status().equals("CANCELED"))) {
      cancels(payment).forEach(cancel -> events.add(event(key, cancel)));
      events.add(PaymentEvent.received(key, total));
      if (isReversed) {
        events.add(PaymentEvent.reinstated(key, "deposit-" + reversals, total));
      }
    } else if (isCounted) { // the bank has reversed a deposit
      events.add(PaymentEvent.reversed(key, "deposit-" + (reversals + 1), total));
    }
    return events.stream().filter(event -> !known.contains(event.withRefundKey(null))).toList();
  }

  private static long count(List<PaymentEvent> events, PaymentEvent.Type type) {
    return events.stream().filter(event -> event.type() == type).count();
  }

  private static List<Cancel> cancels(Payment payment) {
    return Objects.requireNonNullElse(payment.cancels(), List.of());
  }

  private static PaymentEvent event(String paymentKey, Cancel cancel) {
    Money amount = Money.of(cancel.cancelAmount().longValueExact());
    PaymentEvent event =
        "ABORTED".equals(cancel.cancelStatus())
            ? PaymentEvent.refundFailed(paymentKey, cancel.transactionKey(), amount)
            : PaymentEvent.refunded(paymentKey, cancel.transactionKey(), amount);
    String reason = Objects.requireNonNullElse(cancel.cancelReason(), "");
    return event.withRefundKey(
        reason.startsWith(REASON) ? reason.substring(REASON.length()) : null);
  }

  /**
   * Sends a refund, which Toss calls a cancellation. The idempotency key is included in the
   * cancellation reason, so that the cancellation can be matched to this request later.
   */
  @Override
  public String refund(RefundRequest request) throws IOException {
    String paymentKey = request.paymentId();
    Payment payment = PAYMENT_KEY.matcher(paymentKey).matches() ? fetch(paymentKey) : null;
    if (payment == null) {
      throw new UnknownPaymentException(paymentKey);
    }
    Map<String, Object> body = new HashMap<>();
    body.put("cancelReason", REASON + request.key());
    body.put("cancelAmount", request.amount().amount());
    if (payment.virtualAccount() != null) {
      body.put(
          "refundReceiveAccount",
          refundAccounts
              .apply(request.orderId())
              .orElseThrow(() -> new IOException("the customer's refund account is missing")));
    }
    return cancels(cancel(request, body)).stream()
        .filter(cancel -> (REASON + request.key()).equals(cancel.cancelReason()))
        .map(Cancel::transactionKey)
        .findFirst()
        .orElseThrow(() -> new IOException("Toss does not list the cancellation"));
  }

  private Payment cancel(RefundRequest request, Map<String, Object> body) throws IOException {
    try {
      return call(request.paymentId() + "/cancel", body, request.key());
    } catch (TossException e) {
      if (e.status < 500 && REFUSALS.contains(e.code())) {
        throw new RefundRefusedException("Toss refused the refund: " + e.code(), e);
      }
      throw e;
    }
  }

  /**
   * Fetches the payment and records any events that the ledger is missing. Returns an empty list,
   * because the caller has nothing left to record, or an empty optional if the payment is unknown.
   */
  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
    Order order = engine.orders().findByPaymentReference(paymentId).orElse(null);
    boolean isListed =
        order != null
            && PAYMENT_KEY.matcher(paymentId).matches()
            && synchronize(order.id(), paymentId) != null;
    return isListed ? Optional.of(List.of()) : Optional.empty();
  }

  private @Nullable Payment fetch(String path) throws IOException {
    try {
      return call(path, null, null);
    } catch (TossException e) {
      if (e.code().equals("NOT_FOUND_PAYMENT")) {
        return null;
      }
      throw e;
    }
  }

  /** Sends a GET request, or a POST request if there is a body. */
  private Payment call(String path, @Nullable Object body, @Nullable String idempotencyKey)
      throws IOException {
    var http = (HttpURLConnection) api.resolve("/v1/payments/" + path).toURL().openConnection();
    http.setConnectTimeout(5_000);
    http.setReadTimeout(60_000);
    http.setInstanceFollowRedirects(false);
    http.setRequestProperty("Authorization", authorization);
    http.setRequestProperty("Accept", "application/json");
    if (body != null) {
      http.setRequestProperty("Content-Type", "application/json");
      http.setRequestProperty("Idempotency-Key", idempotencyKey);
      http.setDoOutput(true);
      try (OutputStream out = http.getOutputStream()) {
        out.write(GSON.toJson(body).getBytes(UTF_8));
      }
    }
    int status = http.getResponseCode();
    try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
      byte[] bytes = in == null ? new byte[0] : in.readNBytes(MAX_BODY);
      if (status != 200) {
        throw new TossException(status, parse(bytes, Failure.class).map(Failure::code).orElse(""));
      }
      return parse(bytes, Payment.class).orElseThrow(() -> new TossException(status, ""));
    }
  }

  private static <T> Optional<T> parse(byte[] json, Class<T> type) {
    try {
      return Optional.ofNullable(GSON.fromJson(new String(json, UTF_8), type));
    } catch (JsonParseException malformed) {
      return Optional.empty();
    }
  }
}
