package io.orderingengine.soak;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Samples the number of live threads by name. A thread pool starts threads on demand, so it may
 * grow up to its maximum size at any time. The number of all other threads must not grow.
 */
final class ThreadCountMonitor {
  /**
   * The number of extra threads to tolerate, because the JVM and the JDBC driver start threads on
   * demand.
   */
  private static final int SLACK = 2;

  private final Map<String, Integer> bounds;
  private final List<Map<String, Long>> samples = new ArrayList<>();

  /**
   * Creates a monitor.
   *
   * @param bounds the maximum size of each thread pool, by thread name
   */
  ThreadCountMonitor(Map<String, Integer> bounds) {
    this.bounds = bounds;
  }

  void sample() {
    samples.add(
        Thread.getAllStackTraces().keySet().stream()
            .map(thread -> thread.getName().replaceAll("\\d+", "N"))
            .collect(Collectors.groupingBy(name -> name, Collectors.counting())));
  }

  /**
   * Compares the run's second quarter with its last quarter, and lists each thread name for which
   * the number of threads grew.
   */
  SoakResult growth() {
    List<SoakResult> all = new ArrayList<>();
    new TreeMap<>(bounds).forEach((name, bound) -> all.add(pool(name, bound)));
    all.add(others());
    return new SoakResult(
        all.stream().allMatch(SoakResult::passed),
        all.stream().map(SoakResult::summary).collect(Collectors.joining(", ")));
  }

  private SoakResult pool(String name, int bound) {
    boolean passed = late(named(name)) <= bound;
    return result(passed, "%s of at most %d %s".formatted(change(named(name)), bound, name));
  }

  private SoakResult others() {
    ToLongFunction<Map<String, Long>> others =
        sample -> sample.keySet().stream().filter(this::isOther).mapToLong(sample::get).sum();
    List<String> grown =
        samples.get(samples.size() - 1).keySet().stream()
            .filter(name -> isOther(name) && late(named(name)) > early(named(name)))
            .sorted()
            .map(name -> change(named(name)) + " " + name)
            .toList();
    return result(
        late(others) <= early(others) + SLACK,
        change(others) + " other threads" + (grown.isEmpty() ? "" : " " + grown));
  }

  private static SoakResult result(boolean passed, String figures) {
    return new SoakResult(passed, passed ? figures : figures + " (TOO MUCH)");
  }

  private boolean isOther(String name) {
    return !bounds.containsKey(name);
  }

  private static ToLongFunction<Map<String, Long>> named(String name) {
    return sample -> sample.getOrDefault(name, 0L);
  }

  private String change(ToLongFunction<Map<String, Long>> count) {
    return early(count) + " → " + late(count);
  }

  private long early(ToLongFunction<Map<String, Long>> count) {
    return median(count, samples.size() / 4);
  }

  private long late(ToLongFunction<Map<String, Long>> count) {
    return median(count, samples.size() - samples.size() / 4);
  }

  /**
   * Returns the median thread count in the quarter of the samples that starts at index {@code
   * from}.
   */
  private long median(ToLongFunction<Map<String, Long>> count, int from) {
    long[] quarter =
        samples.subList(from, from + samples.size() / 4).stream().mapToLong(count).toArray();
    Arrays.sort(quarter);
    return quarter[quarter.length / 2];
  }
}
