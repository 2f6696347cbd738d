package io.orderingengine.upgrade;

import static io.orderingengine.upgrade.RemovedCalls.call;
import static io.orderingengine.upgrade.RemovedCalls.command;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.books.ApiVersion;
import io.orderingengine.contract.books.EngineShopFacade;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Function;
import javax.sql.DataSource;

/**
 * Drives a shop on schema version 6 or 7, optionally through the payment calls that preceded {@code
 * Payments}.
 */
public final class Version6ShopDriver extends EngineShopFacade implements AutoCloseable {
  private final ApiVersion api;

  public Version6ShopDriver(
      DataSource database, Clock clock, boolean sharesRefunds, ApiVersion api) {
    super(build(engine(database, clock).sharedRefunds(sharesRefunds), api));
    this.api = api;
  }

  private static OrderingEngine build(OrderingEngineBuilder builder, ApiVersion api) {
    call(builder, "repayments", api != ApiVersion.UNTRACKED);
    return builder.build();
  }

  /** Creates or upgrades the tables, and returns a builder for an engine that uses them. */
  static OrderingEngineBuilder engine(DataSource database, Clock clock) {
    Schema.in(database).migrate();
    return AnyRelease.builder()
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
      return command(orders, "reportPayment", order, call.payment(), amount).isAccepted();
    }
    return call.reason() == null && report(call, amount);
  }

  /**
   * Confirms a payment only if the engine will accept it, because the reference model does not
   * represent rejected payments.
   */
  private boolean confirm(OrderId id, String payment, Money amount) {
    Order order = engine.orders().find(id).orElseThrow();
    return (boolean) call(order, "awaitsPayment")
        && order.toPay().equals(amount)
        && command(engine.orders(), "confirmPayment", id, payment, amount).isAccepted();
  }

  private boolean report(Call call, Money amount) {
    String name = call.verb() == Operation.REFUNDED ? "returned" : "failed";
    return command(call(engine, "repayments"), name, call.payment(), call.reference(), amount)
        .isAccepted();
  }

  @Override
  public void sendRefunds(Function<OwedRefund, String> provider) {
    if (api == ApiVersion.LEDGER) {
      super.sendRefunds(provider);
    } else if (api == ApiVersion.REPAYMENTS) {
      Object repayments = call(engine, "repayments");
      for (Object due : ((Page<?>) call(repayments, "due", PageRequest.oldestFirst(100))).items()) {
        var refund =
            new OwedRefund(
                (long) call(due, "id"),
                ((OrderId) call(due, "orderId")).value(),
                (String) call(due, "reference"),
                ((Money) call(due, "amount")).amount());
        if (provider.apply(refund) != null) {
          command(repayments, "done", refund.id()).orElseThrow();
        }
      }
    }
  }

  @Override
  public void close() {
    engine.close();
  }
}
