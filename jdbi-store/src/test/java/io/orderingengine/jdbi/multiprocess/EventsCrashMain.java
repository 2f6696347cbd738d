package io.orderingengine.jdbi.multiprocess;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;

/**
 * The child process of {@link EventsCrashTest}. It delivers the events in an H2 file, and then
 * waits to be killed before it deletes any delivered event.
 */
final class EventsCrashMain {
  static final String BEFORE_DELETION = "all events were handled";

  private EventsCrashMain() {}

  public static void main(String[] arguments) {
    OrderingStore store =
        JdbiStore.of(TestDatabase.pool(H2Databases.dataSource(arguments[0]))).build();
    OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(blockingBeforeDeletion(store))
            .events(true)
            .build();
    TestMaintenance.deliverEvents(engine, Delivery.to(event -> System.out.println(event.id())));
  }

  private static OrderingStore blockingBeforeDeletion(OrderingStore store) {
    return (OrderingStore)
        Proxy.newProxyInstance(
            OrderingStore.class.getClassLoader(),
            new Class<?>[] {OrderingStore.class},
            (proxy, method, arguments) -> {
              if (isDeletion(method, arguments)) {
                System.out.println(BEFORE_DELETION);
                new CountDownLatch(1).await();
              }
              return method.invoke(store, arguments);
            });
  }

  private static boolean isDeletion(Method method, Object[] arguments) {
    return method.getName().equals("commit")
        && !((Changes) arguments[0]).deletes(Table.EVENTS).isEmpty();
  }
}
