package io.orderingengine.internal.order.history;

import io.orderingengine.order.OrderHistoryType;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The steps that a {@link HistoryReplay} has not applied yet, oldest first. They are also kept by
 * type, so that checking a step does not visit all the others. Not thread-safe.
 */
final class RemainingSteps {
  private final Deque<HistoryStep> all = new ArrayDeque<>();

  /** Has no empty queue. */
  private final Map<OrderHistoryType, Deque<HistoryStep>> byType =
      new EnumMap<>(OrderHistoryType.class);

  /** Adds a step that is no older than the others. */
  void add(HistoryStep step) {
    all.add(step);
    byType.computeIfAbsent(step.type, type -> new ArrayDeque<>()).add(step);
  }

  /** Takes as long as the step is far from the start, where nearly every step is by its turn. */
  void remove(HistoryStep step) {
    all.remove(step);
    byType.computeIfPresent(
        step.type,
        (type, steps) -> {
          steps.remove(step);
          return steps.isEmpty() ? null : steps;
        });
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  HistoryStep first() {
    return all.getFirst();
  }

  Stream<HistoryStep> stream() {
    return all.stream();
  }

  /**
   * Returns whether a step {@linkplain HistoryStep#follows follows} any of these. Only a step that
   * undoes another depends on more than the other's type.
   */
  boolean holdBack(HistoryStep step) {
    boolean undoes = step.undoes != null || step.is(OrderHistoryType.SHIPMENT_VOIDED);
    for (Deque<HistoryStep> steps : byType.values()) {
      if (undoes ? steps.stream().anyMatch(step::follows) : step.follows(steps.getFirst())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a step that must precede the payment is dated after this time. */
  boolean precedePaymentAfter(Instant time) {
    for (Deque<HistoryStep> steps : byType.values()) {
      if (steps.getLast().precedesPayment() && steps.getLast().time.isAfter(time)) {
        return true;
      }
    }
    return false;
  }
}
