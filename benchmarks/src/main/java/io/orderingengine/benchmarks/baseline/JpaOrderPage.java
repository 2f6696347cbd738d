package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.baseline.JpaEntities.OrderAddress;
import io.orderingengine.benchmarks.shop.Address;
import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.OrderPage;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;

/** Reads an order's page with one query per collection, without locks or lazy loading. */
final class JpaOrderPage {
  private static final String ORDER =
      """
      SELECT p.status, o.paymentAmount, a, i.productDetailId, i.quantity, i.unitPrice
      FROM ordering_order o
      JOIN ordering_payment p ON p.orderId = o.id
      JOIN ordering_order_item i ON i.orderId = o.id
      LEFT JOIN benchmark_order_address a ON a.orderId = o.id
      WHERE o.id = :id AND o.userId = :user ORDER BY i.id""";

  private static final String PARCELS =
      "SELECT DISTINCT s.reference FROM ordering_shipment_item s WHERE s.orderId = :id";

  private static final String REFUNDS =
      "SELECT r.amount FROM ordering_refund r WHERE r.orderId = :id ORDER BY r.createdAt";

  private JpaOrderPage() {}

  static OrderPage read(EntityManager entities, long user, long order) {
    List<Object[]> rows =
        entities
            .createQuery(ORDER, Object[].class)
            .setParameter("id", order)
            .setParameter("user", user)
            .getResultList();
    BusinessRuleException.unless(!rows.isEmpty(), "no such order");
    Object[] first = rows.get(0);
    return new OrderPage(
        (String) first[0],
        (long) first[1],
        rows.stream()
            .map(row -> new OrderPage.Item((long) row[3], (long) row[4], (long) row[5]))
            .toList(),
        first[2] instanceof OrderAddress to
            ? new Address(to.name, to.street, to.city, to.postcode, to.country).metadata()
            : Map.of(),
        entities.createQuery(PARCELS, String.class).setParameter("id", order).getResultList(),
        entities.createQuery(REFUNDS, Long.class).setParameter("id", order).getResultList());
  }
}
