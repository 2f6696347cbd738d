package io.orderingengine.examples;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.sql.DataSource;

/**
 * Demonstrates a complete setup without a framework: a database, card payments, events and
 * maintenance.
 */
public final class PlainShopMain {
  private PlainShopMain() {}

  // tag::setup[]
  static OrderingEngine open(DataSource pool, RefundHandler cards, OrderingEventHandler warehouse) {
    Schema.in(pool).migrate();
    return OrderingEngine.builder()
        .store(JdbiStore.of(pool).build())
        .refundHandler(cards)
        .eventDelivery(Delivery.to(warehouse))
        .forgetKeysAfter(Duration.ofDays(30))
        .build();
  }

  // end::setup[]

  /** Handles the payment provider's webhook. */
  static void onCardPayment(OrderingEngine engine, OrderId order, String paymentId, Money amount) {
    engine.payments().record(order, PaymentEvent.received(paymentId, amount)).orElseThrow();
  }

  public static void main(String[] args) throws InterruptedException {
    BlockingQueue<OrderingEvent> warehouse = new LinkedBlockingQueue<>();
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl("jdbc:h2:mem:plain-shop");
      try (OrderingEngine engine = open(pool, PlainShopMain::refund, warehouse::add)) {
        OrderId order = engine.orders().place(cart(engine)).orElseThrow().id();
        onCardPayment(engine, order, "charge-1", Money.of(4_000));
        while (warehouse.take().type() != EventType.ORDER_PAID) {
          // Skips the earlier events. A real warehouse also checks that the order is not on hold.
        }
        System.out.println("warehouse: received the ORDER_PAID event");
        System.out.println("customer:  cancels the order before it ships");
        engine.orders().cancel(order).orElseThrow();
        engine.maintenance().runOnce().orElseThrow(); // avoids waiting a minute for the next run
      }
    }
  }

  private static Checkout cart(OrderingEngine engine) {
    UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    NewProduct mugs = NewProduct.named("Mug", Money.of(4_000), 5);
    ProductOptionId mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id();
    return Checkout.by(ada).item(mug, 1);
  }

  private static String refund(RefundRequest request) {
    System.out.println("provider:  refunded " + request.amount() + " of " + request.paymentId());
    return "refund-" + request.key();
  }
}
