package io.orderingengine.internal.erasure;

import io.orderingengine.internal.order.mapper.LedgerConverter;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderOutline;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.mapper.TopUpEncoding;
import io.orderingengine.internal.order.mapper.WriteOffRows;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.NotErasable;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the business for which the shop still needs a user's name and address. */
record ErasureCheck(UserId userId, LatestRows rows) {
  /**
   * Returns why the user cannot be erased, or null. Reads the balance before and after the orders,
   * because a checkout or a cancellation can move money between them meanwhile.
   */
  @Nullable NotErasable run() {
    long before = balance();
    List<OrderId> open = new ArrayList<>();
    rows.visitOrders(
        userId,
        page -> {
          openOrders(page).stream().limit(NotErasable.MAX_ORDERS - open.size()).forEach(open::add);
          return open.size() < NotErasable.MAX_ORDERS;
        });
    long balance = before > 0 ? before : balance();
    return open.isEmpty() && balance == 0 ? null : new NotErasable(userId, open, Money.of(balance));
  }

  private long balance() {
    return rows.find(Table.BALANCES, userId.value()).map(BalanceRow::balance).orElse(0L);
  }

  private List<OrderId> openOrders(List<OrderRows> page) {
    Set<Long> open = new HashSet<>(unfinished(page));
    // Second, because cancelling an unfinished order can leave a refund.
    RowIds ids = RowIds.of(page, each -> each.order().id());
    List<RepaymentRow> ledger = rows.read(queries -> queries.ofOrders(Table.REPAYMENTS, ids));
    LedgerConverter.pendingRefunds(ledger, rows.reader().now()).stream()
        .filter(ErasureCheck::isForStaff)
        .forEach(refund -> open.add(refund.orderId().value()));
    return page.stream()
        .map(each -> each.order().id())
        .filter(open::contains)
        .map(OrderId::of)
        .toList();
  }

  private static boolean isForStaff(PendingRefund refund) {
    return Transfer.isTransfer(refund.paymentId())
        || refund.status() == PendingRefund.Status.NEEDS_OPERATOR;
  }

  private List<Long> unfinished(List<OrderRows> page) {
    RowIds ids =
        RowIds.of(
            page.stream().filter(ErasureCheck::mayBeOpen).toList(), each -> each.order().id());
    if (ids.isEmpty()) {
      return List.of();
    }
    var selection = StoredOrder.SELECTION.and(OrderParts.WRITE_OFFS);
    return rows.read(queries -> OrderLoader.load(ids, selection, queries)).stream()
        .filter(ErasureCheck::isOpen)
        .map(LoadedOrder::id)
        .toList();
  }

  /** An unpaid top-up needs no address, and its late payment becomes a stranded balance. */
  private static boolean mayBeOpen(OrderRows order) {
    return order.order().status() == OrderStatus.PLACED
        ? !TopUpEncoding.isTopUp(order)
        : order.items().stream().anyMatch(item -> order.reserved(item) > 0)
            || new OrderOutline(order).shortfall() > 0;
  }

  private static boolean isOpen(LoadedOrder order) {
    OrderFacts facts = StoredOrder.of(order).facts();
    return facts.unitsToShip() > 0
        || (facts.amountDue() > 0 && !WriteOffRows.of(order).cover(facts));
  }
}
