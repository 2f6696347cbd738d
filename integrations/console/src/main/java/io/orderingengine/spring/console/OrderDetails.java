package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Renders an order with its amounts, history and items. */
record OrderDetails(
    OrderingEngine engine, LocalizedHtml html, Order order, List<PendingRefund> pending) {
  static OrderDetails of(OrderingEngine engine, LocalizedHtml html, Order order) {
    return new OrderDetails(engine, html, order, RefundsPage.pending(engine, order));
  }

  static @Nullable Money nullIfZero(Money money) {
    return money.equals(Money.ZERO) ? null : money;
  }

  Html page() {
    return tag(
        "div",
        html.section(Message.ORDER, facts(), actions()),
        history(),
        html.section(Message.ITEMS, amounts(), items()),
        shipments());
  }

  Html history() {
    return new OrderHistoryTable(engine, html, order, pending).section();
  }

  Html facts() {
    return html.definitionList(
        Message.ID, "" + order.id(),
        Message.STATUS, order.state(),
        Message.CUSTOMER, customer(engine, order),
        Message.EXTERNAL_ID, order.externalId(),
        Message.COUPON, order.issuedCouponId() == null ? null : coupon(order.issuedCouponId()),
        Message.TOTAL, order.paymentAmount(),
        Message.AMOUNT_DUE, nullIfZero(order.toPay()),
        Message.REFUNDED, nullIfZero(order.refundedAmount()),
        Message.PAYMENT, pending.isEmpty() ? order.payment().status() : Message.REFUND_PENDING,
        Message.HELD_FROM_BALANCE, nullIfZero(order.heldFromBalance()),
        Message.HELD_FROM_PROVIDERS, nullIfZero(order.heldFromProviders()));
  }

  /** Renders links to the actions that the order's current state allows. */
  private Html actions() {
    Map<String, Object> id = Map.of("id", order.id());
    boolean expectsPayment = order.toPay().isPositive() || order.status() == OrderStatus.CANCELLED;
    return tag(
        "p",
        Map.of("class", "links"),
        ShipmentActions.canShip(order) ? html.actionLink("ship", Message.SHIP, id) : null,
        expectsPayment ? html.actionLink("confirm", Message.RECORD_PAYMENT, id) : null,
        OrderActions.canAccept(order) ? html.actionLink("accept", Message.ACCEPT_UNPAID, id) : null,
        OrderActions.canCancel(order) ? html.actionLink("cancel", Message.CANCEL_ORDER, id) : null,
        OrderActions.canReturn(order)
            ? html.actionLink("take-back", Message.RETURN_UNPAID, id)
            : null,
        RefundActions.canRefund(order)
            ? html.actionLink(
                "refund",
                Message.REFUND_ORDER,
                Map.of("id", order.id(), ActionForm.SEEN, order.version()))
            : null,
        RefundActions.canRefundItems(order)
            ? html.actionLink("refund-items", Message.REFUND_ITEMS, id)
            : null);
  }

  private Html amounts() {
    return html.definitionList(
        Message.SUBTOTAL, order.totalAmount(),
        Message.FEE, nullIfZero(order.feeAmount()),
        Message.DISCOUNT, nullIfZero(order.discountAmount()),
        Message.WITHOUT_UNITS, nullIfZero(order.otherRefunds()));
  }

  /**
   * Renders a link to the order's customer. The link text is the customer's name, or the id if the
   * name has been erased.
   */
  static Html customer(OrderingEngine engine, Order order) {
    String name = engine.users().find(order.userId()).map(User::name).orElse("");
    return LocalizedHtml.link(
        EntityType.CUSTOMER, order.userId().value(), name.isEmpty() ? "" + order.userId() : name);
  }

  private @Nullable Html coupon(IssuedCouponId id) {
    return engine
        .coupons()
        .findIssued(id)
        .flatMap(issued -> engine.coupons().find(issued.couponId()))
        .map(LocalizedHtml::link)
        .orElse(null);
  }

  private Html items() {
    return html.table(
        List.of(
            Message.ITEM,
            Message.OPTION,
            Message.PRICE,
            Message.QUANTITY,
            Message.DISCOUNT,
            Message.CHARGES,
            Message.SHIPPED_UNITS,
            Message.RETURNED),
        order.items().stream().map(OrderDetails::itemRow).toList());
  }

  private static List<@Nullable Object> itemRow(OrderItem item) {
    return Arrays.asList(
        item.name(),
        LocalizedHtml.link(EntityType.OPTION, item.optionId().value()),
        item.unitPrice(),
        item.quantity(),
        nullIfZero(item.discountShare()),
        nullIfZero(item.charge()),
        item.shipped(),
        item.refunded());
  }

  /**
   * Returns an item's name, or its option id if the item has no name. Older engine versions did not
   * store item names.
   */
  static String name(OrderItem item) {
    return Objects.requireNonNullElse(item.name(), "" + item.optionId());
  }

  private @Nullable Html shipments() {
    List<Shipment> shipments = engine.orders().shipments(order.id());
    return shipments.isEmpty()
        ? null
        : html.section(
            Message.SHIPMENTS,
            html.table(
                List.of(Message.WHEN, Message.ITEMS, Message.DETAILS, Message.CHANGE),
                shipments.stream().map(this::row).toList()));
  }

  private List<@Nullable Object> row(Shipment shipment) {
    Map<String, Object> ids = Map.of("id", order.id(), "shipment", shipment.id());
    return Arrays.asList(
        shipment.createdAt(),
        ShipmentActions.items(order, shipment),
        shipment.voidedAt() == null ? shipment.reference() : Message.VOIDED,
        ShipmentActions.canVoid(order, shipment)
            ? html.actionLink("void-shipment", Message.VOID_SHIPMENT, ids)
            : null);
  }
}
