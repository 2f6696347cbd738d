package io.orderingengine.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link Explorer}. {@code -Dexplorer.minutes} searches as deep as that time allows. */
@Tag("everything")
class ExplorerTest {
  private static final Integer MINUTES = Integer.getInteger("explorer.minutes");

  @Test
  void noSequenceBreaksTheShopkeepersRules() {
    var explorer = new Explorer(InMemoryStore::create);
    assertThat(
            MINUTES == null
                ? explorer.explore(Integer.getInteger("explorer.depth", 2), Duration.ofDays(1))
                : explorer.explore(Integer.MAX_VALUE, Duration.ofMinutes(MINUTES)))
        .isEmpty();
  }
}
