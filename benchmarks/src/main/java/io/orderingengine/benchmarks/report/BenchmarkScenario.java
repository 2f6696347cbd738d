package io.orderingengine.benchmarks.report;

import static io.orderingengine.benchmarks.shop.Implementation.JDBC;
import static io.orderingengine.benchmarks.shop.Implementation.JPA;
import static io.orderingengine.benchmarks.shop.Implementation.MAPS;
import static io.orderingengine.benchmarks.shop.Implementation.OURS;
import static io.orderingengine.benchmarks.shop.Implementation.PLAIN_JPA;

import io.orderingengine.benchmarks.checkout.BenchmarkOperation;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.Workload;
import java.time.Duration;
import java.util.List;

/**
 * One row of the {@link PerformanceReport}: an operation, store and workload on which the engine is
 * compared with its baselines.
 *
 * @param name the name that selects the scenario on the command line
 */
record BenchmarkScenario(String name, Setup setup, Work work, int callers) {

  /**
   * A store, and the implementations that run on it.
   *
   * @param network the round-trip time to add in front of the database, in milliseconds
   * @param implementations the engine, followed by its baselines
   */
  record Setup(
      String title, StoreKind store, double network, List<Implementation> implementations) {
    private static final double NETWORK_MILLIS = 0.5;

    /** Returns a setup that compares tuned with tuned settings, and defaults with defaults. */
    static Setup of(String title, StoreKind store) {
      return new Setup(
          title,
          store,
          0,
          switch (store) {
            case MEMORY -> List.of(OURS, MAPS);
            case MYSQL_PLAIN -> List.of(OURS, PLAIN_JPA);
            default -> List.of(OURS, JPA, JDBC);
          });
    }

    Setup acrossNetwork() {
      return new Setup(NETWORK_MILLIS + " ms to " + title, store, NETWORK_MILLIS, implementations);
    }

    Setup withoutBaselines() {
      return new Setup(title, store, network, List.of(OURS));
    }

    boolean hasBaselines() {
      return implementations.size() > 1;
    }
  }

  /** What the callers do. */
  enum Work {
    HOT("hot SKU", BenchmarkOperation.CHECKOUT),
    HOT_WITHOUT_ADDRESS("hot SKU, no address", BenchmarkOperation.CHECKOUT),
    HOT_WITHOUT_KEYS("hot SKU, no foreign keys", BenchmarkOperation.CHECKOUT),
    SPREAD("spread", BenchmarkOperation.CHECKOUT),
    CARD("card order", BenchmarkOperation.CARD_ORDER),
    PURCHASE("whole card purchase, hot SKU", BenchmarkOperation.PURCHASE),
    VISIT("visit, hot SKU", BenchmarkOperation.VISIT),
    CANCEL("checkout and cancel", BenchmarkOperation.CANCELLATION),
    COUPON("first-come coupon", BenchmarkOperation.COUPON_ISSUE),
    SOLD_OUT("sold-out rejection", BenchmarkOperation.SOLD_OUT),
    JOINED_SPREAD("in your transaction, spread", BenchmarkOperation.JOINED_TRANSACTION),
    JOINED_HOT("in your transaction, hot SKU", BenchmarkOperation.JOINED_TRANSACTION),
    JOINED_WORK(
        "in your transaction, hot SKU, 5 ms of work", BenchmarkOperation.JOINED_TRANSACTION);

    private final String title;
    final BenchmarkOperation operation;

    Work(String title, BenchmarkOperation operation) {
      this.title = title;
      this.operation = operation;
    }

    Workload workload() {
      return this == SPREAD || this == JOINED_SPREAD ? Workload.UNIFORM : Workload.HOT;
    }

    /** Returns how long a joined transaction stays open between the checkout and the commit. */
    Duration holdTime() {
      return this == JOINED_WORK ? Duration.ofMillis(5) : Duration.ZERO;
    }

    boolean hasAddress() {
      return this != HOT_WITHOUT_ADDRESS;
    }
  }

  String title() {
    return setup.title + ", " + work.title;
  }

  /** Returns a variant with latency, and with so few callers that two cores are not the limit. */
  BenchmarkScenario acrossNetwork() {
    return new BenchmarkScenario(
        "network-" + name,
        setup.acrossNetwork(),
        work,
        Math.min(callers, work.workload() == Workload.HOT ? 4 : 2));
  }

  /**
   * Returns the length of an iteration. With many callers it is longer, so that each completes
   * several calls. In memory it is shorter, because every order stays on the heap.
   */
  Duration iterationTime() {
    return setup.store == StoreKind.MEMORY
        ? Duration.ofMillis(500)
        : Duration.ofSeconds(callers > 64 ? 2 : 1);
  }

  @Override
  public String toString() {
    return title() + ", " + callers + (callers == 1 ? " caller" : " callers");
  }
}
