package io.orderingengine.examples.shop.demo;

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

/** Stores the reasons for order cancellations in the application's own table. */
@Repository
class CancellationReasons {
  enum Reason {
    CUSTOMER,
    NOT_PAID_IN_TIME,
    SHOP
  }

  private final JdbcClient database;

  CancellationReasons(JdbcClient database) {
    this.database = database;
  }

  /**
   * Cancels an order and stores the reason. The two writes commit together, because the engine
   * joins this transaction.
   */
  @Transactional
  public Order because(Reason reason, Supplier<Outcome<Order>> cancellation) {
    Order order = cancellation.get().orElseThrow();
    database
        .sql("INSERT INTO cancellation (order_id, reason) VALUES (?, ?)")
        .params(order.id().value(), reason.name())
        .update();
    return order;
  }

  /** Returns the cancellation reason of each cancelled order in the list. */
  public Map<OrderId, Reason> reasons(List<Order> orders) {
    return orders.stream()
        .filter(
            order ->
                order.status() == OrderStatus.CANCELLED && order.state() != OrderState.TOPPED_UP)
        .collect(Collectors.toMap(Order::id, this::reason));
  }

  /**
   * Returns why an order was cancelled. If no reason is stored, the order either expired or was
   * cancelled by staff.
   */
  private Reason reason(Order order) {
    return database
        .sql("SELECT reason FROM cancellation WHERE order_id = ?")
        .param(order.id().value())
        .query(Reason.class)
        .optional()
        .orElse(order.state() == OrderState.EXPIRED ? Reason.NOT_PAID_IN_TIME : Reason.SHOP);
  }
}
