package io.orderingengine.jdbi.imports;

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
    List<String> lines =
        new ArrayList<>(Files.readAllLines(Path.of("src/test/resources/old-shops/base.sql")));
    for (String statement : statements) {
      lines.add(statement + ";");
    }
    return new ImportScenario(lines).open();
  }

  /** Performs a dry run, and returns the findings that block the copy. */
  static List<ImportFinding> questions(ShopImport shop) {
    return shop.check().findings().stream().filter(ImportFinding::isOpen).toList();
  }
}
