package io.orderingengine.internal;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.ClaimRepayment;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.KnownOrder;
import io.orderingengine.internal.command.Lookup;
import io.orderingengine.internal.command.NotFound;
import io.orderingengine.internal.command.OnKnownOrders;
import io.orderingengine.internal.command.ReportMovement;
import io.orderingengine.internal.command.ReportRepayment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.PaymentNotFound;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

public final class EngineRepayments implements Repayments {
  private final CommandGateway gateway;

  public EngineRepayments(CommandGateway gateway) {
    this.gateway = gateway;
  }

  @Override
  public Page<Repayment> due(PageRequest request) {
    return gateway.page(
        request, StoreQueries::dueRepayments, CommandGateway::position, FromRows::repayment);
  }

  @Override
  public boolean claim(long repaymentId, Duration time) {
    Require.positive("repaymentId", repaymentId);
    return gateway
        .run(new ClaimRepayment(repaymentId, Require.positive("time", time)))
        .orElseThrow();
  }

  @Override
  public Outcome<Repayment> done(long repaymentId) {
    return gateway.run(new ReportRepayment(Require.positive("repaymentId", repaymentId)));
  }

  @Override
  public Outcome<Order> returned(String reference, String movement, Money amount) {
    return report(reference, movement, amount, false);
  }

  @Override
  public Outcome<Order> failed(String reference, String movement, Money amount) {
    return report(reference, movement, amount, true);
  }

  private Outcome<Order> report(
      String reference, String movement, Money amount, boolean hasFailed) {
    Require.text("reference", reference, Require.TEXT);
    Require.text("movement", movement, Require.TEXT);
    long moved = Require.positive("amount", Require.present("amount", amount).amount());
    return gateway.run(lookup(reference, movement, moved, hasFailed));
  }

  /** Finds the order of a payment, with all its payments. */
  private static Lookup<Order> lookup(
      String reference, String movement, long amount, boolean hasFailed) {
    return queries -> {
      OutsidePaymentRow payment = queries.find(Table.OUTSIDE_PAYMENTS.key(reference));
      OrderRows order = payment == null ? null : queries.order(payment.orderId());
      if (order == null) {
        return new NotFound<>(ReportMovement.kind(hasFailed), new PaymentNotFound(reference), null);
      }
      KnownOrder known = KnownOrder.whole(order, queries);
      return new OnKnownOrders<>(
          List.of(known),
          new ReportMovement(known, reference, movement, amount, hasFailed),
          lookup(reference, movement, amount, hasFailed));
    };
  }

  @Override
  public List<Repayment> of(OrderId orderId) {
    long order = Require.present("orderId", orderId).value();
    return all(queries -> queries.repayments(order));
  }

  @Override
  public List<Repayment> findByReference(String reference) {
    Require.text("reference", reference, Require.TEXT);
    return all(queries -> queries.repayments(reference));
  }

  private List<Repayment> all(Function<StoreQueries, List<RepaymentRow>> query) {
    return gateway.read(query).stream().map(FromRows::repayment).toList();
  }
}
