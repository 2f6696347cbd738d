package io.orderingengine.internal.order.history;

import io.orderingengine.internal.order.model.NoteAmounts;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.report.Charges;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.CanIgnoreReturnValue;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.function.BiConsumer;

/**
 * Derives what one order adds to the report of charges, and when. The difference between its
 * revenue and the price of what the customer still has is unallocated. That includes refunded fees
 * and reductions, as in the store's sums, so their rows are not read.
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
    long all = order.goods().lines().stream().mapToLong(line -> line.price().charge()).sum();
    Charges sale = charges(all, 0, order.money().deducted());
    Charges withoutRevenue = charges(all, 0, order.pricing().price());
    Charges total = Charges.ZERO;
    for (MoneyWalk.Step step : walk.steps()) {
      for (NoteAmounts note : step.notes()) {
        withoutRevenue =
            withoutRevenue.plus(
                step.wasPaid()
                    ? charges(0, note.charges(), -note.itemized())
                    : charges(-note.charges(), 0, -note.itemized()));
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
