package io.orderingengine.contract.support;

import static io.orderingengine.contract.support.TestKeys.newKey;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;

/** Base class for tests that ship orders unpaid, and read their totals, histories and events. */
public abstract class AbstractInvoiceContract extends AbstractLedgerContract {
  protected static final PageRequest PAGE = PageRequest.oldestFirst(9);

  protected final void accept(Checkout cart) {
    order = engine.orders().place(cart).orElseThrow().id();
    engine.orders().acceptUnpaid(order).orElseThrow();
  }

  protected final void shipOne(String key) {
    engine.orders().ship(order, NewShipment.of(mug, 1), key).orElseThrow();
  }

  protected final Refund takeBackOne() {
    return engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
  }

  protected final boolean isUsable(IssuedCouponId coupon) {
    return engine.coupons().issuedTo(ada, IssuedCouponStatus.ISSUED, PAGE).items().stream()
        .anyMatch(issued -> issued.id().equals(coupon));
  }

  protected final List<OrderId> invoices() {
    return ids(TestReads.openInvoices(engine, PAGE));
  }

  protected final List<OrderId> inState(OrderState state) {
    return ids(engine.orders().page(OrderQuery.all().inState(state), PAGE));
  }

  protected static List<OrderId> ids(Page<Order> page) {
    return page.items().stream().map(Order::id).toList();
  }

  protected final List<OrderHistoryType> history() {
    return engine.orders().history(order).stream().map(OrderHistoryEntry::type).toList();
  }

  protected final Totals totals() {
    return totalsOfDay(0);
  }

  protected final Totals totalsOfDay(int days) {
    LocalDate day = LocalDate.ofInstant(START, ZoneOffset.UTC).plusDays(days);
    return engine.reports().totals(day, day, ZoneOffset.UTC).total();
  }

  /** Returns the types of the order's events, oldest first. */
  protected final List<EventType> events() {
    return StoreInvariants.rows(store.queries(), Table.EVENTS).stream()
        .filter(event -> event.subjectId() == order.value())
        .sorted(Comparator.comparingLong(EventRow::version))
        .map(EventRow::type)
        .toList();
  }
}
