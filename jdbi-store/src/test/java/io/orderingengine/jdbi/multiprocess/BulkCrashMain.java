package io.orderingengine.jdbi.multiprocess;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The child process of {@link BulkCrashTest}. It halts right after its first commit. */
final class BulkCrashMain {
  static final int ITEMS = 600;
  static final int HALTED = 9;

  private BulkCrashMain() {}

  /** Takes the URL, the table prefix, the feed's time, and the ids of unpaid orders. */
  public static void main(String[] arguments) {
    OrderingStore store =
        new ForwardingStore(
            JdbiStore.of(TestDatabase.pool(DatabaseKind.at(arguments[0])))
                .tablePrefix(arguments[1])
                .build()) {
          @Override
          public void commit(Changes changes) {
            super.commit(changes);
            Runtime.getRuntime().halt(HALTED);
          }
        };
    try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
      List<OrderId> orders = Stream.of(arguments).skip(3).map(OrderId::of).toList();
      runChores(engine, Instant.parse(arguments[2]), orders);
    }
  }

  /**
   * Adds products, counts 7 units of each, pays each order with two transfers of 50, and ships it
   * in two parcels.
   */
  private static void runChores(OrderingEngine engine, Instant countedAt, List<OrderId> orders) {
    List<String> skus = IntStream.range(0, ITEMS).mapToObj(i -> "SKU-" + i).toList();
    engine.inBulk(
        skus,
        (bulk, sku) ->
            bulk.addProduct(
                NewProduct.named(sku).option(NewProductOption.only(Money.of(1), 3).externalId(sku)),
                sku),
        (sku, outcome) -> outcome.orElseThrow());
    engine
        .catalog()
        .setStockLevels(skus.stream().map(sku -> StockLine.of(sku, 7)).toList(), countedAt)
        .values()
        .forEach(Outcome::orElseThrow);
    engine.inBulk(
        IntStream.range(0, 2 * orders.size()).boxed().toList(),
        (bulk, line) -> bulk.recordTransfer(orders.get(line / 2), "line-" + line, Money.of(50)),
        (line, outcome) -> outcome.orElseThrow());
    ProductOptionId mug =
        engine.orders().find(orders.get(0)).orElseThrow().items().get(0).optionId();
    engine.inBulk(
        IntStream.range(0, 2 * orders.size()).boxed().toList(),
        (bulk, line) ->
            bulk.ship(orders.get(line / 2), NewShipment.of(mug, 1).ifReady(), "parcel-" + line),
        (line, outcome) -> outcome.orElseThrow());
  }
}
