package io.orderingengine.internal.command.checkout;

import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.order.mapper.BalanceWriter;
import io.orderingengine.internal.order.mapper.MetadataRows;
import io.orderingengine.internal.order.mapper.NullableAmounts;
import io.orderingengine.internal.order.mapper.OrderConverter;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderReasonRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Writes the rows of a new order whose cart has no problems. */
record OrderDraft(PlaceOrder command, CartCheck cart, DecisionContext context) {

  /** Writes the order's rows. The order is created as paid if nothing is due. */
  Decision<Order> accept() {
    Instant now = context.now();
    boolean paid = cart.fromBalance() == cart.payment();
    long orderId = context.nextId();
    List<OrderItemRow> items = items(orderId, paid);
    OrderRow order = order(orderId, paid);
    PaymentStatus status = paid ? PaymentStatus.PAID : PaymentStatus.PENDING;
    var payment =
        new PaymentRow(
            context.nextId(),
            orderId,
            status,
            cart.payment(),
            /* paidAt= */ paid ? now : null,
            /* reference= */ null,
            now,
            now);
    context.insert(Table.ORDERS, order);
    context.insert(Table.PAYMENTS, payment);
    cart.coupon().useFor(orderId, paid);
    if (!command.checkout().metadata().isEmpty()) {
      context.guard(Table.USERS, context.get(Table.USERS, order.userId())); // see UserErasure
      MetadataRows.insert(orderId, command.checkout().metadata(), context);
    }
    BalanceRow balance = cart.balance();
    if (balance != null) {
      new BalanceWriter(balance, orderId, context)
          .debit(cart.fromBalance(), order.issuedCouponId());
    }
    context.emit(paid ? EventType.ORDER_PAID : EventType.ORDER_PLACED, null, order, cart.payment());
    String reason = command.reason();
    if (reason != null) {
      context.insert(
          Table.ORDER_REASONS,
          new OrderReasonRow(context.nextId(), orderId, 1, OrderReason.Change.PLACED, reason, now));
    }
    return Decision.accept(
        context,
        OrderConverter.order(StoredOrder.ofNew(new OrderRows(order, items, payment)), false),
        orderId);
  }

  private List<OrderItemRow> items(long orderId, boolean paid) {
    Instant now = context.now();
    long[] shares = cart.discounts().shares();
    Map<Long, Long> limits = cart.limits().consume();
    List<OrderItemRow> items = new ArrayList<>(shares.length);
    for (int i = 0; i < shares.length; i++) {
      ProductOptionRow option = cart.option(i);
      CheckoutItem wanted = command.checkout().items().get(i);
      Long limit = option.limitCounterId() == null ? null : limits.get(option.limitCounterId());
      Long charge =
          NullableAmounts.nullIfZero(command.checkout().charge(wanted.optionId()).amount());
      var item =
          new OrderItemRow(
              context.nextId(),
              orderId,
              option.id(),
              option.price(),
              wanted.quantity(),
              shares[i],
              /* refunded= */ 0,
              /* restocked= */ 0,
              now,
              now,
              option.itemName(),
              limit,
              charge,
              /* ownDiscount= */ paid
                  ? null
                  : NullableAmounts.nullIfZero(cart.discounts().ofItem(i)),
              /* shipped= */ null,
              /* returned= */ null);
      items.add(item);
      context.insert(Table.ORDER_ITEMS, item);
      context.update(Table.PRODUCT_OPTIONS, option, option.plus(-wanted.quantity(), now));
      context.countSold(option.productId(), wanted.quantity(), now);
    }
    return items;
  }

  private OrderRow order(long id, boolean paid) {
    Instant now = context.now();
    IssuedCouponRow issued = cart.coupon().issued();
    return new OrderRow(
        id,
        command.checkout().userId().value(),
        /* issuedCouponId= */ issued == null ? null : issued.id(),
        /* orderDate= */ now,
        paid ? OrderStatus.PAID : OrderStatus.PLACED,
        /* totalAmount= */ cart.total(),
        /* discountAmount= */ cart.discounts().total(),
        /* paymentAmount= */ cart.payment(),
        command.checkout().externalId(),
        /* expiresAt= */ paid
            ? null
            : context.clockTime().plus(Objects.requireNonNull(command.unpaidFor())),
        /* version= */ 1,
        /* createdAt= */ now,
        /* modifiedAt= */ now,
        /* shippedAt= */ null,
        /* feeAmount= */ NullableAmounts.nullIfZero(command.checkout().fee().amount()),
        /* balanceAmount= */ paid ? null : NullableAmounts.nullIfZero(cart.fromBalance()),
        /* otherRefunds= */ null,
        /* moneyVersion= */ null,
        /* outsideAmount= */ null,
        command.isShared(),
        /* acceptedAt= */ null,
        /* keptAmount= */ null,
        /* chosenBalanceAmount= */ null,
        /* deductedAmount= */ null,
        /* settledAmount= */ null,
        /* couponId= */ issued == null ? 0 : issued.couponId(),
        /* isExpired= */ false,
        /* ownDiscount= */ paid ? null : cart.discounts().ofOrder(),
        /* openPayments= */ null);
  }
}
