package io.orderingengine.examples.shop;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** Remembers why orders were cancelled, in a table of the shop's own. */
@Repository
class Cancellations {
  enum Reason {
    CUSTOMER,
    NOT_PAID_IN_TIME,
    SHOP
  }

  private final JdbcClient database;

  Cancellations(JdbcClient database) {
    this.database = database;
  }

  /** Cancels an order and notes why, or does neither: the engine joins the transaction. */
  @Transactional
  public Order because(Reason reason, Supplier<Outcome<Order>> cancellation) {
    Order order = cancellation.get().orElseThrow();
    database
        .sql("INSERT INTO cancellation (order_id, reason) VALUES (?, ?)")
        .params(order.id().value(), reason.name())
        .update();
    return order;
  }

  /** The reason for each of these orders that is cancelled. */
  public Map<OrderId, Reason> reasons(List<Order> orders) {
    return orders.stream()
        .filter(order -> order.status() == OrderStatus.CANCELLED)
        .collect(Collectors.toMap(Order::id, this::reason));
  }

  /** Without a note, the engine cancelled an order that nobody paid in time, or the staff did. */
  private Reason reason(Order order) {
    return database
        .sql("SELECT reason FROM cancellation WHERE order_id = ?")
        .param(order.id().value())
        .query(Reason.class)
        .optional()
        .orElse(order.state() == OrderState.EXPIRED ? Reason.NOT_PAID_IN_TIME : Reason.SHOP);
  }
}
