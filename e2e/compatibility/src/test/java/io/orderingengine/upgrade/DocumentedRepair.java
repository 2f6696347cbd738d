package io.orderingengine.upgrade;

import io.orderingengine.jdbi.fixture.TestSql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;

/** A SQL statement that a page in {@code docs/operations} tells operators to run. */
enum DocumentedRepair {
  CLOSED_MARKS("older-upgrades.md", "UPDATE ordering_order SET open_payments"),
  ALREADY_RETURNED("older-upgrades.md", "UPDATE ordering_refund SET returned_amount"),
  REPLACED_EVENTS("upgrades.md", "UPDATE ordering_event SET subtype");

  private final String file;
  private final String prefix;

  DocumentedRepair(String file, String prefix) {
    this.file = file;
    this.prefix = prefix;
  }

  void run(DataSource database) throws IOException {
    String page = Files.readString(Path.of("../../docs/operations", file));
    int start = page.indexOf(prefix);
    TestSql.execute(database, page.substring(start, page.indexOf("```", start)));
  }
}
