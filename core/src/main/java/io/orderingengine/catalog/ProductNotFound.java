package io.orderingengine.catalog;

import io.orderingengine.value.Rejection;

/**
 * The product does not exist.
 *
 * @param productId the id that was given
 */
public record ProductNotFound(ProductId productId) implements Rejection {
  @Override
  public String code() {
    return "PRODUCT_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return ProductId.TOP_UP.equals(productId)
        ? "Product %s stands for top-ups, so it can only be renamed.".formatted(productId)
        : "Product %s does not exist; check the id, or add the product first.".formatted(productId);
  }
}
