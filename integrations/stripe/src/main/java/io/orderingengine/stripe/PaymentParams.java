package io.orderingengine.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.checkout.SessionCreateParams;
import io.orderingengine.order.Order;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a new PaymentIntent or Checkout Session. Immutable.
 *
 * @param fingerprint a hash of the {@code create} parameters, which is stored in the payment's
 *     metadata
 * @param confirm the parameters of a separate confirm request, or null for none. A payment is never
 *     confirmed on creation, because the engine must first record it as open
 */
record PaymentParams(
    boolean isSession,
    Map<String, Object> create,
    String fingerprint,
    @Nullable Map<String, Object> confirm) {
  static final String FINGERPRINT = "ordering_engine_params";

  /**
   * The parameters that are sent with the confirm request instead of the create request. Each one
   * either applies to a single payment attempt, or is accepted by Stripe only on confirmation.
   */
  private static final List<String> CONFIRM_PARAMS =
      List.of(
          "confirmation_token",
          "error_on_requires_action",
          "expand",
          "mandate",
          "mandate_data",
          "off_session",
          "payment_method",
          "payment_method_data",
          "payment_method_options",
          "radar_options",
          "return_url",
          "use_stripe_sdk");

  private static final String ALLOWED_METHODS = "allowed_payment_method_types";

  /** Throws unless the SDK's API version takes the list of methods that limits a top-up. */
  static void requireSupportedSdk() {
    try {
      SessionCreateParams.class.getMethod("getAllowedPaymentMethodTypes");
    } catch (NoSuchMethodException outdated) {
      throw new IllegalStateException(
          "the Stripe module needs stripe-java 34.1.0 or newer, but found %s: update the version in your build, or remove it"
              .formatted(SessionCreateParams.class.getPackage().getImplementationVersion()));
    }
  }

  static PaymentParams of(PaymentIntentCreateParams params, Order order) {
    Map<String, Object> create = withDefaultMethods(params.toMap(), order);
    if (!Boolean.TRUE.equals(create.remove("confirm"))) {
      return of(false, create, null);
    }
    Map<String, Object> confirm = new HashMap<>(create);
    confirm.keySet().retainAll(CONFIRM_PARAMS);
    create.keySet().removeAll(confirm.keySet());
    return of(false, create, confirm);
  }

  /**
   * Returns the parameters for a Checkout Session with one line item for the amount due. The
   * metadata is added to both the session and its PaymentIntent.
   */
  static PaymentParams of(
      SessionCreateParams params,
      Order order,
      Map<String, Object> price,
      Map<String, String> metadata) {
    Map<String, Object> create = withDefaultMethods(params.toMap(), order);
    SessionTotal.fix(create);
    create.put("mode", "payment");
    create.put("line_items", List.of(Map.of("quantity", 1, "price_data", price)));
    Map<String, Object> intent = copy(create.get("payment_intent_data"));
    addMetadata(intent, metadata);
    create.put("payment_intent_data", intent);
    addMetadata(create, metadata);
    return of(true, create, null);
  }

  private static PaymentParams of(
      boolean isSession, Map<String, Object> create, @Nullable Map<String, Object> confirm) {
    String fingerprint = UUID.nameUUIDFromBytes(canonical(create).getBytes(UTF_8)).toString();
    addMetadata(create, Map.of(FINGERPRINT, fingerprint));
    return new PaymentParams(isSession, create, fingerprint, confirm);
  }

  /**
   * Limits a top-up to cards, unless the application has listed its methods. A customer can reclaim
   * a bank debit without a reason, even after the shop has paid the money out to her.
   */
  private static Map<String, Object> withDefaultMethods(Map<String, Object> given, Order order) {
    Map<String, Object> params = new HashMap<>(given);
    if (order.topsUpBalance() && !listsMethods(given)) {
      params.put(ALLOWED_METHODS, List.of("card"));
    }
    return params;
  }

  /** An empty list is no list: Stripe then offers all methods of the account. */
  private static boolean listsMethods(Map<String, Object> params) {
    return (params.get(ALLOWED_METHODS) instanceof List<?> methods && !methods.isEmpty())
        || params.keySet().stream().anyMatch(name -> name.startsWith(ALLOWED_METHODS + "["));
  }

  private static void addMetadata(Map<String, Object> params, Map<String, String> more) {
    Map<String, Object> metadata = copy(params.get("metadata"));
    metadata.putAll(more);
    params.put("metadata", metadata);
  }

  private static Map<String, Object> copy(@Nullable Object params) {
    Map<String, Object> sorted = new TreeMap<>();
    if (params instanceof Map<?, ?> map) {
      map.forEach((name, value) -> sorted.put(String.valueOf(name), value));
    }
    return sorted;
  }

  /**
   * Returns a string form with sorted map keys, so that equal parameters give the same string in
   * every process.
   */
  private static String canonical(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(PaymentParams::canonical).toList().toString();
    }
    if (value instanceof Map<?, ?>) {
      Map<String, Object> sorted = copy(value);
      sorted.replaceAll((name, inner) -> canonical(inner));
      return sorted.toString();
    }
    return String.valueOf(value);
  }
}
