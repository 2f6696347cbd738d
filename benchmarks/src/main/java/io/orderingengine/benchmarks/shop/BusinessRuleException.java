package io.orderingengine.benchmarks.shop;

/**
 * Thrown when a request violates a business rule, such as insufficient stock. Nothing was written.
 */
public final class BusinessRuleException extends RuntimeException {
  private static final long serialVersionUID = 1;

  BusinessRuleException(String reason) {
    super(reason, null, false, false);
  }

  public static void unless(boolean allowed, String reason) {
    if (!allowed) {
      throw new BusinessRuleException(reason);
    }
  }
}
