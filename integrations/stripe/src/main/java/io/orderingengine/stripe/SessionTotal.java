package io.orderingengine.stripe;

import com.stripe.model.checkout.Session;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps Stripe Checkout from charging more or less than the order's amount due. */
final class SessionTotal {
  /** A pattern for the parameters that change the total, and the cart's method to call instead. */
  private record Rule(String path, String remedy) {}

  private static final List<Rule> RULES =
      List.of(
          new Rule("(automatic_tax|managed_payments)(\\.enabled)?", "tax or addCharge"),
          new Rule("line_items\\..*tax_rates.*", "tax or addCharge"),
          new Rule("(after_expiration\\.recovery\\.)?allow_promotion_codes", "addDiscount"),
          new Rule("discounts\\..*", "addDiscount"),
          new Rule("shipping_options\\..*\\.fixed_amount\\.(.*\\.)?amount", "addFee"),
          new Rule("optional_items\\..*", "item"),
          new Rule("line_items\\.(?!0\\.price_data\\.(product_data|tax_behavior)).*", "item"));

  private SessionTotal() {}

  /** Refuses the parameters that change the total, and overrides such defaults of the account. */
  static void fix(Map<String, Object> params) {
    params.remove("line_items"); // replaced by one line for the amount due
    params.forEach(SessionTotal::check);
    params.put("automatic_tax", Map.of("enabled", false));
    params.put("managed_payments", Map.of("enabled", false));
  }

  /** Refuses a new session with a stored shipping rate, whose price only Stripe knows. */
  static void requireFreeShipping(Session session) {
    List<Session.ShippingOption> options = session.getShippingOptions();
    if (options != null && options.stream().anyMatch(option -> isSet(option.getShippingAmount()))) {
      throw refusal("a paid shipping rate", "addFee");
    }
  }

  /**
   * Checks each value under its name in the request, such as {@code discounts[0][coupon]}, because
   * an extra parameter can use that name directly.
   */
  private static void check(String name, @Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, inner) -> check(name + "[" + key + "]", inner));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        check(name + "[" + i + "]", list.get(i));
      }
    } else if (isSet(value)) {
      String path = name.replace("]", "").replace('[', '.');
      for (Rule rule : RULES) {
        if (path.matches(rule.path())) {
          throw refusal(path, rule.remedy());
        }
      }
    }
  }

  private static boolean isSet(@Nullable Object value) {
    return value != null && !value.toString().matches("(false|0)?");
  }

  private static IllegalArgumentException refusal(String cause, String remedy) {
    return new IllegalArgumentException(
        "with %s, Stripe would not charge the order's amount due: call %s on the cart instead"
            .formatted(cause, remedy));
  }
}
