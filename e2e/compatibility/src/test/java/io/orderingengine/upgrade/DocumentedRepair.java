package io.orderingengine.upgrade;

import io.orderingengine.jdbi.fixture.TestSql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;

/** A SQL statement that the upgrade notes tell operators to run. */
enum DocumentedRepair {
  CLOSED_MARKS("UPDATE ordering_order SET open_payments"),
  ALREADY_RETURNED("UPDATE ordering_refund SET returned_amount");

  private final String prefix;

  DocumentedRepair(String prefix) {
    this.prefix = prefix;
  }

  void run(DataSource database) throws IOException {
    String page = Files.readString(Path.of("../../UPGRADING.md"));
    int start = page.indexOf(prefix);
    TestSql.execute(database, page.substring(start, page.indexOf("```", start)));
  }
}
