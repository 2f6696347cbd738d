package io.orderingengine.benchmarks.checkout;

import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.BenchmarkStore;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.CartGenerator;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.benchmarks.shop.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends card purchases to one implementation at fixed rates, whether or not earlier buyers were
 * served. Each buyer has a virtual thread, and does not retry. Runs in a JVM of its own.
 */
public final class RushTrial {
  /** The columns of the result file. Rates are per second, in the second half of a rush. */
  public static final String COLUMNS =
      "implementation,arrivals,paid,failed,buyers waiting at the end";

  private static final int SECONDS = Integer.getInteger("seconds", 40);
  private static final int WARM_UP_PURCHASES = 8_000;
  private static final int WARM_UP_CALLERS = 64;

  private final SeedData seed = SeedData.of(0);
  private final CartGenerator carts =
      new CartGenerator(Workload.HOT, seed, /* hasAddress= */ false);
  private final AtomicInteger buyers = new AtomicInteger();
  private final AtomicInteger paid = new AtomicInteger();
  private final AtomicInteger failed = new AtomicInteger();
  private final BenchmarkStore store;
  private final ShopOperations shop;
  private int coupons = seed.issued();

  private RushTrial(Implementation kind) throws IOException, SQLException {
    store = BenchmarkStore.open(StoreKind.POSTGRESQL, seed, BenchmarkSettings.read());
    shop = store.open(kind);
  }

  /** Takes the implementation, the file to append to, and the arrival rates. */
  public static void main(String[] args) throws Exception {
    Implementation kind = Implementation.valueOf(args[0]);
    var trial = new RushTrial(kind);
    trial.warmUp();
    for (String rate : List.of(args).subList(2, args.length)) {
      System.out.printf("%s, %s arrivals per second; paid in each second:", args[0], rate);
      String result = trial.rush(Integer.parseInt(rate));
      Files.write(Path.of(args[1]), List.of(args[0] + "," + result), StandardOpenOption.APPEND);
    }
    trial.verify(kind);
  }

  private void buy() {
    Cart cart = carts.get(buyers.getAndIncrement());
    try {
      shop.viewProduct(SeedData.productOf(cart.lines().get(cart.lines().size() - 1).sku()));
      shop.quote(cart);
      shop.placeOpenAndPay(cart);
      paid.incrementAndGet();
    } catch (SQLException | RuntimeException e) {
      failed.incrementAndGet();
    }
  }

  private void addCouponsFor(int purchases) {
    for (; coupons < buyers.get() + purchases; coupons += seed.users()) {
      seed.insertIssuedCoupons(store.rows(), coupons);
    }
  }

  private void warmUp() throws InterruptedException {
    System.out.println("Warming up");
    addCouponsFor(WARM_UP_PURCHASES);
    ExecutorService threads = Executors.newFixedThreadPool(WARM_UP_CALLERS);
    threads.invokeAll(Collections.nCopies(WARM_UP_PURCHASES, Executors.callable(this::buy)));
    threads.shutdown();
    StoredRowVerifier.requireEqual("purchases of the warm-up", WARM_UP_PURCHASES, paid.get());
  }

  private String rush(int rate) throws ReflectiveOperationException, InterruptedException {
    addCouponsFor(rate * SECONDS);
    var threads =
        (ExecutorService) Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
    int earlier = buyers.get();
    int half = SECONDS / 2;
    long start = System.nanoTime();
    arrive(threads, rate, start, 0, half);
    int paidBefore = paid.get();
    int failedBefore = failed.get();
    long middle = System.nanoTime();
    arrive(threads, rate, start, half, SECONDS);
    double seconds = (System.nanoTime() - middle) / 1e9;
    String result =
        "%s,%s,%s,%s"
            .formatted(
                rate,
                Math.round((paid.get() - paidBefore) / seconds),
                Math.round((failed.get() - failedBefore) / seconds),
                earlier + rate * SECONDS - paid.get() - failed.get());
    System.out.println();
    threads.shutdownNow(); // ends the baselines' waits for a connection
    if (!threads.awaitTermination(10, TimeUnit.MINUTES)) {
      throw new IllegalStateException("buyers are still waiting ten minutes after the rush");
    }
    return result;
  }

  /** Starts each buyer at her planned time, or at once if that has passed. */
  private void arrive(Executor threads, int rate, long start, int fromSecond, int toSecond) {
    for (int second = fromSecond; second < toSecond; second++) {
      int before = paid.get();
      for (int i = 0; i < rate; i++) {
        long planned =
            start
                + TimeUnit.SECONDS.toNanos(second)
                + TimeUnit.MILLISECONDS.toNanos(1_000L * i / rate);
        LockSupport.parkNanos(planned - System.nanoTime());
        threads.execute(this::buy);
      }
      System.out.print(" " + (paid.get() - before));
    }
  }

  private void verify(Implementation kind) {
    System.out.println("Auditing");
    shop.close();
    new StoredRowVerifier(store, carts).verifyPaid(kind, paid.get());
  }
}
