package io.orderingengine.examples.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.adyen.enums.Environment;
import com.adyen.model.RequestOptions;
import com.adyen.model.checkout.Amount;
import com.adyen.model.checkout.PaymentRefundRequest;
import com.adyen.model.checkout.PaymentReversalRequest;
import com.adyen.model.notification.NotificationRequest;
import com.adyen.model.notification.NotificationRequestItem;
import com.adyen.service.checkout.ModificationsApi;
import com.adyen.service.exception.ApiException;
import com.adyen.util.HMACValidator;
import com.adyen.util.Util;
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
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.security.SignatureException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An Adyen integration that handles the standard webhook and sends refunds. Create each payment
 * with {@link #reference} and {@link #amount}, pass each webhook to {@link #webhook}, and use this
 * object as the refund handler.
 *
 * <p>An authorisation counts as a received payment, whether it is captured immediately or later.
 * Multiple partial captures and authorisation adjustments are not supported. Thread-safe.
 *
 * <p>Refused requests (status 400, 403 or 422 with an error code) are retried with a new
 * idempotency key. Error 704, "already processed or in progress", keeps the key. Error 167 counts
 * as an unknown payment.
 *
 * <p>An event without {@code originalReference} is logged for an operator if it cannot be matched
 * to exactly one payment.
 *
 * <p>These assumptions are unconfirmed:
 *
 * <ul>
 *   <li>{@code REFUNDED_REVERSED} has the refund's {@code pspReference}.
 *   <li>{@code EXPIRE} without {@code originalReference} has the payment's {@code pspReference}.
 *   <li>A lost pre-arbitration debits the shop only through {@code SECOND_CHARGEBACK}.
 *   <li>Error 167 is never temporary, and only error 704 reports a conflict of idempotency keys.
 *   <li>A refund's webhook includes the {@code reference} of the refund request.
 * </ul>
 */
public final class AdyenPayments implements RefundHandler {
  private static final Logger LOGGER = System.getLogger(AdyenPayments.class.getName());
  private static final int MAX_BODY = 256 * 1024;
  private static final Pattern PSP_REFERENCE = Pattern.compile("[0-9A-Z]{16}");

  /**
   * The id of the reversal that is recorded when a payment is never captured. Several Adyen events
   * can report the missing capture, so a fixed id ensures that the reversal is recorded only once.
   */
  private static final String VOID = "void";

  /**
   * The id of the reversal that is recorded for the uncaptured remainder of a partially captured
   * payment.
   */
  private static final String UNCAPTURED = "uncaptured";

  /** The HTTP statuses of a malformed, forbidden or invalid request. */
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);

  /** The error code of a request whose idempotency key was already processed or is in progress. */
  private static final String IN_PROGRESS = "704";

  /** The error code that Adyen returns if a request refers to an invalid payment (pspReference). */
  private static final String INVALID_PAYMENT = "167";

  private final OrderingEngine engine;
  private final ModificationsApi api;
  private final String merchantAccount;
  private final List<String> hmacKeys;
  private final String shop;
  private final Pattern references;
  private final String currency;
  private final int extraDecimals;

  /**
   * Creates the integration for one merchant account.
   *
   * @param api the modifications API; its client's environment determines whether live or test
   *     webhooks are accepted
   * @param hmacKeys the webhook's HMAC key, and during a rotation also the previous key
   * @param shop 1 to 20 letters or digits, unique among the shops that share the merchant account
   */
  public AdyenPayments(
      OrderingEngine engine,
      ModificationsApi api,
      String merchantAccount,
      List<String> hmacKeys,
      String shop,
      Currency currency) {
    if (hmacKeys.isEmpty() || !hmacKeys.stream().allMatch(key -> key.matches("\\p{XDigit}{64}"))) {
      throw new IllegalArgumentException("an HMAC key must have 64 hexadecimal digits");
    }
    if (!shop.matches("\\p{Alnum}{1,20}")) {
      throw new IllegalArgumentException("shop must have 1 to 20 letters or digits");
    }
    this.engine = engine;
    this.api = api;
    this.merchantAccount = merchantAccount;
    this.hmacKeys = List.copyOf(hmacKeys);
    this.shop = shop;
    this.references = Pattern.compile(shop + "-([1-9][0-9]{0,17})(?:-(.+))?");
    this.currency = currency.getCurrencyCode();
    this.extraDecimals = Util.getDecimalPlaces(this.currency) - currency.getDefaultFractionDigits();
  }

  /**
   * Returns the merchant reference to send to Adyen when creating a payment or session for an
   * order.
   */
  public String reference(OrderId order) {
    return shop + "-" + order;
  }

  /**
   * Converts an amount from ISO 4217 minor units to Adyen's minor units. The two differ for CLP,
   * CVE, IDR and ISK.
   *
   * @throws ArithmeticException if Adyen cannot represent the amount, such as a fraction of a
   *     rupiah
   */
  public Amount amount(Money money) {
    return new Amount().currency(currency).value(shift(money.amount(), extraDecimals));
  }

  private static long shift(long amount, int decimals) {
    return BigDecimal.valueOf(amount).movePointRight(decimals).longValueExact();
  }

  /**
   * Handles a JSON webhook. If a correctly signed event can never be recorded, it is logged and
   * acknowledged. Otherwise Adyen would keep retrying that event and delay all later webhooks.
   *
   * <p>Throws if the engine's store fails. Respond with 500 in that case, so that Adyen retries.
   *
   * @return the HTTP status for the response
   */
  public int webhook(InputStream body) throws IOException {
    byte[] bytes = body.readNBytes(MAX_BODY + 1);
    if (bytes.length > MAX_BODY) {
      return 413;
    }
    NotificationRequest request;
    List<NotificationRequestItem> items;
    try {
      request = NotificationRequest.fromJson(new String(bytes, UTF_8));
      items = List.copyOf(request.getNotificationItems());
    } catch (RuntimeException malformed) {
      return 400;
    }
    if (!items.stream().allMatch(item -> hmacKeys.stream().anyMatch(key -> isSigned(item, key)))) {
      return 401;
    }
    for (NotificationRequestItem item : items) {
      try {
        handle(item, Boolean.parseBoolean(request.getLive()));
      } catch (IllegalArgumentException | ArithmeticException permanent) {
        LOGGER.log(
            Level.ERROR,
            "Adyen event {0} {1} for {2} needs an operator: {3}",
            item.getEventCode(),
            item.getPspReference(),
            item.getMerchantReference(),
            permanent.getMessage());
      }
    }
    return 200;
  }

  private static boolean isSigned(NotificationRequestItem item, String key) {
    try {
      return new HMACValidator().validateHMAC(item, key);
    } catch (IllegalArgumentException | SignatureException unsigned) {
      return false;
    }
  }

  private void handle(NotificationRequestItem item, boolean isLive) {
    Kind kind = Kind.of(item);
    if (kind == null || !merchantAccount.equals(item.getMerchantAccountCode())) {
      return;
    }
    Matcher reference = references.matcher(text(item.getMerchantReference()));
    boolean isOurs = reference.matches();
    // Look up the order by payment id first, because a refund made in Adyen's Customer Area can
    // have any merchant reference.
    Optional<OrderId> order =
        Optional.ofNullable(item.getOriginalReference())
            .filter(payment -> !payment.isBlank())
            .flatMap(engine.orders()::findByPaymentReference)
            .map(Order::id)
            .or(() -> isOurs ? Optional.of(OrderId.of(reference.group(1))) : Optional.empty());
    if (order.isEmpty()) {
      return;
    }
    if (isLive != (api.getClient().getConfig().getEnvironment() == Environment.LIVE)) {
      throw new IllegalArgumentException("it is from the other environment");
    }
    List<PaymentEvent> history = history(order.get());
    String payment =
        kind == Kind.AUTHORISATION ? text(item.getPspReference()) : paymentOf(item, history);
    boolean hasKey = isOurs && (kind == Kind.REFUND || kind == Kind.FAILED_REFUND);
    for (PaymentEvent event : events(kind, payment, item, history)) {
      record(order.get(), hasKey ? event.withRefundKey(reference.group(2)) : event);
    }
    overlaps(payment, history(order.get())).forEach(event -> record(order.get(), event));
  }

  private void record(OrderId order, PaymentEvent event) {
    engine
        .payments()
        .record(order, event)
        .orElseThrow(rejection -> new IllegalArgumentException(rejection.toString()));
  }

  /**
   * Returns events that correct double counting after a partial capture. If an expiry or a refund
   * arrives before the capture's webhook, it is recorded with the full authorised amount. That
   * amount is too high: an expiry affects only the uncaptured part, and a refund only the captured
   * part.
   */
  private static List<PaymentEvent> overlaps(String payment, List<PaymentEvent> history) {
    Money total = find(history, payment, PaymentEvent.Type.RECEIVED, payment);
    Money released = find(history, payment, PaymentEvent.Type.REVERSED, UNCAPTURED);
    List<PaymentEvent> corrections = new ArrayList<>();
    for (PaymentEvent event : released.isPositive() ? history : List.<PaymentEvent>of()) {
      if (event.paymentId().equals(payment) && event.amount().equals(total)) {
        String id = UNCAPTURED + "-" + event.id();
        if (event.id().equals(VOID)) {
          corrections.add(PaymentEvent.reinstated(payment, id, total));
        } else if (event.type() == PaymentEvent.Type.REFUNDED) {
          corrections.add(PaymentEvent.reinstated(payment, id, released));
        } else if (event.type() == PaymentEvent.Type.REFUND_FAILED
            && find(history, payment, PaymentEvent.Type.REFUNDED, event.id()).isPositive()) {
          corrections.add(PaymentEvent.reversed(payment, id, released));
        }
      }
    }
    return corrections;
  }

  /** The kinds of Adyen events that change the amount of a payment. */
  private enum Kind {
    AUTHORISATION,
    CAPTURE,
    RECAPTURE,
    FAILED_CAPTURE,
    CANCELLATION,
    REFUND,
    FAILED_REFUND,
    CHARGEBACK,
    SECOND_CHARGEBACK,
    REVERSED_CHARGEBACK;

    static @Nullable Kind of(NotificationRequestItem item) {
      String code = text(item.getEventCode());
      if (!item.isSuccess()) {
        return Set.of("REFUND", "CANCEL_OR_REFUND").contains(code) ? FAILED_REFUND : null;
      }
      boolean isRetried = text(item.getReason()).toLowerCase(Locale.ROOT).endsWith("recaptured");
      return switch (code) {
        case "AUTHORISATION" -> AUTHORISATION;
        case "CAPTURE" -> isRetried ? RECAPTURE : CAPTURE;
        case "CAPTURE_FAILED" -> FAILED_CAPTURE;
        case "CANCELLATION", "TECHNICAL_CANCEL", "EXPIRE" -> CANCELLATION;
        case "REFUND", "CANCEL_OR_REFUND" -> REFUND;
        case "REFUND_FAILED", "REFUNDED_REVERSED" -> FAILED_REFUND;
        case "CHARGEBACK" -> CHARGEBACK;
        case "SECOND_CHARGEBACK" -> SECOND_CHARGEBACK;
        case "CHARGEBACK_REVERSED" -> REVERSED_CHARGEBACK;
        default -> null;
      };
    }
  }

  private List<PaymentEvent> events(
      Kind kind, String payment, NotificationRequestItem item, List<PaymentEvent> history) {
    String id = text(item.getPspReference());
    Money amount = money(item);
    Money known = find(history, payment, PaymentEvent.Type.RECEIVED, payment);
    // For a full refund, the ledger stores the authorised amount, but Adyen reports the captured
    // amount.
    boolean isReversal =
        known.isPositive() && find(history, payment, PaymentEvent.Type.REFUNDED, id).equals(known);
    Money refunded = isReversal ? known : amount;
    return switch (kind) {
      // The webhook of a partial capture may arrive before or after the authorisation's webhook.
      case AUTHORISATION -> received(payment, amount, known.isPositive() ? known : amount, amount);
      case CAPTURE -> received(payment, known, amount, amount);
      case RECAPTURE -> List.of(PaymentEvent.reinstated(payment, VOID, amount));
      case FAILED_CAPTURE -> {
        // If the uncaptured remainder has already expired, the reversal for that expiry already
        // uses the id VOID.
        boolean isTaken =
            find(history, payment, PaymentEvent.Type.REVERSED, VOID).compareTo(amount) > 0;
        yield List.of(PaymentEvent.reversed(payment, isTaken ? "capture" : VOID, amount));
      }
      // EXPIRE carries the full authorised amount, even if only the uncaptured remainder has
      // expired.
      case CANCELLATION ->
          find(history, payment, PaymentEvent.Type.REVERSED, UNCAPTURED).isPositive()
              ? List.of()
              : List.of(PaymentEvent.reversed(payment, VOID, amount));
      case REFUND -> List.of(PaymentEvent.refunded(payment, id, refunded));
      case FAILED_REFUND -> List.of(PaymentEvent.refundFailed(payment, id, refunded));
      case CHARGEBACK -> List.of(PaymentEvent.reversed(payment, id, amount));
      // All events of a dispute have the same pspReference, so the id needs a suffix to be unique.
      case SECOND_CHARGEBACK -> List.of(PaymentEvent.reversed(payment, id + "-second", amount));
      case REVERSED_CHARGEBACK -> List.of(PaymentEvent.reinstated(payment, id, amount));
    };
  }

  /**
   * Returns the events for a received payment. The reversal of any uncaptured amount comes first,
   * because otherwise a partly paid order would briefly appear ready to ship.
   */
  private static List<PaymentEvent> received(
      String payment, Money authorised, Money captured, Money reported) {
    Money released = authorised.minus(captured);
    PaymentEvent received = PaymentEvent.received(payment, reported);
    return released.isPositive()
        ? List.of(PaymentEvent.reversed(payment, UNCAPTURED, released), received)
        : List.of(received);
  }

  /**
   * Returns the id of the payment that a modification or dispute belongs to. If Adyen omits {@code
   * originalReference}, the payment is inferred from the order's ledger.
   */
  private static String paymentOf(NotificationRequestItem item, List<PaymentEvent> history) {
    if (!text(item.getOriginalReference()).isBlank()) {
      return item.getOriginalReference();
    }
    String id = text(item.getPspReference());
    List<String> payments =
        history.stream()
            .map(PaymentEvent::paymentId)
            .filter(PSP_REFERENCE.asMatchPredicate())
            .distinct()
            .toList();
    if (payments.isEmpty() && "EXPIRE".equals(item.getEventCode())) {
      return id;
    }
    return history.stream()
        .filter(
            event ->
                event.id().equals(id)) // the id of the payment, or of an already recorded dispute
        .map(PaymentEvent::paymentId)
        .findFirst()
        .or(() -> payments.size() == 1 ? Optional.of(payments.get(0)) : Optional.empty())
        .orElseThrow(() -> new IllegalArgumentException("its payment is not one of " + payments));
  }

  private Money money(NotificationRequestItem item) {
    var amount = item.getAmount();
    if (amount == null || amount.getValue() == null || !currency.equals(amount.getCurrency())) {
      throw new IllegalArgumentException("it has no amount in " + currency);
    }
    return Money.of(shift(amount.getValue(), -extraDecimals));
  }

  /**
   * Sends a refund to Adyen. A full refund is sent as a reversal, because Adyen refuses to refund
   * an uncaptured payment. A reversal works whether or not the payment has been captured.
   */
  @Override
  public String refund(RefundRequest request) throws ApiException, IOException {
    if (!PSP_REFERENCE.matcher(request.paymentId()).matches()) {
      throw new UnknownPaymentException(request.paymentId());
    }
    try {
      return modify(request);
    } catch (ApiException e) {
      String code = e.getError() == null ? "" : text(e.getError().getErrorCode());
      if (!REFUSALS.contains(e.getStatusCode()) || code.isEmpty() || code.equals(IN_PROGRESS)) {
        throw e;
      }
      throw code.equals(INVALID_PAYMENT)
          ? new UnknownPaymentException(request.paymentId())
          : new RefundRefusedException(
              "Adyen refused the refund: " + code + " " + text(e.getError().getMessage()), e);
    }
  }

  private String modify(RefundRequest request) throws ApiException, IOException {
    String payment = request.paymentId();
    String reference = reference(request.orderId()) + "-" + request.key();
    var options = new RequestOptions().idempotencyKey(request.key());
    Money total = find(history(request.orderId()), payment, PaymentEvent.Type.RECEIVED, payment);
    if (request.amount().equals(total)) {
      var all = new PaymentReversalRequest().merchantAccount(merchantAccount).reference(reference);
      return api.refundOrCancelPayment(payment, all, options).getPspReference();
    }
    var part = new PaymentRefundRequest().merchantAccount(merchantAccount).reference(reference);
    return api.refundCapturedPayment(payment, part.amount(amount(request.amount())), options)
        .getPspReference();
  }

  @Override
  public Duration keyLifetime() {
    return Duration.ofDays(7);
  }

  /**
   * Returns a lease that is long enough for two attempts. An attempt can take three minutes,
   * because the Adyen library has three timeouts of one minute each.
   */
  @Override
  public Duration lease() {
    return Duration.ofMinutes(10);
  }

  private List<PaymentEvent> history(OrderId order) {
    return engine.payments().history(order).stream().map(RecordedPaymentEvent::event).toList();
  }

  /** Returns the amount of the matching ledger event, or zero if there is none. */
  private static Money find(
      List<PaymentEvent> history, String payment, PaymentEvent.Type type, String id) {
    return history.stream()
        .filter(e -> e.type() == type && e.paymentId().equals(payment) && e.id().equals(id))
        .map(PaymentEvent::amount)
        .findFirst()
        .orElse(Money.ZERO);
  }

  private static String text(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }
}
