package io.orderingengine.catalog;

import io.orderingengine.value.Rejection;

/**
 * Fewer units are on hand than were to be removed, because the others are still incoming.
 *
 * @param optionId the option
 * @param requested the units that were to be removed
 * @param onHand the units on hand
 */
public record NotOnHand(ProductOptionId optionId, long requested, long onHand)
    implements Rejection {
  @Override
  public String code() {
    return "NOT_ON_HAND";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return ("Option %s has %d units on hand, so %d cannot be removed; its other units are incoming."
            + " State both figures with setStockLevel.")
        .formatted(optionId, onHand, requested);
  }
}
