package io.orderingengine.upgrade;

import io.orderingengine.jdbi.OlderSchemaFixture;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;

/** Loads the rows that an earlier release has written; see {@code released/README.md}. */
final class StoredShop {
  /** The evening of the day on which the shops with a running clock were stored. */
  static final Clock EVENING = Clock.fixed(Instant.parse("2027-01-09T23:00:00Z"), ZoneOffset.UTC);

  private static final String HEADER = "-- schema version ";

  private StoredShop() {}

  /** Returns a new H2 database with the rows of a shop such as {@code v8/keys}. */
  static DataSource load(String name) {
    return load(name, DatabaseKind.H2);
  }

  /** Returns a new database with the shop's rows, in the tables that they were written to. */
  static DataSource load(String name, DatabaseKind kind) {
    String vendor = kind.isMySql() ? "mysql" : kind.name().toLowerCase(Locale.ROOT);
    String[] dump = text(name + "." + vendor + ".sql").split("\n", 2);
    DataSource database = kind.newDatabase();
    try (var pool = TestDatabase.pool(database)) {
      OlderSchemaFixture.create(Schema.in(pool), Integer.parseInt(dump[0].replace(HEADER, "")));
      TestSql.execute(pool, "DELETE FROM ordering_id_block");
      SqlDump.load(pool, dump[1]);
    }
    return database;
  }

  /** Returns the ids of a shop's orders, oldest first. */
  static List<Long> orders(DataSource database) {
    return TestSql.query(database, "SELECT id FROM ordering_order ORDER BY id").stream()
        .map(Long::valueOf)
        .toList();
  }

  static String text(String file) {
    try {
      return Files.readString(Path.of("released", file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
