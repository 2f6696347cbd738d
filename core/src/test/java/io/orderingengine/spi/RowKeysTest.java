package io.orderingengine.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RowKeysTest {
  private static final UniqueKey<?> KEY = Table.COMMAND_KEYS.key(1L, "order", "k");
  private static final UniqueKey<?> NAME = Table.ORDERS.key("x");
  private static final UniqueKey<?> HELD = Table.ISSUED_COUPONS.key(1L, 2L);

  /** Returns keys for one row of each table, plus three unique keys. */
  private static RowKeys keysOfEveryTable(long id) {
    RowKeys.Builder keys = RowKeys.builder().row(HELD).row(KEY).row(NAME);
    Table.WITH_ID.forEach(table -> keys.row(table, id + table.ordinal()));
    return keys.build();
  }

  @Test
  void unionDeduplicatesAndSortsIds() {
    RowKeys union =
        RowKeys.union(List.of(keysOfEveryTable(200), keysOfEveryTable(100), keysOfEveryTable(200)));
    for (Table<?> table : Table.WITH_ID) {
      int ordinal = table.ordinal();
      assertThat(union.ids(table)).isEqualTo(RowIds.of(100 + ordinal, 200 + ordinal));
    }
    assertThat(union.uniqueKeys()).containsExactly(HELD, KEY, NAME);
    assertThat(union.size()).isEqualTo(2 * Table.WITH_ID.size() + 3);
  }

  @Test
  void unionKeepsUniqueKeysInOriginalOrder() {
    RowKeys first = RowKeys.builder().row(KEY).build();
    RowKeys second = RowKeys.builder().row(NAME).row(KEY).build();
    assertThat(RowKeys.union(List.of(first, second)).uniqueKeys()).containsExactly(KEY, NAME);
  }

  @Test
  void unionOfNoKeysIsEmpty() {
    assertThat(RowKeys.union(List.of()).size()).isZero();
    assertThat(RowKeys.union(List.of(RowKeys.builder().build())).size()).isZero();
  }

  @Test
  void addingKeyDoesNotModifyOriginal() {
    RowKeys keys = RowKeys.builder().row(Table.BALANCES, 1).build();
    assertThat(keys.with(KEY).uniqueKeys()).containsExactly(KEY);
    assertThat(keys.with(KEY).size()).isEqualTo(2);
    assertThat(keys.size()).as("the keys that it was made from").isEqualTo(1);
  }
}
