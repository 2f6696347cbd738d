package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;

/** Tests that an event of a newer version delays only the events of its own subject. */
class UnknownEventsTest {
  private final List<OrderingEvent> delivered = new CopyOnWriteArrayList<>();
  private volatile boolean isHandlerDown;
  private TestDatabase database;
  private OrderingEngine engine;
  private long newType;
  private long newSubtype;
  private long ordinary;

  private void open(DatabaseKind kind) {
    database = kind.take();
    try (var shop = new MugShopFixture(database.open())) {
      engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(shop.store)
              .eventDelivery(Delivery.to(this::handle))
              .build();
      newType = placeAndCancel(shop);
      newSubtype = placeAndCancel(shop);
      ordinary = placeAndCancel(shop);
    }
  }

  @AfterEach
  void close() {
    if (engine != null) {
      engine.close();
      database.close();
    }
  }

  private void handle(OrderingEvent event) {
    if (isHandlerDown) {
      throw new IllegalStateException("down");
    }
    delivered.add(event);
  }

  private long placeAndCancel(MugShopFixture shop) {
    OrderId id = engine.orders().place(Checkout.by(shop.user).item(shop.mug, 1)).orElseThrow().id();
    engine.orders().cancel(id).orElseThrow();
    return id.value();
  }

  private void changeFirstEvent(long order, String assignment) {
    TestSql.execute(
        database.dataSource(),
        "UPDATE %sevent SET %s WHERE subject_id = %s AND type <> 'ORDER_CANCELLED'"
            .formatted(database.prefix(), assignment, order));
  }

  private void makeUnknown() {
    changeFirstEvent(newType, "type = 'ORDER_WRAPPED'");
    changeFirstEvent(newSubtype, "subtype = 'AS_GIFT'");
  }

  private void deliver() {
    engine.maintenance().runOnce(MaintenanceTask.EVENTS).orElseThrow();
  }

  private void assertOnlyTheirSubjectsWaitUntilTheyAreKnown() {
    deliver();
    assertThat(delivered).map(OrderingEvent::subjectId).containsExactly(ordinary, ordinary);
    assertThat(engine.events().waiting().count()).isEqualTo(4);

    changeFirstEvent(newType, "type = 'ORDER_PLACED'");
    changeFirstEvent(newSubtype, "subtype = NULL");
    deliver();
    for (long order : List.of(newType, newSubtype)) {
      assertThat(delivered)
          .filteredOn(event -> event.subjectId() == order)
          .map(OrderingEvent::type)
          .containsExactly(EventType.ORDER_PLACED, EventType.ORDER_CANCELLED);
    }
  }

  @OnEachDatabase
  void otherSubjectsAreDelivered(DatabaseKind kind) {
    open(kind);
    makeUnknown();
    assertOnlyTheirSubjectsWaitUntilTheyAreKnown();
  }

  @OnEachDatabase
  void otherFailedDeliveriesAreListedAndRetried(DatabaseKind kind) {
    open(kind);
    isHandlerDown = true;
    assertThat(engine.maintenance().runOnce(MaintenanceTask.EVENTS).failures()).isNotEmpty();
    isHandlerDown = false;
    makeUnknown();

    assertThat(engine.events().delayed(PageRequest.oldestFirst(9)).items()).hasSize(3);
    assertThat(engine.events().retryAll()).isEqualTo(3);
    assertOnlyTheirSubjectsWaitUntilTheyAreKnown();
  }
}
