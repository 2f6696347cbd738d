package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a bulk action. Each request restores the progress from the submitted form, runs
 * one batch, and writes the new progress into the next form. An instance serves one request.
 */
final class BulkActionProgress {
  final Deque<DisplayedOrder> remaining;
  final List<DisplayedOrder> skipped;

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
  private final Predicate<DisplayedOrder> admission;
  private final OrderingEngine engine;
  private final PageContext context;
  private final String key;

  BulkActionProgress(BulkCommand command, OrderingEngine engine, PageContext context) {

    this.command = command;
    this.engine = engine;
    this.context = context;
    key = context.keyOrNew();

    remaining = new ArrayDeque<>(DisplayedOrder.decode(context, "orders"));
    skipped = new ArrayList<>(DisplayedOrder.decode(context, "skipped"));

    done = context.number("done");
    doneBefore = context.number("doneBefore");
    refunded = Money.of(context.number("refunded"));
    alreadyReturned = Money.of(context.number("alreadyReturned"));
    admission = command.admission(remaining);
  }

  /** Returns the hidden form fields that carry the progress to the next request. */
  Map<String, Object> fields() {
    Map<String, Object> fields = new HashMap<>(command.choices());
    fields.putAll(
        Map.of(
            PageContext.KEY,
            key,
            "note",
            context.note(),
            "skipped",
            DisplayedOrder.encode(skipped),
            "done",
            done,
            "doneBefore",
            doneBefore,
            "refunded",
            refunded.amount(),
            "alreadyReturned",
            alreadyReturned.amount()));
    return fields;
  }

  long processed() {
    return done + doneBefore + skipped.size();
  }

  /** Processes orders until the time limit is reached or a command throws. */
  void runBatch(Duration time) {
    long start = System.nanoTime();
    String reason =
        context.reason(", bulk action of " + (processed() + remaining.size()), context.note());
    Orders orders =
        RestockField.apply(context.withParameters(command.choices()), engine.orders())
            .withReason(reason);

    try (var threads = new BulkThreads()) {
      var step = new BulkStep(orders, reason, key, threads, this::count);
      while (!remaining.isEmpty() && System.nanoTime() - start < time.toNanos()) {
        List<DisplayedOrder> chunk = remaining.stream().limit(command.ordersPerStep()).toList();
        command.run(admitted(chunk, threads), step);
      }
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  /** Skips the other orders. An admission may read its order, so the threads share the work. */
  private List<DisplayedOrder> admitted(List<DisplayedOrder> chunk, BulkThreads threads) {
    Set<DisplayedOrder> refused = ConcurrentHashMap.newKeySet();
    threads.forEach(
        chunk,
        order -> {
          if (!admission.test(order)) {
            refused.add(order);
          }
        });

    chunk.stream().filter(refused::contains).forEach(skipped::add);
    remaining.removeAll(refused);
    return chunk.stream().filter(order -> !refused.contains(order)).toList();
  }

  private void count(DisplayedOrder order, Outcome<ActionResult> outcome) {
    boolean wasDone =
        !outcome.isAccepted()
            && engine.orders().find(order.id()).filter(command::isAlreadyDone).isPresent();
    count(order, outcome, wasDone);
  }

  private synchronized void count(
      DisplayedOrder order, Outcome<ActionResult> outcome, boolean wasDone) {
    remaining.remove(order);
    if (wasDone) {
      doneBefore++;
    } else if (outcome.isAccepted()) {
      done++;
      refunded = refunded.plus(order.refund());
      alreadyReturned =
          alreadyReturned.plus(outcome.orElseThrow().amountOf(Message.REFUND_NOT_SENT));

    } else {
      skipped.add(order);
    }
  }
}
