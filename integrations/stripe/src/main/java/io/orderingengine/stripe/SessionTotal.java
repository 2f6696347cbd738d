package io.orderingengine.stripe;

import com.stripe.model.checkout.Session;
import com.stripe.param.checkout.SessionCreateParams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps Stripe Checkout from charging more or less than the order's amount due. */
final class SessionTotal {
  /** The SDK's classes show which parameters its API version accepts. */
  private static final boolean HAS_MANAGED_PAYMENTS =
      Arrays.stream(SessionCreateParams.class.getMethods())
          .anyMatch(method -> method.getName().equals("getManagedPayments"));

  private SessionTotal() {}

  /** Refuses the parameters that change the total, and overrides such defaults of the account. */
  static void fix(Map<String, Object> params) {
    refuseIfSet(params, "automatic_tax", "addCharge");
    refuseIfSet(params, "managed_payments", "addCharge");
    refuseIfSet(params, "allow_promotion_codes", "addDiscount");
    refuseIfSet(params, "discounts", "addDiscount");
    refuseIfSet(params, "optional_items", "item");
    if (hasAmount(params.get("shipping_options"))) {
      throw refusal("a paid shipping rate", "addFee");
    }
    params.put("automatic_tax", Map.of("enabled", false));
    if (HAS_MANAGED_PAYMENTS) {
      params.put("managed_payments", Map.of("enabled", false));
    }
  }

  /** Refuses a new session with a stored shipping rate, whose price only Stripe knows. */
  static void requireFreeShipping(Session session) {
    List<Session.ShippingOption> options = session.getShippingOptions();
    if (options != null
        && options.stream().anyMatch(option -> hasAmount(option.getShippingAmount()))) {
      throw refusal("a paid shipping rate", "addFee");
    }
  }

  private static void refuseIfSet(Map<String, Object> params, String name, String remedy) {
    Object value =
        params.get(name) instanceof Map<?, ?> map ? map.get("enabled") : params.get(name);
    if (value instanceof List<?> list ? !list.isEmpty() : "true".equals(String.valueOf(value))) {
      throw refusal(name, remedy);
    }
  }

  private static boolean hasAmount(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return Stream.of("shipping_rate_data", "fixed_amount", "amount")
          .anyMatch(name -> hasAmount(map.get(name)));
    }
    return value instanceof List<?> list
        ? list.stream().anyMatch(SessionTotal::hasAmount)
        : value instanceof Number amount && amount.longValue() > 0;
  }

  private static IllegalArgumentException refusal(String cause, String remedy) {
    return new IllegalArgumentException(
        "with %s, Stripe would not charge the order's amount due: call %s on the cart instead"
            .formatted(cause, remedy));
  }
}
