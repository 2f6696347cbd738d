package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.Waits;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletResponse;

/** Tests that the console names a damaged order, and that a slow search costs only its own part. */
final class DamagedOrderPagesTest {
  private final CountDownLatch customersFound = new CountDownLatch(1);
  private volatile long lostItem;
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
                        if (method.getName().equals("users")) {
                          customersFound.await();
                        }
                        // The default snapshot reads its orders through this proxy.
                        return method.getName().equals("orderSnapshot")
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : withoutLostItem(method.invoke(real, arguments));
                      });
            }
          });

  private Object withoutLostItem(Object result) {
    if (result instanceof OrderRows rows) {
      return new OrderRows(
          rows.order(),
          rows.items().stream().filter(item -> item.id() != lostItem).toList(),
          rows.payment());
    }
    return result instanceof List<?> list
        ? list.stream().map(this::withoutLostItem).toList()
        : result;
  }

  @AfterEach
  void endSearch() {
    customersFound.countDown();
  }

  @Test
  void exportsNameAnOrderThatLacksAnItem() throws Exception {
    ProductOptionId mug = shop.mug(1_190);
    Checkout cart =
        Checkout.by(shop.customer("Ada", 0))
            .item(mug, 2)
            .item(shop.mug(5), 1)
            .tax(TaxRates.percentIncluded(19));
    Order order = shop.payByCard(cart, "card");
    shop.engine
        .orders()
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    lostItem = order.items().get(0).id();

    for (String file : List.of("taxes.csv", "reports.csv", "orders.csv")) {
      MockHttpServletResponse response = shop.send(get("/ordering-engine/" + file));
      assertThat(response.getStatus()).as(file).isEqualTo(503);
      assertThat(response.getContentAsString())
          .contains("The stored data of order " + order.id() + " is damaged");
    }
  }

  @Test
  @Tag("everything")
  void productIsFoundWhileTheSearchForCustomersIsSlow() throws Exception {
    shop.mug(5);
    shop.customer("Ada Mugford", 0);

    String page =
        Waits.await("the search has reached the names")
            .until(() -> shop.pageWithoutReload("find?q=mug"), html -> html.contains(">Mug</a>"));

    assertThat(page).contains(">Mug</a>", "The search for customers has not finished.");
    CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS).execute(customersFound::countDown);
    assertThat(shop.pageWithoutReload(linkOf(page, "Search for longer")))
        .contains(">Mug</a>", "Ada Mugford");
  }
}
