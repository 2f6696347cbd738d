package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.Checkout;
import java.io.Serializable;
import java.util.Map;

/** A delivery address. Each component is a key of the order's metadata. */
public record Address(String name, String street, String postcode, String city, String country)
    implements Serializable {

  /** Reads an order's metadata or a form's fields, and ignores all other keys. */
  public static Address of(Map<String, String> fields) {
    return new Address(
        fields.getOrDefault("name", "").strip(),
        fields.getOrDefault("street", "").strip(),
        fields.getOrDefault("postcode", "").strip(),
        fields.getOrDefault("city", "").strip(),
        fields.getOrDefault("country", "").strip());
  }

  /** Returns the metadata of a complete address. */
  Map<String, String> metadata() {
    var keys =
        Map.of(
            "name", name, "street", street, "postcode", postcode, "city", city, "country", country);
    if (keys.containsValue("")) {
      throw new CustomerException("Fill in every field of the address.");
    }
    return keys;
  }

  /** Returns a checkout that is delivered to this address. */
  public Checkout addTo(Checkout checkout) {
    for (var key : metadata().entrySet()) {
      checkout = checkout.metadata(key.getKey(), key.getValue());
    }
    return checkout;
  }

  /** Returns the address on one line. */
  public String line() {
    return "%s, %s, %s %s, %s".formatted(name, street, postcode, city, country);
  }
}
