package io.orderingengine.value;

import io.orderingengine.support.Truncate;

/**
 * The idempotency key was already used with different arguments.
 *
 * <p>The keys of {@code checkout}, {@code place}, {@code placeTopUp}, {@code payOut}, {@code
 * topUp}, {@code withdraw}, {@code transfer}, {@code issue} and the commands of {@code forUser}
 * must be unique per user. All other keys must be unique in the whole shop, not only within an
 * order.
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
    return ("The key or payment reference '%s' was already used for a different request. The keys"
            + " of checkout, place, placeTopUp, payOut, topUp, withdraw, transfer, issue and the"
            + " commands of forUser"
            + " are per user. All others are shared by the whole shop, across all orders. For a"
            + " checkout, forUser(userId).findByKey(key) returns the order that the key has"
            + " created.")
        .formatted(Truncate.value(key));
  }
}
