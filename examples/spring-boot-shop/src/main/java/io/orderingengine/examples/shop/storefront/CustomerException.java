package io.orderingengine.examples.shop.storefront;

/** A failure whose message is written for the customer. */
public final class CustomerException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public CustomerException(String message) {
    super(message);
  }
}
