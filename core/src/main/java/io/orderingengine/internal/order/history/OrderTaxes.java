package io.orderingengine.internal.order.history;

import io.orderingengine.internal.order.mapper.EditRows;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.model.AmountsByRate;
import io.orderingengine.internal.order.model.NoteAmounts;
import io.orderingengine.internal.order.model.OrderTax;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.OrderEditRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.CanIgnoreReturnValue;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Derives what one order adds to the tax report, and when. */
public final class OrderTaxes {
  public static final OrderParts PARTS = OrderParts.TAX.and(OrderPart.REFUND_PARTS);

  private OrderTaxes() {}

  /** Receives what the history entry with this index adds to the report at this time. */
  public interface Listener {
    void accept(int index, Instant time, TaxColumns change);
  }

  public static List<MoneyWalk> read(RowIds ids, StoreQueries queries) {
    return MoneyWalk.read(ids, PARTS, queries);
  }

  /**
   * Reports each change with its time, except what {@link StoreQueries#taxSums} counts.
   *
   * @return the order's columns over all days
   */
  @CanIgnoreReturnValue
  public static TaxColumns afterSale(MoneyWalk walk, BiConsumer<Instant, TaxColumns> changes) {
    return walk.derive(
        () ->
            follow(
                walk,
                (index, time, sale) -> {},
                (index, time, change) -> changes.accept(time, change)));
  }

  /** Reports each change, including the sale. */
  public static void allChanges(MoneyWalk walk, Listener changes) {
    var unused = follow(walk, changes, changes);
  }

  private static TaxColumns follow(MoneyWalk walk, Listener summedByStore, Listener changes) {
    StoredOrder order = walk.order();
    OrderTax tax = walk.notes().tax();
    var price =
        new Price(
            tax == null ? AmountsByRate.NONE : walk.edits().checkoutRates(tax.order()),
            AmountsByRate.NONE,
            AmountsByRate.NONE);
    TaxColumns reported = TaxColumns.ZERO;
    AmountsByRate added = AmountsByRate.NONE;
    List<MoneyWalk.Step> steps = walk.steps();
    for (int i = 0; i < steps.size(); i++) {
      MoneyWalk.Step step = steps.get(i);
      if (step.edit() != null) {
        AmountsByRate more = EditRows.ratesOf(step.edit());
        added = added.plus(more);
        price = new Price(price.held.plus(more), price.refunded, price.deducted);
      }
      for (NoteAmounts note : step.notes()) {
        TaxBreakdown refund = tax == null ? null : tax.refunds().get(note.id());
        price =
            refund == null ? price : price.after(AmountsByRate.of(refund.rates()), note.deducted());
      }
      if (step.pays()) {
        Instant paidAt = Objects.requireNonNull(order.rows().payment().paidAt());
        AmountsByRate lowered = price.deducted.minus(added);
        TaxColumns deducted = TaxColumns.ofSales(lowered.gross(), lowered);
        TaxColumns sale =
            TaxColumns.ofSales(
                Money.of(
                    order.facts().money().payable() - walk.edits().sum(OrderEditRow::saleAmount)),
                price.held.plus(price.refunded));
        summedByStore.accept(i, paidAt, sale.plus(deducted));
        changes.accept(i, paidAt, TaxColumns.ZERO.minus(deducted));
        reported = reported.plus(sale);
      }
      TaxColumns total = price.split(step.totals());
      changes.accept(i, step.time(), total.minus(reported));
      reported = total;
    }
    return reported;
  }

  /**
   * An order's price in three parts: what no credit note has named, what they refunded, and what
   * they deducted before the payment.
   */
  private record Price(AmountsByRate held, AmountsByRate refunded, AmountsByRate deducted) {
    Price after(AmountsByRate note, long deductedAmount) {
      AmountsByRate deduction = note.part(deductedAmount);
      return new Price(
          held.minus(note), refunded.plus(note).minus(deduction), deducted.plus(deduction));
    }

    /**
     * Splits the totals by rate. Each column is the difference between two amounts of the price.
     */
    TaxColumns split(Totals totals) {
      Money sales = totals.sales().total();
      TaxColumns.Column sold = first(sales, sales);
      TaxColumns.Column unrefunded = first(sales.minus(totals.refunds().total()), sales);
      TaxColumns.Column earned = first(totals.revenue().total(), sales);
      return new TaxColumns(sold, sold.minus(unrefunded), unrefunded.minus(earned));
    }

    /**
     * Takes an amount from the three parts in turn. Money below zero or above the sale has no rate.
     */
    private TaxColumns.Column first(Money amount, Money sales) {
      long wanted = Math.min(amount.amount(), sales.amount());
      AmountsByRate taken = AmountsByRate.NONE;
      for (AmountsByRate part : List.of(held, refunded, deducted)) {
        taken = taken.plus(part.part(wanted - taken.gross().amount()));
      }
      return new TaxColumns.Column(amount, taken);
    }
  }
}
