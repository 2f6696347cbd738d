package io.orderingengine.internal.command.checkout;

import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.catalog.PurchaseLimits;
import io.orderingengine.internal.command.catalog.StockEditor;
import io.orderingengine.internal.order.mapper.BalanceWriter;
import io.orderingengine.internal.order.mapper.NullableAmounts;
import io.orderingengine.internal.order.mapper.OrderConverter;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.model.Discounts;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.RemainderUnpaid;
import io.orderingengine.order.TotalChanged;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderReasonRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Validates and builds a new order. The check methods return a rejection or null, and {@link
 * #accept} writes the rows. Used for one decision; not thread-safe.
 */
final class OrderDraft {
  private final PlaceOrder command;
  private final Checkout checkout;
  private final DecisionContext context;
  private final Instant now;
  private final ProductOptionRow[] options;
  private final Discounts discounts;
  private final CheckoutCoupon coupon;

  /** The price of the goods plus charges and the fee, before discounts. */
  private long total;

  private final @Nullable BalanceRow balance;

  private long fromBalance;

  OrderDraft(PlaceOrder command, DecisionContext context) {
    this.command = command;
    this.context = context;
    checkout = command.checkout();
    balance = command.debits() ? context.find(Table.BALANCES, checkout.userId().value()) : null;
    if (balance != null) {
      context.follow(balance.modifiedAt());
    }
    now = context.now();
    coupon = new CheckoutCoupon(checkout, context);
    options = new ProductOptionRow[checkout.items().size()];
    discounts = new Discounts(options.length);
  }

  /** Checks the user, the external id and the stock. Also loads the options for the later steps. */
  @Nullable Rejection checkAvailability() {
    Rejection rejection = findUser();
    rejection = rejection == null ? command.assignedIds().checkUnused(context) : rejection;
    return rejection == null ? findStock() : rejection;
  }

  /** Checks the purchase limits and the amounts. */
  @Nullable Rejection checkTerms() {
    Rejection rejection = PurchaseLimits.check(checkout, options, context);
    rejection = rejection == null ? calculateTotal() : rejection;
    rejection = rejection == null ? checkExpectedTotal() : rejection;
    rejection = rejection == null ? coupon.applyTo(discounts) : rejection;
    rejection = rejection == null ? checkPayment() : rejection;
    return rejection == null ? checkBalance() : rejection;
  }

  private @Nullable Rejection findUser() {
    long user = checkout.userId().value();
    boolean exists = command.debits() ? balance != null : context.find(Table.USERS, user) != null;
    return exists ? null : new UserNotFound(checkout.userId());
  }

  private @Nullable Rejection findStock() {
    for (int i = 0; i < options.length; i++) {
      CheckoutItem item = checkout.items().get(i);
      ProductOptionRow option = context.find(Table.PRODUCT_OPTIONS, item.optionId().value());
      Rejection rejection = StockEditor.checkAvailable(item, option);
      if (rejection != null) {
        return rejection;
      }
      options[i] = Objects.requireNonNull(option);
    }
    return null;
  }

  /**
   * Returns the keys that only the first read can tell: purchase limit counters, and an earlier
   * claim.
   */
  RowKeys laterKeys() {
    UniqueKey<CouponClaimRow> claim = coupon.claimKey();
    RowKeys.Builder keys = claim == null ? null : RowKeys.builder().row(claim);
    for (ProductOptionRow option : options) {
      if (option.perCustomer() != null) {
        keys = keys == null ? RowKeys.builder() : keys;
        PurchaseLimits.addKeys(checkout.userId(), option.limitCounterId(), keys);
      }
    }
    return keys == null ? PlaceOrder.NO_KEYS : keys.build();
  }

  private @Nullable Rejection calculateTotal() {
    total = checkout.fee().amount();
    for (int i = 0; i < options.length; i++) {
      CheckoutItem item = checkout.items().get(i);
      try {
        long price = Math.multiplyExact(options[i].price(), item.quantity());
        total =
            Math.addExact(total, Math.addExact(price, checkout.charge(item.optionId()).amount()));
        discounts.addItem(i, price, checkout.discount(item.optionId()).amount());
      } catch (ArithmeticException beyond64Bits) {
        return new AmountOutOfRange("total of the order", Money.of(options[i].price()));
      }
    }
    discounts.discountOrder(checkout.discount().amount());
    return null;
  }

  private long payment() {
    return total - discounts.total();
  }

  private @Nullable Rejection checkExpectedTotal() {
    Money expected = checkout.expectedTotal();
    return expected == null || expected.amount() == total
        ? null
        : new TotalChanged(expected, Money.of(total));
  }

  /**
   * Checks that the order costs what the user agreed to pay, and takes no more from the balance
   * than the user allowed.
   */
  private @Nullable Rejection checkPayment() {
    Money expected = checkout.expectedPayment();
    long payment = payment();
    if (expected != null && expected.amount() != payment) {
      return new PaymentAmountChanged(expected, Money.of(payment));
    }
    if (command.paysNow()
        && checkout.limitsBalance()
        && checkout.fromBalance().amount() < payment) {
      return new RemainderUnpaid(Money.of(payment), checkout.fromBalance());
    }
    return null;
  }

  /** Determines the amount to pay from the balance, and checks that the balance covers it. */
  private @Nullable Rejection checkBalance() {
    if (balance == null) {
      return null;
    }
    fromBalance =
        command.paysNow() ? payment() : Math.min(payment(), checkout.fromBalance().amount());
    return balance.balance() >= fromBalance
        ? null
        : new InsufficientBalance(
            checkout.userId(), Money.of(fromBalance), Money.of(balance.balance()));
  }

  /** Writes the order's rows. The order is created as paid if nothing is due. */
  Decision<Order> accept() {
    boolean paid = fromBalance == payment();
    long orderId = context.nextId();
    List<OrderItemRow> items = items(orderId, paid);
    OrderRow order = order(orderId, paid);
    PaymentStatus status = paid ? PaymentStatus.PAID : PaymentStatus.PENDING;
    var payment =
        new PaymentRow(
            context.nextId(),
            orderId,
            status,
            payment(),
            /* paidAt= */ paid ? now : null,
            /* reference= */ null,
            now,
            now);
    context.insert(Table.ORDERS, order);
    context.insert(Table.PAYMENTS, payment);
    coupon.useFor(orderId, paid);
    if (balance != null) {
      new BalanceWriter(balance, orderId, context).debit(fromBalance, order.issuedCouponId());
    }
    context.emit(paid ? EventType.ORDER_PAID : EventType.ORDER_PLACED, null, order, payment());
    String reason = command.reason();
    if (reason != null) {
      context.insert(
          Table.ORDER_REASONS,
          new OrderReasonRow(context.nextId(), orderId, 1, OrderReason.Change.PLACED, reason, now));
    }
    return context.accept(
        OrderConverter.order(StoredOrder.ofNew(new OrderRows(order, items, payment)), false),
        orderId);
  }

  private List<OrderItemRow> items(long orderId, boolean paid) {
    long[] shares = discounts.shares();
    Map<Long, Long> limits = PurchaseLimits.consume(checkout, options, context);
    List<OrderItemRow> items = new ArrayList<>(shares.length);
    for (int i = 0; i < shares.length; i++) {
      ProductOptionRow option = options[i];
      CheckoutItem wanted = checkout.items().get(i);
      Long limit = option.limitCounterId() == null ? null : limits.get(option.limitCounterId());
      Long charge = NullableAmounts.nullIfZero(checkout.charge(wanted.optionId()).amount());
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
              /* ownDiscount= */ paid ? null : NullableAmounts.nullIfZero(discounts.ofItem(i)),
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
    IssuedCouponRow issued = coupon.issued();
    return new OrderRow(
        id,
        checkout.userId().value(),
        /* issuedCouponId= */ issued == null ? null : issued.id(),
        /* orderDate= */ now,
        paid ? OrderStatus.PAID : OrderStatus.PLACED,
        /* totalAmount= */ total,
        /* discountAmount= */ discounts.total(),
        /* paymentAmount= */ payment(),
        checkout.externalId(),
        /* expiresAt= */ paid ? null : now.plus(Objects.requireNonNull(command.unpaidFor())),
        /* version= */ 1,
        /* createdAt= */ now,
        /* modifiedAt= */ now,
        /* shippedAt= */ null,
        /* feeAmount= */ NullableAmounts.nullIfZero(checkout.fee().amount()),
        /* balanceAmount= */ paid ? null : NullableAmounts.nullIfZero(fromBalance),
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
        /* ownDiscount= */ paid ? null : discounts.ofOrder(),
        /* openPayments= */ null);
  }
}
