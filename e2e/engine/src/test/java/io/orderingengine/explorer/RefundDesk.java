package io.orderingengine.explorer;

import io.orderingengine.order.CreditNote;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;

/** Reduces prices and refunds the fee of a taxed order, and checks its credit notes. */
record RefundDesk(SmallShop shop) {
  void grant(Orders orders, long reduction, long fee) {
    Bill bill = shop.bill;
    boolean isLeft =
        reduction <= bill.goods() && fee <= bill.fee() && reduction + fee <= refundable();
    NewRefund refund =
        NewRefund.empty().addReduction(shop.mug, Money.of(reduction)).fee(Money.of(fee));
    boolean isAccepted = quoteAndGrant(orders, refund);
    shop.require(isAccepted == isLeft, "exactly what is left of a price or a fee can be refunded");
    if (isAccepted) {
      bill.reduction += reduction;
      bill.refundedFee += fee;
    }
  }

  /** Refunds the goods and the fee, although the customer keeps the goods. */
  void grantAll(Orders orders) {
    if (shop.bill.goods() + shop.bill.fee() > 0) {
      grant(orders, shop.bill.goods(), shop.bill.fee());
    }
  }

  void dropOneWithFee() {
    ReturnedItem unit = ReturnedItem.toStock(shop.mug, 1).neverShipped();
    if (quoteAndGrant(shop.orders, NewRefund.empty().item(unit).remainingFee())) {
      shop.droppedOne();
      shop.bill.refundedFee += Math.min(shop.bill.fee(), shop.bill.total());
    }
  }

  private boolean quoteAndGrant(Orders orders, NewRefund refund) {
    Outcome<CreditNote> quote = shop.engine.orders().quoteRefund(shop.id, refund);
    Outcome<Refund> outcome = orders.grantRefund(shop.id, refund, shop.newId());
    shop.require(quote.rejection().equals(outcome.rejection()), "a quote predicts a rejection");
    if (quote.isAccepted() && outcome.isAccepted()) {
      List<CreditNote> notes = details().creditNotes();
      shop.require(
          notes.get(notes.size() - 1).lines().equals(quote.orElseThrow().lines()),
          "a quote predicts its credit note");
    }
    return outcome.isAccepted();
  }

  void check() {
    OrderDetails details = details();
    shop.require(
        details.refundableFee().amount() == Math.min(shop.bill.fee(), refundable()),
        "the details tell what is left of the fee");
    shop.require(
        details.creditNotes().stream().allMatch(RefundDesk::addsUp),
        "a credit note's lines and rates add up to its amount");
    boolean hasNoteForEverything =
        !shop.bill.isCancelled || details.creditNotes().stream().anyMatch(CreditNote::cancellation);
    if (hasNoteForEverything) {
      checkTax(details);
    }
  }

  private void checkTax(OrderDetails details) {
    Bill bill = shop.bill;
    long held =
        tax(details.tax())
            - details.creditNotes().stream().mapToLong(note -> tax(note.tax())).sum();
    if (bill.total() == 0) {
      shop.require(held == 0, "refunds of the whole price give back the whole tax");
    } else if (bill.goodwill == 0) {
      shop.require(
          held == bill.goods() * 25 / 125 + bill.fee() * 20 / 120,
          "the goods and the fee are refunded at their own rates");
    }
  }

  private static boolean addsUp(CreditNote note) {
    long lines = note.lines().stream().mapToLong(line -> line.amount().amount()).sum();
    long rates = note.tax().rates().stream().mapToLong(rate -> rate.gross().amount()).sum();
    return lines == note.amount().amount() && rates == lines;
  }

  private static long tax(TaxBreakdown breakdown) {
    return breakdown.rates().stream().mapToLong(rate -> rate.tax().amount()).sum();
  }

  private long refundable() {
    Order order = shop.order();
    boolean awaitsPayment = order.status() == OrderStatus.PLACED && order.expiresAt() != null;
    return awaitsPayment ? 0 : shop.bill.total();
  }

  private OrderDetails details() {
    return shop.orders.details(shop.id).orElseThrow();
  }
}
