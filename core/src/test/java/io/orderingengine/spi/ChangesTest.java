package io.orderingengine.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Changes.Update;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ChangesTest {
  private static final Instant EARLIER = Instant.parse("2026-03-01T10:00:00Z");
  private static final Instant LATER = EARLIER.plusSeconds(1);

  private static ProductOptionRow option(long id) {
    return ColumnValues.row(
        Table.PRODUCT_OPTIONS, id, 1, "red", 10, 5, true, null, EARLIER, EARLIER);
  }

  @Test
  void updatesAreSortedByRowId() {
    Changes.Builder changes = Changes.builder();
    for (long id : new long[] {9, 3, 7, 1}) {
      changes.update(Table.PRODUCT_OPTIONS, option(id), option(id).plus(-1, EARLIER));
    }
    assertThat(changes.build().updates(Table.PRODUCT_OPTIONS))
        .extracting(update -> update.before().id())
        .containsExactly(1L, 3L, 7L, 9L);
  }

  /** The second update may start from the original row or from the already updated row. */
  @Test
  void updatesOfSameRowAreMerged() {
    ProductOptionRow seen = option(9);
    ProductOptionRow sold = seen.plus(-2, EARLIER);
    ProductOptionRow repriced = sold.withPrice(11, LATER);
    Changes changes =
        Changes.builder()
            .update(Table.PRODUCT_OPTIONS, seen, sold)
            .update(Table.PRODUCT_OPTIONS, seen, seen.plus(-3, EARLIER))
            .build();
    assertThat(changes.updates(Table.PRODUCT_OPTIONS))
        .containsExactly(new Update<>(seen, seen.plus(-5, EARLIER)));
    Changes second = Changes.builder().update(Table.PRODUCT_OPTIONS, sold, repriced).build();
    Changes both = Changes.builder().update(Table.PRODUCT_OPTIONS, seen, sold).add(second).build();
    assertThat(both.updates(Table.PRODUCT_OPTIONS)).containsExactly(new Update<>(seen, repriced));
  }

  @Test
  void contradictoryUpdatesOfSameRowAreRejected() {
    var order =
        ColumnValues.row(
            Table.ORDERS,
            3,
            1,
            null,
            EARLIER,
            OrderStatus.PLACED,
            5,
            0,
            5,
            null,
            LATER,
            1,
            EARLIER,
            EARLIER);
    Changes.Builder paid =
        Changes.builder()
            .update(
                Table.ORDERS,
                order,
                ColumnValues.with(Table.ORDERS, order, "status", OrderStatus.PAID));
    assertThatThrownBy(
            () ->
                paid.update(
                    Table.ORDERS,
                    order,
                    ColumnValues.with(Table.ORDERS, order, "status", OrderStatus.CANCELLED)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("contradicts");
  }

  @Test
  void allInsertsAndUpdatesAreCopiedIntoBuilder() {
    var adjustment = new StockAdjustmentRow(1, 2, 3, EARLIER, null, null, null);
    var key = new CommandKeyRow(1, "order", "k", "", 5, EARLIER);
    ProductOptionRow row = option(2);
    Changes changes =
        Changes.builder()
            .update(Table.PRODUCT_OPTIONS, row, row.plus(3, EARLIER))
            .insert(Table.STOCK_ADJUSTMENTS, adjustment)
            .insert(Table.COMMAND_KEYS, key)
            .build();
    Changes copy = Changes.builder().add(changes).build();
    assertThat(copy).usingRecursiveComparison().isEqualTo(changes);
    assertThat(copy.inserts(Table.STOCK_ADJUSTMENTS)).containsExactly(adjustment);
    assertThat(copy.inserts(Table.COMMAND_KEYS)).containsExactly(key);
  }

  @Test
  void builderIsReusableAfterBuild() {
    var first = new StockAdjustmentRow(1, 2, 3, EARLIER, null, null, null);
    var second = new StockAdjustmentRow(2, 2, 4, EARLIER, null, null, null);
    Changes.Builder changes = Changes.builder().insert(Table.STOCK_ADJUSTMENTS, first);
    assertThat(changes.build().inserts(Table.STOCK_ADJUSTMENTS)).containsExactly(first);
    changes.insert(Table.STOCK_ADJUSTMENTS, second);
    assertThat(changes.build().inserts(Table.STOCK_ADJUSTMENTS)).containsExactly(first, second);
  }

  @Test
  void addingRowDoesNotModifyOriginal() {
    var first = new StockAdjustmentRow(1, 2, 3, EARLIER, null, null, null);
    var second = new StockAdjustmentRow(2, 2, 4, EARLIER, null, null, null);
    Changes one = Changes.none().with(Table.STOCK_ADJUSTMENTS, first);
    assertThat(one.with(Table.STOCK_ADJUSTMENTS, second).inserts(Table.STOCK_ADJUSTMENTS))
        .containsExactly(first, second);
    assertThat(one.inserts(Table.STOCK_ADJUSTMENTS)).containsExactly(first);
    assertThat(Changes.none().isEmpty()).isTrue();
  }

  @Test
  void noOpUpdateIsNotTreatedAsEmpty() {
    ProductOptionRow row = option(1);
    assertThat(Changes.builder().build().isEmpty()).isTrue();
    assertThat(Changes.builder().update(Table.PRODUCT_OPTIONS, row, row).build().isEmpty())
        .isFalse();
  }
}
