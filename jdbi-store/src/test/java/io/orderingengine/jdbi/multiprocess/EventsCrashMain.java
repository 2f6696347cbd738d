package io.orderingengine.jdbi.multiprocess;

import io.orderingengine.OrderingEngine;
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

/** Delivers events on an H2 file, and waits to be killed before it deletes the first of them. */
final class EventsCrashMain {
  static final String BEFORE_DELETION = "all were taken";

  private EventsCrashMain() {}

  public static void main(String[] arguments) {
    OrderingStore store =
        JdbiStore.of(TestDatabase.pool(H2Databases.dataSource(arguments[0]))).build();
    OrderingEngine engine = OrderingEngine.builder().store(crashing(store)).events(true).build();
    engine.events().deliver(Delivery.to(event -> System.out.println(event.id())));
  }

  private static OrderingStore crashing(OrderingStore store) {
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
