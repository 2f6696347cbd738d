package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A row of {@code product}. */
public record ProductRow(
    long id,
    @Column(isCorrectable = true) String brand,
    @Column(isCorrectable = true) String name,
    @Column(value = KEY, isCorrectable = true) @Nullable String externalId,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements Row {
  /** Returns a copy with the given brand and name. */
  public ProductRow renamed(String brand, String name, Instant at) {
    return new ProductRow(id, brand, name, externalId, createdAt, Table.later(modifiedAt, at));
  }

  /**
   * Returns the name of an order item, built from the brand, the product name and {@code
   * optionValue}.
   */
  public String itemName(String optionValue) {
    String whole = brand.isEmpty() ? name : brand + " " + name;
    return optionValue.isEmpty() ? whole : whole + ", " + optionValue;
  }
}
