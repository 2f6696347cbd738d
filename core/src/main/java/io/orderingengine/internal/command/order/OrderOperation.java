package io.orderingengine.internal.command.order;

import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Content;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a call does to an existing order. Immutable.
 *
 * @param kind the kind of command, which is stored with its idempotency keys
 * @param needsLedger whether it needs the ledger even if the order holds no provider money
 * @param rows names the rows that it needs besides those of the order
 * @param arguments describes its arguments for an idempotency key
 */
public record OrderOperation<T>(
    String kind,
    boolean needsLedger,
    BiConsumer<OrderRows, RowKeys.Builder> rows,
    Consumer<Content> arguments,
    Function<OrderAggregate, Decision<T>> body,
    Reader<T> reader) {
  static final String CANCEL = "cancel";

  /**
   * Reads the result of an earlier run, for an idempotency key. Returns null if it is not visible.
   */
  @FunctionalInterface
  public interface Reader<T> {
    @Nullable T read(long resultId, RefundTracking tracking, StoreQueries queries);
  }

  public static OrderOperation<Order> pay(@Nullable Money part) {
    return of("pay", OrderOperation::nameBalance, order -> order.payFromBalance(part));
  }

  public static OrderOperation<Order> cancel(boolean evenIfPaid, boolean evenIfShipped) {
    return of(
        CANCEL,
        OrderOperation::nameForCancellation,
        order -> order.cancel(evenIfPaid, evenIfShipped, EventType.ORDER_CANCELLED));
  }

  public static OrderOperation<Order> acceptUnpaid() {
    return of("accept unpaid", (order, keys) -> {}, OrderAggregate::acceptUnpaid);
  }

  public static OrderOperation<Order> ship() {
    return of("ship", (order, keys) -> {}, OrderAggregate::ship);
  }

  public static OrderOperation<Order> returnCoupon() {
    return of("return-coupon", OrderOperation::nameCoupon, OrderAggregate::returnCoupon);
  }

  public static OrderOperation<Refund> refundItems(List<ReturnedItem> items) {
    var units = new ReturnedUnits(items);
    BiConsumer<OrderRows, RowKeys.Builder> rows = units::name;
    return new OrderOperation<>(
        "refund",
        false,
        rows.andThen(OrderOperation::nameBalance),
        units::describe,
        order -> order.refund(units),
        OrderOperation::readRefund);
  }

  public static OrderOperation<Refund> refund(Money amount) {
    return new OrderOperation<>(
        "refund money",
        false,
        OrderOperation::nameBalance,
        content -> content.number(amount.amount()),
        order -> order.refund(amount),
        OrderOperation::readRefund);
  }

  /**
   * Returns an operation on the ledger. It takes no idempotency key.
   *
   * @param paymentId a payment that may be new to the order, or null
   */
  public static <T> OrderOperation<T> onLedger(
      String kind, @Nullable String paymentId, Function<OrderAggregate, Decision<T>> body) {
    return new OrderOperation<>(
        kind,
        true,
        (order, keys) ->
            Stream.ofNullable(paymentId).map(Table.OUTSIDE_PAYMENTS::key).forEach(keys::row),
        content -> {},
        body,
        (id, tracking, queries) -> null);
  }

  private static OrderOperation<Order> of(
      String kind, BiConsumer<OrderRows, RowKeys.Builder> rows, Consumer<OrderAggregate> change) {
    return new OrderOperation<>(
        kind,
        false,
        rows,
        content -> {},
        order -> {
          change.accept(order);
          return order.accept();
        },
        (id, tracking, queries) -> {
          OrderRows stored = queries.order(id);
          return stored == null ? null : OrderViews.order(stored, tracking, queries);
        });
  }

  private static @Nullable Refund readRefund(
      long id, RefundTracking tracking, StoreQueries queries) {
    RefundRow row = queries.find(Table.REFUNDS, id);
    OrderRows order = row == null ? null : queries.order(row.orderId());
    return row == null || order == null
        ? null
        : OrderViews.refund(
            row, order.payment(), !row.createdAt().isBefore(tracking.hiddenSince(queries)));
  }

  private static void nameBalance(OrderRows order, RowKeys.Builder keys) {
    keys.row(Table.BALANCES, order.order().userId());
  }

  private static void nameCoupon(OrderRows order, RowKeys.Builder keys) {
    Long coupon = order.order().issuedCouponId();
    if (coupon != null) {
      keys.row(Table.ISSUED_COUPONS, coupon);
    }
  }

  static void nameForCancellation(OrderRows order, RowKeys.Builder keys) {
    nameBalance(order, keys);
    nameCoupon(order, keys);
    ReturnedUnits.name(order.items(), keys);
  }
}
