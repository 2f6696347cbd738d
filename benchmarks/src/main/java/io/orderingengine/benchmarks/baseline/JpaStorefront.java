package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.ProductView;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.List;

/** Reads a product's page and a cart's price, each with one query and without managed entities. */
final class JpaStorefront {
  private static final String PRODUCT =
      """
      SELECT d.id, d.optionValue, d.price, d.stock, d.onSale, p.brand, p.name
      FROM ordering_product p JOIN ShownOption d ON d.productId = p.id
      WHERE p.id = :id ORDER BY d.id""";

  private static final String CART =
      """
      SELECT d.price, d.stock, b.balance, c.discountPrice
      FROM ordering_product_details d
      JOIN ordering_balance b ON b.id = :user
      JOIN ordering_issued_coupon i
        ON i.id = :coupon AND i.userId = :user AND i.status = 'ISSUED' AND i.expiredAt > :now
      JOIN ordering_coupon c ON c.id = i.couponId
      WHERE d.id IN :ids AND d.onSale ORDER BY d.id""";

  private JpaStorefront() {}

  static ProductView product(EntityManager entities, long id) {
    List<Object[]> rows =
        entities.createQuery(PRODUCT, Object[].class).setParameter("id", id).getResultList();
    BusinessRuleException.unless(!rows.isEmpty(), "no such product");
    return new ProductView(
        (String) rows.get(0)[5],
        (String) rows.get(0)[6],
        rows.stream().map(JpaStorefront::option).toList());
  }

  private static ProductView.Option option(Object[] row) {
    return new ProductView.Option(
        (long) row[0], (String) row[1], (long) row[2], (long) row[3], (boolean) row[4]);
  }

  static long quote(EntityManager entities, Cart cart) {
    List<Object[]> rows =
        entities
            .createQuery(CART, Object[].class)
            .setParameter("user", cart.user())
            .setParameter("coupon", cart.coupon())
            .setParameter("now", Instant.now())
            .setParameter("ids", cart.lines().stream().map(Cart.Line::sku).toList())
            .getResultList();
    BusinessRuleException.unless(
        rows.size() == cart.lines().size(), "a SKU, the user or the coupon cannot be used");
    long[] prices = new long[rows.size()];
    for (int i = 0; i < prices.length; i++) {
      BusinessRuleException.unless(
          (long) rows.get(i)[1] >= cart.lines().get(i).quantity(), JdbcBaseline.OUT_OF_STOCK);
      prices[i] = (long) rows.get(i)[0];
    }
    return new PricedOrder(cart, 0, prices, (long) rows.get(0)[2], (long) rows.get(0)[3]).paid;
  }
}
