package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the retries of failures that the store throws. */
class StoreRetriesTest {
  private final AtomicInteger calls = new AtomicInteger();
  private volatile Consumer<String> beforeCall = method -> {};

  private OrderingEngine engine(boolean isGrouped, Duration timeout) {
    var store =
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public <R> R asCommand(Duration left, Supplier<R> command) {
            beforeCall.accept("asCommand");
            return super.asCommand(left, command);
          }

          @Override
          public void commit(Changes changes) {
            beforeCall.accept("commit");
            super.commit(changes);
          }

          @Override
          public StoreQueries queries() {
            beforeCall.accept("queries");
            return super.queries();
          }
        };
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store)
        .grouping(isGrouped ? Grouping.of(2, 1_000) : Grouping.none())
        .commandTimeout(timeout)
        .build();
  }

  @ParameterizedTest
  @CsvSource({"asCommand, false", "asCommand, true", "commit, false", "commit, true"})
  void outageIsRetriedInEveryStepOfCommand(String failing, boolean isGrouped) {
    try (OrderingEngine engine = engine(isGrouped, Duration.ofMinutes(1))) {
      beforeCall =
          method -> {
            if (method.equals(failing) && calls.getAndIncrement() % 2 == 0) {
              throw new StoreUnavailableException("outage");
            }
          };
      UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
      Product mug = engine.catalog().add(NewProduct.named("Mug", Money.of(1), 1)).orElseThrow();
      Checkout cart = Checkout.by(ada).item(mug.onlyOption().id(), 1).metadata("city", "Leeds");

      OrderId order = engine.orders().place(cart, "key").orElseThrow().id();

      assertThat(engine.orders().place(cart, "key").orElseThrow().id()).isEqualTo(order);
      assertThat(engine.orders().cancel(order).isAccepted()).isTrue();
    }
  }

  @Test
  void queryThatOutlastsItsDeadlineHasThreeAttempts() {
    Duration timeout = Duration.ofMillis(1);
    try (OrderingEngine engine = engine(false, timeout)) {
      beforeCall =
          method -> {
            if (method.equals("queries") && calls.incrementAndGet() < 6) {
              long start = System.nanoTime();
              while (System.nanoTime() - start <= timeout.toNanos()) {
                Thread.onSpinWait();
              }
              throw new StoreConflictException("conflict " + calls);
            }
          };

      assertThatThrownBy(() -> engine.orders().history(OrderId.of(1))).hasMessage("conflict 3");
      assertThat(engine.orders().history(OrderId.of(1))).isEmpty();
    }
  }
}
