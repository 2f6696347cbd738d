package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Grouping;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the engine in a JVM whose common pool has a parallelism of 0 and so never runs a task. */
class NoCommonPoolTest {
  private static final String ANSWERED = "answered";

  @Test
  void asyncCallsCompleteWithoutTheCommonPool() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=0",
                "-cp",
                System.getProperty("java.class.path"),
                CallerMain.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(process.inputReader().lines()).containsExactly(ANSWERED);
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * A main class that makes one async call. It waits for less time than the engine waits for a
   * stuck executor, so that the engine's timeout cannot hide a failure.
   */
  static final class CallerMain {
    private CallerMain() {}

    public static void main(String[] arguments) throws Exception {
      try (OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(InMemoryStore.create())
              .grouping(Grouping.of(1, 100))
              .build()) {
        UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
        Checkout cart = Checkout.by(ada).item(ProductOptionId.of(1), 1);
        engine.orders().checkoutAsync(cart).toCompletableFuture().get(1, TimeUnit.MINUTES);
        System.out.println(ANSWERED);
      }
    }
  }
}
