package io.orderingengine.examples.shop.storefront;

import java.util.Map;
import java.util.TreeMap;

/** A failure whose message is written for the customer. */
public final class CustomerException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final TreeMap<String, String> errors;

  public CustomerException(String message) {
    super(message);
    errors = new TreeMap<>();
  }

  /** Rejects a form, with a message for the name of each wrong field. */
  public CustomerException(Map<String, String> errors) {
    super("Nothing was changed. Check the marked fields.");
    this.errors = new TreeMap<>(errors);
  }

  Map<String, String> errors() {
    return errors;
  }
}
