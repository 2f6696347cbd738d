package io.orderingengine.examples.demos;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/** A demo program, which reads its options, runs, and verifies the stored rows. */
@FunctionalInterface
interface Demo {

  /** Runs the demo, and returns whether the verification passed. */
  boolean run(DemoOptions options, PrintStream out);

  /**
   * Runs a demo and returns its exit code: 0 on success, 1 if the verification failed, 2 for an
   * invalid option.
   */
  static int exitCode(Demo demo, Properties properties, PrintStream out) {
    Locale.setDefault(Locale.ENGLISH);
    System.setProperty("java.awt.headless", "true");
    try {
      return demo.run(new DemoOptions(properties), out) ? 0 : 1;
    } catch (BadOptionException bad) {
      out.println(bad.getMessage());
      return 2;
    }
  }

  /**
   * Prints the first five problems. If there are no problems, prints a success message and returns
   * true.
   *
   * @param proof the text of the success message
   */
  static boolean verdict(List<String> problems, String proof, PrintStream out) {
    out.println();
    out.println("After closing and reopening the engine:");
    if (problems.isEmpty()) {
      out.println("OK: " + proof);
      return true;
    }
    out.printf("FAILED. Problems found: %,d%n", problems.size());
    problems.stream().limit(5).forEach(problem -> out.println("- " + problem));
    return false;
  }

  /** Returns all orders, oldest first. */
  static List<Order> orders(OrderingEngine engine) {
    return Page.stream(
            PageRequest.oldestFirst(1_000), page -> engine.orders().page(OrderQuery.all(), page))
        .toList();
  }
}
