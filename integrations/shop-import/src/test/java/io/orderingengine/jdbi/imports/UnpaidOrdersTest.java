package io.orderingengine.jdbi.imports;

import static io.orderingengine.jdbi.imports.LampShopFixture.imported;
import static io.orderingengine.jdbi.imports.LampShopFixture.questions;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the import of Tom's order of 34,000 while its money has not arrived. */
class UnpaidOrdersTest {
  private static final OrderId ORDER = OrderId.of(2);
  private static final ProductOptionId LAMP = ProductOptionId.of(1);
  private static final String PENDING = "UPDATE orders SET status = 'PENDING' WHERE id = 2;";
  private static final String SHIPPED = "UPDATE orders SET status = 'SHIPPED' WHERE id = 2;";
  private static final String SHIPPED_AT =
      "ALTER TABLE orders ADD shipped_at DATE; UPDATE orders SET shipped_at = '2025-04-05' WHERE id = 2;";
  private static final String AWAITED =
      "UPDATE payment SET status = 'WAITING', paid_at = NULL, reference = NULL WHERE id = 2;";
  private static final String NO_PAYMENT = "DELETE FROM payment WHERE id = 2;";
  private static final String PART = "UPDATE payment SET amount = 4000 WHERE id = 2;";
  private static final String MARKED_UNPAID =
      "ALTER TABLE orders ADD payment_status VARCHAR(9); UPDATE orders SET payment_status = 'PENDING' WHERE id = 2;";

  private static ShopImport shop(String changes) throws Exception {
    return LampShopFixture.with(changes);
  }

  private static long expire(OrderingEngine engine) {
    return engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders();
  }

  private static void assertTransferPays(long due, OrderState state, ShopImport shop) {
    try (OrderingEngine engine = imported(shop)) {
      assertThat(expire(engine)).isZero();
      Order order = engine.orders().find(ORDER).orElseThrow();
      assertThat(order.state()).isEqualTo(state);
      assertThat(order.toPay()).isEqualTo(Money.of(due));
      assertThat(engine.catalog().findOption(LAMP).orElseThrow().stock()).isEqualTo(8);

      PaymentEvent transfer = PaymentEvent.received("transfer", Money.of(due));
      assertThat(engine.payments().record(ORDER, transfer).orElseThrow().status())
          .isEqualTo(OrderStatus.PAID);
      assertThat(engine.payments().pendingRefunds(ORDER)).isEmpty();
      assertThat(engine.audit().drifts()).isEmpty();
      ImportedShopAssertions.assertAddUp(engine);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PENDING + SHIPPED_AT + AWAITED,
        PENDING + SHIPPED_AT + NO_PAYMENT,
        SHIPPED + AWAITED,
        SHIPPED + NO_PAYMENT + MARKED_UNPAID
      })
  void shippedInvoiceStaysDue(String changes) throws Exception {
    assertTransferPays(34_000, OrderState.SHIPPED_UNPAID, shop(changes));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PENDING + SHIPPED_AT + PART,
        SHIPPED + PART + MARKED_UNPAID,
        SHIPPED + PART + "INSERT INTO payment VALUES (4, 2, 'WAITING', 30000, NULL, NULL)",
        SHIPPED + AWAITED + "INSERT INTO balance_history VALUES (4, 2, -4000, 'USE', 2, NULL)"
      })
  void restOfAShippedInvoiceStaysDue(String changes) throws Exception {
    assertTransferPays(30_000, OrderState.SHIPPED_UNPAID, shop(changes));
  }

  @Test
  void statusCanMeanShippedAndUnpaid() throws Exception {
    ShopImport shop = shop(SHIPPED + NO_PAYMENT).means("SHIPPED", OrderStatus.PLACED);
    assertTransferPays(34_000, OrderState.SHIPPED_UNPAID, shop);
  }

  @Test
  void shippedInvoiceIsListedAndCanBeReturned() throws Exception {
    try (OrderingEngine engine = imported(shop(SHIPPED + AWAITED))) {
      assertThat(engine.reports().openInvoices(ZoneOffset.UTC, PageRequest.oldestFirst(9)).items())
          .extracting(invoice -> invoice.order().id())
          .containsExactly(ORDER);
      assertThat(engine.orders().cancel(ORDER).isAccepted()).isFalse();

      engine.orders().returnUnpaid(ORDER).orElseThrow();

      assertThat(engine.payments().pendingRefunds(ORDER)).isEmpty();
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SHIPPED_AT + AWAITED,
        SHIPPED + MARKED_UNPAID,
        SHIPPED + "UPDATE payment SET status = NULL WHERE id = 2; ALTER TABLE payment DROP paid_at"
      })
  void doubtfulPaymentIsAQuestionAndNeverADiscount(String changes) throws Exception {
    ShopImport shop = shop(changes);
    assertThat(questions(shop)).singleElement().asString().contains("order 2", "ORDER_NOT_PAID");
    assertTransferPays(34_000, OrderState.SHIPPED_UNPAID, shop.accept("ORDER_NOT_PAID"));
  }

  @Test
  void missingRestOfAShippedOrderIsAQuestionAndNeverADiscount() throws Exception {
    ShopImport shop = shop(SHIPPED + PART).accept("UNDERPAID");
    assertThat(questions(shop)).singleElement().asString().contains("order 2", "ORDER_NOT_PAID");
    assertTransferPays(30_000, OrderState.SHIPPED_UNPAID, shop.accept("ORDER_NOT_PAID"));
  }

  @Test
  void unshippedOrderThatIsOnlyMarkedAsPaidStaysDue() throws Exception {
    ShopImport shop = shop(AWAITED).accept("ORDER_NOT_PAID");
    assertTransferPays(34_000, OrderState.AWAITING_SHIPMENT, shop);
  }

  @Test
  void shippedOrderWithoutAnySignOfPaymentIsAQuestion() throws Exception {
    String paidAt =
        "ALTER TABLE orders ADD paid_at DATE; UPDATE orders SET paid_at = order_date WHERE id <> 2";
    assertThat(questions(shop(SHIPPED + "DROP TABLE payment;" + paidAt).without(Table.PAYMENTS)))
        .singleElement()
        .asString()
        .contains("order 2", "'PENDING' AS payment_status");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE orders ADD refunded_amount INT; UPDATE orders SET refunded_amount = 4000 WHERE id = 2",
        "ALTER TABLE order_item ADD refunded_quantity INT; UPDATE order_item SET refunded_quantity = 1 WHERE id = 3"
      })
  void creditOnAShippedInvoiceIsAQuestion(String credit) throws Exception {
    assertThat(questions(shop(PENDING + SHIPPED_AT + AWAITED + credit)))
        .singleElement()
        .asString()
        .contains("order 2", "UNPAID_WITH_REFUND");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ALTER TABLE orders ADD expires_at TIMESTAMP"})
  void missingDeadlineIsAQuestion(String column) throws Exception {
    ShopImport shop = shop(PENDING + AWAITED + column);
    assertThat(questions(shop)).singleElement().asString().contains("order 2", "AS expires_at");

    String select =
        "SELECT id, user_id, status, payment_amount, order_date, DATE '2099-01-01' AS expires_at FROM orders";
    assertTransferPays(34_000, OrderState.AWAITING_PAYMENT, shop.select(Table.ORDERS, select));
    try (OrderingEngine engine = imported(shop.accept("NO_DEADLINE"))) {
      assertThat(expire(engine)).isOne();
    }
  }
}
