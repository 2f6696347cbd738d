package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the bank statement snippet of docs/integrations/providers.md. */
final class BankStatementPageTest {
  private final TestShop shop = TestShop.open();
  private final OrderingEngine engine = shop.engine();
  private final Orders orders = engine.orders();
  private final Payments payments = engine.payments();
  private final OrderId order =
      orders
          .place(Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 1_000, 5).id(), 1))
          .orElseThrow()
          .id();

  /**
   * A line of a bank statement.
   *
   * @param original for a reversal, the id of the reversed line
   */
  private record BankLine(String id, long amount, OrderId order, String original) {}

  // tag::bank[]
  void bank(BankLine line) {
    PaymentEvent event =
        line.amount() > 0
            ? PaymentEvent.received(line.id(), Money.of(line.amount()))
            : PaymentEvent.reversed(line.original(), line.id(), Money.of(-line.amount()));
    payments.record(line.order(), event).orElseThrow();
  }

  // end::bank[]

  @AfterEach
  void close() {
    shop.close();
  }

  private Order found() {
    return orders.find(order).orElseThrow();
  }

  private List<PendingRefund> due() {
    return payments.pendingRefunds(PageRequest.oldestFirst(10)).items();
  }

  @Test
  void partialTransfersAndReversalsAreRecorded() {
    bank(new BankLine("line-1", 600, order, ""));
    assertThat(found().toPay()).isEqualTo(Money.of(400));
    bank(new BankLine("line-2", 400, order, ""));
    assertThat(found().status()).isEqualTo(OrderStatus.PAID);
    bank(new BankLine("line-3", -400, order, "line-2"));
    assertThat(found().toPay()).isEqualTo(Money.of(400));
    bank(new BankLine("line-4", 500, order, ""));
    assertThat(due()).extracting(PendingRefund::amount).containsExactly(Money.of(100));
  }
}
