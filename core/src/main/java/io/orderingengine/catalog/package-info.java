/**
 * Products and their options, prices and stock. An option is a purchasable variant of a product,
 * such as a size or a colour. Start with {@link io.orderingengine.catalog.Catalog}.
 *
 * <pre>{@code
 * NewProduct shirt = NewProduct.named("Shirt").option("red, M", Money.of(2_500), 40);
 * Product product = engine.catalog().add(shirt).orElseThrow();
 * ProductOptionId option = product.option("red, M").id();
 * engine.catalog().adjustStock(option, 10, option + "/delivery-17").orElseThrow();
 * }</pre>
 */
@CheckReturnValue
@NullMarked
package io.orderingengine.catalog;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
