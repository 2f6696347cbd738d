package io.orderingengine.contract.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests paginated lists with every page size and in both directions, including rows with equal
 * timestamps.
 */
@Tag("storage")
abstract class PagesContract extends StoreContract {
  private static final int ROWS = 7;

  /**
   * Sets the clock for creating the row with the given index. Rows share timestamps in pairs, and
   * row 5 is out of chronological order.
   */
  private void setClockForRow(int row) {
    Duration late = Duration.ofSeconds(row == 5 ? 0 : row / 2);
    clock.set(START.plus(Duration.ofHours(1)).plus(late));
  }

  private <T> void assertPages(
      Function<PageRequest, Page<T>> list, Function<T, Position> position, int rows) {
    List<T> all = list.apply(PageRequest.oldestFirst(PageRequest.MAX_SIZE)).items();
    assertThat(all).hasSize(rows).isSortedAccordingTo(Comparator.comparing(position));
    List<T> reversed = new ArrayList<>(all);
    Collections.reverse(reversed);
    for (int size = 1; size <= rows; size++) {
      assertThat(readAllPages(list, PageRequest.oldestFirst(size))).isEqualTo(all);
      assertThat(readAllPages(list, PageRequest.newestFirst(size))).isEqualTo(reversed);
    }
    Position first = position.apply(all.get(0));
    PageRequest beyond =
        PageRequest.oldestFirst(9).after(new Position(START.plus(Duration.ofDays(9)), 1));
    assertThat(list.apply(beyond).items()).isEmpty();
    PageRequest afterTheTime =
        PageRequest.oldestFirst(9).after(new Position(first.createdAt(), Long.MAX_VALUE));
    assertThat(list.apply(afterTheTime).items())
        .isEqualTo(
            all.stream()
                .filter(row -> position.apply(row).createdAt().isAfter(first.createdAt()))
                .toList());
  }

  private static <T> List<T> readAllPages(Function<PageRequest, Page<T>> list, PageRequest begin) {
    List<T> rows = new ArrayList<>();
    Optional<PageRequest> next = Optional.of(begin);
    while (next.isPresent()) {
      Page<T> page = list.apply(next.get());
      assertThat(page.items()).isNotEmpty();
      rows.addAll(page.items());
      assertThat(rows).as("rows until the last page").hasSizeLessThanOrEqualTo(ROWS);
      next = page.next();
    }
    return rows;
  }

  @Test
  void productsArePaginatedInBothDirections() {
    for (int i = 0; i < ROWS; i++) {
      setClockForRow(i);
      option(1, 1);
    }
    assertPages(
        engine.catalog()::page,
        (Product product) -> new Position(product.createdAt(), product.id().value()),
        ROWS);
  }

  @Test
  void couponsArePaginatedInBothDirections() {
    for (int i = 0; i < ROWS; i++) {
      setClockForRow(i);
      coupon(1, 1);
    }
    assertPages(
        engine.coupons()::page,
        (Coupon coupon) -> new Position(coupon.createdAt(), coupon.id().value()),
        ROWS);
  }

  @Test
  void issuedCouponsArePaginatedInBothDirections() {
    UserId ada = user(0);
    for (int i = 0; i < ROWS; i++) {
      setClockForRow(i);
      issued(ada, 1);
      issued(user(0), 1);
    }
    assertPages(
        request -> engine.coupons().issuedTo(ada, request),
        (IssuedCoupon issued) -> new Position(issued.createdAt(), issued.id().value()),
        ROWS);
  }

  @Test
  void ordersOfUserArePaginatedInBothDirections() {
    UserId ada = user(100);
    for (int i = 0; i < ROWS; i++) {
      setClockForRow(i);
      engine.orders().place(cart(ada, option(1, 1), 1)).orElseThrow();
      engine.orders().place(cart(user(0), option(1, 1), 1)).orElseThrow();
    }
    assertPages(
        request -> engine.orders().forUser(ada).page(OrderQuery.all(), request),
        (Order order) -> new Position(order.createdAt(), order.id().value()),
        ROWS);
  }

  @Test
  void ordersFilteredByStateArePaginated() {
    UserId ada = user(1_000);
    ProductOptionId red = option(1, 100);
    for (int i = 0; i < 2 * ROWS; i++) {
      setClockForRow(i / 2);
      OrderId order = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
      if (i % 2 == 0) {
        engine.orders().cancel(order).orElseThrow();
      }
    }
    for (OrderState state : List.of(OrderState.AWAITING_PAYMENT, OrderState.CANCELLED)) {
      OrderQuery query = OrderQuery.all().inState(state);
      assertPages(
          request -> engine.orders().page(query, request),
          order -> new Position(order.createdAt(), order.id().value()),
          ROWS);
      assertThat(engine.orders().page(query, PageRequest.oldestFirst(9)).items())
          .extracting(Order::state)
          .containsOnly(state);
    }
    OrderQuery paid = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.orders().page(paid, PageRequest.oldestFirst(9)).items()).isEmpty();
  }

  @Test
  void issuedCouponsAreFilteredByStatus() {
    UserId ada = user(1_000);
    Checkout cart = cart(ada, option(10, 9), 1);
    IssuedCouponId used = issued(ada, 1);
    engine.orders().checkout(cart.coupon(used)).orElseThrow();
    NewCoupon brief = NewCoupon.of(Money.of(1), 1).validFor(Duration.ofDays(1));
    CouponId kind = engine.coupons().create(brief).orElseThrow().id();
    IssuedCouponId expired = engine.coupons().issue(kind, ada).orElseThrow().id();
    IssuedCouponId left = issued(ada, 1);
    clock.advance(Duration.ofDays(1));
    assertThat(inStatus(ada, IssuedCouponStatus.USED)).containsExactly(used);
    assertThat(inStatus(ada, IssuedCouponStatus.EXPIRED)).containsExactly(expired);
    assertThat(inStatus(ada, IssuedCouponStatus.ISSUED)).containsExactly(left);
  }

  private List<IssuedCouponId> inStatus(UserId user, IssuedCouponStatus status) {
    Page<IssuedCoupon> page = engine.coupons().issuedTo(user, status, PageRequest.newestFirst(9));
    assertThat(page.items()).extracting(IssuedCoupon::status).containsOnly(status);
    return page.items().stream().map(IssuedCoupon::id).toList();
  }

  @Test
  void balanceHistoryIsPaginatedInBothDirections() {
    UserId ada = user(0);
    for (int i = 0; i < ROWS - 1; i++) {
      setClockForRow(i);
      engine.balances().topUp(ada, Money.of(1)).orElseThrow();
    }
    assertPages(
        request -> engine.balances().history(ada, request),
        (BalanceEntry entry) -> new Position(entry.createdAt(), entry.id()),
        ROWS);
  }
}
