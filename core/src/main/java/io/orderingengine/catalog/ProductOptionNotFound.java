package io.orderingengine.catalog;

import io.orderingengine.value.Rejection;

/**
 * The option does not exist.
 *
 * @param optionId the id that was given
 */
public record ProductOptionNotFound(ProductOptionId optionId) implements Rejection {
  @Override
  public String code() {
    return "PRODUCT_OPTION_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return ProductOptionId.TOP_UP.equals(optionId)
        ? "Option %s stands for top-ups, so it has no stock, price or limit.".formatted(optionId)
        : "Option %s does not exist; check the options of the product.".formatted(optionId);
  }
}
