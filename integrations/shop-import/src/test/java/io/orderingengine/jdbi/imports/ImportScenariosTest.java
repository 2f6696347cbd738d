package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Imports each scenario in {@code old-shops}, and checks the imported shop against the scenario's
 * expected results.
 */
@Tag("everything")
class ImportScenariosTest {
  @TestFactory
  List<DynamicTest> everyScenarioProducesItsExpectedResults() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/old-shops"))) {
      return files
          .filter(file -> !file.getFileName().toString().startsWith("base"))
          .sorted()
          .map(ImportScenariosTest::test)
          .toList();
    }
  }

  private static DynamicTest test(Path file) {
    String name = file.getFileName().toString().replace(".sql", "");
    return DynamicTest.dynamicTest(
        name, file.toUri(), () -> runScenario(ImportScenario.read(file)));
  }

  private static void runScenario(ImportScenario file) throws Exception {
    ShopImport shop = file.open();
    OrderingStore store = InMemoryStore.create();
    ImportReport report;
    try {
      report = shop.copyTo(store);
    } catch (IllegalArgumentException | IllegalStateException stopped) {
      assertThat(store.queries().chunk(Table.USERS, 0, 1)).as("copied users").isEmpty();
      checkQuestion(file, shop, stopped);
      assertThat(file.all("answered")).as("answers to " + stopped.getMessage()).isNotEmpty();
      runScenario(file.answered());
      return;
    }
    checkCopy(file, store, report);
  }

  /** Asserts that the import was blocked by a problem that the scenario allows. */
  private static void checkQuestion(
      ImportScenario file, ShopImport shop, RuntimeException stopped) {
    String question =
        stopped instanceof IllegalArgumentException
            ? stopped.getMessage()
            : shop.check().findings().stream()
                .filter(ImportFinding::isOpen)
                .map(ImportFinding::toString)
                .collect(Collectors.joining("\n"));
    assertThat(question).as(stopped.getMessage()).containsPattern(file.openQuestions());
  }

  private static void checkCopy(ImportScenario file, OrderingStore store, ImportReport report) {
    assertThat(report.isReady()).as("all was asked before: " + report).isTrue();
    try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
      ImportedShopAssertions.assertAddUp(engine);
      ImportedShopAssertions.assertBalancesAreReported(engine, store.queries());
      var shop = new ScenarioEvaluator(engine, store.queries(), report);
      List<String> expected = file.all("then");
      assertThat(expected.stream().map(shop::evaluate).toList()).isEqualTo(expected);
      assertThat(engine.audit()).matches(AuditReport::isClean);
      ImportedShopAssertions.assertAddUp(engine);
    }
  }
}
