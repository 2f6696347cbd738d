package io.orderingengine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.spi.UserRow;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowsByKeyTest {
  private final RowsByKey rows = new RowsByKey();

  /** Returns one of {@code 2 * pairs} names. "Aa" and "BB" have the same hash code. */
  private static String name(Random random, int pairs) {
    return (random.nextBoolean() ? "Aa" : "BB") + random.nextInt(pairs);
  }

  private static UserRow user(long id, String externalId) {
    return new UserRow(id, "Ada", null, externalId, Instant.EPOCH, Instant.EPOCH);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 8, 16, 50, 1_000})
  void behavesLikeHashMap(int pairs) {
    var random = new Random(pairs);
    Map<UniqueKey<UserRow>, UserRow> model = new HashMap<>();
    for (int step = 1; step <= 10_000; step++) {
      String name = name(random, pairs);
      UniqueKey<UserRow> key = Table.USERS.key(name);
      assertThat(rows.get(key)).as("step %s", step).isSameAs(model.get(key));
      if (random.nextInt(3) == 0) {
        rows.remove(key);
        model.remove(key);
      } else if (!model.containsKey(key)) {
        UserRow row = user(step, name);
        rows.add(key, row);
        model.put(key, row);
      }
    }
    assertThat(rows.stream()).containsExactlyInAnyOrderElementsOf(model.values());
  }

  @Test
  void readDuringWritesNeverReturnsAnotherRow() {
    CompletableFuture<Void> writer = CompletableFuture.runAsync(this::replaceRows);
    var random = new Random(2);
    do {
      String name = name(random, 4);
      UserRow row = rows.get(Table.USERS.key(name));
      assertThat(row == null ? name : row.externalId()).isEqualTo(name);
    } while (!writer.isDone());
    writer.join();
  }

  private void replaceRows() {
    var random = new Random(1);
    for (int id = 1; id <= 100_000; id++) {
      String name = name(random, 4);
      rows.remove(Table.USERS.key(name));
      rows.add(Table.USERS.key(name), user(id, name));
    }
  }
}
