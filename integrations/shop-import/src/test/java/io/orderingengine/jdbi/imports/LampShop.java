package io.orderingengine.jdbi.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates variants of the shop in {@code old-shops/base.sql}. */
final class LampShop {
  private LampShop() {}

  /** Returns an import of the shop after these SQL statements have changed it. */
  static ShopImport with(String... statements) throws IOException, ReflectiveOperationException {
    List<String> lines =
        new ArrayList<>(Files.readAllLines(Path.of("src/test/resources/old-shops/base.sql")));
    for (String statement : statements) {
      lines.add(statement + ";");
    }
    return new OldShopFile(lines).open();
  }

  /** Returns the open findings of a check. */
  static List<ImportFinding> questions(ShopImport shop) {
    return shop.check().findings().stream().filter(ImportFinding::isOpen).toList();
  }
}
