package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.TransparentProxy;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.lang.reflect.InvocationHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that concurrent commands look up their orders in one shared query. A stuck or failed query
 * must not affect the other callers.
 */
@Timeout(60)
class SharedLookupsTest {
  private static final int CALLERS = 16;

  private final List<Integer> batches = new CopyOnWriteArrayList<>();
  private volatile CountDownLatch firstIsReading = new CountDownLatch(1);
  private volatile CountDownLatch firstMayContinue = new CountDownLatch(1);
  private volatile boolean sharedQueriesFail;

  /** A store that blocks the first lookup, and can fail the shared lookups. */
  private final class SlowStore extends ForwardingStore {
    SlowStore() {
      super(InMemoryStore.create());
    }

    @Override
    public Grouping grouping() {
      return Grouping.of(2, 1_000);
    }

    @Override
    public StoreQueries queries() {
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            if (method.getName().equals("orderSnapshot") && arguments[0] instanceof RowIds ids) {
              lookUp(ids);
            }
            return method.invoke(store().queries(), arguments);
          };
      return TransparentProxy.of(StoreQueries.class, store().queries(), handler);
    }

    private void lookUp(RowIds ids) throws InterruptedException {
      batches.add(ids.size());
      if (batches.size() == 1) {
        firstIsReading.countDown();
        firstMayContinue.await();
      } else if (sharedQueriesFail && ids.size() > 1) {
        throw new StoreUnavailableException("the connection was lost");
      }
    }
  }

  private final OrderingEngine engine = OrderingEngine.builder().store(new SlowStore()).build();
  private final ShopFixtures shop = ShopFixtures.over(engine);
  private final Checkout cart =
      Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 5, 999).id(), 1);
  private final List<Thread> threads = new ArrayList<>();

  @AfterEach
  void close() {
    firstMayContinue.countDown();
    engine.close();
  }

  private Future<Order> payInBackground(OrderId id) {
    var call =
        new FutureTask<>(
            () ->
                engine
                    .payments()
                    .record(id, PaymentEvent.received("pi_" + id, Money.of(5)))
                    .orElseThrow());
    threads.add(new Thread(call));
    threads.get(threads.size() - 1).start();
    return call;
  }

  /**
   * Starts a payment whose order lookup blocks, and then starts more payments. Returns the futures
   * of the later payments, by order id.
   */
  private Map<OrderId, Future<Order>> payBehindAStuckLookup() throws InterruptedException {
    List<OrderId> orders =
        Stream.generate(() -> engine.orders().place(cart).orElseThrow().id())
            .limit(CALLERS + 1)
            .toList();
    var unused = payInBackground(orders.get(CALLERS));
    firstIsReading.await();
    return orders.stream()
        .limit(CALLERS)
        .collect(Collectors.toMap(id -> id, this::payInBackground));
  }

  private static void assertPaid(Map<OrderId, Future<Order>> calls) {
    calls.forEach(
        (id, call) ->
            assertThat(call)
                .succeedsWithin(Duration.ofSeconds(30))
                .extracting(Order::id, Order::status)
                .containsExactly(id, OrderStatus.PAID));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void callersSucceedWhetherOrNotSharedQueryFails(boolean fails) throws InterruptedException {
    // Repeat until several callers have shared one query. On a busy machine, the callers can stop
    // waiting for the blocked first lookup before the test unblocks it.
    while (batches.stream().noneMatch(size -> size > 1)) {
      batches.clear();
      firstIsReading = new CountDownLatch(1);
      firstMayContinue = new CountDownLatch(1);
      sharedQueriesFail = fails;
      Map<OrderId, Future<Order>> calls = payBehindAStuckLookup();
      Waits.await("all callers wait")
          .until(
              () ->
                  threads.stream().noneMatch(thread -> thread.getState() == Thread.State.RUNNABLE));
      firstMayContinue.countDown();
      assertPaid(calls);
      threads.get(threads.size() - 1 - CALLERS).join();
    }
  }

  @Test
  void stuckLookupDoesNotBlockOtherCallers() throws InterruptedException {
    assertPaid(payBehindAStuckLookup());
    assertThat(batches).as("the callers still share their requests").anyMatch(size -> size > 1);
  }
}
