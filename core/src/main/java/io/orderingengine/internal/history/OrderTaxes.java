package io.orderingengine.internal.history;

import io.orderingengine.internal.order.mapper.OrderVersions;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.mapper.TaxRows;
import io.orderingengine.internal.order.model.AmountsByRate;
import io.orderingengine.internal.order.model.CreditNote;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderTax;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the tax of orders, and derives what one order adds to the tax report, and when. */
public final class OrderTaxes {
  private OrderTaxes() {}

  /** Returns the tax of each order that has rates. */
  public static Map<OrderId, OrderTax> read(RowIds ids, StoreQueries queries) {
    Map<Long, TaxRows> stored = TaxRows.read(ids, queries);
    if (stored.isEmpty()) {
      return Map.of();
    }
    RowIds taxed = RowIds.of(stored.keySet(), id -> id);
    List<OrderRows> rows = queries.orders(taxed);
    List<StoredOrder> orders = StoredOrder.read(rows, queries);
    List<RefundRow> refunds = queries.refunds(taxed);
    OrderVersions.requireUnchanged(rows, queries);
    CreditNotes notes = CreditNotes.read(refunds, queries);
    Map<Long, List<RefundRow>> byOrder =
        refunds.stream().collect(Collectors.groupingBy(RefundRow::orderId));
    return orders.stream()
        .collect(
            Collectors.toMap(
                order -> order.facts().id(),
                order ->
                    notes.tax(
                        order,
                        byOrder.getOrDefault(order.id(), List.of()),
                        Objects.requireNonNull(stored.get(order.id())))));
  }

  /**
   * Reports each change with its time, except what {@link StoreQueries#taxSums} counts.
   *
   * @param rows null if the order has no rates
   */
  static void afterSale(
      MoneyWalk walk, @Nullable TaxRows rows, BiConsumer<Instant, TaxColumns> changes) {
    StoredOrder order = walk.order();
    OrderTax tax =
        rows == null ? null : walk.notes().tax(order, walk.replayed().rows().refunds(), rows);
    var price =
        new Price(
            tax == null ? AmountsByRate.NONE : AmountsByRate.of(tax.order().rates()),
            AmountsByRate.NONE,
            AmountsByRate.NONE);
    TaxColumns reported = TaxColumns.ZERO;
    for (MoneyWalk.Step step : walk.steps()) {
      for (CreditNote note : step.notes()) {
        TaxBreakdown refund = tax == null ? null : tax.refunds().get(note.id());
        price =
            refund == null ? price : price.after(AmountsByRate.of(refund.rates()), note.deducted());
      }
      if (step.pays()) {
        Instant paidAt = Objects.requireNonNull(order.rows().payment().paidAt());
        changes.accept(
            paidAt,
            TaxColumns.ZERO.minus(TaxColumns.ofSales(price.deducted.gross(), price.deducted)));
        reported =
            reported.plus(
                TaxColumns.ofSales(
                    Money.of(order.facts().money().payable()), price.held.plus(price.refunded)));
      }
      TaxColumns total = price.split(step.totals());
      changes.accept(step.time(), total.minus(reported));
      reported = total;
    }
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
      TaxColumns.Column earned = first(totals.net().total(), sales);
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
