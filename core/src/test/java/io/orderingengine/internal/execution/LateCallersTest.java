package io.orderingengine.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.coupon.IssueCoupon;
import io.orderingengine.internal.command.coupon.RenameCoupon;
import io.orderingengine.user.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests when the commit threads leave the CPU to the callers, and what they still run then. */
class LateCallersTest {
  private final LateCallers callers = new LateCallers(Duration.ofSeconds(10), 0);

  private boolean areManyAt(long millis) {
    return callers.areMany(Duration.ofMillis(millis).toNanos());
  }

  private List<AtomicInteger> results(int count) {
    return Stream.generate(callers::addResult).limit(count).toList();
  }

  @Test
  void callersAreLateUntilTheyWake() {
    List<AtomicInteger> results = results(200);
    assertThat(areManyAt(500)).as("a slow commit has just ended").isFalse();
    assertThat(areManyAt(600)).isTrue();
    results.forEach(AtomicInteger::decrementAndGet);
    assertThat(areManyAt(601)).isFalse();
  }

  @Test
  void stuckCallersDelayNobodyIfFewAndOnlyBrieflyIfMany() {
    var unused = results(99);
    assertThat(areManyAt(100) || areManyAt(200)).isFalse();
    unused = results(10_000);
    assertThat(areManyAt(300)).isFalse();
    assertThat(areManyAt(400)).isTrue();
    assertThat(areManyAt(1_200)).isFalse();
  }

  @Test
  void heldDemandKeepsItsShareAndNoMore() {
    var waiting = new WaitingCommands(1);
    for (int i = 0; i < 15; i++) {
      waiting.add(queued(new IssueCoupon(CouponId.of(1), UserId.of(1))));
      waiting.add(queued(new RenameCoupon(CouponId.of(1), "Spring")));
    }
    waiting.holdDemand(true);
    assertThat(drain(waiting)).hasSize(17).filteredOn(QueuedCommand::isNewDemand).hasSize(2);
    waiting.holdDemand(false);
    assertThat(drain(waiting)).hasSize(13);
  }

  private static <T> QueuedCommand<T> queued(Command<T> command) {
    return new QueuedCommand<>(
        new CommandCall<>(command), Deadline.after(Duration.ofHours(1)), completed -> {});
  }

  private static List<QueuedCommand<?>> drain(WaitingCommands waiting) {
    List<QueuedCommand<?>> taken = new ArrayList<>();
    for (QueuedCommand<?> next = waiting.next(); next != null; next = waiting.next()) {
      assertThat(waiting.take(next)).isTrue();
      taken.add(next);
    }
    return taken;
  }
}
