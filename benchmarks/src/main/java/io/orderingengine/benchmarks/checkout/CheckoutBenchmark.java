package io.orderingengine.benchmarks.checkout;

import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.NetworkProfiler;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.Workload;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/**
 * Measures each {@link BenchmarkOperation}. An order has three SKUs, a coupon and an idempotency
 * key. The stored rows are verified after the last iteration.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
// With a small young generation, each iteration pays for its own garbage, in short pauses.
@Fork(
    value = 1,
    jvmArgsPrepend = {"-Xmx8g", "-Xmn128m"})
@Warmup(iterations = 25, time = 2) // the JIT compiler needs this long on two cores
@Measurement(iterations = 25, time = 1)
@Threads(128)
@Timeout(time = 3, timeUnit = TimeUnit.HOURS) // inserting the existing orders is slow
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class CheckoutBenchmark {
  /** The name of a {@link StoreKind}, in lower case. */
  @Param("postgresql")
  public String store;

  /** The name of an {@link Implementation}, in lower case. */
  @Param({"ours", "jdbc"})
  public String arm;

  /** The name of a {@link Workload}, in lower case. */
  @Param("hot")
  public String workload;

  /** Whether every order stores a delivery address. */
  @Param("false")
  public boolean address;

  private BenchmarkTrial trial;
  private boolean isRunning;

  @Setup
  public void open(BenchmarkParams benchmark)
      throws IOException, SQLException, InterruptedException, ExecutionException {
    BenchmarkSettings settings = BenchmarkSettings.read();
    ForkSettings fork = ForkSettings.read();
    StoreKind kind = constant(StoreKind.class, store);
    trial =
        new BenchmarkTrial(
            kind,
            constant(Implementation.class, arm),
            SeedData.of(settings.oldOrders()),
            address,
            settings);
    trial.setHoldTime(fork.holdTime());
    if (fork.dropsForeignKeys()) {
      trial.dropForeignKeys();
    }
    if (fork.warmUpTurns() > 0) {
      warmUp(benchmark, kind, fork.warmUpTurns());
    }
    prepare(benchmark);
  }

  private void warmUp(BenchmarkParams benchmark, StoreKind kind, int limit)
      throws InterruptedException, ExecutionException {
    var load =
        new WarmUp.Load(
            constant(Workload.class, workload),
            benchmark.getThreads(),
            Duration.ofMillis(millis(benchmark.getMeasurement())));
    if (!new WarmUp(trial, operation(benchmark)).run(kind, load, limit)) {
      IterationProfiler.markCold();
    }
  }

  /**
   * A calling thread. The first to arrive starts or ends the iteration, and the others block. With
   * fixtures on the shared state, JMH would let them spin, which starves the working thread.
   */
  @State(Scope.Thread)
  public static class Caller {
    @Setup(Level.Iteration)
    public void start(CheckoutBenchmark benchmark) {
      benchmark.startIteration();
    }

    @TearDown(Level.Iteration)
    public void end(CheckoutBenchmark benchmark, BenchmarkParams params) {
      benchmark.endIteration(params);
    }
  }

  private synchronized void startIteration() {
    if (!isRunning) {
      isRunning = true;
      NetworkProfiler.start();
      IterationProfiler.start(trial::databaseNanos);
    }
  }

  /** Ends this iteration and prepares the next, whose clock may already run during its setup. */
  private synchronized void endIteration(BenchmarkParams benchmark) {
    if (isRunning) {
      isRunning = false;
      IterationProfiler.stop(trial::databaseNanos);
      NetworkProfiler.stop();
      prepare(benchmark);
    }
  }

  /** Returns the operation whose name matches the current benchmark method. */
  private static BenchmarkOperation operation(BenchmarkParams benchmark) {
    String method =
        benchmark.getBenchmark().replaceFirst(".*\\.", "").replace("shownCheckout", "checkout");
    return constant(BenchmarkOperation.class, method.replaceAll("[A-Z]", "_$0"));
  }

  private void prepare(BenchmarkParams benchmark) {
    trial.prepare(
        operation(benchmark),
        constant(Workload.class, workload),
        Duration.ofMillis(
            Math.max(millis(benchmark.getWarmup()), millis(benchmark.getMeasurement()))));
  }

  private static long millis(IterationParams iteration) {
    return iteration.getTime().convertTo(TimeUnit.MILLISECONDS);
  }

  /** Returns the enum constant for a lower-case parameter value, such as {@code h2-file}. */
  static <E extends Enum<E>> E constant(Class<E> type, String name) {
    return Enum.valueOf(type, name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  @Benchmark
  public long checkout(Caller caller) throws SQLException {
    return trial.run();
  }

  @Benchmark
  public long cardOrder(Caller caller) throws SQLException {
    return trial.run();
  }

  @Benchmark
  public long purchase(Caller caller) throws SQLException {
    return trial.run();
  }

  @Benchmark
  public long visit(Caller caller) throws SQLException {
    return trial.run();
  }

  @Benchmark
  public long cancellation(Caller caller) throws SQLException {
    return trial.run();
  }

  @Benchmark
  public long joinedTransaction(Caller caller) throws SQLException {
    return trial.run();
  }

  @Benchmark
  public long couponIssue(Caller caller) throws SQLException {
    return trial.run();
  }

  @Benchmark
  public long soldOut(Caller caller) throws SQLException {
    return trial.run();
  }

  /**
   * A cart that is read before each checkout, as a cart page would do. That read counts toward the
   * CPU time, but not toward the measured latency.
   */
  @State(Scope.Thread)
  public static class ShownCart {
    private Cart cart;

    @Setup(Level.Invocation)
    public void show(CheckoutBenchmark benchmark) throws SQLException {
      cart = benchmark.trial.nextCart();
      benchmark.trial.operations().viewCart(cart);
    }
  }

  @Benchmark
  @BenchmarkMode(Mode.SampleTime)
  @OutputTimeUnit(TimeUnit.MILLISECONDS)
  @Threads(1)
  public long shownCheckout(Caller caller, ShownCart shown) throws SQLException {
    return trial.operations().checkout(shown.cart);
  }

  @TearDown
  public void check() throws SQLException {
    trial.check();
  }
}
