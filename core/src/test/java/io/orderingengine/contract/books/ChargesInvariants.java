package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.report.Charges;
import io.orderingengine.value.Money;
import java.util.List;

/** The rules of refund lines and charges that also hold for older and imported orders. */
public final class ChargesInvariants {
  private ChargesInvariants() {}

  /** Asserts that an order's charges follow from its listed refunds, and returns the charges. */
  public static Charges assertHold(OrderingEngine engine, Order order) {
    Charges charges = TestReads.charges(engine, order.id());
    if (order.payment().paidAt() == null
        || (order.status() == OrderStatus.CANCELLED
            && order.items().stream().anyMatch(item -> item.shipped() > 0))) {
      return charges;
    }
    Money tax = order.items().stream().map(OrderItem::charge).reduce(Money.ZERO, Money::plus);
    Money named = order.paymentAmount();
    for (CreditNote note : TestReads.creditNotes(engine, order.id())) {
      assertThat(note.lines().stream().map(CreditNoteLine::amount).reduce(Money.ZERO, Money::plus))
          .isEqualTo(note.amount());
      named = named.minus(TestReads.itemized(note));
      tax = tax.minus(TestReads.charges(note));
    }
    assertThat(List.of(charges.remaining(), charges.unallocated()))
        .as("remaining charges and unallocated of order=%s,", order.id())
        .containsExactly(
            tax, named.minus(engine.orders().account(order.id()).orElseThrow().revenue()));
    return charges;
  }
}
