package io.orderingengine.contract.books;

import io.orderingengine.contract.books.ExpectedOrderHistory.Step;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;

/** What each step of one order adds to the shop's totals. */
final class ExpectedRevenue {
  private final ExpectedInvoice invoice;
  private Totals total = Totals.ZERO;
  private boolean countsReceipts;
  private boolean isTakenBack;
  boolean hasCountedReceipts;

  /** The totals that the order would have if it had never counted. */
  private Totals unsold = Totals.ZERO;

  /** The order's sale, or null while the order does not count. */
  private Amounts sale;

  ExpectedRevenue(ExpectedInvoice invoice) {
    this.invoice = invoice;
  }

  Totals total() {
    return total;
  }

  /** Counts the order with its price, from the next step on. */
  void sell(Amounts price) {
    raiseSaleTo(price);
    countsReceipts = false;
  }

  /** Counts a written-off invoice with the most money that it holds from the next step on. */
  void countReceipts() {
    countsReceipts = true;
    hasCountedReceipts = true;
  }

  /** Stops counting an order that ends unpaid. */
  void takeBack() {
    sale = null;
    isTakenBack = true;
    countsReceipts = false;
  }

  /** Returns what a step adds to the totals, given the money that the order holds afterwards. */
  Totals post(Step step, Amounts held) {
    Money collected = isTakenBack ? held.balance() : Money.ZERO;
    Amounts loss = new Amounts(collected, Money.of(Math.min(0, held.provider().amount())));
    unsold = unsold.plus(totals(step, loss.minus(unsold.revenue())));
    if (countsReceipts && !held.equals(loss)) {
      raiseSaleTo(held.minus(loss));
    }
    Totals sold = changeOfSale();
    Totals posting =
        sold.plus(
            sale == null
                ? changeToUnsold()
                : totals(step, held.minus(total.revenue()).minus(sold.sales())));
    total = total.plus(posting);
    return posting;
  }

  private void raiseSaleTo(Amounts amount) {
    if (sale == null || amount.total().amount() >= sale.total().amount()) {
      sale = amount;
    }
  }

  private Totals changeToUnsold() {
    return new Totals(
        0,
        Amounts.ZERO,
        Money.ZERO,
        Money.ZERO,
        unsold.refunds().minus(total.refunds()),
        unsold.chargebacks().minus(total.chargebacks()),
        unsold.recovered().minus(total.recovered()));
  }

  private Totals changeOfSale() {
    long orders = sale == null ? 0 : 1;
    Amounts sales = sale == null ? Amounts.ZERO : sale;
    return new Totals(
        orders - total.orders(),
        sales.minus(total.sales()),
        Money.of(orders * invoice.sum(item -> item.discount)).minus(total.discounts()),
        Money.of(Math.min(invoice.cart.fee(), sales.total().amount())).minus(total.fees()),
        Amounts.ZERO,
        Money.ZERO,
        Amounts.ZERO);
  }

  private static Totals totals(Step step, Amounts change) {
    Money chargeback =
        switch (step.type()) {
          case CHARGED_BACK -> Money.of(step.amount());
          case REINSTATED -> Money.of(-step.amount());
          default -> Money.ZERO;
        };
    boolean isRefund =
        switch (step.type()) {
          case REFUNDED, CANCELLED, EXPIRED, REFUND_SENT, REFUND_PAID_MANUALLY, REFUND_FAILED ->
              true;
          default -> false;
        };
    Amounts refunds = isRefund ? Amounts.ZERO.minus(change) : Amounts.ZERO;
    Amounts recovered = isRefund ? Amounts.ZERO : change.plus(new Amounts(Money.ZERO, chargeback));
    return new Totals(0, Amounts.ZERO, Money.ZERO, Money.ZERO, refunds, chargeback, recovered);
  }
}
