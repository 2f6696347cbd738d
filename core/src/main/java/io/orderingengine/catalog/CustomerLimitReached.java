package io.orderingengine.catalog;

import io.orderingengine.value.Rejection;

/**
 * The order would exceed the per-customer purchase limit, towards which unpaid orders count too.
 *
 * @param optionId the limited option; if several options share the limit, one of those options
 * @param requested the total units that the order requests under this limit
 * @param left the units that the customer can still buy
 */
public record CustomerLimitReached(ProductOptionId optionId, long requested, long left)
    implements Rejection {
  @Override
  public String code() {
    return "CUSTOMER_LIMIT_REACHED";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "This customer can buy only %d more units of option %s, but %d were requested. Unpaid orders count, so request fewer, or cancel or replace such an order."
        .formatted(left, optionId, requested);
  }
}
