package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.checkout.IterationProfiler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Runs JMH benchmarks for the {@code turns} command, alternating between implementations. The JMH
 * parameter {@code arm} lists the implementations.
 *
 * <p>Plain JMH runs all forks of one implementation before the next, so a machine that slows down
 * penalizes the last implementation. Here, each round runs one fork per implementation, and the
 * order rotates between rounds.
 *
 * @param options the JMH options; the fork count sets the number of rounds
 */
public record InterleavedJmhRunner(Options options) {
  private static final int DEFAULT_ROUNDS = 3;

  public JmhResultTable run() throws RunnerException {
    List<String> implementations = new ArrayList<>(options.getParameter("arm").orElse(List.of()));
    List<RunResult> results = new ArrayList<>();
    var table = new JmhResultTable();
    for (int round = 0; round < options.getForkCount().orElse(DEFAULT_ROUNDS); round++) {
      Collection<RunResult> ofRound = new Runner(oneForkEach(implementations)).run();
      ofRound.forEach(table::add);
      results.addAll(ofRound);
      Collections.rotate(implementations, -1);
    }
    if (options.getResult().hasValue()) {
      ResultFormatFactory.getInstance(
              options.getResultFormat().orElse(Defaults.RESULT_FORMAT), options.getResult().get())
          .writeOut(results);
    }
    return table;
  }

  private Options oneForkEach(List<String> implementations) {
    return new OptionsBuilder()
        .parent(options)
        .param("arm", implementations.toArray(String[]::new))
        .forks(1)
        .addProfiler(IterationProfiler.class)
        .shouldFailOnError(true)
        .build();
  }
}
