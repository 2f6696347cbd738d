package io.orderingengine.contract.events;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.RunningMaintenance;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.CrashBeforeDeleteStore;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.WaitingEvents;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that each event is committed together with the change that it describes. Also tests that an
 * order's events are delivered at least once and in sequence.
 */
abstract class EventsContract extends StoreContract {
  private static final PageRequest ALL = PageRequest.oldestFirst(100);

  private final Queue<OrderingEvent> received = new ConcurrentLinkedQueue<>();

  private int deliver() {
    return TestMaintenance.deliverEvents(engine, Delivery.to(received::add));
  }

  private static RunningMaintenance startDelivery(OrderingEngine engine, Delivery delivery) {
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(delivery);
    return engine.maintenance().start(MaintenanceTask.EVENTS);
  }

  private OrderId paidLater(UserId user, ProductOptionId option) {
    OrderId order = engine.orders().place(cart(user, option, 1)).orElseThrow().id();
    engine.orders().pay(order).orElseThrow();
    return order;
  }

  private static List<EventType> typesOf(OrderId order, Iterable<OrderingEvent> events) {
    List<EventType> types = new ArrayList<>();
    events.forEach(
        event -> {
          if (order.equals(event.orderId())) {
            types.add(event.type());
          }
        });
    return types;
  }

  private List<DelayedEvents> delayed() {
    return engine.events().delayed(ALL).items();
  }

  @Test
  void checkoutEventContainsOrderUserAmountAndTime() {
    UserId ada = user(100);
    OrderId order = engine.orders().checkout(cart(ada, option(10, 5), 2)).orElseThrow().id();

    assertThat(deliver()).isEqualTo(4);

    assertThat(received)
        .extracting(OrderingEvent::type)
        .containsExactlyInAnyOrder(
            EventType.USER_REGISTERED,
            EventType.PRODUCT_ADDED,
            EventType.OPTION_ADDED,
            EventType.ORDER_PAID);
    OrderingEvent event =
        received.stream().filter(each -> each.version() > 0).findFirst().orElseThrow();
    assertThat(event.orderId()).isEqualTo(order);
    assertThat(event.userId()).isEqualTo(ada);
    assertThat(event.amount()).isEqualTo(Money.of(20));
    assertThat(event.createdAt()).isEqualTo(START);
  }

  @Test
  @Tag("storage")
  void eventsOfEachOrderAreDeliveredInVersionOrder() {
    UserId ada = user(1_000);
    ProductOptionId red = option(1, 1_000);
    for (int i = 0; i < 40; i++) {
      OrderId order = engine.orders().checkout(cart(ada, red, 1)).orElseThrow().id();
      engine.orders().ship(order).orElseThrow();
      engine
          .orders()
          .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(red, 1)), newKey())
          .orElseThrow();
    }
    assertThat(deliver()).isEqualTo(3 + 40 * 3);
    received.stream()
        .filter(event -> event.version() > 0)
        .collect(Collectors.groupingBy(OrderingEvent::orderId))
        .forEach(
            (order, events) ->
                assertThat(events)
                    .as("events of order %s", order)
                    .extracting(OrderingEvent::version)
                    .containsExactly(1L, 2L, 3L));
  }

  @Test
  void deliveredEventsAreDeleted() {
    user(100);
    clock.advance(Duration.ofMinutes(1));
    user(100);
    assertThat(engine.events().waiting()).isEqualTo(new WaitingEvents(2, START));
    assertThat(deliver()).isEqualTo(2);
    assertThat(engine.events().waiting()).isEqualTo(new WaitingEvents(0, null));
    reopen();
    assertThat(deliver()).isZero();
    assertThat(received).hasSize(2);
    assertThat(store.queries().chunk(Table.EVENTS, 0, 9)).isEmpty();
  }

  @Test
  void noEventsAreWrittenWhenEventsAreDisabled() {
    engine.maintenance().switchEventsOff();
    engine.users().register(NewUser.named("Ada")).orElseThrow();
    assertThat(store.queries().chunk(Table.EVENTS, 0, 9)).isEmpty();
    assertThatThrownBy(engine::events)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("events(true)");
  }

  @Test
  @Tag("storage")
  void failedDeliveryDelaysOnlyEventsOfSameOrder() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId bad = paidLater(ada, red);
    OrderId good = paidLater(ada, red);
    Delivery failing =
        Delivery.to(
            event -> {
              if (bad.equals(event.orderId())) {
                throw new IllegalStateException("the warehouse is closed");
              }
              received.add(event);
            });

    assertThat(deliverDespiteFailures(failing)).isEqualTo(5);
    assertThat(deliverDespiteFailures(failing)).isZero();

    assertThat(typesOf(good, received))
        .containsExactly(EventType.ORDER_PLACED, EventType.ORDER_PAID);
    assertThat(delayed())
        .singleElement()
        .satisfies(
            delay -> {
              assertThat(delay.subjectId()).isEqualTo(bad.value());
              assertThat(delay.failures()).isEqualTo(1);
              assertThat(delay.reason()).contains("the warehouse is closed");
              assertThat(delay.retryAt()).isEqualTo(START.plusSeconds(1));
            });
    assertThat(engine.events().delayed(bad)).contains(delayed().get(0));
    assertThat(engine.events().delayed(good)).isEmpty();
    engine.orders().cancel(bad).orElseThrow();
    assertThat(deliver()).as("events behind the one that failed").isZero();
    clock.advance(Duration.ofSeconds(1));
    assertThat(deliver()).isEqualTo(3);
    assertThat(typesOf(bad, received))
        .containsExactly(EventType.ORDER_PLACED, EventType.ORDER_PAID, EventType.ORDER_CANCELLED);
    assertThat(delayed()).isEmpty();
  }

  @Test
  @Tag("storage")
  void backoffGrowsUntilEventBecomesDeadLetter() {
    user(100);
    Delivery failing =
        Delivery.to(
                event -> {
                  throw new IOException("no route \0 to host \ud800");
                })
            .attempts(3);
    List<Long> pauses = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      deliverDespiteFailures(failing);
      Duration pause = Duration.between(clock.instant(), delayed().get(0).retryAt());
      pauses.add(pause.toSeconds());
      clock.advance(pause);
    }
    assertThat(pauses).containsExactly(1L, 2L);
    deliverDespiteFailures(failing);
    assertThat(delayed()).singleElement().matches(DelayedEvents::isSetAside, "is set aside");
    clock.advance(Duration.ofDays(365));
    assertThat(deliver()).isZero();

    assertThat(engine.events().retry(delayed().get(0))).isTrue();

    assertThat(deliver()).isEqualTo(1);
    assertThat(delayed()).isEmpty();
  }

  @Test
  void deliveredEventsCannotBeRetried() {
    user(100);
    deliverDespiteFailures(
        Delivery.to(
            event -> {
              throw new IllegalStateException();
            }));
    DelayedEvents delayed = delayed().get(0);
    clock.advance(Duration.ofSeconds(1));
    deliver();
    assertThat(engine.events().retry(delayed)).isFalse();
  }

  /**
   * The hanging handler is interrupted at its timeout. Meanwhile, another order's events are
   * delivered.
   */
  @Test
  void hangingHandlerDelaysOnlyEventsOfSameOrder() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId bad = paidLater(ada, red);
    OrderId good = paidLater(ada, red);
    var goodEventsDelivered = new CountDownLatch(2);
    Delivery hanging =
        Delivery.to(
                event -> {
                  if (bad.equals(event.orderId())) {
                    new CountDownLatch(1).await();
                  }
                  received.add(event);
                  if (good.equals(event.orderId())) {
                    goodEventsDelivered.countDown();
                  }
                })
            .timeout(Duration.ofMillis(800));

    RunningMaintenance relay = startDelivery(engine, hanging);
    BackgroundCall.await("the other order's events", () -> goodEventsDelivered.getCount() == 0);
    BackgroundCall.await(
        "a failure", () -> delayed().stream().anyMatch(one -> one.failures() == 1));
    relay.close();

    assertThat(typesOf(bad, received)).isEmpty();
    assertThat(delayed())
        .singleElement()
        .extracting(DelayedEvents::reason)
        .asString()
        .contains("did not return within 0.8 s");
    clock.advance(Duration.ofSeconds(1));
    deliver();
    assertThat(typesOf(bad, received))
        .containsExactly(EventType.ORDER_PLACED, EventType.ORDER_PAID);
  }

  /** The process crashes after the handler returns, but before the events are deleted. */
  @Test
  void eventsLeasedByCrashedProcessAreRedelivered() {
    OrderId order = paidLater(user(100), option(10, 5));
    OrderingEngine other = engine(new CrashBeforeDeleteStore(fixture.open()), clock);
    Queue<OrderingEvent> lost = new ConcurrentLinkedQueue<>();
    assertThatThrownBy(() -> TestMaintenance.deliverEvents(other, Delivery.to(lost::add)))
        .hasCauseInstanceOf(CrashBeforeDeleteStore.SimulatedCrash.class);
    assertThat(typesOf(order, lost)).hasSize(2);

    assertThat(deliver()).as("events while the other's lease lasts").isZero();
    clock.advance(Duration.ofSeconds(30));
    assertThat(deliver()).isEqualTo(lost.size());
    assertThat(Set.copyOf(received)).isEqualTo(Set.copyOf(lost));
  }

  /**
   * An event lease must not block other processes if it was written by a process whose clock was a
   * year ahead.
   */
  @Test
  void leaseFromFarFutureIsIgnored() {
    user(100);
    clock.advance(Duration.ofDays(365));
    OrderingEngine ahead = engine(new CrashBeforeDeleteStore(fixture.open()), clock);
    assertThatThrownBy(() -> TestMaintenance.deliverEvents(ahead, Delivery.to(event -> {})))
        .hasCauseInstanceOf(CrashBeforeDeleteStore.SimulatedCrash.class);
    clock.set(START);
    assertThat(deliver()).isEqualTo(1);
  }

  /** Three engines deliver events while eight callers place, pay and cancel orders. */
  @Test
  void concurrentRelaysDeliverEachEventOnceAndInSequence() {
    UserId ada = user(1_000_000);
    ProductOptionId red = option(1, 1_000);
    Map<Long, List<Long>> versions = new ConcurrentHashMap<>();
    var events = new AtomicInteger();
    Delivery delivery =
        Delivery.to(
            event -> {
              versions
                  .computeIfAbsent(event.subjectId(), none -> new CopyOnWriteArrayList<>())
                  .add(event.version());
              events.incrementAndGet();
            });
    List<OrderingEngine> others = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      OrderingEngine other = engine(fixture.open(), clock);
      startDelivery(other, delivery);
      others.add(other);
    }
    List<List<OrderId>> orders =
        ConcurrentCallers.run(
            8,
            i ->
                Stream.generate(
                        () -> {
                          OrderId order = paidLater(ada, red);
                          engine.orders().cancel(order).orElseThrow();
                          return order;
                        })
                    .limit(20)
                    .toList());
    BackgroundCall.await("all events", () -> events.get() >= 8 * 20 * 3 + 3);
    others.forEach(OrderingEngine::close);

    assertThat(events).hasValue(8 * 20 * 3 + 3);
    assertThat(orders.stream().flatMap(List::stream).map(order -> versions.get(order.value())))
        .hasSize(160)
        .allMatch(List.of(1L, 2L, 3L)::equals, "each event once and in order");
    assertThat(store.queries().chunk(Table.EVENTS, 0, 9)).isEmpty();
  }

  @Test
  void deliveringEventsThrowsWhenEngineIsClosed() {
    engine.close();
    assertThatThrownBy(() -> startDelivery(engine, Delivery.to(received::add)))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(this::deliver).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void eachFigureOfAnEventHasOneMeaning() {
    ProductOptionId mug = option(10, 5);
    OrderId order = engine.orders().place(cart(user(0), mug, 2)).orElseThrow().id();
    receive(engine, order, "c", 15);
    engine.orders().acceptUnpaid(order).orElseThrow();
    long parcel = engine.orders().ship(order, NewShipment.of(mug, 1), "parcel").orElseThrow().id();
    deliver();

    assertThat(received)
        .map(
            OrderingEvent::type,
            OrderingEvent::amount,
            OrderingEvent::amountDue,
            OrderingEvent::units,
            OrderingEvent::shipmentId)
        .contains(
            tuple(EventType.PRODUCT_ADDED, null, null, null, null),
            tuple(EventType.OPTION_ADDED, null, null, 5L, null),
            tuple(EventType.ORDER_PLACED, Money.of(20), null, null, null),
            tuple(EventType.ORDER_MONEY_CHANGED, null, Money.of(5), null, null),
            tuple(EventType.ORDER_PARTLY_SHIPPED, null, null, null, parcel));
  }

  @Test
  @Tag("storage")
  void eventsOfAnOrderOvertakeABacklogOfTheCatalog() {
    engine.inBulk(
        IntStream.range(0, 1_300).boxed().toList(),
        (bulk, i) -> bulk.addProduct(NewProduct.named("Mug", Money.of(1), 1), "" + i),
        (i, outcome) -> outcome.orElseThrow());
    Checkout cart = cart(user(100), option(1, 13), 1);
    Stream.generate(() -> engine.orders().checkout(cart)).limit(13).forEach(Outcome::orElseThrow);
    List<EventType> delivered = Collections.synchronizedList(new ArrayList<>());

    deliverDespiteFailures(Delivery.to(event -> delivered.add(event.type())));

    assertThat(delivered).hasSizeGreaterThan(2_600);
    assertThat(delivered.subList(0, 1_050)).filteredOn(EventType.ORDER_PAID::equals).hasSize(13);
  }
}
