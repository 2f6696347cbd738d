package io.orderingengine.spring.console.internal.orderlist;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.ProductSearchRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.Waits;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that pages do not read their products, exchanges or rows one by one. */
final class StoreCallsTest {
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Map<Thread, Integer> snapshotsByThread = new ConcurrentHashMap<>();
  private final ConsoleFixture shop =
      new ConsoleFixture(
          new ForwardingStore(InMemoryStore.create()) {
            @Override
            public StoreQueries queries() {
              StoreQueries real = super.queries();
              return (StoreQueries)
                  Proxy.newProxyInstance(
                      StoreQueries.class.getClassLoader(),
                      new Class<?>[] {StoreQueries.class},
                      (proxy, method, arguments) -> {
                        calls.add(method.getName());
                        if (method.getName().equals("orderSnapshot")) {
                          snapshotsByThread.merge(Thread.currentThread(), 1, Integer::sum);
                        }
                        return method.getName().equals("searchProducts")
                                && ((ProductQuery) arguments[0]).ids() != null
                            ? search(real, (ProductQuery) arguments[0])
                            : method.invoke(real, arguments);
                      });
            }
          });

  /** Finds products by their ids in one call, as a SQL store does. */
  private static ProductSearchRows search(StoreQueries store, ProductQuery query) {
    List<ProductRows> found = query.ids().stream().map(id -> store.product(id.value())).toList();
    return new ProductSearchRows(found, found.size());
  }

  private OrderId buy(int products) {
    Checkout cart = Checkout.by(shop.customer("Ada", 1_000));
    for (int i = 0; i < products; i++) {
      cart = cart.item(shop.mug(1), 1);
    }
    OrderId id = shop.engine.orders().checkout(cart).orElseThrow().id();
    calls.clear();
    return id;
  }

  @Test
  void overviewReadsItsBestSellersTogether() {
    buy(100);
    assertThat(shop.page("")).contains("Best sellers");
    assertThat(calls).contains("searchProducts").doesNotContain("product");
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders.csv", "payments.csv"})
  void exportReadsItsRowsTogether(String export) {
    ProductOptionId mug = shop.mug(1);
    Set<Integer> counts = new HashSet<>();
    for (int i = 0; i < 3; i++) {
      shop.payByCard(Checkout.by(shop.customer("Ada " + i, 0)).item(mug, 1), "pi_" + i);
      calls.clear();
      assertThat(shop.page(export)).contains("pi_0", "pi_" + i);
      counts.add(calls.size());
    }

    assertThat(counts).hasSize(1);
  }

  @Test
  void orderPageReadsItsProductsTogether() {
    shop.orderPage(buy(30));
    assertThat(calls).contains("searchProducts").doesNotContain("product");
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "orders.csv"})
  void listReadsItsExchangesTogether(String list) {
    List<ProductOptionId> sizes = shop.shirt(1);
    Checkout cart = Checkout.by(shop.customer("Ada", 1_000)).item(sizes.get(0), 1);
    Orders orders = shop.engine.orders();
    Set<Integer> snapshots = new HashSet<>();
    for (int i = 0; i < 3; i++) {
      OrderId id = orders.checkout(cart).orElseThrow().id();
      orders
          .exchange(id, ReturnedItem.toStock(sizes.get(0), 1), sizes.get(1), "k" + i)
          .orElseThrow();
      snapshots.add(snapshotsOfOneLoad(list));
    }

    assertThat(snapshots).hasSize(1).doesNotContain(0);
  }

  /** Repeats the count if a second thread has read, as it does after a page's timeout. */
  private int snapshotsOfOneLoad(String list) {
    return Waits.await("one thread reads the whole list")
        .until(
            () -> {
              snapshotsByThread.clear();
              assertThat(shop.page(list)).contains("1 × Shirt, M").doesNotContain("Shirt, S");
              return List.copyOf(snapshotsByThread.values());
            },
            counts -> counts.size() == 1)
        .get(0);
  }
}
