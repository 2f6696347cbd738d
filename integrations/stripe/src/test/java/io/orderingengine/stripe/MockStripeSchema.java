package io.orderingengine.stripe;

import com.google.gson.annotations.SerializedName;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks a request against the parameters and enum values of stripe-java's generated classes. */
final class MockStripeSchema {
  private MockStripeSchema() {}

  /** Returns the first parameter that Stripe would reject. */
  static Optional<String> firstUnknown(String method, String path, Map<String, String> params) {
    String[] parts = path.replace("/v1/", "").replace("checkout/", "").split("/", -1);
    String resource =
        Map.of(
                "sessions",
                "checkout.Session",
                "payment_intents",
                "PaymentIntent",
                "refunds",
                "Refund",
                "disputes",
                "Dispute",
                "charges",
                "Charge")
            .get(parts[0]);
    String action =
        switch (parts.length) {
          case 1 -> method.equals("GET") ? "List" : "Create";
          case 2 -> method.equals("GET") ? "Retrieve" : "Update";
          default -> Character.toUpperCase(parts[2].charAt(0)) + parts[2].substring(1);
        };
    try {
      Class<?> type = Class.forName("com.stripe.param." + resource + action + "Params");
      return params.keySet().stream()
          .filter(
              name ->
                  !accepts(type, List.of(name.replace("]", "").split("\\[", -1)), params.get(name)))
          .findFirst();
    } catch (ClassNotFoundException e) {
      return Optional.of(path);
    }
  }

  private static boolean accepts(Type type, List<String> names, String value) {
    if (names.isEmpty()) {
      return !(type instanceof Class<?> leaf && leaf.isEnum()) || field(leaf, value).isPresent();
    }
    List<String> rest = names.subList(1, names.size());
    if (type instanceof ParameterizedType listOrMap) {
      Type[] arguments = listOrMap.getActualTypeArguments();
      return accepts(arguments[arguments.length - 1], rest, value);
    }
    return type.equals(Object.class)
        || field((Class<?>) type, names.get(0))
            .filter(field -> accepts(field.getGenericType(), rest, value))
            .isPresent();
  }

  private static Optional<Field> field(Class<?> type, String name) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> field.isAnnotationPresent(SerializedName.class))
        .filter(field -> field.getAnnotation(SerializedName.class).value().equals(name))
        .findAny();
  }
}
