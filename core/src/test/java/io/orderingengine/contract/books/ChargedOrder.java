package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.RefundLine;
import io.orderingengine.report.Charges;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The books of one order in {@link ChargesTrade}: what each item still has to give back. */
final class ChargedOrder {
  /** An item of the checkout, together with its replacements. */
  private static final class Goods {
    final OrderItem item;
    long units;
    long discount;
    long charge;
    boolean wasExchanged;

    Goods(OrderItem item) {
      this.item = item;
    }

    void giveBack(RefundLine line) {
      boolean mayRoundDown =
          wasExchanged && item.discountShare().isPositive() && item.charge().isPositive();
      assertThat(Math.min(line.discountShare().amount(), line.charge().amount()))
          .as("the discount and the charge of %s", line)
          .isGreaterThanOrEqualTo(mayRoundDown ? -1 : 0);
      assertThat(line.withheld().amount()).as("withheld in %s", line).isNotNegative();
      assertThat(line.amount().amount()).as("the amount of %s", line).isNotNegative();
      assertThat(line.price()).as("the price").isEqualTo(item.unitPrice().times(line.quantity()));
      units += line.quantity();
      discount += line.discountShare().amount();
      charge += line.charge().amount();
      assertShare("discount", discount, item.discountShare().amount());
      assertShare("charge", charge, item.charge().amount());
    }

    private void assertShare(String name, long given, long whole) {
      long share = whole * units / item.quantity();
      long rounding = wasExchanged && units < item.quantity() ? item.quantity() : 0;
      assertThat(given)
          .as("the %s of %s units of %s", name, units, item)
          .isBetween(share - rounding, Math.min(whole, share + rounding));
    }
  }

  final OrderId id;
  final TradedCard card;
  Order order;

  /** Whether the order has begun to count in the totals. */
  boolean counts;

  private final Map<Long, Goods> goods = new HashMap<>();
  private List<ItemizedRefund> refunds = List.of();
  private boolean wasPaid;
  private boolean wasInvoice;

  /** Whether an invoice has a refund of zero, which only its time places before the payment. */
  private boolean hasUndatedRefund;

  private long collected;
  private long refunded;

  /** The price, less the lines and fees that were refunded. */
  private long named;

  ChargedOrder(Order placed) {
    id = placed.id();
    card = new TradedCard("card " + id);
    order = placed;
    wasPaid = placed.status() == OrderStatus.PAID;
    named = placed.paymentAmount().amount();
    for (OrderItem item : placed.items()) {
      goods.put(item.id(), new Goods(item));
      collected += item.charge().amount();
    }
  }

  /** Enters a call's effects, and checks the refund that it has added, if any. */
  void enter(Order after, List<ItemizedRefund> listed, Refund returned) {
    List<ItemizedRefund> added = new ArrayList<>(listed);
    added.removeAll(refunds);
    assertThat(listed).as("earlier refunds").containsAll(refunds);
    assertThat(added).hasSizeLessThan(2);
    boolean isCancelledNow =
        order.status() == OrderStatus.PAID && after.status() == OrderStatus.CANCELLED;
    assertThat(added.stream().anyMatch(ItemizedRefund::cancellation)).isEqualTo(isCancelledNow);
    if (returned != null) {
      assertThat(added)
          .singleElement()
          .extracting(ItemizedRefund::id, ItemizedRefund::amount, ItemizedRefund::deducted)
          .containsExactly(returned.id(), returned.amount(), returned.deducted());
    }
    enterUnits(after, added.isEmpty() ? List.of() : added.get(0).lines(), isCancelledNow);
    added.forEach(this::enter);
    refunds = listed;
    order = after;
    wasInvoice |= after.status() == OrderStatus.PLACED && after.expiresAt() == null;
    wasPaid |= after.status() == OrderStatus.PAID;
  }

  private void enter(ItemizedRefund refund) {
    Money lines = refund.lines().stream().map(RefundLine::amount).reduce(Money.ZERO, Money::plus);
    assertThat(lines.plus(refund.fee()).plus(refund.unallocated())).isEqualTo(refund.amount());
    if (refund.cancellation()) {
      assertThat(List.of(refund.amount(), refund.fee()))
          .containsExactly(order.refundableAmount(), order.feeAmount());
    } else if (!refund.lines().isEmpty() && refund.unallocated().isPositive()) {
      throw new AssertionError("returned units have left money unallocated: " + refund);
    }
    refund.lines().forEach(line -> goods.get(line.itemId()).giveBack(line));
    named -= lines.plus(refund.fee()).amount();
    hasUndatedRefund |=
        refund.amount().amount() == 0 && refund.charges().isPositive() && wasInvoice;
    if (wasPaid) {
      refunded += refund.charges().amount();
    } else {
      collected -= refund.charges().amount();
    }
  }

  /** Checks that the lines name exactly the units that have left the order. */
  private void enterUnits(Order after, List<RefundLine> lines, boolean isCancelledNow) {
    Map<Long, Long> gone = new HashMap<>();
    for (int i = 0; i < order.items().size(); i++) {
      OrderItem item = order.items().get(i);
      long now = isCancelledNow ? item.quantity() : after.items().get(i).refunded();
      if (now > item.refunded()) {
        gone.put(item.id(), now - item.refunded());
      }
    }
    boolean isExchange = after.items().size() > order.items().size();
    if (!isExchange && (wasPaid || !lines.isEmpty())) {
      Map<Long, Long> named = new HashMap<>();
      lines.forEach(line -> named.put(line.itemId(), line.quantity()));
      assertThat(named).as("the units of the lines").isEqualTo(gone);
    }
  }

  void exchange(long itemId, long replacementId) {
    goods.put(replacementId, goods.get(itemId));
    goods.get(itemId).wasExchanged = true;
  }

  /** Returns the order's charges, given what the order has added to the totals' net. */
  Charges charges(long net, Charges reported) {
    if (hasUndatedRefund && wasPaid) {
      collected += reported.refunded().amount() - refunded;
      refunded = reported.refunded().amount();
    }
    boolean isSale = counts && (wasPaid || order.status() != OrderStatus.CANCELLED);
    return isSale
        ? new Charges(Money.of(collected), Money.of(refunded), Money.of(named - net))
        : new Charges(Money.ZERO, Money.ZERO, Money.of(-net));
  }
}
