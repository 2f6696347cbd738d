package io.orderingengine.value;

import io.orderingengine.check.Truncate;

/**
 * The idempotency key was already used with different arguments.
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
    return "The key or payment reference '%s' was already used for a different request."
        .formatted(Truncate.value(key));
  }
}
