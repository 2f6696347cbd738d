package io.orderingengine.internal.order.history;

import io.orderingengine.internal.order.model.NoteAmounts;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.report.Charges;
import io.orderingengine.spi.OrderEditRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.CanIgnoreReturnValue;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Derives what one order adds to the report of charges, and when. The difference between its
 * revenue and the price of what the customer still has is unallocated. That includes refunded fees
 * and reductions, as in the store's sums, until a cancellation takes back the whole fee.
 */
public final class OrderCharges {
  private OrderCharges() {}

  /**
   * Reports each change with its time, except what {@link StoreQueries#chargeSums} counts.
   *
   * @return the order's charges over all days
   */
  @CanIgnoreReturnValue
  public static Charges afterSale(MoneyWalk walk, BiConsumer<Instant, Charges> changes) {
    return walk.derive(() -> follow(walk, changes));
  }

  private static Charges follow(MoneyWalk walk, BiConsumer<Instant, Charges> changes) {
    OrderFacts order = walk.order().facts();
    long all =
        order.goods().lines().stream()
            .mapToLong(line -> line.isAdded() ? 0 : line.price().charge())
            .sum();
    long ofEdits =
        walk.loaded().get(Table.REFUNDS).stream()
            .filter(row -> row.deductedAmount() != null && walk.edits().find(row.id()).isPresent())
            .mapToLong(RefundRow::deductedAmount)
            .sum();
    Charges sale = charges(all, 0, order.money().deducted() - ofEdits);
    Charges withoutRevenue =
        charges(all, 0, order.pricing().price() - walk.edits().sum(OrderEditRow::addedAmount));
    long fee = Objects.requireNonNullElse(walk.order().rows().order().feeAmount(), 0L);
    Charges total = Charges.ZERO;
    for (MoneyWalk.Step step : walk.steps()) {
      if (step.edit() != null) {
        long more = step.edit().added().stream().mapToLong(item -> item.charge().amount()).sum();
        withoutRevenue = withoutRevenue.plus(charges(more, 0, step.edit().addedAmount().amount()));
      }
      for (NoteAmounts note : step.notes()) {
        long named = note.ofLines() + (note.id() == order.id().value() ? fee : 0);
        withoutRevenue =
            withoutRevenue.plus(
                step.wasPaid()
                    ? charges(0, note.charges(), -named)
                    : charges(-note.charges(), 0, -named));
      }
      Charges before = step.pays() ? total.plus(sale) : total;
      Charges revenue = charges(0, 0, step.totals().revenue().total().amount());
      total = minus(step.totals().orders() == 0 ? Charges.ZERO : withoutRevenue, revenue);
      changes.accept(step.time(), minus(total, before));
    }
    return total;
  }

  private static Charges charges(long collected, long refunded, long unallocated) {
    return new Charges(Money.of(collected), Money.of(refunded), Money.of(unallocated));
  }

  private static Charges minus(Charges one, Charges other) {
    return new Charges(
        one.collected().minus(other.collected()),
        one.refunded().minus(other.refunded()),
        one.unallocated().minus(other.unallocated()));
  }
}
