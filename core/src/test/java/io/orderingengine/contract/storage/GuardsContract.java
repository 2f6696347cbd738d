package io.orderingengine.contract.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Column.Kind;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests updates of rows that have changed since they were read. The {@link Kind} of each column
 * determines the result. Each test undoes its changes, so that the audit after the test passes.
 */
@Tag("storage")
public abstract class GuardsContract extends StoreContract {
  /** The initial value of every counter column. */
  private static final long FIVE = 5;

  static Stream<Table<? extends Row>> mutableTables() {
    return Table.WITH_ID.stream().filter(table -> !MutableColumn.of(table).isEmpty());
  }

  /** Adds one row to each table that has guarded columns. */
  public final void addRows() {
    UserId ada = user(FIVE);
    CouponId coupon = coupon(1, FIVE + 1);
    NewProductOption limited = NewProductOption.of("red", Money.of(10), FIVE).perCustomer(FIVE + 1);
    Product mug = engine.catalog().add(NewProduct.of("Acme", "Mug").option(limited)).orElseThrow();
    engine.catalog().adjustIncoming(mug.onlyOption().id(), 1, "incoming").orElseThrow();
    Checkout cart = cart(ada, mug.onlyOption().id(), 1).claimCoupon(coupon).metadata("a", "b");
    OrderId order =
        engine.orders().place(cart.tax(TaxRates.percentIncluded(19))).orElseThrow().id();
    engine.payments().open(order, "open").orElseThrow();
    engine.orders().withReason("known").acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order, NewShipment.ofRest(), "parcel").orElseThrow();
    insertPendingRefund(order);
    var unused = editOrderWithTwoCoupons();
    delayEvents();
  }

  /**
   * Returns the table's first row, read through {@code OrderingStore.read} as a command would read
   * it.
   */
  private <R extends Row> R currentRow(Table<R> table) {
    long id = store.queries().chunk(table, 0, 1).get(0).id();
    return store.read(RowKeys.builder().row(table, id).build()).find(table, id);
  }

  private <R extends Row> void commit(Table<R> table, R before, R after) {
    store.commit(Changes.builder().update(table, before, after).build());
  }

  private <R extends Row> void assertGuardFails(MutableColumn<R> column, R before, R after) {
    assertGuardFails(column.table(), before, after, column + " is guarded");
  }

  private <R extends Row> void assertGuardFails(Table<R> table, R before, R after, String what) {
    List<R> rows = StoreInvariants.rows(store.queries(), table);
    assertThat(catchThrowable(() -> commit(table, before, after)))
        .as("%s: %s in place of %s", what, after, before)
        .isInstanceOf(StoreGuardException.class);
    assertThat(StoreInvariants.rows(store.queries(), table))
        .as("rows after the refusal")
        .isEqualTo(rows);
  }

  @Test
  void eachColumnIsGuardedAccordingToItsKind() {
    addRows();
    List<Row> before = rows();
    for (Table<? extends Row> table : mutableTables().toList()) {
      MutableColumn.of(table).forEach(this::assertGuarded);
      List<Row> after = rows();
      assertThat(outside(table, after))
          .as("rows outside %s", table)
          .isEqualTo(outside(table, before));
      before = after;
    }
  }

  private static List<Row> outside(Table<?> table, List<Row> rows) {
    return rows.stream().filter(row -> !table.rowType().isInstance(row)).toList();
  }

  /**
   * Asserts that the store handles stale updates of the column as the column's {@link Kind}
   * requires. Uses the table's first row.
   */
  public final <R extends Row> void assertGuarded(MutableColumn<R> column) {
    R seen = currentRow(column.table());
    switch (column.guard()) {
      case COUNTER -> assertCounter(column, seen);
      case STATE -> assertState(column, seen);
      default -> assertTime(column, seen);
    }
  }

  /**
   * Asserts that each update of a counter is applied as a delta, even if the row was stale. An
   * update must fail if the counter would become negative or overflow.
   */
  private <R extends Row> void assertCounter(MutableColumn<R> column, R five) {
    Table<R> table = column.table();
    commit(table, five, column.with(five, 3L));
    commit(table, five, column.with(five, 4L));
    assertThat(column.get(currentRow(table)))
        .as("%s: five less two less one", column)
        .isEqualTo(2L);
    assertGuardFails(column, five, column.with(five, 2L));
    commit(table, five, column.with(five, 3L));
    R zero = currentRow(table);
    commit(table, zero, column.with(zero, FIVE));
    assertGuardFails(column, zero, column.with(zero, Long.MAX_VALUE));
  }

  /**
   * Asserts that an update fails if it is based on a stale value of the column. The update must
   * fail even if it writes the currently stored value or does not change the column.
   */
  private <R extends Row> void assertState(MutableColumn<R> column, R seen) {
    R stale = column.with(seen, differentValue(column.column(), seen));
    assertGuardFails(column, stale, seen);
    R changed = withConsistentAmounts(column, stale);
    commit(column.table(), seen, changed);
    assertGuardFails(column, seen, changed);
    assertGuardFails(column, seen, seen);
    commit(column.table(), changed, seen);
  }

  /**
   * Adjusts an order row so that its discount and payment amount still add up to its total, as the
   * database constraints require. Any other row is returned unchanged.
   */
  private static <R extends Row> R withConsistentAmounts(MutableColumn<R> changed, R row) {
    if (!(row instanceof OrderRow order)) {
      return row;
    }
    boolean isPayment = changed.column().name().equals("payment_amount");
    MutableColumn<R> other =
        MutableColumn.of(changed.table()).stream()
            .filter(
                each ->
                    each.column().name().equals(isPayment ? "discount_amount" : "payment_amount"))
            .findFirst()
            .orElseThrow();
    return other.with(
        row, order.totalAmount() - (isPayment ? order.paymentAmount() : order.discountAmount()));
  }

  /** Asserts that the column keeps the latest time, regardless of the order of the writes. */
  private <R extends Row> void assertTime(MutableColumn<R> column, R seen) {
    assertLatest(column, seen, 2, 2);
    try {
      assertLatest(column, seen, 1, 2);
    } catch (StoreGuardException refused) {
      // Schema version 10 asked stores to refuse an earlier time of a balance.
      assertThat(column.table())
          .as("%s may refuse an earlier time", column)
          .isEqualTo(Table.BALANCES);
      assertStoredTime(column, 2);
    }
    assertLatest(column, seen, 3, 3);
  }

  private <R extends Row> void assertLatest(
      MutableColumn<R> column, R seen, int written, int latest) {
    commit(column.table(), seen, column.with(seen, START.plusSeconds(written)));
    assertStoredTime(column, latest);
  }

  private <R extends Row> void assertStoredTime(MutableColumn<R> column, int latest) {
    assertThat(column.get(currentRow(column.table())))
        .as("%s: the latest time", column)
        .isEqualTo(START.plusSeconds(latest));
  }

  /**
   * Returns a value that differs from the column's current value and satisfies the database
   * constraints.
   */
  private static <R> Object differentValue(TableColumn<R> column, R row) {
    Object value = column.get(row);
    if (column.type().isEnum()) {
      Object[] constants = column.type().getEnumConstants();
      return constants[value == constants[0] ? 1 : 0];
    } else if (value instanceof Boolean flag) {
      return !flag;
    } else if (column.type() == String.class) {
      return value + " and more";
    } else if (column.type() == Instant.class) {
      Instant later = START.plusSeconds(1);
      return later.equals(value) ? START : later;
    } else if (column.name().equals("issued_coupon_id") && row instanceof OrderRow) {
      return null; // no other issued coupon exists
    }
    return value == null ? 1L : (long) value + 1;
  }

  @Test
  void updatesNeverChangeImmutableColumns() {
    addRows();
    mutableTables().forEach(this::assertFixed);
  }

  private <R extends Row> void assertFixed(Table<R> table) {
    R seen = currentRow(table);
    R other =
        table.row(
            table.columns().stream().map(column -> changedIfImmutable(column, seen)).toArray());
    commit(table, seen, other);
    assertThat(currentRow(table)).as("the row of " + table).isEqualTo(seen);
  }

  /**
   * Returns a different value if the column is immutable, and the current value otherwise. The id
   * is kept, because it identifies the row.
   */
  private static <R> Object changedIfImmutable(TableColumn<R> column, R row) {
    boolean isFixed =
        column.guard() == Kind.FIXED || (column.guard() == Kind.KEY && !column.isReplaceable());
    return isFixed && !column.name().equals("id") ? differentValue(column, row) : column.get(row);
  }

  /**
   * Like a refund, these updates leave the order's status unchanged. Only the version check can
   * then prevent the second update from committing.
   */
  @Test
  void secondUpdateOfSameOrderVersionFails() {
    addRows();
    OrderRow seen = currentRow(Table.ORDERS);
    OrderRow next =
        ColumnValues.with(
            Table.ORDERS,
            seen,
            Map.of("status", OrderStatus.PLACED, "version", seen.version() + 1));
    commit(Table.ORDERS, seen, next);
    List<Row> rows = rows();
    assertGuardFails(Table.ORDERS, seen, next, "the second update of version 1");
    assertThat(rows()).as("rows of all tables").isEqualTo(rows);
    commit(Table.ORDERS, next, seen);
  }
}
