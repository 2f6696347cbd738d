package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.Address;
import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.OrderPage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads an order's page with one statement, and therefore from one snapshot. */
final class PostgreSqlOrderPage {
  private static final String PAGE =
      """
      SELECT i.product_detail_id, i.quantity, i.unit_price, p.status, o.payment_amount,
        a.name, a.street, a.city, a.postcode, a.country,
        ARRAY(SELECT DISTINCT reference FROM ordering_shipment_item WHERE order_id = ?) AS parcels,
        ARRAY(SELECT amount FROM ordering_refund WHERE order_id = ? ORDER BY created_at) AS refunds
      FROM ordering_order o
      JOIN ordering_payment p ON p.order_id = o.id
      JOIN ordering_order_item i ON i.order_id = o.id
      LEFT JOIN benchmark_order_address a ON a.order_id = o.id
      WHERE o.id = ? AND o.user_id = ? ORDER BY i.id""";

  private PostgreSqlOrderPage() {}

  static OrderPage read(Connection connection, long user, long order) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(PAGE)) {
      JdbcBaseline.bind(query, order, order, order, user);
      try (ResultSet rows = query.executeQuery()) {
        BusinessRuleException.unless(rows.next(), "no such order");
        return page(rows);
      }
    }
  }

  private static OrderPage page(ResultSet rows) throws SQLException {
    String status = rows.getString("status");
    long amount = rows.getLong("payment_amount");
    Map<String, String> address =
        rows.getString("name") == null ? Map.of() : address(rows).metadata();
    List<String> parcels = List.of((String[]) rows.getArray("parcels").getArray());
    List<Long> refunds = List.of((Long[]) rows.getArray("refunds").getArray());
    List<OrderPage.Item> items = new ArrayList<>();
    do {
      items.add(new OrderPage.Item(rows.getLong(1), rows.getLong(2), rows.getLong(3)));
    } while (rows.next());
    return new OrderPage(status, amount, items, address, parcels, refunds);
  }

  private static Address address(ResultSet row) throws SQLException {
    return new Address(
        row.getString("name"),
        row.getString("street"),
        row.getString("city"),
        row.getString("postcode"),
        row.getString("country"));
  }
}
