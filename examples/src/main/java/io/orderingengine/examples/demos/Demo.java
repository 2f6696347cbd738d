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

/** A program that reads its options, does its work, and checks the result. */
@FunctionalInterface
interface Demo {

  /** Returns whether all is well. */
  boolean run(Options options, PrintStream out);

  /** Runs a demo and returns its exit code: 0 if all is well, 1 if not, 2 after a bad option. */
  static int exitCode(Demo demo, Properties properties, PrintStream out) {
    Locale.setDefault(Locale.ENGLISH);
    System.setProperty("java.awt.headless", "true");
    try {
      return demo.run(new Options(properties), out) ? 0 : 1;
    } catch (BadOptionException bad) {
      out.println(bad.getMessage());
      return 2;
    }
  }

  /** Prints what the rows show, or what is wrong with them, and returns whether all is well. */
  static boolean verdict(List<String> problems, String proof, PrintStream out) {
    out.println();
    out.println("After closing and reopening the engine:");
    if (problems.isEmpty()) {
      out.println("OK: " + proof);
      return true;
    }
    out.printf("WRONG. Problems found: %,d%n", problems.size());
    problems.stream().limit(5).forEach(problem -> out.println("- " + problem));
    return false;
  }

  /** Reads all orders of a shop. */
  static List<Order> orders(OrderingEngine engine) {
    return Page.stream(
            PageRequest.oldestFirst(1_000), page -> engine.orders().page(OrderQuery.all(), page))
        .toList();
  }
}
