package io.orderingengine.internal.command.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Payment;
import io.orderingengine.order.Refund;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts order, refund and shipment rows to the types of the public API. */
public final class OrderConverter {
  private OrderConverter() {}

  /**
   * Converts stored orders to the public {@code Order} type. Queries the shop's refund tracking
   * setting only if some order has a positive {@code toReturn()} amount.
   */
  public static List<Order> orders(
      List<OrderFacts> stored, RefundTrackingMode tracking, StoreQueries queries) {
    Instant since =
        stored.stream().anyMatch(order -> toReturn(order) > 0)
            ? tracking.hiddenSince(queries)
            : Instant.MAX;
    Predicate<OrderFacts> isUntracked =
        order -> toReturn(order) > 0 && order.rows().payment().modifiedAt().isBefore(since);
    StoreCredits credits =
        StoreCredits.read(
            stored.stream().filter(isUntracked).map(OrderFacts::rows).toList(), queries);
    return stored.stream()
        .map(
            order ->
                order(
                    order,
                    !isUntracked.test(order) || credits.of(order.id()).includeCancellation()))
        .toList();
  }

  public static Order order(OrderRows stored, RefundTrackingMode tracking, StoreQueries queries) {
    return orders(List.of(OrderFacts.read(stored, queries)), tracking, queries).get(0);
  }

  static Order order(OrderFacts order, boolean hidesToReturn) {
    OrderRow row = order.rows().order();
    PaymentRow payment = order.rows().payment();
    OrderItem[] items = new OrderItem[order.units().items().size()];
    Arrays.setAll(items, i -> item(order.units().items().get(i), order));
    return new Order(
        OrderId.of(row.id()),
        UserId.of(row.userId()),
        RowConverter.issuedCouponId(order.pricing().issuedCouponId()),
        order.status(),
        Money.of(row.totalAmount()),
        Money.of(row.discountAmount()),
        Money.of(row.paymentAmount()),
        row.externalId(),
        order.lifecycle().expiresAt(),
        row.version(),
        row.createdAt(),
        row.modifiedAt(),
        List.of(items),
        new Payment(
            payment.id(),
            payment.status(),
            Money.of(payment.amount()),
            payment.paidAt(),
            payment.reference()),
        order.units().shippedAt(),
        money(row.feeAmount()),
        Money.of(order.money().balancePart() + order.money().settled()),
        Money.of(
            order.money().withheld() == 0
                ? order.money().otherRefunds()
                : order.money().refunded() - order.units().valueOfReturnedUnits()),
        Money.of(order.amountDue()),
        Money.of(hidesToReturn ? 0 : toReturn(order)),
        order.state(),
        Money.of(order.money().refunded()),
        Money.of(order.money().takenFromBalance()),
        Money.of(order.money().held()));
  }

  private static long toReturn(OrderFacts order) {
    return order.status() == OrderStatus.CANCELLED && order.lifecycle().paymentId() != null
        ? order.money().providerPart() - order.money().providerRefunds()
        : 0;
  }

  private static OrderItem item(OrderItemRow row, OrderFacts order) {
    return new OrderItem(
        row.id(),
        ProductOptionId.of(row.productDetailId()),
        Money.of(row.unitPrice()),
        row.quantity(),
        Money.of(row.discountShare()),
        row.refunded(),
        Money.of(order.units().exchanges().refundedValue(row)),
        row.name(),
        money(row.charge()),
        row.unitsShipped(order.units().shippedAt()),
        order.rows().reserved(row));
  }

  public static List<Exchange> exchanges(OrderRows order, StoreQueries queries) {
    return OrderExchanges.read(order, queries).rows().stream()
        .map(
            row ->
                new Exchange(
                    row.id(),
                    row.returnedItemId(),
                    row.replacementItemId(),
                    row.quantity(),
                    Money.of(row.amount()),
                    row.createdAt()))
        .toList();
  }

  /** Groups shipment item rows into shipments, oldest first. */
  public static List<Shipment> shipments(List<ShipmentItemRow> rows) {
    return rows.stream()
        .collect(
            Collectors.groupingBy(
                ShipmentItemRow::shipmentId, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(OrderConverter::shipment)
        .sorted(Comparator.comparing(Shipment::createdAt))
        .toList();
  }

  private static Shipment shipment(List<ShipmentItemRow> rows) {
    ShipmentItemRow first = rows.get(0);
    List<ShipmentItem> items =
        rows.stream()
            .map(row -> new ShipmentItem(ProductOptionId.of(row.productDetailId()), row.quantity()))
            .toList();
    return new Shipment(
        first.shipmentId(),
        OrderId.of(first.orderId()),
        items,
        first.reference(),
        first.createdAt(),
        first.voidedAt());
  }

  static Refund refund(RefundRow row, PaymentRow payment, long storeCredit, boolean hidesToReturn) {
    Money deducted = money(row.deductedAmount());
    Money paidBack = Money.of(row.amount()).minus(deducted);
    String paymentId = deducted.isPositive() && !paidBack.isPositive() ? null : payment.reference();
    // Can exceed the refund: what version 6 collected for a dashboard refund is released in full.
    Money credited =
        money(row.balanceAmount()).plus(money(row.releasedAmount())).plus(Money.of(storeCredit));
    Money toBalance = paymentId == null || credited.compareTo(paidBack) > 0 ? paidBack : credited;
    return new Refund(
        row.id(),
        OrderId.of(row.orderId()),
        Money.of(row.amount()),
        paymentId,
        row.createdAt(),
        toBalance,
        deducted,
        hidesToReturn || storeCredit > 0 ? Money.ZERO : paidBack.minus(toBalance),
        money(row.returnedAmount()));
  }

  private static Money money(@Nullable Long amount) {
    return amount == null ? Money.ZERO : Money.of(amount);
  }
}
