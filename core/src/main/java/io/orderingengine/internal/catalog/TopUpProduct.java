package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.Optional;

/**
 * Creates the product of top-ups when a shop first needs it. Its existence is not cached, because
 * tests truncate tables.
 */
public final class TopUpProduct {
  private TopUpProduct() {}

  /**
   * Returns the option of all top-ups. A missing one is committed outside the application's
   * transaction, because concurrent transactions that insert it would deadlock on InnoDB.
   */
  public static ProductOptionRow option(CommandGateway gateway) {
    Optional<ProductOptionRow> stored =
        gateway
            .reader()
            .read(
                queries ->
                    Optional.ofNullable(
                        queries.find(Table.PRODUCT_OPTIONS, ProductOptionId.TOP_UP.value())),
                gateway.reader().deadline());
    return stored.orElseGet(
        () -> {
          Changes rows = newProduct(gateway.reader().now());
          gateway.insertUnlessPresent(rows);
          return rows.inserts(Table.PRODUCT_OPTIONS).get(0);
        });
  }

  /** Returns the rows of the product and the option of all top-ups. */
  private static Changes newProduct(Instant now) {
    var product =
        new ProductRow(
            ProductId.TOP_UP.value(), "", "Balance top-up", /* externalId= */ null, now, now);
    var option =
        new ProductOptionRow(
            ProductOptionId.TOP_UP.value(),
            product.id(),
            /* optionValue= */ "",
            /* price= */ 0,
            /* stock= */ 0,
            /* onSale= */ false,
            /* externalId= */ null,
            now,
            now,
            product.name(),
            /* perCustomer= */ null,
            /* limitOptionId= */ null,
            /* countedAt= */ null,
            /* shortage= */ null,
            /* countVersion= */ null);
    return Changes.none().with(Table.PRODUCTS, product).with(Table.PRODUCT_OPTIONS, option);
  }
}
