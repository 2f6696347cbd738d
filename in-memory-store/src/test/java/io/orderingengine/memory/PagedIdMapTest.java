package io.orderingengine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@link PagedIdMap} with a {@link TreeMap}, using ids from widely separated ranges. */
class PagedIdMapTest {
  private static final long[] RANGE_STARTS = {
    1, 5_000, 3_000_000, 1L << 31, 1L << 40, Long.MAX_VALUE - 99
  };

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void behavesLikeSortedMap(long seed) {
    var random = new SplittableRandom(seed);
    var map = new PagedIdMap<Long>();
    NavigableMap<Long, Long> model = new TreeMap<>();
    for (long step = 0; step < 300; step++) {
      long id = RANGE_STARTS[random.nextInt(RANGE_STARTS.length)] + random.nextInt(99);
      if (random.nextInt(5) == 0) {
        map.put(id, null);
        model.remove(id);
      } else {
        map.put(id, step);
        model.put(id, step);
      }
      long other = RANGE_STARTS[random.nextInt(RANGE_STARTS.length)] + random.nextInt(99);
      assertThat(map.get(other)).isEqualTo(model.get(other));
      int limit = 1 + random.nextInt(50);
      List<Long> after = model.tailMap(other, false).values().stream().limit(limit).toList();
      assertThat(map.after(other, limit, Long.class)).isEqualTo(after);
    }
  }
}
