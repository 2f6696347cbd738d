package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Updates of rows that have changed since they were read. The {@link Kind} of each column
 * determines the result. Each test restores what it has changed, for the proof at the end.
 */
public abstract class GuardsContract extends StoreContract {
  /** What every counter begins with. */
  private static final long FIVE = 5;

  static Stream<MutableColumn<?>> mutableColumns() {
    return MutableColumn.all();
  }

  /** Adds one row to each table that has columns to guard. */
  final void addRows() {
    UserId ada = user(FIVE);
    CouponId coupon = coupon(1, FIVE + 1);
    IssuedCouponId issued = engine.coupons().issue(coupon, ada).orElseThrow().id();
    NewProductOption limited =
        NewProductOption.of("red", Money.of(10), FIVE + 1).perCustomer(FIVE + 1);
    Product mug = engine.catalog().add(NewProduct.of("Acme", "Mug").option(limited)).orElseThrow();
    Checkout cart = cart(ada, mug.onlyOption().id(), 1).coupon(issued);
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    engine.payments().open(order, "open").orElseThrow();
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order, NewShipment.ofRest(), "parcel").orElseThrow();
    owe(order);
    delayEvents();
  }

  /** The one row of a table, as commands read it. */
  private <R extends Row> R present(Table<R> table) {
    long id = store.queries().chunk(table, 0, 1).get(0).id();
    return store.read(RowKeys.builder().row(table, id).build()).find(table, id);
  }

  private <R extends Row> void commit(Table<R> table, R before, R after) {
    store.commit(Changes.builder().update(table, before, after).build());
  }

  private <R extends Row> void assertRefused(MutableColumn<R> column, R before, R after) {
    assertRefused(column.table(), before, after, column + " is guarded");
  }

  private <R extends Row> void assertRefused(Table<R> table, R before, R after, String what) {
    List<Row> rows = rows();
    assertThat(catchThrowable(() -> commit(table, before, after)))
        .as("%s: %s in place of %s", what, after, before)
        .isInstanceOf(StoreGuardException.class);
    assertThat(rows()).as("rows after the refusal").isEqualTo(rows);
  }

  @ParameterizedTest
  @MethodSource("mutableColumns")
  void eachColumnIsGuardedByItsKind(MutableColumn<?> column) {
    addRows();
    assertGuarded(column);
  }

  /** Asserts it for the one row of the column's table. */
  final <R extends Row> void assertGuarded(MutableColumn<R> column) {
    R seen = present(column.table());
    switch (column.guard()) {
      case COUNTER -> assertCounter(column, seen);
      case STATE -> assertState(column, seen);
      default -> assertTime(column, seen);
    }
  }

  /** Differences add up; one that would take the number out of its range is refused. */
  private <R extends Row> void assertCounter(MutableColumn<R> column, R five) {
    Table<R> table = column.table();
    commit(table, five, column.with(five, 3L));
    commit(table, five, column.with(five, 4L));
    assertThat(column.get(present(table))).as("%s: five less two less one", column).isEqualTo(2L);
    assertRefused(column, five, column.with(five, 2L));
    commit(table, five, column.with(five, 3L));
    R zero = present(table);
    commit(table, zero, column.with(zero, FIVE));
    assertRefused(column, zero, column.with(zero, Long.MAX_VALUE));
  }

  /** Refused is also an update that wants what the row has by now, and one that changes nothing. */
  private <R extends Row> void assertState(MutableColumn<R> column, R seen) {
    R stale = column.with(seen, another(column.column(), seen));
    assertRefused(column, stale, seen);
    R changed = balanced(column, stale);
    commit(column.table(), seen, changed);
    assertRefused(column, seen, changed);
    assertRefused(column, seen, seen);
    commit(column.table(), changed, seen);
  }

  /** Databases require that an order's discount and payment amount add up to its total. */
  private static <R extends Row> R balanced(MutableColumn<R> changed, R row) {
    List<String> amounts = List.of("discount_amount", "payment_amount");
    if (!(row instanceof OrderRow order) || !amounts.contains(changed.column().name())) {
      return row;
    }
    MutableColumn<R> other =
        MutableColumn.of(changed.table()).stream()
            .filter(each -> amounts.contains(each.column().name()) && !each.equals(changed))
            .findFirst()
            .orElseThrow();
    return other.with(row, order.totalAmount() - (long) changed.get(row));
  }

  /** The later time stays, whoever writes last. */
  private <R extends Row> void assertTime(MutableColumn<R> column, R seen) {
    assertLatest(column, seen, 2, 2);
    assertLatest(column, seen, 1, 2);
    assertLatest(column, seen, 3, 3);
  }

  private <R extends Row> void assertLatest(
      MutableColumn<R> column, R seen, int written, int latest) {
    commit(column.table(), seen, column.with(seen, START.plusSeconds(written)));
    assertThat(column.get(present(column.table())))
        .as("%s: the latest time", column)
        .isEqualTo(START.plusSeconds(latest));
  }

  /** Another value that the checks of a database allow. */
  private static <R> Object another(TableColumn<R> column, R row) {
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
    } else if (column.name().equals("issued_coupon_id")) {
      return null; // no other coupon exists
    }
    return value == null ? 1L : (long) value + 1;
  }

  @Test
  void fixedColumnsAreNeverWritten() {
    addRows();
    mutableColumns().map(MutableColumn::table).distinct().forEach(this::assertFixed);
  }

  private <R extends Row> void assertFixed(Table<R> table) {
    R seen = present(table);
    R other = table.row(table.columns().stream().map(column -> bent(column, seen)).toArray());
    commit(table, seen, other);
    assertThat(present(table)).as("the row of " + table).isEqualTo(seen);
  }

  /** Another value in each fixed column but the id, by which the row is found. */
  private static <R> Object bent(TableColumn<R> column, R row) {
    boolean isFixed = column.guard() == Kind.FIXED || column.guard() == Kind.KEY;
    return isFixed && !column.name().equals("id") ? another(column, row) : column.get(row);
  }

  /** Its status alone would not tell: two refunds of one order must not both pass. */
  @Test
  void twoUpdatesOfOneVersionOfAnOrderDoNotBothPass() {
    addRows();
    OrderRow seen = present(Table.ORDERS);
    OrderRow next = seen.next(OrderStatus.PLACED, START);
    commit(Table.ORDERS, seen, next);
    assertRefused(Table.ORDERS, seen, next, "the second update of version 1");
    commit(Table.ORDERS, next, seen);
  }
}
