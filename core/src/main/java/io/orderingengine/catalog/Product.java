package io.orderingengine.catalog;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.support.Truncate;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A product with its options. Immutable.
 *
 * @param id the product's id in the engine
 * @param brand the brand, or an empty string if there is none
 * @param name the name
 * @param externalId the application's own id for this product, or null
 * @param createdAt when the product was added
 * @param modifiedAt when the product itself last changed
 * @param options the options, at least one, in the order in which they were added
 */
public record Product(
    ProductId id,
    String brand,
    String name,
    @Nullable String externalId,
    Instant createdAt,
    Instant modifiedAt,
    List<ProductOption> options) {
  /** Creates a product with an immutable copy of the options. */
  public Product {
    options = List.copyOf(options);
  }

  /**
   * Returns the single option of a product that has no variants, such as a product created with
   * {@link NewProduct#named(String, io.orderingengine.value.Money, long)}.
   *
   * @throws IllegalStateException if the product has more than one option
   */
  public ProductOption onlyOption() {
    if (options.size() > 1) {
      throw new IllegalStateException(
          Truncate.value(name) + " has " + options.size() + " options: choose one");
    }
    return options.get(0);
  }

  /**
   * Returns the option with the given value, such as {@code red}. If several options have that
   * value, returns the first one that is for sale, or else the first one.
   *
   * @throws InvalidArgumentException if no option has that value
   */
  public ProductOption option(String value) {
    return options.stream()
        .filter(option -> option.value().equals(value))
        .reduce((first, later) -> later.forSale() && !first.forSale() ? later : first)
        .orElseThrow(
            () -> {
              List<String> known = options.stream().map(ProductOption::value).toList();
              return new InvalidArgumentException(
                  "value",
                  value,
                  "must be one of "
                      + Truncate.value(known)
                      + ", but was '"
                      + Truncate.value(value)
                      + "'");
            });
  }
}
