package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests a dynamic proxy that was written before {@code orderSnapshot}, and hides some orders. */
class FilteringProxyTest {
  private final Set<Long> hidden = new HashSet<>();

  private final OrderingStore store =
      new ForwardingStore(InMemoryStore.create()) {
        @Override
        public StoreQueries queries() {
          return hiding(super.queries());
        }

        @Override
        public <R> R atOneMoment(Function<StoreQueries, R> reads) {
          return super.atOneMoment(queries -> reads.apply(hiding(queries)));
        }
      };

  private StoreQueries hiding(StoreQueries queries) {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            method.getName().equals("order") && hidden.contains((Long) arguments[0])
                ? null
                : method.invoke(queries, arguments);
    Class<?>[] types = {StoreQueries.class};
    return (StoreQueries) Proxy.newProxyInstance(getClass().getClassLoader(), types, handler);
  }

  @Test
  void hiddenOrderStaysHidden() {
    try (OrderingEngine engine = OrderingEngine.builder().store(store).build()) {
      ShopFixtures shop = ShopFixtures.over(engine);
      Orders orders = engine.orders();
      Checkout cart = Checkout.by(shop.user("Ada", 9).id()).item(shop.product("Mug", 1, 9).id(), 1);
      OrderId id = orders.checkout(cart).orElseThrow().id();
      orders.ship(id).orElseThrow();
      orders.refund(id, Money.of(1)).orElseThrow();
      assertThat(List.of(orders.history(id), orders.shipments(id), orders.refunds(id)))
          .noneMatch(List::isEmpty);

      hidden.add(id.value());

      assertThat(orders.find(id)).isEmpty();
      assertThat(orders.history(id)).isEmpty();
      assertThat(orders.shipments(id)).isEmpty();
      assertThat(orders.refunds(id)).isEmpty();
      assertThat(orders.account(id)).isEmpty();
      assertThat(orders.details(id)).isEmpty();
    }
  }
}
