package io.orderingengine.catalog;

import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An option of a product: the unit that has a price and a stock, and that is ordered. Other systems
 * call it a variant or an SKU. Immutable.
 *
 * @param id the engine's id
 * @param productId the product that it belongs to
 * @param value the text that distinguishes it from the product's other options, such as {@code red,
 *     43}
 * @param price the price of one unit
 * @param stock the units that can be sold
 * @param forSale whether it can be ordered
 * @param externalId the application's own id for this option, or null
 * @param createdAt when the option was added
 * @param modifiedAt when the option or its stock last changed
 * @param perCustomer how many units each customer can buy, or null if there is no limit
 * @param sharedLimitId the option that stands for all that {@linkplain Catalog#limitPerCustomer
 *     share} the limit, or null if none does
 */
public record ProductOption(
    ProductOptionId id,
    ProductId productId,
    String value,
    Money price,
    long stock,
    boolean forSale,
    @Nullable String externalId,
    Instant createdAt,
    Instant modifiedAt,
    @Nullable Long perCustomer,
    @Nullable ProductOptionId sharedLimitId) {
  /**
   * An option that shares no limit with others.
   *
   * @deprecated Use the canonical constructor, which also takes {@code sharedLimitId}.
   */
  @Deprecated
  public ProductOption(
      ProductOptionId id,
      ProductId productId,
      String value,
      Money price,
      long stock,
      boolean forSale,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable Long perCustomer) {
    this(
        id,
        productId,
        value,
        price,
        stock,
        forSale,
        externalId,
        createdAt,
        modifiedAt,
        perCustomer,
        null);
  }

  /**
   * An option without a limit for each customer.
   *
   * @deprecated Use the canonical constructor, which also takes {@code perCustomer} and {@code
   *     sharedLimitId}.
   */
  @Deprecated
  public ProductOption(
      ProductOptionId id,
      ProductId productId,
      String value,
      Money price,
      long stock,
      boolean forSale,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt) {
    this(id, productId, value, price, stock, forSale, externalId, createdAt, modifiedAt, null);
  }
}
