package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.RoundTripCounter;
import io.orderingengine.jdbi.fixture.TcpProxy;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the commands of an order that their process remembers. */
class RecentOrdersTest {
  private final TestDatabase database = DatabaseKind.POSTGRESQL.take();
  private final OrderingEngine other = OrderingEngine.builder().store(database.open()).build();
  private final ShopFixtures shop = ShopFixtures.over(other);
  private final Checkout cart =
      Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 900, 999).id(), 1);

  @AfterEach
  void close() {
    try (database;
        other) {
      assertThat(other.audit().drifts()).isEmpty();
    }
  }

  private static OrderingEngine engine(OrderingStore store) {
    return OrderingEngine.builder().store(store).build();
  }

  private static Order receive(OrderingEngine engine, OrderId id, String payment, long amount) {
    return engine
        .payments()
        .record(id, PaymentEvent.received(payment, Money.of(amount)))
        .orElseThrow();
  }

  @Test
  void openingAPaymentTakesOneRoundTripLessThanInAnotherProcess() {
    String url = DatabaseKind.POSTGRESQL.url();
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    var roundTrips = new RoundTripCounter();
    try (var proxy = new TcpProxy(port, () -> roundTrips);
        var pool = new HikariDataSource()) {
      pool.setJdbcUrl(url.replace(":" + port, ":" + proxy.port()));
      pool.setMaximumPoolSize(4);
      try (OrderingEngine engine = engine(database.store(pool).build())) {
        List<Integer> lowest = new ArrayList<>();
        for (OrderingEngine placing : List.of(other, engine)) {
          // The lowest count leaves out reserving ids, and opening or replacing connections.
          int fewest = Integer.MAX_VALUE;
          for (int i = 0; i < 20; i++) {
            OrderId id = placing.orders().place(cart).orElseThrow().id();
            int before = roundTrips.count();
            engine.payments().open(id, "pi_" + id).orElseThrow();
            fewest = Math.min(fewest, roundTrips.count() - before);
          }
          lowest.add(fewest);
        }

        assertThat(lowest).containsExactly(3, 2);
      }
    }
  }

  @Test
  void changesOfAnotherProcessCount() {
    try (OrderingEngine engine = engine(database.open())) {
      OrderId id = engine.orders().place(cart).orElseThrow().id();
      receive(other, id, "pi_1", 400);

      assertThat(receive(engine, id, "pi_2", 500).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
      other.orders().cancel(id).orElseThrow();
      assertThat(engine.orders().ship(id).isAccepted()).isFalse();
      assertThat(engine.payments().pendingRefunds(id)).hasSize(2);
    }
  }

  @Test
  @SuppressWarnings("deprecation") // only that call refuses a payment
  void paymentThatAnotherProcessHasRefusedChangesNoResult() {
    try (OrderingEngine engine = engine(database.open())) {
      OrderId id = engine.orders().place(cart).orElseThrow().id();
      receive(engine, id, "pi_1", 900);
      assertThat(other.orders().confirmPayment(id, "pi_2").isAccepted()).isFalse();
      var refunds = other.payments().pendingRefunds(id);

      assertThat(engine.orders().ship(id).orElseThrow())
          .isEqualTo(other.orders().find(id).orElseThrow());
      assertThat(engine.payments().pendingRefunds(id)).hasSize(1).isEqualTo(refunds);
    }
  }

  @Test
  void replacementThatAnotherProcessHasAddedIsShipped() {
    try (OrderingEngine engine = engine(database.open())) {
      OrderId id = engine.orders().place(cart).orElseThrow().id();
      ProductOptionId cup = shop.product("Cup", 900, 1).id();
      other.orders().acceptUnpaid(id).orElseThrow();
      other
          .orders()
          .exchange(id, ReturnedItem.toStock(cart.items().get(0).optionId(), 1), cup, "exchange")
          .orElseThrow();

      engine.orders().ship(id, NewShipment.of(cup, 1), "parcel").orElseThrow();

      assertThat(other.orders().find(id).orElseThrow().state())
          .isEqualTo(OrderState.SHIPPED_UNPAID);
    }
  }

  @Test
  void commitWhoseResponseWasLostCounts() {
    var losesResponse = new AtomicBoolean();
    OrderingStore store =
        new ForwardingStore(database.open()) {
          @Override
          public void commit(Changes changes) {
            super.commit(changes);
            if (losesResponse.getAndSet(false)) {
              throw new OutcomeUnknownException("lost", new IOException());
            }
          }
        };
    try (OrderingEngine engine = engine(store)) {
      OrderId id = engine.orders().place(cart).orElseThrow().id();
      losesResponse.set(true);
      assertThatThrownBy(() -> receive(engine, id, "pi_1", 400))
          .isInstanceOf(OutcomeUnknownException.class);

      assertThat(receive(engine, id, "pi_2", 100).toPay()).isEqualTo(Money.of(400));
    }
  }

  @Test
  void orderThatIsGoneIsNotFound() {
    try (OrderingEngine engine = engine(database.open())) {
      OrderId id = engine.orders().place(cart).orElseThrow().id();

      Schema.in(database.dataSource()).tablePrefix(database.prefix()).deleteAllRows();

      assertThat(engine.payments().open(id, "pi_1").rejection())
          .containsInstanceOf(OrderNotFound.class);
    }
  }

  /** The proxy copies its target's interfaces, as Spring's do. */
  @Test
  void orderThatADecoratorHidesIsNotFound() {
    OrderingStore store =
        new ForwardingStore(database.open()) {
          @Override
          public StoreQueries queries() {
            StoreQueries own = super.queries();
            return (StoreQueries)
                Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    own.getClass().getInterfaces(),
                    (proxy, method, arguments) ->
                        method.getName().equals("order") ? null : method.invoke(own, arguments));
          }
        };
    try (OrderingEngine engine = engine(store)) {
      OrderId id = engine.orders().place(cart).orElseThrow().id();

      assertThat(engine.payments().open(id, "pi_1").rejection())
          .containsInstanceOf(OrderNotFound.class);
    }
  }
}
