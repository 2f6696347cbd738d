package io.orderingengine.contract.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.FailingTask;
import io.orderingengine.Maintenance;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that events and best sellers are switched on and off for all engines of a shop. */
abstract class ShopSwitchesContract extends StoreContract {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Delivery DISCARD = Delivery.to(event -> {});

  private final List<OrderingEngine> others = new ArrayList<>();

  @AfterEach
  void closeOtherEngines() {
    others.forEach(OrderingEngine::close);
  }

  private OrderingEngineBuilder builder() {
    return OrderingEngine.builder().manualMaintenance().store(store).clock(clock);
  }

  private OrderingEngine start(OrderingEngineBuilder builder) {
    others.add(builder.build());
    return others.get(others.size() - 1);
  }

  /** Returns a cart of a shop in which both features are off. */
  private Checkout cartWithBothOff() {
    Checkout cart = cart(user(1_000), option(10, 100), 1);
    switchBothOff(engine);
    return cart;
  }

  private static void switchBothOff(OrderingEngine process) {
    process.maintenance().switchEventsOff();
    process.maintenance().switchBestSellersOff();
  }

  private static OrderId buy(OrderingEngine process, Checkout cart) {
    return process.orders().checkout(cart).orElseThrow().id();
  }

  private static List<OrderId> deliverPaid(OrderingEngine process) {
    List<OrderId> paid = new CopyOnWriteArrayList<>();
    TestMaintenance.deliverEvents(
        process,
        Delivery.to(
            event -> {
              if (event.type() == EventType.ORDER_PAID) {
                paid.add(event.orderId());
              }
            }));
    return paid;
  }

  @Test
  void engineWithoutSettingsHasTheFeaturesOfItsShop() {
    OrderingEngine web = start(builder());

    OrderId order = buy(web, cart(user(1_000), option(10, 100), 2));

    assertThat(deliverPaid(engine)).containsExactly(order);
    assertThat(web.catalog().bestSellers(DAY, 5)).map(BestSeller::units).containsExactly(2L);
  }

  @Test
  @Tag("storage")
  void runningEngineFollowsWithItsNextCommit() {
    Checkout cart = cartWithBothOff();
    OrderingEngine web = start(builder());
    buy(web, cart);
    buy(web, cart); // from now on, a grouping engine commits without a read

    OrderingEngine worker = start(builder().eventDelivery(DISCARD));
    OrderId first = buy(web, cart);
    start(builder().bestSellers(true));
    OrderId second = buy(web, cart);

    assertThat(deliverPaid(worker)).containsExactlyInAnyOrder(first, second);
    assertThat(worker.catalog().bestSellers(DAY, 5)).map(BestSeller::units).containsExactly(1L);
  }

  @Test
  void deliveryThatIsSetAfterTheBuildSwitchesEventsOn() {
    Checkout cart = cartWithBothOff();
    OrderingEngine web = start(builder());
    OrderingEngine worker = start(builder());

    MaintenanceSettings.of(worker.maintenance()).eventDelivery(DISCARD);

    assertThat(web.events().waiting().count()).isEqualTo(engine.events().waiting().count());
    OrderId order = buy(web, cart);
    assertThat(deliverPaid(worker)).containsExactly(order);
  }

  @Test
  @Tag("storage")
  void startingAProcessSwitchesNothingOff() {
    Checkout cart = cart(user(1_000), option(10, 100), 1);

    OrderId ofJob = buy(start(builder().events(false).bestSellers(false)), cart);
    OrderId ofShop = buy(engine, cart);

    assertThat(deliverPaid(engine)).containsExactlyInAnyOrder(ofJob, ofShop);
    assertThat(engine.catalog().bestSellers(DAY, 5)).map(BestSeller::units).containsExactly(2L);
  }

  @Test
  void workerReportsThatAnotherProcessHasSwitchedEventsOff() {
    Maintenance worker = start(builder().eventDelivery(DISCARD)).maintenance();
    assertThat(worker.runOnce().failures()).isEmpty();

    engine.maintenance().switchEventsOff();

    for (int run = 0; run < 3; run++) {
      assertThat(worker.runOnce().failures())
          .singleElement()
          .satisfies(failure -> assertThat(failure.cause()).hasMessageContaining("events(true)"));
    }
    assertThat(worker.failingTasks())
        .map(FailingTask::task)
        .containsExactly(MaintenanceTask.EVENTS);
    start(builder().events(true));
    assertThat(worker.runOnce().failures()).isEmpty();
  }

  @Test
  void switchingOffAppliesToAllEnginesAndKeepsTheWaitingEvents() {
    Checkout cart = cart(user(1_000), option(10, 100), 1);
    OrderId earlier = buy(engine, cart);
    var counts = store.queries().chunk(Table.SALES, 0, 10);

    switchBothOff(start(builder()));
    buy(engine, cart);

    List<OrderId> delivered = new CopyOnWriteArrayList<>();
    var unused =
        TestMaintenance.tryDeliverEvents(
            start(builder().events(false)), Delivery.to(event -> delivered.add(event.orderId())));
    assertThat(delivered).filteredOn(Objects::nonNull).containsExactly(earlier);
    assertThat(store.queries().chunk(Table.SALES, 0, 10)).isEqualTo(counts);
    OrderingEngine restarted = start(builder());
    assertThatIllegalStateException()
        .isThrownBy(restarted::events)
        .withMessageContaining("events(true)");
    assertThatIllegalStateException()
        .isThrownBy(() -> engine.catalog().bestSellers(DAY, 5))
        .withMessageContaining("bestSellers(true)");
  }

  @Test
  void runningWorkerCompactsTheCountsOfAnotherProcess() {
    Checkout cart = cartWithBothOff();
    OrderingEngine worker = start(builder());
    buy(start(builder().events(true).bestSellers(true)), cart);
    clock.advance(DAY.multipliedBy(100));

    worker.maintenance().runOnce(MaintenanceTask.BEST_SELLER_COMPACTION).orElseThrow();

    assertThat(store.queries().chunk(Table.SALES, 0, 10)).isEmpty();
  }

  @Test
  void unchangedSettingsAreNotStoredAgain() {
    var stored = store.queries().chunk(Table.SETTINGS, 0, 10);
    reopen();
    assertThat(store.queries().chunk(Table.SETTINGS, 0, 10)).isEqualTo(stored).hasSize(2);
  }

  @Test
  void readOnlyStoreGetsTheSwitchOnceItAcceptsWrites() {
    Checkout cart = cartWithBothOff();
    var isFrozen = new AtomicBoolean(true);
    OrderingStore frozen =
        new ForwardingStore(store) {
          @Override
          public boolean isReadOnly() {
            return isFrozen.get();
          }
        };
    OrderingEngine worker = start(builder().store(frozen).eventDelivery(DISCARD));
    OrderingEngine web = start(builder());
    assertThatIllegalStateException().isThrownBy(web::events);

    isFrozen.set(false);
    expire(worker);

    OrderId order = buy(web, cart);
    assertThat(deliverPaid(worker)).containsExactly(order);
    isFrozen.set(true);
    assertThatThrownBy(worker.maintenance()::switchEventsOff).isInstanceOf(StoreException.class);
  }
}
