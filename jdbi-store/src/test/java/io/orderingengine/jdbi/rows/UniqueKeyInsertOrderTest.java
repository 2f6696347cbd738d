package io.orderingengine.jdbi.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.Crowd;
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

/**
 * Two commits insert rows with the same unique keys in different orders: one succeeds, and the
 * other is told that the keys are taken. If rows were inserted by id, they would deadlock.
 */
class UniqueKeyInsertOrderTest {
  private static final int MEETINGS = 30;
  private static final int KEYS = 8;
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

  @OnEachDatabase
  void oneOfTwoIsTold(DatabaseKind kind) {
    TestDatabase database = kind.take();
    try (OrderingStore store = database.open()) {
      for (int i = 0; i < MEETINGS; i++) {
        String meeting = "meeting " + i + ", key ";
        List<String> names = IntStream.range(0, KEYS).mapToObj(key -> meeting + key).toList();
        List<String> backward = new ArrayList<>(names);
        Collections.reverse(backward);
        List<String> told = Crowd.of(2, caller -> register(store, caller == 0 ? names : backward));
        assertThat(told)
            .as("meeting %d", i)
            .containsExactlyInAnyOrder("made", StoreGuardException.class.getSimpleName());
      }
    }
    database.close();
  }

  /** Adds coupons of these names, in ascending order of ids. */
  private static String register(OrderingStore store, List<String> names) {
    long id = store.reserveIds(names.size());
    Changes.Builder changes = Changes.builder();
    for (String name : names) {
      changes.insert(
          Table.COUPONS, new CouponRow(id++, 1, 1, 1, 1, null, null, name, START, START));
    }
    try {
      store.commit(changes.build());
      return "made";
    } catch (StoreException e) {
      return e.getClass().getSimpleName();
    }
  }
}
