package io.orderingengine.internal.balance;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderOutline;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.internal.order.mapper.TopUpEncoding;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Position;
import java.util.ArrayList;
import java.util.List;

/**
 * What limits a user's payout, as the command's lookup found it.
 *
 * @param balance the balance before the other rows were read
 * @param debts the amounts due of the user's paid and ended orders, unless they are written off
 * @param topUps the newest top-ups that can pay out, and only as many as the payout needs
 */
record PayoutSources(long balance, long debts, List<PrefetchedOrder> topUps) {
  /** Bounds the size of a payout's commit. */
  private static final int MAX_TOP_UPS = 100;

  private static final int PAGE_SIZE = 500;

  /** Reads all of the user's orders, but the ledgers only of debts and of the top-ups in use. */
  static PayoutSources read(UserId userId, Money amount, StoreQueries queries) {
    BalanceRow row = queries.find(Table.BALANCES, userId.value());
    long balance = row == null ? 0 : row.balance();
    long debts = 0;
    List<OrderRows> paid = new ArrayList<>();
    for (var page = new Keyset(true, null, PAGE_SIZE); page != null; ) {
      List<OrderRows> orders = queries.orders(userId.value(), page);
      debts = Math.addExact(debts, debts(orders, queries));
      orders.stream().filter(PayoutSources::isToppedUp).forEach(paid::add);
      page = page.isFull(orders) ? after(orders.get(orders.size() - 1).order()) : null;
    }
    long wanted = Math.min(amount.amount(), balance - debts);
    return new PayoutSources(balance, debts, covering(wanted, paid, queries));
  }

  private static Keyset after(OrderRow last) {
    return new Keyset(true, new Position(last.createdAt(), last.id()), PAGE_SIZE);
  }

  private static boolean isToppedUp(OrderRows order) {
    return TopUpEncoding.isTopUp(order) && order.payment().reference() != null;
  }

  private static long debts(List<OrderRows> orders, StoreQueries queries) {
    List<OrderRows> owing =
        orders.stream()
            .filter(rows -> rows.order().status() != OrderStatus.PLACED)
            .filter(rows -> new OrderOutline(rows).shortfall() > 0)
            .toList();
    long sum = 0;
    for (PrefetchedOrder order : withLedgers(owing, queries)) {
      OrderFacts facts = order.stored().facts();
      sum = Math.addExact(sum, order.writeOffs().cover(facts) ? 0 : facts.amountDue());
    }
    return sum;
  }

  private static List<PrefetchedOrder> covering(
      long wanted, List<OrderRows> paid, StoreQueries queries) {
    List<PrefetchedOrder> chosen = new ArrayList<>();
    long rest = wanted;
    for (int from = 0;
        from < paid.size() && rest > 0 && chosen.size() < MAX_TOP_UPS;
        from += MAX_TOP_UPS) {
      for (PrefetchedOrder order :
          withLedgers(paid.subList(from, Math.min(paid.size(), from + MAX_TOP_UPS)), queries)) {
        long refundable = order.refundable();
        if (refundable > 0 && rest > 0 && chosen.size() < MAX_TOP_UPS) {
          chosen.add(order);
          rest -= refundable;
        }
      }
    }
    return chosen;
  }

  private static List<PrefetchedOrder> withLedgers(List<OrderRows> orders, StoreQueries queries) {
    OrderSelection selection = PrefetchedOrder.selection(true, rows -> OrderParts.NONE);
    return OrderLoader.complete(orders, selection, queries).stream()
        .map(PrefetchedOrder::of)
        .toList();
  }

  /**
   * Returns whether the lookup holds for a command's rows. A balance that has changed since matters
   * only if the payout would fail, because a new top-up or a collected debt may allow it.
   */
  boolean isCurrent(BalanceRow now, long amount, DecisionContext context) {
    return topUps.stream().allMatch(order -> order.isCurrent(context))
        && (now.balance() == balance || available(now.balance()) >= amount);
  }

  /** Returns the most that can be paid out of this balance. */
  long available(long balanceNow) {
    long refundable = 0;
    long free = Math.max(0, balanceNow - debts);
    for (PrefetchedOrder order : topUps) {
      refundable += Math.min(free - refundable, order.refundable());
    }
    return refundable;
  }
}
