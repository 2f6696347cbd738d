package io.orderingengine.internal.audit;

import io.orderingengine.internal.order.mapper.EditRows;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.order.Edit;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.spi.OrderEditRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The audit rules that compare edits with their orders, items and refunds. */
final class EditAuditRules {
  private static final BigDecimal ROUNDING = BigDecimal.valueOf(3);

  private final SumComparison count;
  private final SumComparison pending;
  private final SumComparison added;
  private final SumComparison removed;
  private final SumComparison sale;
  private final SumComparison strayItems;
  private final SumComparison statuses;
  private final SumComparison providers;
  private final SumComparison parts;
  private final SumComparison earlier;
  private final SumComparison taxes;

  EditAuditRules(SumComparisons comparisons) {
    count = comparisons.of("number of edits of order");
    pending = comparisons.of("difference of the pending edit of order");
    added = comparisons.of("added amount of edit");
    removed = comparisons.of("removed amount of edit");
    sale = comparisons.of("paid difference of edit");
    strayItems = comparisons.of("number of items that contradict their edit of order");
    statuses = comparisons.of("pending difference beside another status of order");
    providers = comparisons.of("number of providers that have paid nothing of edit");
    parts = comparisons.of("balance's part of edit");
    earlier = comparisons.of("refunds before the last edit of order");
    taxes = comparisons.of("number of taxes that contradict their rate of edit");
  }

  void edit(OrderEditRow row) {
    long paid = Objects.requireNonNullElse(row.saleAmount(), 0L);
    atMost(parts, row.id(), row.balanceAmount(), paid);
    boolean hasProvider = paid > Objects.requireNonNullElse(row.balanceAmount(), 0L);
    providers.actual(row.id(), row.addsProvider() && !hasProvider ? 1 : 0);
    count.expected(row.orderId(), 1);
    long difference = row.addedAmount() - row.removedAmount();
    pending.expected(row.orderId(), row.state() == Edit.State.PENDING ? difference : 0);
    if (row.saleAmount() != null) {
      sale.actual(row.id(), row.saleAmount());
      sale.expected(row.id(), Math.max(0, difference));
    }
  }

  void order(LoadedOrder order) {
    count.actual(order.id(), Objects.requireNonNullElse(order.row().editCount(), 0L));
    long awaited = Objects.requireNonNullElse(order.row().editAmount(), 0L);
    pending.actual(order.id(), awaited);
    statuses.actual(order.id(), order.row().status() == OrderStatus.PLACED ? 0 : awaited);
    long refunds =
        order.row().editCount() == null
            ? 0
            : order.get(Table.REFUNDS).stream().mapToLong(RefundRow::amount).sum();
    atMost(earlier, order.id(), order.row().earlierRefunds(), refunds);
    atMost(
        earlier,
        order.id(),
        order.row().earlierBalanceRefunds(),
        Objects.requireNonNullElse(order.row().earlierRefunds(), 0L));
    long stray =
        order.rows().items().stream()
            .filter(item -> item.editNumber() != null || item.unsold() != null)
            .count();
    for (OrderEditRow row : order.get(Table.ORDER_EDITS)) {
      boolean isApplied = row.state() == Edit.State.APPLIED;
      added.actual(row.id(), row.addedAmount());
      added.expected(row.id(), row.feeAmount());
      for (OrderItemRow item : EditRows.itemsOf(row, order.rows())) {
        added.expected(
            row.id(),
            item.unitPrice() * item.quantity() + Objects.requireNonNullElse(item.charge(), 0L));
        long released = row.state() == Edit.State.DROPPED ? item.quantity() : 0;
        boolean agrees =
            isApplied
                ? item.unsold() == null
                : item.unsold() == row.state() && item.refunded() == released;
        stray -= agrees ? 1 : 0;
      }
      taxes.actual(row.id(), wrongTaxes(order, row));
      removed.actual(row.id(), isApplied ? row.removedAmount() : 0);
      order.get(Table.REFUNDS).stream()
          .filter(refund -> refund.id() == row.id())
          .forEach(refund -> removed.expected(row.id(), refund.amount()));
    }
    strayItems.actual(order.id(), stray);
  }

  private static void atMost(SumComparison rule, long id, @Nullable Long amount, long limit) {
    if (amount != null) {
      rule.actual(id, amount);
      rule.expected(id, Math.max(0, Math.min(amount, limit)));
    }
  }

  /** An edit's rounding is not stored, so a tax may be off by less than {@link #ROUNDING}. */
  private static long wrongTaxes(LoadedOrder order, OrderEditRow row) {
    try {
      TaxBreakdown tax = EditRows.of(order).view(row).tax();
      return tax == null
          ? Stream.of(row.feeTax(), row.feePercentMicros()).filter(Objects::nonNull).count()
          : Stream.concat(tax.lines().stream(), Stream.of(tax.fee()))
              .filter(EditAuditRules::isWrong)
              .count();
    } catch (ArithmeticException | IllegalArgumentException | NoSuchElementException corrupt) {
      return 1;
    }
  }

  private static boolean isWrong(TaxedAmount part) {
    BigDecimal exact =
        BigDecimal.valueOf(part.gross().amount())
            .multiply(part.percent())
            .divide(part.percent().add(BigDecimal.valueOf(100)), MathContext.DECIMAL128);
    return exact.subtract(BigDecimal.valueOf(part.tax().amount())).abs().compareTo(ROUNDING) >= 0;
  }
}
