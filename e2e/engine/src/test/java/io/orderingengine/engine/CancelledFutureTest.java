package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class CancelledFutureTest {
  @Test
  void cancellingTheFutureDoesNotCancelTheCheckout() throws InterruptedException {
    var waiting = new LinkedBlockingQueue<Runnable>();
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .executor(waiting::add)
            .build()) {
      NewUser rich = NewUser.named("Ada").openingBalance(Money.of(100));
      UserId ada = engine.users().register(rich).orElseThrow().id();
      NewProduct mugs = NewProduct.named("Mug", Money.of(30), 5);
      ProductOptionId mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id();

      var future = engine.orders().checkoutAsync(Checkout.by(ada).item(mug, 1));
      assertThat(future.toCompletableFuture().cancel(true)).isTrue();
      waiting.take().run(); // another thread hands the task to the executor

      assertThat(engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(4);
    }
  }
}
