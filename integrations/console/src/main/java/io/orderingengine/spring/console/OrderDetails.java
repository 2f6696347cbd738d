package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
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
    OrderingEngine engine,
    LocalizedHtml html,
    Order order,
    List<PendingRefund> pending,
    List<String> openPayments,
    OrderWithAccount books) {
  static OrderDetails of(OrderingEngine engine, LocalizedHtml html, Order order) {
    return new OrderDetails(
        engine,
        html,
        order,
        RefundsPage.pending(engine, order),
        engine.payments().openPayments(order.id()),
        OrderWithAccount.read(engine, List.of(order)).findAny().orElseThrow());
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
    return new OrderHistoryTable(engine, html, order, pending, openPayments, books.isWrittenOff())
        .section();
  }

  Html facts() {
    return html.definitionList(
        Message.ID,
        "" + order.id(),
        Message.STATUS,
        status(html.context(), books),
        Message.CUSTOMER,
        customer(engine, order),
        Message.EXTERNAL_ID,
        order.externalId(),
        Message.COUPON,
        order.issuedCouponId() == null ? null : coupon(order.issuedCouponId()),
        Message.TOTAL,
        order.paymentAmount(),
        books.isWrittenOff() ? OrderHistoryType.WRITTEN_OFF : Message.AMOUNT_DUE,
        nullIfZero(order.toPay()),
        Message.DUE_REDUCED,
        books.nonZero(OrderAccount::deducted),
        Message.REFUNDED,
        books.nonZero(OrderAccount::refunds),
        Message.PAYMENT,
        paymentStatus(),
        Message.HELD_FROM_BALANCE,
        nullIfZero(order.heldFromBalance()),
        Message.HELD_FROM_PROVIDERS,
        nullIfZero(order.heldFromProviders()));
  }

  /** Returns the order's state, with a mark if its amount due is written off. */
  static Object status(PageContext context, OrderWithAccount books) {
    Order order = books.order();
    return books.isWrittenOff()
        ? tag(
            "span",
            StatusBadge.CLOSED.of(order.state(), context),
            " ",
            StatusBadge.CLOSED.of(OrderHistoryType.WRITTEN_OFF, context))
        : order.state();
  }

  private @Nullable Html advice(boolean canReturnAll) {
    if (ShipmentActions.canRecordLeft(order)) {
      return Html.note("review", html.context().translate(Message.REVERSED_ADVICE));
    }
    return canReturnAll ? html.hint(Message.RETURN_PARCELS_HINT) : null;
  }

  /**
   * Describes the money that the order holds. The stored payment status ignores chargebacks,
   * partial payments and refunds in a provider's dashboard.
   */
  private Enum<?> paymentStatus() {
    if (!pending.isEmpty()) {
      return Message.REFUND_PENDING;
    }
    if (!openPayments.isEmpty() && order.toPay().isPositive()) {
      return Message.PAYMENT_OPEN;
    }
    Money held = OrderPreview.held(order);
    if (order.status() == OrderStatus.PLACED) {
      return held.isPositive() ? Message.PARTLY_PAID : PaymentStatus.PENDING;
    }
    if (order.toPay().isPositive() || (!held.isPositive() && wasEmptiedByChargeback())) {
      return held.isPositive() ? Message.PARTLY_REVERSED : Message.FULLY_REVERSED;
    }
    OrderAccount account = books.account();
    if (account == null) {
      return order.payment().status();
    }
    if (order.status() == OrderStatus.PAID
        && held.compareTo(order.paymentAmount().minus(account.deducted())) < 0) {
      return held.isPositive() ? PaymentStatus.PARTLY_REFUNDED : PaymentStatus.REFUNDED;
    }
    return held.isPositive() ? PaymentStatus.PAID : order.payment().status();
  }

  /** Returns whether the last money that left the order was charged back, and not refunded. */
  private boolean wasEmptiedByChargeback() {
    return engine.orders().history(order.id()).stream()
        .filter(entry -> entry.balanceChange().plus(entry.providerChange()).isNegative())
        .reduce((first, second) -> second)
        .filter(entry -> entry.type() == OrderHistoryType.CHARGED_BACK)
        .isPresent();
  }

  /** Renders links to the actions that the order's current state allows. */
  private List<@Nullable Html> actions() {
    var preview = new OrderPreview(engine, order);
    var exchange = new ExchangeAction(new OrderForm(engine, html.context(), order));
    boolean canCancel = preview.cancel().isOffered();
    boolean canReturn = !canCancel && preview.returnUnpaid().isOffered();
    boolean canReturnAll = !canCancel && !canReturn && preview.returnAllUnpaid().isOffered();
    boolean expectsPayment = order.toPay().isPositive() || order.status() == OrderStatus.CANCELLED;
    Html links =
        tag(
            "p",
            Map.of("class", "links"),
            linkIf(ShipmentActions.canShip(order), "ship", Message.SHIP),
            linkIf(ShipmentActions.canRecordLeft(order), "already-left", Message.RECORD_LEFT),
            linkIf(expectsPayment, "confirm", Message.RECORD_PAYMENT),
            linkIf(
                !books.isWrittenOff() && preview.writeOff().isOffered(),
                "write-off",
                Message.WRITE_OFF),
            linkIf(preview.acceptUnpaid().isOffered(), "accept", Message.ACCEPT_UNPAID),
            linkIf(preview.waive().isOffered(), "waive", Message.WAIVE),
            linkIf(canCancel, "cancel", Message.CANCEL_ORDER),
            linkIf(canReturn, "take-back", Message.RETURN_UNPAID),
            linkIf(canReturnAll, "take-back-all", Message.RETURN_ALL),
            linkIf(RefundActions.offersRefund(order), "refund", Message.REFUND_ORDER),
            linkIf(
                preview.refundAnItem().filter(Preview::isOffered).isPresent(),
                "refund-items",
                Message.REFUND_ITEMS),
            linkIf(
                exchange.preview().filter(Preview::isOffered).isPresent(),
                "exchange",
                Message.EXCHANGE));
    return Arrays.asList(advice(canReturnAll), links);
  }

  private @Nullable Html linkIf(boolean isPossible, String code, Message text) {
    return isPossible ? html.actionLink(code, text, order, Map.of()) : null;
  }

  /** Renders a warning if a payment is in progress. */
  @Nullable Html openPaymentWarning() {
    return openPayments.isEmpty()
        ? null
        : Html.note(
            "review",
            html.context().translate(Message.PAYMENT_OPEN_HINT, String.join(", ", openPayments)));
  }

  private Html amounts() {
    return html.definitionList(
        Message.SUBTOTAL, order.totalAmount(),
        Message.FEE, nullIfZero(order.feeAmount()),
        Message.DISCOUNT, nullIfZero(order.discountAmount()),
        Message.WITHOUT_UNITS, books.refundedWithoutUnits());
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
    var items = DisplayedItems.of(engine, order);
    return html.table(
        List.of(
            Message.ITEM,
            Message.OPTION,
            Message.PRICE,
            Message.QUANTITY,
            Message.DISCOUNT,
            Message.CHARGES,
            Message.SHIPPED_UNITS,
            Message.RETURNED,
            Message.EXCHANGED_UNITS),
        order.items().stream().map(item -> itemRow(item, items)).toList());
  }

  private List<@Nullable Object> itemRow(OrderItem item, DisplayedItems items) {
    long exchanged = items.exchangedUnits(item);
    return Arrays.asList(
        item.name(),
        LocalizedHtml.link(EntityType.OPTION, item.optionId().value()),
        items.price(item, html.context()),
        item.quantity(),
        nullIfZero(item.discountShare()),
        nullIfZero(item.charge()),
        item.shipped(),
        item.refunded() - exchanged,
        exchanged == 0 ? null : exchanged);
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
    Map<String, Object> ids = Map.of("shipment", shipment.id());
    return Arrays.asList(
        shipment.createdAt(),
        ShipmentActions.items(order, shipment),
        shipment.voidedAt() == null ? shipment.reference() : Message.VOIDED,
        ShipmentActions.isActive(order, shipment)
            ? tag(
                "span",
                Map.of("class", "links"),
                html.actionLink("tracking", Message.CHANGE_TRACKING, order, ids),
                new OrderPreview(engine, order).voidShipment(shipment).isOffered()
                    ? html.actionLink("void-shipment", Message.VOID_SHIPMENT, order, ids)
                    : null)
            : null);
  }
}
