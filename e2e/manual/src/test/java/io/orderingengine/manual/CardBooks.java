package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;

/** A card provider whose books count only the money that it has moved. Not thread-safe. */
public final class CardBooks {
  private final JdbiShop application;
  private final OrderingEngine engine;
  private final Map<String, Long> refundable = new HashMap<>();
  private long charged;
  private long refunded;
  private long disputed;

  public CardBooks(JdbiShop application) {
    this.application = application;
    engine = application.engine;
    MaintenanceSettings.of(engine.maintenance())
        .refundHandler(
            request -> {
              long amount = request.amount().amount();
              assertThat(refundable.merge(request.paymentId(), -amount, Long::sum)).isNotNegative();
              refunded += amount;
              return "re_" + request.key();
            });
  }

  /** Charges the order's amount due, if any. */
  public OrderId pay(Order order) {
    if (order.toPay().isPositive()) {
      charged += order.toPay().amount();
      refundable.put("pi_" + order.id(), order.toPay().amount());
      engine
          .payments()
          .record(order.id(), PaymentEvent.received("pi_" + order.id(), order.toPay()))
          .orElseThrow();
    }
    return order.id();
  }

  public Order chargeBack(OrderId order, long amount) {
    disputed += amount;
    return engine
        .payments()
        .record(order, PaymentEvent.reversed("pi_" + order, "dp", Money.of(amount)))
        .orElseThrow();
  }

  public Order reinstate(OrderId order, long amount) {
    disputed -= amount;
    return engine
        .payments()
        .record(order, PaymentEvent.reinstated("pi_" + order, "dp", Money.of(amount)))
        .orElseThrow();
  }

  /** Sends the pending refunds, and returns the money that the shop has received and kept. */
  public long settle() {
    engine.maintenance().runOnce(MaintenanceTask.REFUNDS).orElseThrow();
    return charged - refunded - disputed;
  }

  /** Returns the engine's totals for today, to compare with these books. */
  public Totals reportedToday() {
    LocalDate today = LocalDate.ofInstant(application.clock.instant(), ZoneOffset.UTC);
    return engine.reports().totals(today, today, ZoneOffset.UTC).total();
  }
}
