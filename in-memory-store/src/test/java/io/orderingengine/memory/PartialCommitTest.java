package io.orderingengine.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreException;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CustomerLimitRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Tests a commit that fails after writing some of its rows, as can happen when memory runs out. */
class PartialCommitTest {
  /**
   * A sales row with a null timestamp. Inserting this row into the sorted index throws an
   * exception.
   */
  private static final SalesRow WITHOUT_TIME = new SalesRow(2, "1:1", null);

  private static final CustomerLimitRow WRITTEN =
      new CustomerLimitRow(1, 7, 9, 3, 3, Instant.EPOCH, Instant.EPOCH);
  private static final Changes FAILS_HALFWAY =
      Changes.builder()
          .insert(Table.CUSTOMER_LIMITS, WRITTEN)
          .insert(Table.SALES, WITHOUT_TIME)
          .build();
  private static final RowKeys LIMIT =
      RowKeys.builder().row(Table.CUSTOMER_LIMITS, WRITTEN.id()).build();

  @Test
  void failureDuringWriteLeavesPartialCommit() {
    var tables = new InMemoryTables();
    assertThatThrownBy(() -> tables.commit(new InMemoryCommit(tables, FAILS_HALFWAY)))
        .isInstanceOf(NullPointerException.class);
    assertThat(tables.find(Table.CUSTOMER_LIMITS, WRITTEN.id())).isEqualTo(WRITTEN);
    assertThat(tables.sales).isEmpty();
  }

  @Test
  void storeRejectsAllCallsAfterPartialCommit() {
    InMemoryStore store = InMemoryStore.create();
    assertThat(store.read(LIMIT).find(Table.CUSTOMER_LIMITS, WRITTEN.id())).isNull();
    assertThatThrownBy(() -> store.commit(FAILS_HALFWAY)).isInstanceOf(NullPointerException.class);
    List<ThrowingCallable> uses =
        List.of(
            () -> store.read(LIMIT),
            () -> store.queries().find(Table.CUSTOMER_LIMITS, WRITTEN.id()),
            () -> store.queries().chunk(Table.CUSTOMER_LIMITS, 0, 9),
            () -> store.commit(Changes.none()));
    for (ThrowingCallable use : uses) {
      assertThatThrownBy(use)
          .isExactlyInstanceOf(StoreException.class)
          .hasMessageContaining("start with a new store")
          .hasCauseInstanceOf(NullPointerException.class);
    }
  }
}
