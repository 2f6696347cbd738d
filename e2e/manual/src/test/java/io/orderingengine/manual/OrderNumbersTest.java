package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows the advice on order numbers and invoice numbers. */
final class OrderNumbersTest {

  private final JdbiShop shop = new JdbiShop();
  private final Jdbi jdbi = shop.jdbi;
  private final Orders orders = shop.engine.orders();
  private final Checkout cart =
      Checkout.by(shop.fixtures.user("Ada", 100).id())
          .item(shop.fixtures.product("Mug", 10, 5).id(), 1);

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  void externalIdIsAUniqueOrderNumber() {
    Checkout numbered = cart.externalId("WEB-1042");
    Order order = orders.checkout(numbered, "form-1").orElseThrow();
    assertThat(orders.findByExternalId("WEB-1042")).contains(order);
    assertThat(orders.checkout(numbered, "form-1").wasReplayed()).isTrue();
    assertThat(orders.checkout(numbered, "form-2").rejection())
        .containsInstanceOf(ExternalIdTaken.class);
    assertThat(orders.checkout(cart.externalId("WEB-1043"), "form-1").rejection())
        .containsInstanceOf(KeyReused.class);
  }

  // tag::invoiceNumber[]
  /** Returns an order's invoice number, and assigns the next one on the first call. */
  long invoiceNumber(OrderId orderId) {
    String lock = "SELECT last_number FROM invoice_counter FOR UPDATE";
    String find = "SELECT invoice_number FROM invoice WHERE order_id = ?";
    return jdbi.inTransaction(
        handle -> {
          long next = handle.select(lock).mapTo(long.class).one() + 1;
          Optional<Long> assigned =
              handle.select(find, orderId.value()).mapTo(long.class).findOne();
          if (assigned.isEmpty()) {
            handle.execute("INSERT INTO invoice VALUES (?, ?)", orderId.value(), next);
            handle.execute("UPDATE invoice_counter SET last_number = ?", next);
          }
          return assigned.orElse(next);
        });
  }

  // end::invoiceNumber[]

  @Test
  void concurrentAndRepeatedCallsLeaveNoGap() {
    shop.execute("CREATE TABLE invoice (order_id BIGINT PRIMARY KEY, invoice_number BIGINT)");
    shop.execute("CREATE TABLE invoice_counter (last_number BIGINT)");
    shop.execute("INSERT INTO invoice_counter VALUES (0)");
    for (long expected = 1; expected <= 3; expected++) {
      long number = expected;
      OrderId order = orders.checkout(cart).orElseThrow().id();
      Runnable issue = () -> assertThat(invoiceNumber(order)).isEqualTo(number);
      JdbiShop.runConcurrently(issue, issue);
    }
  }
}
