package io.orderingengine.internal.job;

import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.order.mapper.TopUpEncoding;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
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
                        queries.find(Table.PRODUCT_OPTIONS, TopUpEncoding.OPTION_ID)),
                gateway.reader().deadline());
    return stored.orElseGet(
        () -> {
          Changes rows = TopUpEncoding.newProduct(gateway.reader().now());
          gateway.insertUnlessPresent(rows);
          return rows.inserts(Table.PRODUCT_OPTIONS).get(0);
        });
  }
}
