package io.orderingengine.jackson.internal;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.Edit;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderCoupon;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of {@link OrderDetails}, which can lack its edits and coupons, and its lines their
 * remaining quantity.
 */
public record StoredDetails(
    Order order,
    List<OrderLine> lines,
    Map<String, String> metadata,
    List<Shipment> shipments,
    List<Exchange> exchanges,
    @Nullable TaxBreakdown tax,
    List<CreditNote> creditNotes,
    Money refundableFee,
    @Nullable OrderId successor,
    List<OrderReason> reasons,
    @Nullable List<Edit> edits,
    @Nullable List<OrderCoupon> coupons) {

  /** Returns the details, with the missing quantities taken from the order. */
  public OrderDetails toDetails() {
    return new OrderDetails(
        order,
        lines.stream().map(this::completed).toList(),
        metadata,
        shipments,
        exchanges,
        tax,
        creditNotes,
        refundableFee,
        successor,
        reasons,
        edits == null ? List.of() : edits,
        coupons == null ? onlyCoupon() : coupons);
  }

  private List<OrderCoupon> onlyCoupon() {
    IssuedCouponId id = order.issuedCouponId();
    return id == null ? List.of() : List.of(new OrderCoupon(id, null, null));
  }

  private OrderLine completed(OrderLine line) {
    if (line.remainingQuantity() > 0 || order.status() == OrderStatus.CANCELLED) {
      return line;
    }
    return new OrderLine(
        line.itemId(),
        line.optionId(),
        line.name(),
        line.quantity(),
        order.items().stream()
            .filter(item -> item.id() == line.itemId())
            .mapToLong(item -> item.quantity() - item.refunded())
            .sum(),
        line.unitPrice(),
        line.taxPercent(),
        line.refundable());
  }
}
