package io.orderingengine.internal.history;

import io.orderingengine.internal.order.mapper.RefundItemEncoding;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.internal.order.model.ValueSplit;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.report.Charges;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Derives what one order adds to the report of charges, and when. Single-use; not thread-safe.
 *
 * <p>{@link OrderRevenue} decides when the order counts, and what it has earned. The difference
 * between that revenue and the price of what the customer still has is unallocated.
 */
public final class OrderCharges {
  private final ReplayedOrder order;
  private final OrderFacts facts;

  /**
   * The lines by refund id. A refund that pays an invoice has two entries; the first takes them.
   */
  private final Map<Long, List<ReturnedLine>> uncounted;

  private final long allCharges;
  private long collected;
  private long refunded;
  private long keptPrice;
  private boolean isPaid;
  private Charges total = Charges.ZERO;

  private OrderCharges(ReplayedOrder order, Map<Long, List<ReturnedLine>> uncounted) {
    this.order = order;
    this.uncounted = uncounted;
    facts = order.rows().prefetched().stored().facts();
    allCharges = facts.goods().lines().stream().mapToLong(line -> line.price().charge()).sum();
    collected = allCharges;
    keptPrice = facts.pricing().price();
  }

  static List<OrderCharges> read(RowIds ids, StoreQueries queries) {
    List<ReplayedOrder> orders = OrderHistories.replay(ids, queries);
    List<RefundRow> refunds =
        orders.stream().flatMap(order -> order.rows().refunds().stream()).toList();
    Map<Long, List<ReturnedLine>> lines = new HashMap<>(RefundItemEncoding.read(refunds, queries));
    return orders.stream().map(order -> new OrderCharges(order, lines)).toList();
  }

  /** Returns the charges of each order that exists, over all days, by order id. */
  public static Map<Long, Charges> ofOrders(RowIds ids, StoreQueries queries) {
    Map<Long, Charges> all = new HashMap<>();
    for (OrderCharges order : read(ids, queries)) {
      order.afterSale((time, change) -> {});
      all.put(order.facts.id().value(), order.total);
    }
    return all;
  }

  /** Reports each change with its time, except what {@link StoreQueries#chargeSums} counts. */
  void afterSale(BiConsumer<Instant, Charges> changes) {
    new OrderRevenue(order.rows(), order.history())
        .replay(
            (index, time, totals) -> {
              OrderHistoryType type = order.history().get(index).type();
              Charges before = type == OrderHistoryType.PAID ? total.plus(sale()) : total;
              apply(type, order.sourceIds().get(index));
              total = given(totals);
              changes.accept(time, minus(total, before));
            });
  }

  private Charges sale() {
    return new Charges(Money.of(allCharges), Money.ZERO, Money.of(facts.money().deducted()));
  }

  private void apply(OrderHistoryType type, long sourceId) {
    if (type == OrderHistoryType.PAID) {
      // A deduction precedes the payment, even if a skewed clock has dated it later.
      order.rows().refunds().stream()
          .filter(row -> row.deductedAmount() != null)
          .forEach(row -> takeBackLinesOf(row.id()));
      isPaid = true;
    } else if (type == OrderHistoryType.REFUNDED) {
      takeBackLinesOf(sourceId);
    } else if (type == OrderHistoryType.CANCELLED) {
      ValueSplit.remaining(facts.goods()).forEach(this::takeBack);
      keptPrice -= Objects.requireNonNullElse(order.rows().rows().order().feeAmount(), 0L);
    }
  }

  private void takeBackLinesOf(long refundId) {
    Objects.requireNonNullElse(uncounted.remove(refundId), List.<ReturnedLine>of())
        .forEach(this::takeBack);
  }

  private void takeBack(ReturnedLine line) {
    keptPrice -= line.amount();
    if (isPaid) {
      refunded += line.charge();
    } else {
      collected -= line.charge();
    }
  }

  private Charges given(Totals totals) {
    Money earned = totals.net().total();
    return totals.orders() == 0
        ? new Charges(Money.ZERO, Money.ZERO, Money.ZERO.minus(earned))
        : new Charges(Money.of(collected), Money.of(refunded), Money.of(keptPrice).minus(earned));
  }

  private static Charges minus(Charges one, Charges other) {
    return new Charges(
        one.collected().minus(other.collected()),
        one.refunded().minus(other.refunded()),
        one.unallocated().minus(other.unallocated()));
  }
}
