package io.orderingengine.benchmarks.chores;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the checkout of one hot option, while a bulk job runs in every second turn. A checkout
 * counts for the turn in which it ends.
 */
@Fork(1)
@Threads(128)
@Warmup(iterations = 1, time = 24)
@Measurement(iterations = 2, time = 12)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class SaleBesideChoreBenchmark {
  private static final long TURN_NANOS = Duration.ofSeconds(2).toNanos();
  private static final int OPTIONS = 2_000;
  private static final long STOCK = 1_000_000_000;

  @Param({"postgresql", "mysql"})
  public String store;

  /** A feed includes the hot option. */
  @Param({"users", "feed"})
  public String chore;

  private final long start = System.nanoTime();
  private final List<UserId> buyers = new ArrayList<>();
  private final FutureTask<Boolean> job = new FutureTask<>(this::runInTurns);
  private volatile boolean isOver;
  private ChoreShop shop;
  private OrderingEngine engine;
  private ProductOptionId hot;

  /** The checkouts of both kinds of turn. Divide {@code beside} by {@code alone}. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Checkouts {
    public long alone;
    public long beside;
  }

  @Setup
  public void open() throws IOException, SQLException {
    shop = ChoreShop.open(store);
    engine = shop.engine();
    List<Integer> numbers = IntStream.range(0, OPTIONS).boxed().toList();
    NewUser buyer = NewUser.named("Ada").openingBalance(Money.of(STOCK));
    engine.inBulk(
        numbers,
        (bulk, i) -> bulk.registerUser(buyer, "" + i),
        (i, outcome) -> buyers.add(outcome.orElseThrow().id()));
    engine.inBulk(
        numbers,
        (bulk, i) ->
            bulk.addProduct(
                NewProduct.of("Acme", "Mug")
                    .option(NewProductOption.of("red", Money.of(1), STOCK).externalId("" + i)),
                "" + i),
        (i, outcome) -> hot = outcome.orElseThrow().onlyOption().id());
    new Thread(job, "chore").start();
  }

  private boolean isChoreTurn() {
    return (System.nanoTime() - start) / TURN_NANOS % 2 == 1;
  }

  private boolean runInTurns() throws InterruptedException {
    for (long run = 0; !isOver; run++) {
      if (!isChoreTurn()) {
        TimeUnit.NANOSECONDS.sleep(TURN_NANOS - (System.nanoTime() - start) % TURN_NANOS);
      } else if (chore.equals("feed")) {
        long onHand = STOCK + run;
        List<StockLine> lines =
            IntStream.range(0, OPTIONS).mapToObj(i -> StockLine.of("" + i, onHand)).toList();
        engine.catalog().setStockLevels(lines, null).values().forEach(Outcome::orElseThrow);
      } else {
        Iterable<UUID> untilTurnEnds =
            () -> Stream.generate(UUID::randomUUID).takeWhile(key -> isChoreTurn()).iterator();
        engine.inBulk(
            untilTurnEnds,
            (bulk, key) -> bulk.registerUser(NewUser.named("Bob"), key.toString()),
            (key, outcome) -> outcome.orElseThrow());
      }
    }
    return true;
  }

  @Benchmark
  public void checkout(Checkouts count) {
    UserId buyer = buyers.get(ThreadLocalRandom.current().nextInt(buyers.size()));
    Checkout cart = Checkout.by(buyer).item(hot, 1);
    engine.orders().checkout(cart, UUID.randomUUID().toString()).orElseThrow();
    if (isChoreTurn()) {
      count.beside++;
    } else {
      count.alone++;
    }
  }

  @TearDown
  public void audit() throws InterruptedException, ExecutionException {
    isOver = true;
    job.get();
    shop.requireCleanAudit();
  }
}
