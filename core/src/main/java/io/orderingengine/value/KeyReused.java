package io.orderingengine.value;

import io.orderingengine.support.Truncate;

/**
 * The idempotency key was already used with different arguments.
 *
 * <p>Most keys must be unique in the whole shop, not only within an order. The {@link #message}
 * names the commands whose keys are per user.
 *
 * @param key the idempotency key
 */
public record KeyReused(String key) implements Rejection {
  @Override
  public String code() {
    return "KEY_REUSED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("The key or payment reference '%s' was already used for a different request. Its"
            + " scope is the whole shop, across all orders; only checkout, place, topUp, withdraw,"
            + " transfer, issue and the commands of forUser have keys per user. For a checkout,"
            + " forUser(userId).findByKey(key) returns the order that the key has created.")
        .formatted(Truncate.value(key));
  }
}
