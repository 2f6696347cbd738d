package io.orderingengine.jdbi.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * Tests two concurrent commits that insert the same unique keys in opposite order. One commit
 * succeeds, and the other throws {@code StoreGuardException}. The commits would deadlock if the
 * store inserted rows in order of id.
 */
class UniqueKeyInsertOrderTest {
  private static final int ROUNDS = 30;
  private static final int KEYS = 8;
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

  @OnEachDatabase
  @Tag("everything")
  void commitsDoNotDeadlockWhenInsertingKeysInOppositeOrder(DatabaseKind kind) {
    TestDatabase database = kind.take();
    try (OrderingStore store = database.open()) {
      for (int i = 0; i < ROUNDS; i++) {
        String keyPrefix = "round " + i + ", key ";
        List<String> names = IntStream.range(0, KEYS).mapToObj(key -> keyPrefix + key).toList();
        List<String> backward = new ArrayList<>(names);
        Collections.reverse(backward);
        List<String> results =
            ConcurrentCallers.run(
                2, caller -> insertCoupons(store, caller == 0 ? names : backward));
        assertThat(results)
            .as("round %d", i)
            .containsExactlyInAnyOrder("committed", StoreGuardException.class.getSimpleName());
      }
    }
    database.close();
  }

  /**
   * Inserts one coupon per name, with ascending ids. Returns "committed", or the simple name of the
   * exception.
   */
  private static String insertCoupons(OrderingStore store, List<String> names) {
    long id = store.reserveIds(names.size());
    Changes.Builder changes = Changes.builder();
    for (String name : names) {
      changes.insert(
          Table.COUPONS,
          new CouponRow(
              id++, 1, 1, 1, 1, null, null, name, START, START, null, 0, null, 0, null, null,
              null));
    }
    try {
      store.commit(changes.build());
      return "committed";
    } catch (StoreException e) {
      return e.getClass().getSimpleName();
    }
  }
}
