package io.orderingengine.examples.shop.storefront;

import io.orderingengine.user.User;
import jakarta.validation.constraints.Email;
import jakarta.validation.groups.Default;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** A customer's email and delivery address. Each component is a key of the order's metadata. */
public record Contact(
    @Text(groups = Buyer.class) @Email(groups = Buyer.class, message = "Enter your email address.")
        String email,
    @Text String name,
    @Text String street,
    @Text String postcode,
    @Text String city,
    @Text @Deliverable String country)
    implements Serializable {
  static final String OUTDATED =
      "This page was out of date, because the address has changed. Check it again.";

  /** The constraints of the checkout, which also asks for the email address. */
  interface Buyer extends Default {}

  /** Reads an order's metadata or a form's fields, and ignores all other keys. */
  public static Contact of(Map<String, String> fields) {
    return new Contact(
        fields.getOrDefault("email", "").strip(),
        fields.getOrDefault("name", "").strip(),
        fields.getOrDefault("street", "").strip(),
        fields.getOrDefault("postcode", "").strip(),
        fields.getOrDefault("city", "").strip(),
        fields.getOrDefault("country", "").strip());
  }

  static Contact of(User user) {
    return of(Map.of("name", user.name(), "email", Objects.requireNonNullElse(user.email(), "")));
  }

  Contact withEmail(String other) {
    return new Contact(other, name, street, postcode, city, country);
  }

  /** Returns all keys. */
  public Map<String, String> metadata() {
    Map<String, String> keys = new HashMap<>(address());
    keys.put("email", email);
    return keys;
  }

  /** Returns the keys of the address. */
  Map<String, String> address() {
    return Map.of(
        "name", name, "street", street, "postcode", postcode, "city", city, "country", country);
  }

  /** Returns the delivery address on one line. */
  public String line() {
    return "%s, %s, %s %s, %s".formatted(name, street, postcode, city, country);
  }

  /** Identifies the address, so that a form can tell which one it has shown. */
  public String fingerprint() {
    return Integer.toHexString(line().hashCode());
  }

  /** Returns whether a form would undo a change of this stored address. */
  boolean outdates(Map<String, String> form) {
    return !fingerprint().equals(form.getOrDefault("seen", fingerprint()))
        && !fingerprint().equals(of(form).fingerprint());
  }
}
