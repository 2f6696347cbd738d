package io.orderingengine.contract.reports;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.audit.Drift;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.SuitePart;
import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.UserId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the audit reports exactly the inconsistencies caused by writing directly to the store.
 */
abstract class AuditContract extends SuitePart {

  private Shop shop;
  private long ada;
  private long red;
  private long coupon;
  private long issued;
  private Order placed;
  private Order paid;

  /**
   * Provides the engine and helpers of {@link StoreContract}, but skips its consistency check after
   * each test. These tests corrupt the store on purpose.
   */
  private static final class Shop extends StoreContract {
    private final StoreFixture rows;

    Shop(StoreFixture rows) {
      this.rows = rows;
    }

    @Override
    protected StoreFixture newFixture() {
      return rows;
    }
  }

  /**
   * Fills the store with placed, paid, refunded and cancelled orders, and checks that the audit
   * starts clean.
   */
  @BeforeEach
  void open() {
    shop = new Shop(newFixture());
    shop.open();
    UserId user = shop.user(1_000);
    ProductOptionId option = shop.option(10, 50);
    IssuedCouponId used = shop.issued(user, 3);
    ada = user.value();
    red = option.value();
    issued = shop.issued(user, 1).value();
    coupon = shop.store.queries().find(Table.ISSUED_COUPONS, issued).couponId();
    placed = shop.engine.orders().place(StoreContract.cart(user, option, 2)).orElseThrow();
    paid =
        shop.engine
            .orders()
            .checkout(StoreContract.cart(user, option, 3).coupon(used))
            .orElseThrow();
    Order refunded =
        shop.engine.orders().checkout(StoreContract.cart(user, option, 3)).orElseThrow();
    List<ReturnedItem> one = List.of(ReturnedItem.discarded(option, 1));
    shop.engine
        .orders()
        .grantRefund(refunded.id(), NewRefund.empty().items(one), newKey())
        .orElseThrow();
    shop.engine.orders().cancel(refunded.id()).orElseThrow();
    Order byCard = shop.engine.orders().place(StoreContract.cart(user, option, 1)).orElseThrow();
    StoreContract.receive(shop.engine, byCard.id(), "card", byCard.toPay().amount());
    assertThat(drifts()).as("before the damage").isEmpty();
  }

  @AfterEach
  void close() {
    shop.engine.close();
    shop.fixture.close();
  }

  private List<Drift> drifts() {
    return shop.engine.audit().drifts();
  }

  private void assertDrifts(Changes.Builder damage, Drift... expected) {
    shop.store.commit(damage.build());
    assertThat(drifts()).containsExactlyInAnyOrder(expected);
  }

  private static Drift drift(String subject, long id, long actual, long expected) {
    return new Drift(subject, id, actual, expected);
  }

  private static Changes.Builder changes() {
    return Changes.builder();
  }

  /** Returns changes that update one row directly, bypassing the engine. */
  private <R extends Row> Changes.Builder updateDirectly(
      Table<R> table, long id, UnaryOperator<R> change) {
    R row = shop.store.queries().find(table, id);
    return changes().update(table, row, change.apply(row));
  }

  private long id() {
    return shop.store.reserveIds(1);
  }

  @Test
  void detectsBalanceChangeWithoutHistoryEntry() {
    assertDrifts(
        updateDirectly(Table.BALANCES, ada, row -> row.plus(1, StoreContract.START)),
        drift("balance of user", ada, 974, 973));
  }

  private BalanceHistoryRow entry(long amount, BalanceEntryType type) {
    return new BalanceHistoryRow(id(), ada, null, amount, type, StoreContract.START, null, null);
  }

  @Test
  void detectsHistoryEntryWithoutBalanceChange() {
    assertDrifts(
        changes().insert(Table.BALANCE_HISTORIES, entry(5, BalanceEntryType.TOP_UP)),
        drift("balance of user", ada, 973, 978));
  }

  @Test
  void detectsBalanceCreditWithoutMatchingRefund() {
    assertDrifts(
        updateDirectly(Table.BALANCES, ada, row -> row.plus(5, StoreContract.START))
            .insert(Table.BALANCE_HISTORIES, entry(5, BalanceEntryType.REFUND)),
        drift("money spent from the balance of user", ada, 22, 27));
  }

  @Test
  void detectsUserWithoutBalanceRow() {
    long bob = id();
    var row = new UserRow(bob, "Bob", null, null, StoreContract.START, StoreContract.START);
    assertDrifts(
        changes().insert(Table.USERS, row), drift("number of balances of user", bob, 0, 1));
  }

  private Changes.Builder stock(long units) {
    return updateDirectly(Table.PRODUCT_OPTIONS, red, row -> row.plus(units, StoreContract.START));
  }

  @Test
  void detectsStockChangeWithoutAdjustmentRecord() {
    assertDrifts(stock(-1), drift("stock of option", red, 42, 43));
  }

  @Test
  void detectsStockAdjustmentRecordWithoutStockChange() {
    var row = new StockAdjustmentRow(id(), red, 7, StoreContract.START, null, null, null);
    assertDrifts(
        changes().insert(Table.STOCK_ADJUSTMENTS, row), drift("stock of option", red, 43, 50));
  }

  @Test
  void detectsReducedCouponQuantityWithoutIssuedCoupon() {
    long other = shop.coupon(1, 5).value();
    assertDrifts(
        updateDirectly(Table.COUPONS, other, row -> row.plus(-1, StoreContract.START)),
        drift("quantity of coupon", other, 4, 5));
  }

  @Test
  void detectsCouponIssuedBeyondItsQuantity() {
    UserId bob = shop.user(0);
    var row =
        new IssuedCouponRow(
            id(),
            bob.value(),
            coupon,
            IssuedCouponStatus.ISSUED,
            null,
            StoreContract.START,
            StoreContract.START);
    assertDrifts(
        changes().insert(Table.ISSUED_COUPONS, row), drift("quantity of coupon", coupon, 0, -1));
  }

  @Test
  void detectsUsedCouponWithoutOrder() {
    assertDrifts(
        updateDirectly(
            Table.ISSUED_COUPONS,
            issued,
            row -> row.with(IssuedCouponStatus.USED, StoreContract.START)),
        drift("number of uses of issued coupon", issued, 1, 0));
  }

  @Test
  void detectsSpentCouponMarkedAsUnused() {
    long used = paid.issuedCouponId().value();
    assertDrifts(
        updateDirectly(
            Table.ISSUED_COUPONS, used, row -> row.with(IssuedCouponStatus.ISSUED, null)),
        drift("number of uses of issued coupon", used, 0, 1));
  }

  @Test
  void detectsUsedCouponWithoutUsageTime() {
    long used = paid.issuedCouponId().value();
    assertDrifts(
        updateDirectly(Table.ISSUED_COUPONS, used, row -> row.with(IssuedCouponStatus.USED, null)),
        drift("number of usage times of issued coupon", used, 0, 1));
  }

  private Changes.Builder item(long price, long discount) {
    return changes()
        .insert(
            Table.ORDER_ITEMS,
            ColumnValues.row(
                Table.ORDER_ITEMS,
                id(),
                placed.id().value(),
                red,
                price,
                1,
                discount,
                0,
                1,
                StoreContract.START,
                StoreContract.START));
  }

  @Test
  void detectsItemMissingFromOrderTotal() {
    assertDrifts(item(10, 0), drift("total of order", placed.id().value(), 20, 30));
  }

  @Test
  void detectsItemDiscountMissingFromOrderDiscount() {
    assertDrifts(
        item(0, 0).add(item(4, 4).build()),
        drift("total of order", placed.id().value(), 20, 24),
        drift("discount of order", placed.id().value(), 0, 4));
  }

  @Test
  void detectsOrderWithoutPaymentRow() {
    long id = id();
    var row =
        ColumnValues.row(
            Table.ORDERS,
            id,
            ada,
            null,
            StoreContract.START,
            OrderStatus.PLACED,
            0,
            0,
            0,
            null,
            null,
            1,
            StoreContract.START,
            StoreContract.START);
    assertDrifts(
        changes().insert(Table.ORDERS, row),
        drift("number of payments with items of order", id, 0, 1));
  }

  @Test
  void detectsCompletedPaymentOfUnpaidOrder() {
    long order = placed.id().value();
    assertDrifts(
        updateDirectly(
            Table.PAYMENTS,
            placed.payment().id(),
            row ->
                ColumnValues.with(
                    Table.PAYMENTS,
                    row,
                    Map.of(
                        "status",
                        PaymentStatus.PAID,
                        "paid_at",
                        StoreContract.START,
                        "reference",
                        "card"))),
        drift("number of correct payment statuses of order", order, 0, 1),
        drift("number of payment times of order", order, 1, 0));
  }

  @Test
  void detectsCompletedPaymentWithoutTimestamp() {
    assertDrifts(
        updateDirectly(
            Table.PAYMENTS,
            paid.payment().id(),
            row -> row.with(PaymentStatus.PAID, null, StoreContract.START)),
        drift("number of payment times of order", paid.id().value(), 0, 1));
  }

  @Test
  void detectsRefundThatIsNotIncludedInOrderAmounts() {
    var row = ColumnValues.row(Table.REFUNDS, id(), paid.id().value(), 4, StoreContract.START);
    assertDrifts(
        changes().insert(Table.REFUNDS, row), drift("refunds of order", paid.id().value(), 4, 0));
  }

  @Test
  void detectsRestockedUnitsMissingFromStock() {
    assertDrifts(
        updateDirectly(
            Table.ORDER_ITEMS,
            placed.items().get(0).id(),
            row -> row.refund(0, 1, StoreContract.START)),
        drift("stock of option", red, 43, 44));
  }

  /**
   * The audit rechecks each mismatch before reporting it, but rechecks only a limited number of
   * mismatches. The 2,000 users without a balance row exceed that limit.
   */
  @Test
  void driftListIsTruncatedWhenManyRowsAreInconsistent() {
    Changes.Builder all = changes();
    long first = shop.store.reserveIds(2_000);
    for (int i = 0; i < 2_000; i++) {
      all.insert(
          Table.USERS,
          new UserRow(first + i, "Bob", null, null, StoreContract.START, StoreContract.START));
    }
    shop.store.commit(all.build());
    assertThat(drifts()).hasSizeBetween(64, 1_000);
  }

  @Test
  void progressGoesFromZeroToOne() {
    List<Double> shares = new ArrayList<>();
    assertThat(shop.engine.audit(shares::add).rows()).isGreaterThan(20);
    assertThat(shares).isSorted().allMatch(share -> share >= 0).endsWith(1.0);
  }

  /** The audit would report false mismatches if it did not read its sums from a single snapshot. */
  @Test
  void concurrentOrdersCauseNoFalseDrifts() {
    UserId user = UserId.of(ada);
    ProductOptionId option = ProductOptionId.of(red);
    CompletableFuture<?> sales =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 20; i++) {
                Order order =
                    shop.engine
                        .orders()
                        .checkout(StoreContract.cart(user, option, 1))
                        .orElseThrow();
                shop.engine.orders().cancel(order.id()).orElseThrow();
              }
            });
    do {
      assertThat(drifts()).isEmpty();
    } while (!sales.isDone());
    assertThat(sales).isCompleted();
  }
}
