package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RefundLine;
import io.orderingengine.report.Charges;
import io.orderingengine.value.Money;
import java.util.List;

/** The rules of refund lines and charges that also hold for older and imported orders. */
public final class ChargesInvariants {
  private ChargesInvariants() {}

  /** Asserts that an order's charges follow from its listed refunds, and returns the charges. */
  public static Charges assertHold(OrderingEngine engine, Order order) {
    Charges charges = engine.reports().charges(List.of(order.id())).get(order.id());
    if (order.payment().paidAt() == null
        || (order.status() == OrderStatus.CANCELLED
            && order.items().stream().anyMatch(item -> item.shipped() > 0))) {
      return charges;
    }
    Money tax = order.items().stream().map(OrderItem::charge).reduce(Money.ZERO, Money::plus);
    Money named = order.paymentAmount();
    for (ItemizedRefund refund : engine.orders().refunds(order.id())) {
      Money lines = refund.lines().stream().map(RefundLine::amount).reduce(Money.ZERO, Money::plus);
      assertThat(lines.plus(refund.fee()).plus(refund.unallocated())).isEqualTo(refund.amount());
      named = named.minus(lines).minus(refund.fee());
      tax = tax.minus(refund.charges());
    }
    assertThat(List.of(charges.net(), charges.unallocated()))
        .as("net charges and unallocated of order=%s,", order.id())
        .containsExactly(tax, named.minus(engine.orders().account(order.id()).orElseThrow().net()));
    return charges;
  }
}
