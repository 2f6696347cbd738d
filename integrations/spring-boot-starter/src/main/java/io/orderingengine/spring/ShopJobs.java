package io.orderingengine.spring;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventRelay;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spring.console.RepaymentAttempts;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Runs the engine's background jobs while the application is running. Several processes may run
 * them at once.
 */
@SuppressWarnings("deprecation") // RepaymentHandler keeps working
final class ShopJobs implements SmartLifecycle, RepaymentAttempts {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.spring");
  private static final Duration EXPIRY = Duration.ofSeconds(10);
  private static final Duration REFUNDS = Duration.ofMinutes(1);
  private static final Duration UPKEEP = Duration.ofMinutes(10);
  private static final Duration LAST_JOB = Duration.ofSeconds(5);
  private static final int BATCH = 1_000;

  /** The limit for one run. The next run does the rest. */
  private static final int MAX_BATCHES = 100;

  private final OrderingEngine engine;
  private final OrderingEngineProperties properties;
  private final ObjectProvider<OrderingEventHandler> events;
  private final ObjectProvider<RefundHandler> refunds;
  private final ObjectProvider<RepaymentHandler> repayments;
  private final Clock clock;
  private @Nullable ScheduledExecutorService threads;
  private @Nullable EventRelay relay;
  private volatile @Nullable RefundJob refunding;
  private volatile @Nullable RepaymentJob returning;

  ShopJobs(
      OrderingEngine engine,
      OrderingEngineProperties properties,
      ObjectProvider<OrderingEventHandler> events,
      ObjectProvider<RefundHandler> refunds,
      ObjectProvider<RepaymentHandler> repayments,
      Clock clock) {
    this.engine = engine;
    this.properties = properties;
    this.events = events;
    this.refunds = refunds;
    this.repayments = repayments;
    this.clock = clock;
  }

  @Override
  public synchronized void start() {
    if (!properties.jobs() || threads != null) {
      return;
    }
    OrderingEventHandler receiver = only(events, properties.events(), "events are delivered to");
    RefundHandler sender = only(refunds, properties.repayments(), "refunds are sent by");
    RepaymentHandler payer = only(repayments, properties.repayments(), "money is returned by");
    // A slow payment provider holds up one of them.
    threads =
        Executors.newScheduledThreadPool(
            2,
            job -> {
              var daemon = new Thread(job, "ordering-engine-jobs");
              daemon.setDaemon(true);
              return daemon;
            });
    every(EXPIRY, () -> untilLessThanABatch(() -> engine.orders().expireUnpaid(BATCH)));
    if (properties.bestSellers()) {
      every(UPKEEP, this::addUpSales);
    }
    Duration age = properties.forgetKeysAfter();
    if (age != null) {
      every(UPKEEP, () -> untilLessThanABatch(() -> engine.forgetKeys(age, BATCH)));
    }
    if (sender != null) {
      refunding = new RefundJob(engine.payments(), sender, threads::isShutdown);
      every(REFUNDS, refunding);
    }
    if (payer != null) {
      returning = new RepaymentJob(engine.repayments(), payer, clock, threads::isShutdown);
      every(REFUNDS, returning);
    }
    if (receiver != null) {
      relay = engine.events().relay(Delivery.to(receiver));
    }
  }

  /** Returns the handler, if there is one and its feature is not off. */
  private static <T> @Nullable T only(
      ObjectProvider<T> handler, @Nullable Boolean setting, String what) {
    try {
      return Boolean.FALSE.equals(setting) ? null : handler.getIfAvailable();
    } catch (NoUniqueBeanDefinitionException several) {
      throw new IllegalStateException(
          what
              + " one "
              + ClassUtils.getShortName(requireNonNull(several.getBeanType()))
              + ", but there are several: "
              + several.getBeanNamesFound()
              + "; mark one as @Primary and let it call the others",
          several);
    }
  }

  /**
   * Schedules a job. If it fails, for example because the database is down, it runs again after the
   * same pause.
   */
  private void every(Duration pause, Runnable job) {
    var unused =
        requireNonNull(threads)
            .scheduleWithFixedDelay(() -> runLogged(job), 0, pause.toMillis(), MILLISECONDS);
  }

  private static void runLogged(Runnable job) {
    try {
      job.run();
    } catch (RuntimeException | Error failure) {
      LOGGER.log(
          Level.WARNING,
          "a background job of the ordering engine failed and will run again",
          failure);
    }
  }

  /** Queries the best sellers, which merges the accumulated sales counts. */
  private void addUpSales() {
    var unused = engine.catalog().bestSellers(Duration.ofHours(1), 1);
  }

  private static void untilLessThanABatch(IntSupplier job) {
    for (int i = 0; i < MAX_BATCHES && job.getAsInt() == BATCH; i++) {
      // Continue with the next batch.
    }
  }

  @Override
  public @Nullable String failure(long repaymentId) {
    RepaymentJob job = returning;
    return job == null ? null : job.failure(repaymentId);
  }

  @Override
  public boolean retry(long repaymentId) {
    RefundJob refundJob = refunding;
    if (refundJob != null) {
      // A rejection means that the refund is being sent, or is no longer owed.
      var unused = engine.payments().retryRefund(repaymentId);
      return runNow(refundJob);
    }
    RepaymentJob job = returning;
    if (job == null) {
      return false;
    }
    job.retry(repaymentId);
    return runNow(job);
  }

  private synchronized boolean runNow(Runnable job) {
    if (threads == null) {
      return false;
    }
    threads.execute(() -> runLogged(job));
    return true;
  }

  @Override
  public synchronized void stop() {
    if (threads != null) {
      threads.shutdown();
      awaitEnd(threads);
      threads = null;
    }
    if (relay != null) {
      relay.close();
      relay = null;
    }
  }

  /** Waits for running jobs, so that money which was just returned is reported as such. */
  private static void awaitEnd(ExecutorService threads) {
    try {
      var unused = threads.awaitTermination(LAST_JOB.toMillis(), MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized boolean isRunning() {
    return threads != null;
  }
}
