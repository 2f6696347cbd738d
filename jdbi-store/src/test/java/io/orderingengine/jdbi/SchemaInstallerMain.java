package io.orderingengine.jdbi;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import javax.sql.DataSource;

/** A process that creates tables in the database of a URL, for each prefix that it reads. */
final class SchemaInstallerMain {
  static final String DONE = "done";

  private SchemaInstallerMain() {}

  public static void main(String[] arguments) throws IOException {
    DataSource dataSource = DatabaseKind.at(arguments[0]);
    boolean migrates = arguments[1].equals("migrate");
    var told = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String prefix = told.readLine(); prefix != null; prefix = told.readLine()) {
      Schema schema = Schema.in(dataSource).tablePrefix(prefix);
      if (migrates) {
        schema.migrate();
      } else {
        schema.createIfMissing();
      }
      System.out.println(DONE);
    }
  }
}
