package io.orderingengine.simulation;

import static io.orderingengine.simulation.RushShop.pause;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.FailingTask;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.event.Delivery;
import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the background loops with handlers that hang or keep failing, and with a wrong clock. */
@Tag("everything")
@ExtendWith(InVirtualTime.class)
class BadItemsTest {
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
  private static final double MINUTE = 60;
  private static final double HOUR = 3_600;

  private final OrderingStore store = InMemoryStore.create();
  private final FakeProvider provider = new FakeProvider();
  private Duration clockError = Duration.ZERO;
  private Consumer<Changes> beforeCommit = changes -> {};
  private boolean hangs = true;
  private int calls;
  private OrderingEngine engine;
  private Checkout cart;

  private void run(UnaryOperator<OrderingEngineBuilder> settings, Runnable scenario) {
    InstantSource time = () -> START.plusNanos(DeterministicScheduler.nanoTime()).plus(clockError);
    OrderingStore watched =
        new ForwardingStore(store) {
          @Override
          public void commit(Changes changes) {
            beforeCommit.accept(changes);
            super.commit(changes);
          }
        };
    engine =
        settings
            .apply(
                OrderingEngine.builder()
                    .manualMaintenance()
                    .store(watched)
                    .clock(time.withZone(ZoneOffset.UTC)))
            .build();
    Logger log = Logger.getLogger("io.orderingengine");
    log.setUseParentHandlers(false);
    try {
      var shop = ShopFixtures.over(engine);
      cart = Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 10, 9_999).id(), 1);
      scenario.run();
    } finally {
      hangs = false;
      engine.close();
      log.setUseParentHandlers(true);
    }
  }

  /** Waits like a call on a socket, which ignores interrupts. */
  private void hang() {
    while (hangs) {
      pause(10);
    }
  }

  private OrderId place() {
    return engine.orders().place(cart).orElseThrow().id();
  }

  private OrderId placeWithOpenPayment() {
    OrderId id = place();
    return engine.payments().open(id, "pi_" + id).orElseThrow().id();
  }

  private OrderId payAndCancel() {
    OrderId id = place();
    engine
        .payments()
        .record(id, provider.add(PaymentEvent.received("pi_" + id, Money.of(10))))
        .orElseThrow();
    return engine.orders().cancel(id).orElseThrow().id();
  }

  private OrderState stateOf(OrderId id) {
    return engine.orders().find(id).orElseThrow().state();
  }

  private void assertListed(MaintenanceTask task, String... texts) {
    assertThat(engine.maintenance().failingTasks()).map(FailingTask::task).containsExactly(task);
    assertThat(engine.maintenance().failingTasks().get(0).toString()).contains(texts);
  }

  private PaymentCloser hangingForFirstOrder(CloseResult lateAnswer) {
    var first = new AtomicReference<OrderId>();
    return request -> {
      first.compareAndSet(null, request.orderId());
      if (!request.orderId().equals(first.get())) {
        return CloseResult.cancelled();
      }
      calls++;
      hang();
      return lateAnswer;
    };
  }

  @Test
  void laterOrdersExpireOnTimeWhileTheCloserHangsForOne() {
    run(
        it -> it.paymentCloser(hangingForFirstOrder(CloseResult.cancelled())),
        () -> {
          engine.maintenance().start();
          OrderId stuck = placeWithOpenPayment();
          pause(MINUTE);
          List<OrderId> later = Stream.generate(this::placeWithOpenPayment).limit(5).toList();
          pause(30.75 * MINUTE);
          assertThat(later).map(this::stateOf).containsOnly(OrderState.EXPIRED);

          pause(5 * MINUTE);
          assertListed(MaintenanceTask.EXPIRY, "payment closer", "order " + stuck);
          assertThat(stateOf(stuck)).isEqualTo(OrderState.AWAITING_PAYMENT);

          pause(26 * HOUR);
          assertThat(stateOf(stuck)).as("after the grace period").isEqualTo(OrderState.EXPIRED);
          assertThat(calls).as("hanging threads").isEqualTo(2);
          hangs = false;
          pause(MINUTE);
          assertThat(engine.maintenance().failingTasks()).isEmpty();
        });
  }

  @Test
  void lateAnswersOfTheCloserPayTheOrderOnce() {
    var paid = CloseResult.paid(List.of(PaymentEvent.received("ch_1", Money.of(10))));
    run(
        it -> it.paymentCloser(hangingForFirstOrder(paid)),
        () -> {
          engine.maintenance().start();
          OrderId slow = placeWithOpenPayment();
          pause(HOUR);
          hangs = false;
          pause(MINUTE);

          assertThat(calls).isEqualTo(2);
          assertThat(stateOf(slow)).isEqualTo(OrderState.AWAITING_SHIPMENT);
          assertThat(engine.payments().pendingRefunds(slow)).isEmpty();
          assertThat(engine.audit().isClean()).isTrue();
        });
  }

  @Test
  void hangingRefundHandlerIsListedAndStaysAlone() {
    provider.beforeRequest =
        request -> {
          calls++;
          hang();
        };
    run(
        it -> it.refundHandler(provider),
        () -> {
          OrderId stuck = payAndCancel();
          payAndCancel();
          engine.maintenance().start();
          pause(4 * MINUTE);
          assertThat(engine.maintenance().failingTasks()).isEmpty();

          pause(2 * MINUTE);
          assertListed(MaintenanceTask.REFUNDS, "refund handler", "order " + stuck);
          assertThat(engine.payments().pendingRefunds(stuck).get(0).lastError())
              .contains("has not returned");
          assertThat(calls).isOne();

          hangs = false;
          pause(2 * MINUTE);
          assertThat(provider.refunds()).hasSize(2);
          assertThat(engine.maintenance().failingTasks()).isEmpty();
        });
  }

  private void lockRefundsOf(List<OrderId> orders) {
    beforeCommit =
        changes -> {
          if (changes.updates(Table.REPAYMENTS).stream()
              .anyMatch(update -> orders.contains(OrderId.of(update.before().orderId())))) {
            throw new StoreTimeoutException("locked");
          }
        };
  }

  @Test
  void refundBehindTwelveLockedOnesIsSent() {
    run(
        it -> it.refundHandler(provider),
        () -> {
          List<OrderId> locked = Stream.generate(this::payAndCancel).limit(12).toList();
          OrderId healthy = payAndCancel();
          lockRefundsOf(locked);
          engine.maintenance().start();
          pause(10 * MINUTE);

          assertThat(provider.refunds(healthy)).hasSize(1);
          assertListed(MaintenanceTask.REFUNDS, "order ", "locked");
          lockRefundsOf(List.of());
          pause(3 * MINUTE);
          assertThat(provider.refunds()).hasSize(13);
        });
  }

  @Test
  void runsEndAndBackOffBehindAThousandDamagedOrders() {
    sendRefundsBehindAThousand(/* isDamaged= */ true);
  }

  @Test
  void runsEndAndBackOffBehindAThousandRefusedWrites() {
    sendRefundsBehindAThousand(/* isDamaged= */ false);
  }

  private void sendRefundsBehindAThousand(boolean isDamaged) {
    run(
        it -> it.refundHandler(provider),
        () -> {
          Set<OrderId> bad = Set.copyOf(Stream.generate(this::payAndCancel).limit(1_000).toList());
          OrderId healthy = payAndCancel();
          beforeCommit =
              changes -> {
                for (var update : changes.updates(Table.REPAYMENTS)) {
                  long order = update.before().orderId();
                  if (bad.contains(OrderId.of(order))) {
                    calls++;
                    throw isDamaged
                        ? DamagedRowException.ofOrder(order, "planted", null)
                        : new StoreException("refused by a trigger");
                  }
                }
              };

          assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).hasMore()).isFalse();
          assertThat(provider.refunds(healthy)).hasSize(1);
          calls = 0;
          assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).hasMore()).isFalse();
          assertThat(calls).as("retries of known failures").isEqualTo(100);

          beforeCommit = changes -> {};
          engine.maintenance().start(MaintenanceTask.REFUNDS);
          pause(MINUTE);
          assertThat(provider.refunds()).hasSize(1_001);
        });
  }

  @Test
  void earlyRetriesDoNotUseUpTheAttempts() {
    Set<OrderId> seen = new LinkedHashSet<>();
    Delivery flaky =
        Delivery.to(
            event -> {
              OrderId order = event.orderId();
              if (order != null
                  && ((seen.add(order) && seen.size() % 2 == 0)
                      || order.equals(seen.iterator().next()))) {
                throw new IOException("HTTP 503");
              }
            });
    run(
        it -> it.eventDelivery(flaky).unpaidOrdersExpireAfter(Duration.ofDays(1)),
        () -> {
          engine.maintenance().start(MaintenanceTask.EVENTS);
          OrderId bad = place();
          for (int second = 0; second < 120; second++) {
            pause(1);
            place();
          }
          assertThat(engine.events().delayed(bad).orElseThrow().isSetAside()).isFalse();

          pause(7.5 * HOUR);
          assertThat(engine.events().delayed(bad).orElseThrow().isSetAside()).isFalse();
          pause(HOUR);
          assertThat(engine.events().delayed(bad).orElseThrow().isSetAside()).isTrue();
        });
  }

  @Test
  void failedEarlyRetryIsNotRepeatedAtEachRecovery() {
    Set<OrderId> bad = new HashSet<>();
    Set<OrderId> seen = new HashSet<>();
    Delivery flaky =
        Delivery.to(
            event -> {
              OrderId order = event.orderId();
              calls += bad.contains(order) ? 1 : 0;
              if (bad.contains(order)
                  || (order != null && seen.add(order) && seen.size() % 2 == 0)) {
                throw new IOException("HTTP 503");
              }
            });
    run(
        it -> it.eventDelivery(flaky),
        () -> {
          Stream.generate(this::place).limit(30).forEach(bad::add);
          engine.maintenance().start(MaintenanceTask.EVENTS);
          for (int second = 0; second < 300; second++) {
            pause(1);
            place();
          }

          assertThat(calls)
              .as("nine attempts, each with one early retry")
              .isBetween(30 * 9, 30 * 18);
        });
  }

  @Test
  void eventsFollowSoonAfterAHaltingRecovery() {
    Set<OrderId> delivered = new HashSet<>();
    var successesLeft = new AtomicInteger();
    Delivery halting =
        Delivery.to(
            event -> {
              if (successesLeft.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
                throw new IOException("HTTP 503");
              }
              delivered.add(event.orderId());
            });
    run(
        it -> it.eventDelivery(halting),
        () -> {
          List<OrderId> orders = Stream.generate(this::place).limit(300).toList();
          engine.maintenance().start(MaintenanceTask.EVENTS);
          pause(3.2 * HOUR);
          place();
          pause(10);
          successesLeft.set(1);
          place();
          pause(10);
          successesLeft.set(Integer.MAX_VALUE);
          pause(3 * MINUTE);

          assertThat(delivered).containsAll(orders);
        });
  }

  @Test
  void secondServerWithASlowClockDoesNotUseUpTheAttempts() {
    Delivery down =
        Delivery.to(
                event -> {
                  throw new IOException("HTTP 503");
                })
            .attempts(12); // 34 minutes
    InstantSource behind =
        () -> START.plusNanos(DeterministicScheduler.nanoTime()).minusSeconds(7_200);
    run(
        it -> it.eventDelivery(down),
        () -> {
          try (OrderingEngine slow =
              OrderingEngine.builder()
                  .manualMaintenance()
                  .store(store)
                  .clock(behind.withZone(ZoneOffset.UTC))
                  .eventDelivery(down)
                  .build()) {
            OrderId order = place();
            slow.maintenance().start(MaintenanceTask.EVENTS);
            engine.maintenance().start(MaintenanceTask.EVENTS);

            pause(33 * MINUTE);
            assertThat(engine.events().delayed(order).orElseThrow().isSetAside()).isFalse();
            pause(2 * MINUTE);
            assertThat(engine.events().delayed(order).orElseThrow().isSetAside()).isTrue();
          }
        });
  }

  @Test
  void retryAllEndsTheWaitOfAnEventThatFailedWhileTheClockWasAhead() {
    Delivery failsOnce =
        Delivery.to(
            event -> {
              if (event.orderId() != null && calls++ == 0) {
                throw new IOException("HTTP 503");
              }
            });
    run(
        it -> it.eventDelivery(failsOnce),
        () -> {
          engine.maintenance().start(MaintenanceTask.EVENTS);
          clockError = Duration.ofHours(9);
          place();
          pause(0.5);
          assertThat(calls).isOne();
          clockError = Duration.ZERO;
          assertThat(engine.events().retryAll()).isOne();
          pause(2 * MINUTE);
          assertThat(engine.events().waiting().count()).isZero();
        });
  }

  private OrderId failRefundWhileTheClockIsAhead() {
    OrderId order = payAndCancel();
    clockError = Duration.ofHours(9);
    provider.beforeRequest =
        request -> {
          if (calls++ == 0) {
            throw new IllegalStateException("timeout");
          }
        };
    assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()).hasSize(1);
    clockError = Duration.ZERO;
    return order;
  }

  @Test
  void refundThatFailedWhileTheClockWasAheadWaitsForOneLease() {
    run(
        it -> it.refundHandler(provider),
        () -> {
          failRefundWhileTheClockIsAhead();
          engine.maintenance().start(MaintenanceTask.REFUNDS);

          pause(4.5 * MINUTE);
          assertThat(calls).as("while the first request may be running").isOne();
          pause(2 * MINUTE);
          assertThat(provider.refunds()).hasSize(1);
        });
  }

  @Test
  void retryRefundEndsTheWaitOfAWrongClock() {
    run(
        it -> it.refundHandler(provider),
        () -> {
          OrderId order = failRefundWhileTheClockIsAhead();
          engine
              .payments()
              .retryRefund(engine.payments().pendingRefunds(order).get(0).id())
              .orElseThrow();
          pause(5.1 * MINUTE);

          assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).sentRefunds()).isOne();
        });
  }

  @Test
  void checkThatFailedWhileTheClockWasAheadIsRepeated() {
    PaymentCloser failsOnce =
        request -> {
          if (calls++ == 0) {
            throw new IOException("HTTP 503");
          }
          return CloseResult.cancelled();
        };
    run(
        it -> it.paymentCloser(failsOnce),
        () -> {
          OrderId order = placeWithOpenPayment();
          clockError = Duration.ofHours(9);
          assertThat(engine.maintenance().runOnce().failures()).hasSize(1);
          clockError = Duration.ZERO;
          engine.maintenance().start();
          pause(92 * MINUTE);

          assertThat(stateOf(order)).isEqualTo(OrderState.EXPIRED);
        });
  }

  @Test
  void deliveryPausesAtAHundredStuckHandlers() {
    Delivery stuck =
        Delivery.to(
            event -> {
              calls += hangs ? 1 : 0;
              hang();
            });
    run(
        it -> it.eventDelivery(stuck.threads(13).timeout(Duration.ofSeconds(1))),
        () -> {
          Stream.generate(this::place).limit(300).forEach(order -> {});
          engine.maintenance().start(MaintenanceTask.EVENTS);
          pause(5 * MINUTE);
          int paused = calls;
          pause(5 * MINUTE);

          assertThat(calls)
              .as("for new events and for retries")
              .isEqualTo(paused)
              .isBetween(200, 213);
          assertListed(MaintenanceTask.EVENTS, "event handler", "has not returned");
          hangs = false;
          pause(10 * MINUTE);
          assertThat(engine.events().waiting().count()).isZero();
        });
  }

  @Test
  void stuckHandlerThatReturnsFreesOnlyItsOwnThread() {
    var running = new AtomicInteger();
    var most = new AtomicInteger();
    Delivery slow =
        Delivery.to(
            event -> {
              hang();
              most.accumulateAndGet(running.incrementAndGet(), Math::max);
              pause(0.05);
              running.decrementAndGet();
            });
    run(
        it -> it.eventDelivery(slow.threads(2).timeout(Duration.ofSeconds(1))),
        () -> {
          engine.maintenance().start(MaintenanceTask.EVENTS);
          pause(5);
          hangs = false;
          pause(MINUTE);
          most.set(0);
          Stream.generate(this::place).limit(20).forEach(order -> {});
          pause(MINUTE);

          assertThat(engine.events().waiting().count()).isZero();
          assertThat(most).hasValueBetween(1, 2);
        });
  }

  /** MySQL waits a whole second for a lock, and the search meets the locked row four times. */
  @Test
  void lockedEventHoldsBackNoOtherOnABusyDatabase() {
    var locked = new AtomicReference<EventRow>();
    run(
        it -> it.eventDelivery(Delivery.to(event -> {})),
        () -> {
          Stream.generate(this::place).limit(400).forEach(order -> {});
          beforeCommit =
              changes -> {
                List<EventRow> deleted = changes.deletes(Table.EVENTS);
                deleted.stream().findFirst().ifPresent(first -> locked.compareAndSet(null, first));
                calls += changes.inserts(Table.EVENT_DELAYS).size();
                pause(0.1);
                if (deleted.stream().anyMatch(event -> event.equals(locked.get()))) {
                  pause(1);
                  throw new StoreTimeoutException("locked");
                }
              };
          engine.maintenance().start(MaintenanceTask.EVENTS);
          pause(MINUTE);

          assertThat(store.queries().chunk(Table.EVENTS, 0, 1_000)).containsExactly(locked.get());
          assertThat(calls).as("subjects that were held back").isOne();
        });
  }

  private static boolean releasesBuckets(Changes changes) {
    return changes.updates(Table.EVENT_BUCKETS).stream()
        .anyMatch(update -> update.after().leasedUntil().equals(Instant.EPOCH));
  }

  @Test
  void failedDeliveryStaysListedWhileItsEventsAreLeased() {
    run(
        it -> it.eventDelivery(Delivery.to(event -> {})),
        () -> {
          beforeCommit =
              changes -> {
                if (releasesBuckets(changes)) {
                  throw new StoreUnavailableException("planted");
                }
              };
          engine.maintenance().start(MaintenanceTask.EVENTS);
          pause(2 * MINUTE);

          for (int second = 0; second < 60; second++) {
            assertListed(MaintenanceTask.EVENTS, "planted");
            pause(1);
          }
        });
  }

  /** Its lease was never stored, so another process may deliver the order's events meanwhile. */
  @Test
  void slowBatchOfAFailedRoundIsAbandoned() {
    List<Changes> afterFailure = new ArrayList<>();
    run(
        it -> it.eventDelivery(Delivery.to(event -> pause(5))),
        () -> {
          beforeCommit =
              changes -> {
                if (calls > 0) {
                  afterFailure.add(changes);
                } else if (releasesBuckets(changes)) {
                  calls++;
                  throw new OutOfMemoryError("planted");
                }
              };
          engine.maintenance().start(MaintenanceTask.EVENTS);
          pause(20);

          assertThat(calls).isOne();
          assertThat(afterFailure).as("commits while the buckets are leased").isEmpty();
          pause(2 * MINUTE);
          assertThat(engine.events().waiting().count()).isZero();
        });
  }
}
