package io.orderingengine.benchmarks.largeshop;

import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Supplier;

/** Measures queries, and prints their median and maximum time in milliseconds. */
record QueryTimer(int warmUp, int runs) {
  private static final int PAGE = 50;

  void pages(String name, Function<PageRequest, Page<?>> list) {
    time(name + ", newest", () -> list.apply(PageRequest.newestFirst(PAGE)).items().size());
    time(name + ", oldest", () -> list.apply(PageRequest.oldestFirst(PAGE)).items().size());
  }

  void time(String name, Supplier<?> query) {
    double[] millis = new double[runs];
    Object result = "";
    for (int run = -warmUp; run < runs; run++) {
      long start = System.nanoTime();
      result = query.get();
      millis[Math.max(0, run)] = (System.nanoTime() - start) / 1e6;
    }
    Arrays.sort(millis);
    System.out.printf("%-40s %8.1f %8.1f  %s%n", name, millis[runs / 2], millis[runs - 1], result);
  }
}
