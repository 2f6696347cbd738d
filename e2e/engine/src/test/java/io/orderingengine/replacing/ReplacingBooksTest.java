package io.orderingengine.replacing;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Trades at random through the public API, and compares the engine with {@link Books} after every
 * step. A failure prints its seed, and the shortest sequence of calls that was found.
 */
class ReplacingBooksTest {
  private static final long FROM = Long.getLong("replacing.from", 0);
  private static final int DEFAULT_SEEDS = 60;
  private static final int SEEDS = Integer.getInteger("replacing.seeds", DEFAULT_SEEDS);
  private static final int STEPS = 60;

  private final Set<String> seen = new TreeSet<>();

  @Test
  void engineMatchesTheBooks() {
    for (long seed = FROM; seed < FROM + SEEDS; seed++) {
      List<Long> steps = steps(seed);
      Optional<AssertionError> failure = run(steps, changes -> changes);
      if (failure.isPresent()) {
        throw new AssertionError(
            "-Dreplacing.from=%s -Dreplacing.seeds=1: %s"
                .formatted(seed, shorten(steps, failure.get()).getMessage()),
            failure.get());
      }
    }
    if (SEEDS >= DEFAULT_SEEDS) {
      assertThat(seen)
          .contains("replacing AWAITING_PAYMENT", "replacing AWAITING_SHIPMENT")
          .contains("replacing EXPIRED", "replacing CANCELLED", "replay", "KEY_REUSED")
          .contains("ORDER_NOT_FOUND", "NOT_REPLACEABLE", "ALREADY_REPLACED")
          .contains("TOO_MANY_REPLACEMENTS", "OUT_OF_STOCK", "CUSTOMER_LIMIT_REACHED")
          .contains("COUPON_SOLD_OUT", "COUPON_ALREADY_USED", "INSUFFICIENT_BALANCE")
          .contains("other user: replacing AWAITING_PAYMENT", "other user: replacing EXPIRED")
          .contains("other user: replay", "other user: KEY_REUSED", "other user: ORDER_NOT_FOUND")
          .contains("other user: NOT_REPLACEABLE", "other user: ALREADY_REPLACED")
          .contains("other user: CUSTOMER_LIMIT_REACHED", "other user: INSUFFICIENT_BALANCE")
          .contains("other user: COUPON_SOLD_OUT", "other user: last code passes")
          .contains("other user: last code COUPON_NOT_OPEN", "other user: erased owner");
    }
  }

  @Test
  void booksDetectAReplacementThatLeavesTheBalanceUnchanged() {
    assertThat(failures(ReplacingBooksTest::withoutBalanceChange))
        .anyMatch(message -> message.startsWith("the balance of user"));
  }

  @Test
  void booksDetectAnOrderThatIsReplacedTwice() {
    assertThat(failures(changes -> changes.withoutInserts(Table.ORDER_REPLACEMENTS)))
        .anyMatch(message -> message.contains("is null, but the books have ALREADY_REPLACED"));
  }

  private static Changes withoutBalanceChange(Changes changes) {
    Changes.Builder faulty = Changes.builder().add(changes);
    if (!changes.inserts(Table.ORDER_REPLACEMENTS).isEmpty()) {
      changes
          .updates(Table.BALANCES)
          .forEach(update -> faulty.update(Table.BALANCES, update.after(), update.before()));
    }
    return faulty.build();
  }

  /** Returns the failures of the first seeds, with a bug planted in each commit. */
  private List<String> failures(UnaryOperator<Changes> bug) {
    return LongStream.range(0, 10)
        .mapToObj(seed -> run(steps(seed), bug))
        .flatMap(Optional::stream)
        .map(AssertionError::getMessage)
        .toList();
  }

  private static List<Long> steps(long seed) {
    return new SplittableRandom(seed).longs(STEPS).boxed().toList();
  }

  /** Removes steps for as long as the run still fails. */
  private AssertionError shorten(List<Long> steps, AssertionError failure) {
    List<Long> kept = steps;
    AssertionError shortest = failure;
    for (int i = steps.size() - 1; i >= 0; i--) {
      List<Long> fewer = new ArrayList<>(kept);
      fewer.remove(i);
      Optional<AssertionError> shorter = run(fewer, changes -> changes);
      if (shorter.isPresent()) {
        kept = fewer;
        shortest = shorter.get();
      }
    }
    return kept.size() < steps.size() ? shorten(kept, shortest) : shortest;
  }

  private Optional<AssertionError> run(List<Long> steps, UnaryOperator<Changes> bug) {
    var store =
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public void commit(Changes changes) {
            super.commit(bug.apply(changes));
          }
        };
    try (var trade = new Trade(store)) {
      try {
        trade.run(steps, seen);
        return Optional.empty();
      } catch (AssertionError | RuntimeException failure) {
        String calls = String.join("\n", trade.log);
        return Optional.of(new AssertionError(failure.getMessage() + ", after\n" + calls, failure));
      }
    }
  }
}
