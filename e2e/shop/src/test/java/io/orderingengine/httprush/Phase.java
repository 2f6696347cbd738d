package io.orderingengine.httprush;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One period of load, with its counters. Thread-safe.
 *
 * @param waitingBuyers the buyers who buy again as soon as they have paid
 * @param load arrivals as a multiple of the capacity, or 0 with waiting buyers
 */
record Phase(
    int waitingBuyers,
    double load,
    int seconds,
    Set<Habit> habits,
    Map<Result, Integer> results,
    Queue<Long> pageMillis,
    Queue<Long> webhookMillis) {
  /** Few buyers leave the JIT compiler time to work. */
  private static final Map<String, Integer> WAITING = Map.of("WARM", 2, "WAIT", 128);

  enum Habit {
    /** Has the entrance's cookie already, as if there were no entrance. */
    ADMITTED,
    /** Pauses for up to four seconds before each click. */
    THINKS,
    /** Tries again when the entrance says so, until the phase ends. */
    RETRIES,
    /** Has filled a cart before the phase, and begins there. Applies to one buyer in four. */
    CART,
    /** Waits a second for the payment provider. */
    SLOW
  }

  enum Result {
    PLACED,
    PAID,
    TURNED_AWAY,
    PAGE_FAILED,
    WEBHOOK_FAILED
  }

  /** Parses {@code wait:20} or {@code 3:40,thinks,retries}. */
  static Phase parse(String text) {
    if (!text.matches("(warm|wait|\\d\\d?(\\.\\d+)?):[1-9]\\d?0(,\\w+)*")) {
      throw new IllegalArgumentException(
          "write a phase like wait:20 or 3:40,thinks, with a multiple of 10 seconds: " + text);
    }
    String[] parts = text.toUpperCase(Locale.ROOT).split("[:,]", -1);
    Set<Habit> habits = Stream.of(parts).skip(2).map(Habit::valueOf).collect(Collectors.toSet());
    int waiting = WAITING.getOrDefault(parts[0], 0);
    return new Phase(
        waiting,
        waiting > 0 ? 0 : Double.parseDouble(parts[0]),
        Integer.parseInt(parts[1]),
        habits,
        new ConcurrentHashMap<>(),
        new ConcurrentLinkedQueue<>(),
        new ConcurrentLinkedQueue<>());
  }

  boolean has(Habit habit) {
    return habits.contains(habit);
  }

  void add(Result result) {
    results.merge(result, 1, Integer::sum);
  }

  int count(Result result) {
    return results.getOrDefault(result, 0);
  }

  String medians() {
    return "median page %s ms, webhook %s ms".formatted(median(pageMillis), median(webhookMillis));
  }

  private static String median(Queue<Long> millis) {
    List<Long> sorted = List.copyOf(millis).stream().sorted().toList();
    return sorted.isEmpty() ? "-" : sorted.get(sorted.size() / 2).toString();
  }

  String failures() {
    return "turned away %s times; failed pages %s, webhooks %s; orders without a confirmed payment %s"
        .formatted(
            count(Result.TURNED_AWAY),
            count(Result.PAGE_FAILED),
            count(Result.WEBHOOK_FAILED),
            count(Result.PLACED) - count(Result.PAID));
  }
}
