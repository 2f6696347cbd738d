package io.orderingengine.simulation;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Grouping;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A scenario in which the JVM cannot start any more threads. A second command arrives while the
 * engine is trying to start a thread for the first command.
 */
public final class ThreadExhaustionScenario implements Supplier<List<String>> {
  private static final Checkout CART = Checkout.by(UserId.of(1)).item(ProductOptionId.of(2), 1);

  private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
  private final List<String> failures = new ArrayList<>();

  /**
   * Runs the scenario and returns the names of the exceptions that the two commands failed with.
   */
  @Override
  public List<String> get() {
    scheduler.run(this::simulate);
    return failures;
  }

  private void simulate() {
    OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .grouping(Grouping.of(1, 1_000))
            .executor(Runnable::run)
            .build();
    scheduler.failThreadStarts(() -> recordFailure(engine.orders().checkoutAsync(CART)));
    recordFailure(engine.orders().checkoutAsync(CART));
  }

  private void recordFailure(CompletionStage<Outcome<Order>> result) {
    var unused = result.exceptionally(failure -> fail(failure));
  }

  private Outcome<Order> fail(Throwable failure) {
    failures.add(failure.getCause().getClass().getSimpleName());
    throw new IllegalStateException(failure);
  }
}
