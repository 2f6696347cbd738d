package io.orderingengine.internal.order.model;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.RefundPartTooLarge;
import io.orderingengine.support.Shares;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Calculates one refund: its units first, then its reductions, and the fee last. Single-use; not
 * thread-safe.
 */
public final class RefundPlan {
  private final RefundParts earlier;
  private final List<RefundPart> parts = new ArrayList<>();
  private final Effects onStock = new Effects();
  private List<ReturnedLine> lines = List.of();
  private OrderFacts order;

  RefundPlan(OrderFacts order, RefundParts earlier) {
    this.order = order;
    this.earlier = earlier;
  }

  /** Returns the note that a refund would have, with the id 0. */
  public static Outcome<NoteAmounts> quote(
      OrderFacts order, RefundParts earlier, NewRefund refund, Instant now) {
    var plan = new RefundPlan(order, earlier);
    Rejection rejection = plan.tryRefund(refund, now);
    long amount = plan.order.money().refunded() - order.money().refunded();
    return rejection == null
        ? Outcome.accepted(
            new NoteAmounts(
                0, amount, Math.min(amount, order.unpaidPrice()), plan.lines, plan.parts))
        : Outcome.rejected(rejection);
  }

  @Nullable Rejection tryRefund(NewRefund refund, Instant now) {
    if (!order.lifecycle().isConfirmed()) {
      return new NotRefundable(order.id(), order.lifecycle().visibleStatus());
    }
    Rejection rejection =
        refund.items().isEmpty() ? null : takeBack(new ItemReturns(refund.items()), now);
    for (Map.Entry<ProductOptionId, Money> reduction : refund.reductions().entrySet()) {
      rejection = rejection == null ? reduce(reduction.getKey(), reduction.getValue()) : rejection;
    }
    return rejection == null ? refundFee(refund.fee()) : rejection;
  }

  /** Returns the order after an accepted refund, and adds the refund's effects. */
  OrderFacts result(Effects effects) {
    onStock.onStock().forEach(effects::add);
    effects.itemize(lines, parts);
    return order;
  }

  /** The order's limit applies before what the shop keeps. */
  private @Nullable Rejection takeBack(ItemReturns returns, Instant now) {
    Rejection rejection = returns.check(order);
    if (rejection != null) {
      return rejection;
    }
    OrderFacts before = order;
    Goods goods = returns.takeBack(before.goods(), onStock).completedIfAllShipped(now);
    order = order.with(goods);
    earlier.deductions(before.goods(), goods).forEach(this::add);
    long value = order.money().refunded() - before.money().refunded();
    Map<Long, Long> kept = returns.withheld(before.goods(), goods, parts, value);
    order =
        order.with(
            order.refunds().withholding(kept.values().stream().mapToLong(amount -> amount).sum()));
    lines = ValueSplit.between(before.goods(), goods, kept);
    return null;
  }

  /**
   * After an exchange, an option can have several lines, which share the amount by what is left of
   * them.
   */
  private @Nullable Rejection reduce(ProductOptionId option, Money amount) {
    RefundParts all = earlier.plus(parts);
    List<Line> reduced = order.goods().linesOf(option.value());
    long[] values = all.valuesLeft(reduced, order.goods());
    long left = Math.min(RefundParts.room(order), LongStream.of(values).sum());
    if (amount.amount() > left) {
      return new RefundPartTooLarge(order.id(), option, amount, Money.of(left));
    }
    long[] shares = Shares.of(amount.amount(), values);
    for (int i = 0; i < shares.length; i++) {
      add(new RefundPart(reduced.get(i).id(), shares[i]));
    }
    return null;
  }

  private @Nullable Rejection refundFee(@Nullable Money amount) {
    long left = Math.max(0, earlier.refundableFee(order));
    boolean isEmpty = left == 0 && lines.isEmpty() && parts.isEmpty();
    if (amount == null ? isEmpty : amount.amount() > left) {
      return new RefundPartTooLarge(
          order.id(), null, amount == null ? Money.of(earlier.fee()) : amount, Money.of(left));
    }
    add(new RefundPart(null, amount == null ? left : amount.amount()));
    return null;
  }

  private void add(RefundPart part) {
    if (part.amount() != 0) {
      parts.add(part);
      order = order.with(order.refunds().plus(part));
    }
  }
}
