package io.orderingengine.contract.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.PageRequest;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests event delivery during and after an outage of the receiving system. */
abstract class EventOutagesContract extends StoreContract {
  private static final int USERS = 7;

  private final Queue<OrderingEvent> received = new ConcurrentLinkedQueue<>();
  private final AtomicInteger attempts = new AtomicInteger();

  /**
   * A delivery that always fails. Each error message contains a different request id and duration.
   */
  private final Delivery unreachable =
      Delivery.to(
          event -> {
            int attempt = attempts.incrementAndGet();
            String call = (char) ('a' + attempt % 26) + "1";
            throw new ConnectException("no response to " + call + " after " + attempt + " ms");
          });

  private int deliver() {
    return TestMaintenance.deliverEvents(engine, Delivery.to(received::add));
  }

  private List<DelayedEvents> delayed() {
    return engine.events().delayed(PageRequest.oldestFirst(100)).items();
  }

  private List<UserId> register() {
    return Stream.generate(() -> user(100)).limit(USERS).toList();
  }

  /** Fails every delivery until the backoff exceeds 30 seconds. */
  private void failUntilBackoffIsLong() {
    for (int i = 0; i < 6; i++) {
      deliverDespiteFailures(unreachable);
      clock.advance(Duration.ofSeconds(1L << i));
    }
    deliverDespiteFailures(unreachable);
    assertThat(delayed()).hasSize(USERS);
    assertThat(deliver()).as("events before the pause is over").isZero();
  }

  @Test
  void delayedEventsAreRetriedImmediatelyWhenNewEventSucceeds() {
    register();
    failUntilBackoffIsLong();
    user(100);
    assertThat(deliver()).isEqualTo(1 + USERS);
    assertThat(delayed()).isEmpty();
  }

  @Test
  void delayedEventsAreRetriedImmediatelyWhenOneRetrySucceeds() {
    register();
    failUntilBackoffIsLong();
    assertThat(engine.events().retry(delayed().get(0))).isTrue();
    assertThat(deliver()).isEqualTo(USERS);
  }

  /**
   * A single failing event does not indicate an outage. Its backoff must therefore continue when
   * other events are delivered.
   */
  @Test
  void backoffContinuesWhenOnlyOneEventFails() {
    UserId bad = user(100);
    Delivery refusing =
        Delivery.to(
            event -> {
              if (event.subjectId() == bad.value()) {
                throw new IllegalStateException("the other system knows no such user");
              }
              received.add(event);
            });
    for (int i = 0; i < 5; i++) {
      user(100);
      deliverDespiteFailures(refusing);
    }
    assertThat(delayed()).singleElement().matches(one -> one.failures() == 1, "has failed once");
  }

  @Test
  void lastErrorAndEventTypeStayVisibleDuringRetry() {
    user(100);
    deliverDespiteFailures(unreachable);
    clock.advance(Duration.ofSeconds(1));
    Queue<DelayedEvents> seen = new ConcurrentLinkedQueue<>();
    TestMaintenance.deliverEvents(engine, Delivery.to(event -> seen.addAll(delayed())));
    assertThat(seen)
        .singleElement()
        .satisfies(
            one -> {
              assertThat(one.reason())
                  .isEqualTo("java.net.ConnectException: no response to b1 after 1 ms");
              assertThat(one.type()).isEqualTo(EventType.USER_REGISTERED);
            });
  }

  @Test
  void allDeadLettersCanBeRequeuedAtOnce() {
    register();
    deliverDespiteFailures(unreachable.attempts(1));
    assertThat(delayed()).hasSize(USERS).allMatch(DelayedEvents::isSetAside, "is set aside");
    assertThat(engine.events().retryAll()).isEqualTo(USERS);
    assertThat(deliver()).isEqualTo(USERS);
    assertThat(engine.events().retryAll()).isZero();
  }
}
