package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.ShopOperations;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * A baseline that runs one single-row UPDATE instead of placing an order. Each call decrements the
 * stock of the cart's last SKU (the hot SKU, if there is one) and auto-commits on its own
 * connection.
 */
public record SingleUpdateBaseline(DataSource pool) implements ShopOperations {
  private static final String TAKE_UNIT =
      "UPDATE ordering_product_details SET stock = stock - 1, modified_at = now()"
          + " WHERE id = ? AND stock >= 1";

  @Override
  public long checkout(Cart cart) throws SQLException {
    long sku = cart.lines().get(cart.lines().size() - 1).sku();
    try (Connection connection = pool.getConnection()) {
      int updated = JdbcBaseline.execute(connection, TAKE_UNIT, sku);
      BusinessRuleException.unless(updated == 1, "nothing is left");
      return sku;
    }
  }
}
