package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionLog;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a bulk action. Each request restores the progress from the submitted form, runs
 * one batch, and writes the new progress into the next form. An instance serves one request.
 */
final class BulkActionProgress {
  private static final int THREADS = 8;

  /** The number of orders that are processed between checks of the batch's time limit. */
  private static final int CHUNK_SIZE = 64;

  final Deque<DisplayedOrder> remaining;
  final List<DisplayedOrder> skipped;

  /**
   * The orders that the operator must refund manually, each with the amount to send. Used only if
   * the shop does not track refunds.
   */
  final List<DisplayedOrder> untracked;

  long done;
  long doneBefore;
  Money refunded;

  /**
   * The part of the {@link #refunded} total that needs no payout, because the money has already
   * been returned to the customers.
   */
  Money alreadyReturned;

  /**
   * The exception that stopped the batch early, or null. Failed orders stay in {@link #remaining}.
   */
  @Nullable RuntimeException failure;

  private final BulkCommand command;
  private final OrderingEngine engine;
  private final PageContext context;
  private final String key;
  private final boolean tracksRefunds;

  BulkActionProgress(BulkCommand command, OrderingEngine engine, PageContext context) {
    this.command = command;
    this.engine = engine;
    this.context = context;
    key = context.keyOrNew();
    tracksRefunds = engine.payments().tracksRefunds();
    remaining = new ArrayDeque<>(DisplayedOrder.decode(context, "orders"));
    skipped = new ArrayList<>(DisplayedOrder.decode(context, "skipped"));
    untracked = new ArrayList<>(DisplayedOrder.decode(context, "untracked"));
    done = context.number("done");
    doneBefore = context.number("doneBefore");
    refunded = Money.of(context.number("refunded"));
    alreadyReturned = Money.of(context.number("alreadyReturned"));
  }

  /** Returns the hidden form fields that carry the progress to the next request. */
  Map<String, Object> fields() {
    return Map.of(
        PageContext.KEY,
        key,
        RestockField.FIELD,
        RestockField.isChosen(context),
        "note",
        context.note(),
        "orders",
        DisplayedOrder.encode(List.copyOf(remaining)),
        "skipped",
        DisplayedOrder.encode(skipped),
        "untracked",
        DisplayedOrder.encode(untracked),
        "done",
        done,
        "doneBefore",
        doneBefore,
        "refunded",
        refunded.amount(),
        "alreadyReturned",
        alreadyReturned.amount());
  }

  long processed() {
    return done + doneBefore + skipped.size();
  }

  /**
   * Processes orders until the time limit is reached or a command throws. Uses several threads, so
   * that the commands benefit from group commit.
   */
  void runBatch(Duration time) {
    long start = System.nanoTime();
    String reason =
        context.reason(", bulk action of " + (processed() + remaining.size()), context.note());
    Orders orders = RestockField.apply(context, engine.orders()).withReason(reason);
    ExecutorService threads =
        Executors.newFixedThreadPool(
            THREADS, task -> new Thread(task, "ordering-engine-console-bulk"));
    try {
      while (!remaining.isEmpty()
          && failure == null
          && System.nanoTime() - start < time.toNanos()) {
        List<DisplayedOrder> chunk =
            Stream.generate(remaining::remove)
                .limit(Math.min(CHUNK_SIZE, remaining.size()))
                .toList();
        awaitAll(
            chunk.stream()
                .map(order -> CompletableFuture.runAsync(() -> process(order, orders), threads)));
      }
    } finally {
      threads.shutdown();
    }
  }

  /** Waits without {@code join}, which could run other tasks on this thread. */
  private static void awaitAll(Stream<CompletableFuture<?>> tasks) {
    var done = new Semaphore(0);
    var all = CompletableFuture.allOf(tasks.toArray(CompletableFuture<?>[]::new));
    var unused = all.whenComplete((result, thrown) -> done.release());
    done.acquireUninterruptibly();
    all.getNow(null); // throws a task's failure
  }

  private void process(DisplayedOrder order, Orders orders) {
    try {
      if (hasFailed()) {
        requeue(order, null);
        return;
      }
      if (isRestrictedWaiver(order)) {
        skip(order);
        return;
      }
      Outcome<ActionResult> outcome =
          command.run(orders, order, key + ":" + order.id(), tracksRefunds);
      boolean wasDone =
          !outcome.isAccepted()
              && engine.orders().find(order.id()).filter(command::isAlreadyApplied).isPresent();
      count(order, outcome, wasDone);
    } catch (RuntimeException e) {
      requeue(order, e);
    }
  }

  /** The confirmation page lists no debts, but a script can name any order. */
  private boolean isRestrictedWaiver(DisplayedOrder order) {
    return command == BulkCommand.REFUND
        && context.rules().restrictsWaivers()
        && engine.orders().find(order.id()).filter(OrderStates::wouldWaive).isPresent();
  }

  private synchronized void skip(DisplayedOrder order) {
    skipped.add(order);
  }

  private synchronized boolean hasFailed() {
    return failure != null;
  }

  private synchronized void requeue(DisplayedOrder order, @Nullable RuntimeException cause) {
    remaining.addFirst(order);
    failure = failure == null ? cause : failure;
  }

  private synchronized void count(
      DisplayedOrder order, Outcome<ActionResult> outcome, boolean wasDone) {
    if (wasDone) {
      doneBefore++;
    } else if (outcome.isAccepted()) {
      done++;
      refunded = refunded.plus(order.refund());
      alreadyReturned =
          alreadyReturned.plus(outcome.orElseThrow().amountOf(Message.REFUND_NOT_SENT));
      Money toSend = outcome.orElseThrow().amountOf(Message.REFUND_YOURSELF);
      if (toSend.isPositive()) {
        untracked.add(new DisplayedOrder(order.id(), order.version(), toSend));
        ActionLog.log(
            context,
            command.title,
            order.id() + ". " + context.translate(Message.REFUND_YOURSELF, context.format(toSend)));
      }
    } else {
      skipped.add(order);
    }
  }
}
