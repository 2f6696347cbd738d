package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A fixture that creates variants of the small lamp shop in {@code old-shops/base.sql}. */
final class LampShopFixture {
  private LampShopFixture() {}

  /** Creates the source shop, applies the SQL statements to it, and returns an import for it. */
  static ShopImport with(String... statements) throws IOException, ReflectiveOperationException {
    return scenario(statements).open();
  }

  /** Like {@link #with}, without a zone and without an answer about the stock. */
  static ShopImport unanswered(String... statements) throws IOException {
    return scenario(statements).openUnanswered();
  }

  private static ImportScenario scenario(String... statements) throws IOException {
    List<String> lines =
        new ArrayList<>(Files.readAllLines(Path.of("src/test/resources/old-shops/base.sql")));
    for (String statement : statements) {
      lines.add(statement + ";");
    }
    return new ImportScenario(lines);
  }

  /** Copies a shop, checks that its books add up, and returns an engine on the copy. */
  static OrderingEngine imported(ShopImport shop) {
    OrderingStore store = InMemoryStore.create();
    shop.copyTo(store);
    OrderingEngine engine = OrderingEngine.builder().manualMaintenance().store(store).build();
    assertThat(engine.audit().drifts()).isEmpty();
    ImportedShopAssertions.assertAddUp(engine);
    return engine;
  }

  /** Performs a dry run, and returns the findings that block the copy. */
  static List<ImportFinding> questions(ShopImport shop) {
    return shop.check().findings().stream().filter(ImportFinding::isOpen).toList();
  }
}
