package io.orderingengine.simulation;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A scenario in which a large group of checkouts has a slow commit. A few more checkouts arrive
 * during that commit, while the other commit threads are idle.
 */
public final class SlowCommitScenario implements Supplier<Duration> {
  private static final int MANY = 40;
  private static final int FEW = 5;
  private static final long SLOW = Duration.ofSeconds(5).toNanos();

  private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
  private boolean isSlow;
  private long longest;

  /** Runs the scenario and returns the longest latency of the later checkouts. */
  @Override
  public Duration get() {
    scheduler.run(this::simulate);
    return Duration.ofNanos(longest);
  }

  private void simulate() {
    var store =
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public void commit(Changes changes) {
            if (changes.inserts(Table.ORDERS).size() == MANY) {
              isSlow = true;
              DeterministicScheduler.sleep(SLOW);
            }
            super.commit(changes);
          }
        };
    OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .grouping(Grouping.of(4, 1_000))
            .executor(Runnable::run)
            .build();
    NewProduct mug = NewProduct.named("Mug", Money.of(1), MANY + FEW);
    ProductOptionId option = engine.catalog().add(mug).orElseThrow().options().get(0).id();
    List<Checkout> carts = new ArrayList<>();
    for (int i = 0; i < MANY + FEW; i++) {
      NewUser user = NewUser.named("Ada").openingBalance(Money.of(1));
      UserId id = engine.users().register(user).orElseThrow().id();
      carts.add(Checkout.by(id).item(option, 1));
    }
    for (Checkout cart : carts.subList(0, MANY)) {
      var unused = engine.orders().checkoutAsync(cart);
    }
    while (!isSlow) {
      DeterministicScheduler.letOthersRun();
    }
    long begin = DeterministicScheduler.nanoTime();
    for (Checkout cart : carts.subList(MANY, MANY + FEW)) {
      engine
          .orders()
          .checkoutAsync(cart)
          .thenAccept(
              order -> longest = Math.max(longest, DeterministicScheduler.nanoTime() - begin));
    }
  }
}
