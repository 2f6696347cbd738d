package io.orderingengine.contract.support;

import java.util.UUID;

/** Idempotency keys for the calls that a test does not repeat. */
public final class TestKeys {
  private TestKeys() {}

  public static String newKey() {
    return UUID.randomUUID().toString();
  }
}
