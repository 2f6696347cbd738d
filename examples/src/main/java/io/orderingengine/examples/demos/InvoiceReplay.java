package io.orderingengine.examples.demos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.value.Money;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * The replay demo. It runs a file of retail invoices through the engine, and compares the file's
 * totals with the stored orders.
 */
record InvoiceReplay(InvoiceFile file, int callers, PrintStream out) {
  private static final String SOLD = "sold";
  private static final String REFUNDED = "refunded";
  private static final String IGNORED = "ignored: ";

  static boolean run(DemoOptions options, PrintStream out) {
    String path = options.text("file");
    if (path == null) {
      out.println("No -Dfile=PATH is given, so this replays a small generated file.");
    }
    Path given = path == null ? GeneratedInvoices.write() : Path.of(path);
    InvoiceFile file = InvoiceFile.read(given, options.text("dates"));
    int callers = options.number("callers", 1_000, 16);
    try (DemoStorage storage = DemoStorage.open(options)) {
      return new InvoiceReplay(file, callers, out).run(storage);
    }
  }

  boolean run(DemoStorage storage) {
    out.printf("Replaying %,d lines (store: %s).%n", file.size(), storage.name());
    if (file.dateWarning() != null) {
      out.println(file.dateWarning());
    }
    Map<String, List<InvoiceLine>> results = storage.withEngine(this::replay);
    print(results);
    List<InvoiceLine> sales = results.getOrDefault(SOLD, List.of());
    BigDecimal sold = total(sales);
    BigDecimal refunded = total(results.getOrDefault(REFUNDED, List.of())).negate();
    boolean right =
        Demo.verdict(
            storage.withEngine(engine -> problems(engine, sold, refunded)),
            "the audit is clean, and the store matches the file: %,.2f sold, %,.2f refunded."
                .formatted(sold, refunded),
            out);
    int ignored = file.size() - sales.size() - results.getOrDefault(REFUNDED, List.of()).size();
    if (ignored > 0) {
      out.printf("These totals leave out the ignored lines: %,d of %,d.%n", ignored, file.size());
    }
    ChartWriter.save("replay", () -> InvoiceSalesChart.of(sales, sold), out);
    return right;
  }

  /**
   * Replays the file, and returns its lines grouped by result: sold, refunded, or ignored (one
   * group per reason).
   */
  private Map<String, List<InvoiceLine>> replay(OrderingEngine engine) {
    List<InvoiceLine> lines =
        file.lines().stream().filter(line -> line.skipReason() == null).toList();
    Map<String, ProductOptionId> products = addProducts(engine, lines);
    List<Callable<List<InvoiceLine>>> customers = new ArrayList<>();
    lines.stream()
        .collect(groupingBy(InvoiceLine::buyer, LinkedHashMap::new, toList()))
        .forEach((name, own) -> customers.add(new CustomerReplayTask(name, own, products, engine)));
    Set<InvoiceLine> unmatched =
        ParallelTaskRunner.run("replaying", callers, customers, out).stream()
            .flatMap(List::stream)
            .collect(toSet());
    return file.lines().stream()
        .collect(groupingBy(line -> result(line, unmatched), TreeMap::new, toList()))
        .descendingMap();
  }

  /** Adds each sold product to the catalog, with exactly the stock that the file's sales need. */
  private Map<String, ProductOptionId> addProducts(OrderingEngine engine, List<InvoiceLine> lines) {
    List<Callable<Product>> additions = new ArrayList<>();
    lines.stream()
        .filter(line -> !line.isCreditNote())
        .collect(groupingBy(InvoiceLine::product))
        .forEach(
            (name, sales) -> {
              long units = sales.stream().mapToLong(InvoiceLine::units).sum();
              NewProduct product =
                  NewProduct.of("retail", name).option("any", sales.get(0).unitPrice(), units);
              additions.add(() -> engine.catalog().add(product).orElseThrow());
            });
    return ParallelTaskRunner.run("stocking", callers, additions, out).stream()
        .collect(toMap(Product::name, product -> product.option("any").id()));
  }

  private static String result(InvoiceLine line, Set<InvoiceLine> unmatched) {
    if (line.skipReason() != null) {
      return IGNORED + line.skipReason();
    }
    if (unmatched.contains(line)) {
      return IGNORED + "returned, but never sold";
    }
    return line.isCreditNote() ? REFUNDED : SOLD;
  }

  private void print(Map<String, List<InvoiceLine>> results) {
    out.printf("%n%-40s%10s%12s%16s%n", "", "lines", "units", "amount");
    results.forEach((result, lines) -> print(result, lines.size(), lines));
    if (!file.unreadable().isEmpty()) {
      print(IGNORED + "invalid number or date", file.unreadable().size(), List.of());
    }
    print("in the file", file.size(), file.lines());
    file.reasons().forEach(out::println);
    results.forEach(
        (result, lines) -> {
          if (result.startsWith(IGNORED)) {
            out.printf("- row %d: %s%n", lines.get(0).number(), result.substring(IGNORED.length()));
          }
        });
  }

  private void print(String name, int count, List<InvoiceLine> lines) {
    long units = lines.stream().mapToLong(InvoiceLine::units).sum();
    out.printf("%-40s%,10d%,12d%,16.2f%n", name, count, units, total(lines));
  }

  private static BigDecimal total(List<InvoiceLine> lines) {
    return lines.stream().map(InvoiceLine::total).reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static List<String> problems(
      OrderingEngine engine, BigDecimal sold, BigDecimal refunded) {
    List<String> problems = new ArrayList<>();
    engine.audit().drifts().forEach(drift -> problems.add(drift.toString()));
    List<Order> orders = Demo.orders(engine);
    compare("sold", sold, sum(orders, Order::paymentAmount), problems);
    compare("refunded", refunded, sum(orders, Order::refundedAmount), problems);
    return problems;
  }

  private static BigDecimal sum(List<Order> orders, Function<Order, Money> money) {
    Money sum = orders.stream().map(money).reduce(Money.ZERO, Money::plus);
    return sum.toDecimal(InvoiceLine.CURRENCY);
  }

  private static void compare(
      String what, BigDecimal file, BigDecimal rows, List<String> problems) {
    if (file.compareTo(rows) != 0) {
      problems.add("%s: %,.2f in the file, but %,.2f in the store".formatted(what, file, rows));
    }
  }
}
