package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.books.trade.TradedCard;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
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

    void giveBack(CreditNoteLine line) {
      long discountShare =
          item.unitPrice()
              .times(line.quantity())
              .plus(line.charge())
              .minus(line.kept())
              .minus(line.amount())
              .amount();
      boolean mayRoundDown =
          wasExchanged && item.discountShare().isPositive() && item.charge().isPositive();
      assertThat(Math.min(discountShare, line.charge().amount()))
          .as("the discount and the charge of %s", line)
          .isGreaterThanOrEqualTo(mayRoundDown ? -1 : 0);
      assertThat(line.kept().amount()).as("withheld in %s", line).isNotNegative();
      assertThat(line.amount().amount()).as("the amount of %s", line).isNotNegative();
      units += line.quantity();
      discount += discountShare;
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
  private List<CreditNote> refunds = List.of();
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
  void enter(Order after, List<CreditNote> listed, Refund returned) {
    List<CreditNote> added = new ArrayList<>(listed);
    added.removeAll(refunds);
    assertThat(listed).as("earlier refunds").containsAll(refunds);
    assertThat(added).hasSizeLessThan(2);
    boolean isCancelledNow =
        order.status() == OrderStatus.PAID && after.status() == OrderStatus.CANCELLED;
    assertThat(added.stream().anyMatch(CreditNote::cancellation)).isEqualTo(isCancelledNow);
    if (returned != null) {
      assertThat(added)
          .singleElement()
          .extracting(CreditNote::id, CreditNote::amount, CreditNote::deducted)
          .containsExactly(returned.id(), returned.amount(), returned.deducted());
    }
    enterUnits(after, added.isEmpty() ? List.of() : returns(added.get(0)), isCancelledNow);
    added.forEach(this::enter);
    refunds = listed;
    order = after;
    wasInvoice |= after.status() == OrderStatus.PLACED && after.expiresAt() == null;
    wasPaid |= after.status() == OrderStatus.PAID;
  }

  private void enter(CreditNote refund) {
    Money adjustment = TestReads.sum(refund, CreditNoteLine.Type.ADJUSTMENT);
    assertThat(TestReads.itemized(refund).plus(adjustment)).isEqualTo(refund.amount());
    if (refund.cancellation()) {
      assertThat(List.of(refund.amount(), TestReads.sum(refund, CreditNoteLine.Type.FEE)))
          .containsExactly(order.refundableAmount(), order.feeAmount());
    } else if (!returns(refund).isEmpty() && adjustment.isPositive()) {
      throw new AssertionError("returned units have left money unallocated: " + refund);
    }
    returns(refund).forEach(line -> goods.get(line.itemId()).giveBack(line));
    named -= TestReads.itemized(refund).amount();
    hasUndatedRefund |=
        refund.amount().amount() == 0 && TestReads.charges(refund).isPositive() && wasInvoice;
    if (wasPaid) {
      refunded += TestReads.charges(refund).amount();
    } else {
      collected -= TestReads.charges(refund).amount();
    }
  }

  private static List<CreditNoteLine> returns(CreditNote note) {
    return note.lines().stream().filter(line -> line.type() == CreditNoteLine.Type.RETURN).toList();
  }

  /** Checks that the lines name exactly the units that have left the order. */
  private void enterUnits(Order after, List<CreditNoteLine> lines, boolean isCancelledNow) {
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

  /** Returns the order's charges, given what the order has added to the totals' revenue. */
  Charges charges(long revenue, Charges reported) {
    if (hasUndatedRefund && wasPaid) {
      collected += reported.refunded().amount() - refunded;
      refunded = reported.refunded().amount();
    }
    boolean isSale = counts && (wasPaid || order.status() != OrderStatus.CANCELLED);
    return isSale
        ? new Charges(Money.of(collected), Money.of(refunded), Money.of(named - revenue))
        : new Charges(Money.ZERO, Money.ZERO, Money.of(-revenue));
  }
}
