package io.orderingengine.testing;

import io.orderingengine.user.User;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs one purchase per buyer concurrently, each on its own thread. An instance can {@link #run}
 * only once.
 */
final class PurchaseRace<T> {
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final CountDownLatch ready;
  private final CountDownLatch start = new CountDownLatch(1);
  private final ServiceCall<T> purchase;
  private final List<Buyer<T>> buyers;
  private final List<Throwable> failures = new ArrayList<>();
  private final List<Buyer<T>> unfinished = new ArrayList<>();

  private record Buyer<T>(Thread thread, FutureTask<T> purchase) {}

  PurchaseRace(List<User> users, ServiceCall<T> purchase) {
    this.purchase = Objects.requireNonNull(purchase, "purchase");
    ready = new CountDownLatch(users.size());
    buyers = users.stream().map(this::buyer).toList();
  }

  private Buyer<T> buyer(User user) {
    var task = new FutureTask<>(() -> buy(user));
    var thread = new Thread(task, user.name());
    thread.setDaemon(true);
    return new Buyer<>(thread, task);
  }

  private T buy(User user) throws Exception {
    ready.countDown();
    start.await();
    return purchase.call(user);
  }

  /**
   * Runs all purchases and returns their results.
   *
   * @throws AssertionError if a purchase throws or does not finish in time
   */
  List<T> run(Duration timeout) {
    try {
      buyers.forEach(buyer -> buyer.thread().start());
      ready.await();
      start.countDown();
      return outcomes(System.nanoTime() + timeout.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the race was interrupted", e);
    } finally {
      buyers.forEach(buyer -> buyer.thread().interrupt());
    }
  }

  private List<T> outcomes(long deadline) throws InterruptedException {
    List<T> outcomes = new ArrayList<>();
    for (Buyer<T> buyer : buyers) {
      try {
        outcomes.add(buyer.purchase().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
      } catch (ExecutionException e) {
        failures.add(e.getCause());
      } catch (TimeoutException e) {
        unfinished.add(buyer);
      }
    }
    requireAllEnded();
    return outcomes;
  }

  private void requireAllEnded() {
    if (!failures.isEmpty()) {
      Throwable first = failures.get(0);
      throw new AssertionError(
          "%d of %d purchases threw an exception, the first: %s"
              .formatted(failures.size(), buyers.size(), first),
          first);
    }
    if (!unfinished.isEmpty()) {
      throw new AssertionError(
          "%d of %d purchases did not finish in time; the cause shows where the first one hangs"
              .formatted(unfinished.size(), buyers.size()),
          stackTraceOf(unfinished.get(0).thread()));
    }
  }

  private static Throwable stackTraceOf(Thread thread) {
    var position = new Throwable(thread.getName() + " is here");
    position.setStackTrace(thread.getStackTrace());
    return position;
  }
}
