package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;

/** Demonstrates an idempotent nightly job, which can be stopped at any point and run again. */
public final class NightlyJobMain {
  private static final int LOW = 10;

  private NightlyJobMain() {}

  public static void main(String[] args) {
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      NewProduct mugs =
          NewProduct.of("Acme", "Mug")
              .option(NewProductOption.of("red", Money.of(4_000), 3).externalId("MUG-R"))
              .option(NewProductOption.of("blue", Money.of(4_000), 3).externalId("MUG-B"));
      engine.catalog().add(mugs).orElseThrow();
      System.out.println("first run:");
      runJob(engine);
      System.out.println("second run, which must not add the delivery again:");
      runJob(engine);
    }
  }

  private static void runJob(OrderingEngine engine) {
    while (engine.maintenance().runOnce().orElseThrow().hasMore()) {
      // Each call does a limited amount of work, so repeat the call until no work is left.
    }

    Catalog catalog = engine.catalog();
    ProductOption red = catalog.findOptionByExternalId("MUG-R").orElseThrow();
    red = catalog.adjustStock(red.id(), 100, red.id() + "/delivery D-1042").orElseThrow();
    System.out.println("  stock of " + red.externalId() + " after the delivery: " + red.stock());

    Page.stream(PageRequest.oldestFirst(500), catalog::page)
        .flatMap(product -> product.options().stream())
        .filter(option -> option.forSale() && option.stock() < LOW)
        .forEach(option -> System.out.println("  low stock: " + option.externalId()));
  }
}
