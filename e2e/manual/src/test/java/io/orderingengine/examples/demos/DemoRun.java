package io.orderingengine.examples.demos;

import io.orderingengine.examples.OutputCapture;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;

/** The exit code and the output of a demo run. */
record DemoRun(int exitCode, List<String> lines) {

  /** Runs a demo with options such as {@code shoppers=500}. */
  static DemoRun of(Demo demo, String... options) throws Exception {
    var properties = new Properties();
    for (String option : options) {
      String[] pair = option.split("=", 2);
      properties.setProperty(pair[0], pair[1]);
    }
    var exitCode = new AtomicInteger(-1);
    List<String> lines =
        OutputCapture.linesOf(out -> exitCode.set(Demo.exitCode(demo, properties, out)));
    return new DemoRun(exitCode.get(), lines);
  }
}
