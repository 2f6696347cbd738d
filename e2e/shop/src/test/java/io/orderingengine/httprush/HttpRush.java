package io.orderingengine.httprush;

import io.orderingengine.httprush.Phase.Habit;
import io.orderingengine.httprush.Phase.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/**
 * Sends buyers to a {@link RushHost}. Takes the three numbers that it prints, and then the phases.
 */
public final class HttpRush {

  private static final int STEP_SECONDS = 5;

  private final Executor threads = new VirtualThreadTaskExecutor();
  private final AtomicInteger running = new AtomicInteger();
  private final Buyer.Shop shop;

  /** The paid orders per second of the latest phase with waiting buyers. */
  private double capacity;

  private HttpRush(Buyer.Shop shop) {
    this.shop = shop;
  }

  public static void main(String[] args) throws IOException {
    var rush = new HttpRush(new Buyer.Shop(Integer.parseInt(args[0]), args[1], args[2]));
    List<Phase> phases = Stream.of(args).skip(3).map(Phase::parse).toList();
    if (phases.get(0).load() > 0) {
      throw new IllegalArgumentException(
          "begin with a phase that measures the capacity, such as wait:20");
    }
    for (int i = 0; i < phases.size(); i++) {
      System.out.print(args[3 + i] + ", paid per second:");
      rush.run(phases.get(i));
    }
  }

  private void run(Phase phase) throws IOException {
    List<Buyer> arrivals = new ArrayList<>();
    for (int i = 0; i < phase.load() * capacity * phase.seconds(); i++) {
      var buyer = new Buyer(shop, phase);
      arrivals.add(phase.has(Habit.CART) && i % 4 == 0 ? buyer.withCart() : buyer);
    }
    long begin = System.nanoTime();
    long end = begin + TimeUnit.SECONDS.toNanos(phase.seconds());
    start(() -> arrive(arrivals, begin, end));
    for (int i = 0; i < phase.waitingBuyers(); i++) {
      start(
          () -> {
            while (end - System.nanoTime() > 0) {
              new Buyer(shop, phase).buy(end);
            }
          });
    }
    double paid = measure(phase, begin);
    capacity = phase.load() == 0 ? paid : capacity;
    System.out.printf(
        Locale.ROOT,
        "%n  second half: %.0f paid per second, %.2f of the capacity; %s%n",
        paid,
        paid / capacity,
        phase.medians());
    while (running.get() > 0) {
      Buyer.pause(0.1);
    }
    System.out.println("  whole phase: " + phase.failures());
  }

  private void arrive(List<Buyer> buyers, long begin, long end) {
    for (int i = 0; i < buyers.size(); i++) {
      long due = begin + (end - begin) / buyers.size() * i;
      Buyer.pause((due - System.nanoTime()) / 1e9);
      Buyer buyer = buyers.get(i);
      start(() -> buyer.buy(end));
    }
  }

  /** Prints the progress, and returns the paid orders per second of the second half. */
  private static double measure(Phase phase, long begin) {
    int paid = 0;
    int paidAtHalf = 0;
    for (int second = STEP_SECONDS; second <= phase.seconds(); second += STEP_SECONDS) {
      Buyer.pause(second - (System.nanoTime() - begin) / 1e9);
      int before = paid;
      paid = phase.count(Result.PAID);
      System.out.print(" " + (paid - before) / STEP_SECONDS);
      if (second == phase.seconds() / 2) {
        paidAtHalf = paid;
        phase.pageMillis().clear();
        phase.webhookMillis().clear();
      }
    }
    return 2.0 * (paid - paidAtHalf) / phase.seconds();
  }

  private void start(Runnable work) {
    running.incrementAndGet();
    threads.execute(
        () -> {
          try {
            work.run();
          } finally {
            running.decrementAndGet();
          }
        });
  }
}
