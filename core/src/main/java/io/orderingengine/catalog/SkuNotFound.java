package io.orderingengine.catalog;

import io.orderingengine.support.Truncate;
import io.orderingengine.value.Rejection;

/**
 * No option has this external id.
 *
 * @param sku the external id that was given
 */
public record SkuNotFound(String sku) implements Rejection {
  @Override
  public String code() {
    return "SKU_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return "No option has the SKU '%s'; check its spelling and case, or add the option."
        .formatted(Truncate.value(sku));
  }
}
