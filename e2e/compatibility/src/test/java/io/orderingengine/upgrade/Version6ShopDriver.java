package io.orderingengine.upgrade;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.books.ApiVersion;
import io.orderingengine.contract.books.EngineShopFacade;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Function;
import javax.sql.DataSource;

/**
 * Drives a shop on version 6 of the engine, optionally through the deprecated payment calls. {@link
 * ReleasedJarsClassLoader} loads this class together with that version's jars.
 */
@SuppressWarnings("deprecation")
public final class Version6ShopDriver extends EngineShopFacade implements AutoCloseable {
  private final ApiVersion api;

  public Version6ShopDriver(
      DataSource database, Clock clock, boolean sharesRefunds, ApiVersion api) {
    super(
        engine(database, clock)
            .sharedRefunds(sharesRefunds)
            .repayments(api != ApiVersion.UNTRACKED)
            .build());
    this.api = api;
  }

  /** Creates or upgrades the tables, and returns a builder for an engine that uses them. */
  static OrderingEngineBuilder engine(DataSource database, Clock clock) {
    Schema.in(database).createIfMissing();
    return OrderingEngine.builder()
        .store(JdbiStore.of(database).build())
        .clock(clock)
        .commandTimeout(Duration.ofMinutes(1));
  }

  @Override
  public boolean run(Call call) {
    if (api == ApiVersion.LEDGER || call.payment() == null) {
      return super.run(call);
    }
    var order = OrderId.of(call.order());
    Money amount = Money.of(call.amount());
    if (api == ApiVersion.UNTRACKED) {
      return call.reason() == null && confirm(order, call.payment(), amount);
    } else if (call.verb() == Operation.RECEIVED) {
      Orders orders =
          call.reason() == null ? engine.orders() : engine.orders().withReason(call.reason());
      return orders.reportPayment(order, call.payment(), amount).isAccepted();
    }
    return call.reason() == null && report(call, amount);
  }

  /**
   * Confirms a payment only if the engine will accept it, because the reference model does not
   * represent rejected payments.
   */
  private boolean confirm(OrderId id, String payment, Money amount) {
    Order order = engine.orders().find(id).orElseThrow();
    return order.awaitsPayment()
        && order.toPay().equals(amount)
        && engine.orders().confirmPayment(id, payment, amount).isAccepted();
  }

  private boolean report(Call call, Money amount) {
    Repayments repayments = engine.repayments();
    String reference = call.payment();
    String movement = call.reference();
    return call.verb() == Operation.REFUNDED
        ? repayments.returned(reference, movement, amount).isAccepted()
        : repayments.failed(reference, movement, amount).isAccepted();
  }

  @Override
  public void sendRefunds(Function<OwedRefund, String> provider) {
    if (api == ApiVersion.LEDGER) {
      super.sendRefunds(provider);
    } else if (api == ApiVersion.REPAYMENTS) {
      for (Repayment due : engine.repayments().due(PageRequest.oldestFirst(100)).items()) {
        if (provider.apply(
                new OwedRefund(
                    due.id(), due.orderId().value(), due.reference(), due.amount().amount()))
            != null) {
          engine.repayments().done(due.id()).orElseThrow();
        }
      }
    }
  }

  @Override
  public void close() {
    engine.close();
  }
}
