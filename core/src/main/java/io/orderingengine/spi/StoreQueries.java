package io.orderingengine.spi;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.order.OrderStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Queries for committed rows, without locks. Each call reads one snapshot. Missing rows are null or
 * an empty list. Thread-safe.
 */
public interface StoreQueries {
  /** The row with this id. */
  <R extends Row> @Nullable R find(Table<R> table, long id);

  /** The row with this unique key. */
  <R> @Nullable R find(UniqueKey<R> key);

  /**
   * The rows with these ids, as far as they exist, in any order. This default looks up each; a
   * store that needs a round trip for each query should read them together.
   */
  default <R extends Row> List<R> find(Table<R> table, RowIds ids) {
    List<R> found = new ArrayList<>();
    for (long id : ids.toArray()) {
      R row = find(table, id);
      if (row != null) {
        found.add(row);
      }
    }
    return found;
  }

  /** A product with its options. */
  @Nullable ProductRows product(long id);

  /** An order with its items and its payment. */
  @Nullable OrderRows order(long id);

  /**
   * Returns the orders with these ids, as far as they exist, in any order. This default looks up
   * each; a store that needs a round trip for each query should read them together.
   */
  default List<OrderRows> orders(RowIds ids) {
    return LongStream.of(ids.toArray())
        .boxed()
        .flatMap(id -> Stream.ofNullable(order(id)))
        .toList();
  }

  /**
   * The users whose name or email address contains the text, without regard to case (by the rule of
   * {@link String#equalsIgnoreCase}), the newest first. This default reads all users, one {@link
   * #chunk} after another.
   */
  default List<UserRow> users(String text, int limit) {
    return new UserSearch(text, limit).in(this);
  }

  /** Products with their options. */
  List<ProductRows> products(Keyset keyset);

  /** Coupons. */
  List<CouponRow> coupons(Keyset keyset);

  /** The coupons issued to a user. */
  List<IssuedCouponRow> issuedCoupons(long userId, Keyset keyset);

  /**
   * The coupons issued to a user that have this stored status and expire after {@code after} and no
   * later than {@code until}.
   */
  List<IssuedCouponRow> issuedCoupons(
      long userId, IssuedCouponStatus status, Instant after, Instant until, Keyset keyset);

  /**
   * Returns the next issued coupons of one coupon, in a stable order that the store chooses. This
   * default scans all issued coupons, one {@link #chunk} after another.
   *
   * @param after the last row of the previous call, or null to start
   */
  default List<IssuedCouponRow> issuedCouponsOf(
      long couponId, @Nullable IssuedCouponRow after, int limit) {
    List<IssuedCouponRow> found = new ArrayList<>();
    List<IssuedCouponRow> chunk =
        chunk(Table.ISSUED_COUPONS, after == null ? 0 : after.id(), limit);
    while (true) {
      chunk.stream()
          .filter(row -> row.couponId() == couponId)
          .limit(limit - found.size())
          .forEach(found::add);
      if (chunk.size() < limit || found.size() == limit) {
        return found;
      }
      chunk = chunk(Table.ISSUED_COUPONS, chunk.get(limit - 1).id(), limit);
    }
  }

  /** Returns the issued coupons of one coupon. This default reads all issued coupons. */
  default List<IssuedCouponRow> holders(long couponId, Keyset keyset) {
    return keyset.page(
        chunk(Table.ISSUED_COUPONS, 0, Integer.MAX_VALUE).stream()
            .filter(row -> row.couponId() == couponId));
  }

  /** The history of a user's balance. */
  List<BalanceHistoryRow> balanceHistory(long userId, Keyset keyset);

  /** The changes of an option's stock that are no orders. This default reads all of them. */
  default List<StockAdjustmentRow> stockAdjustments(long optionId, Keyset keyset) {
    return keyset.page(
        chunk(Table.STOCK_ADJUSTMENTS, 0, Integer.MAX_VALUE).stream()
            .filter(row -> row.productDetailId() == optionId));
  }

  /** The items of orders for an option. This default reads all items. */
  default List<OrderItemRow> orderItems(long optionId, Keyset keyset) {
    return keyset.page(
        chunk(Table.ORDER_ITEMS, 0, Integer.MAX_VALUE).stream()
            .filter(row -> row.productDetailId() == optionId));
  }

  /** A user's orders with their items and payments. */
  List<OrderRows> orders(long userId, Keyset keyset);

  /** The orders in a status with their items and payments. */
  List<OrderRows> orders(OrderStatus status, Keyset keyset);

  /**
   * Returns orders with their items and payments. It must skip no order that matches the filter,
   * but may include others, which the engine then skips. This default uses only the filter's user
   * or status.
   */
  default List<OrderRows> orders(OrderFilter filter, Keyset keyset) {
    if (filter.userId() != null) {
      return orders(filter.userId(), keyset);
    }
    Stream<OrderRows> orders =
        Stream.of(OrderStatus.values())
            .filter(status -> filter.status() == null || filter.status() == status)
            .flatMap(status -> orders(status, keyset).stream());
    return keyset.page(orders, OrderRows::order);
  }

  /** Returns the reasons that were stored for an order, by id. This default reads all reasons. */
  default List<OrderReasonRow> orderReasons(long orderId) {
    return chunk(Table.ORDER_REASONS, 0, Integer.MAX_VALUE).stream()
        .filter(reason -> reason.orderId() == orderId)
        .toList();
  }

  /**
   * Returns an option with its reserved units. This default reads all orders in one query, and
   * fails if the option changes meanwhile.
   *
   * @throws StoreConflictException if the engine should try again
   */
  default @Nullable StockRows stock(long optionId) {
    ProductOptionRow option = find(Table.PRODUCT_OPTIONS, optionId);
    long reserved =
        orderChunk(0, Integer.MAX_VALUE).stream()
            .filter(rows -> rows.order().status() != OrderStatus.CANCELLED)
            .filter(rows -> rows.order().shippedAt() == null)
            .flatMap(rows -> rows.items().stream())
            .filter(item -> item.productDetailId() == optionId)
            .mapToLong(item -> item.quantity() - item.refunded())
            .sum();
    if (option != null && !option.equals(find(Table.PRODUCT_OPTIONS, optionId))) {
      throw new StoreConflictException("option " + optionId + " changed while it was read");
    }
    return option == null ? null : new StockRows(option, reserved);
  }

  /**
   * The orders of a {@link #chunk}, with their items and payments. Orders without a payment or
   * without items are left out.
   */
  List<OrderRows> orderChunk(long afterId, int limit);

  /**
   * Orders in status PLACED without {@code accepted_at} whose {@code expires_at} is not after the
   * time, the oldest first.
   */
  List<OrderRows> expiredOrders(Instant time, int limit);

  /**
   * Events from a bucket on whose {@linkplain EventSubject subject} has no delay, ordered by
   * bucket, subject id, version and id.
   */
  List<EventRow> events(long fromBucket, int limit);

  /** Delays whose {@code retry_at} is not after the time, the earliest first. */
  List<EventDelayRow> dueEventDelays(Instant time, int limit);

  /** The idempotency keys used from one time on and before another, oldest first. */
  List<CommandKeyRow> keys(Instant from, Instant before, int limit);

  /** The sales from one time on and before another. */
  List<SalesRow> sales(Instant from, Instant before, int limit);

  /** All delays. */
  List<EventDelayRow> eventDelays(Keyset keyset);

  /** The payments of an order from outside the engine, by id. This default reads all payments. */
  default List<OutsidePaymentRow> outsidePayments(long orderId) {
    return chunk(Table.OUTSIDE_PAYMENTS, 0, Integer.MAX_VALUE).stream()
        .filter(payment -> payment.orderId() == orderId)
        .toList();
  }

  /**
   * Returns the provider payments of several orders, each order's by id. This default looks up each
   * order.
   */
  default List<OutsidePaymentRow> outsidePayments(RowIds orderIds) {
    return LongStream.of(orderIds.toArray())
        .boxed()
        .flatMap(id -> outsidePayments(id).stream())
        .toList();
  }

  /** Repayments without {@code done_at}. A store needs it only for engines with repayments. */
  default List<RepaymentRow> dueRepayments(Keyset keyset) {
    throw new UnsupportedOperationException("this store cannot look up repayments");
  }

  /** The repayments of an order, by id. This default reads all repayments. */
  default List<RepaymentRow> repayments(long orderId) {
    return chunk(Table.REPAYMENTS, 0, Integer.MAX_VALUE).stream()
        .filter(repayment -> repayment.orderId() == orderId)
        .toList();
  }

  /** The repayments of a payment, by id. A store needs it only for engines with repayments. */
  default List<RepaymentRow> repayments(String reference) {
    throw new UnsupportedOperationException("this store cannot look up repayments");
  }

  /**
   * The rows of a table with ids above the given one, in ascending id order, to scan a whole table.
   */
  <R extends Row> List<R> chunk(Table<R> table, long afterId, int limit);
}
