package io.orderingengine.jdbi;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import javax.sql.DataSource;

/**
 * The child process of {@link ConcurrentSchemaCreationTest}. It reads table prefixes from its
 * input, and creates the tables for each prefix.
 */
final class SchemaInstallerMain {
  static final String DONE = "done";

  private SchemaInstallerMain() {}

  public static void main(String[] arguments) throws IOException {
    DataSource dataSource = DatabaseKind.at(arguments[0]);

    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String prefix = input.readLine(); prefix != null; prefix = input.readLine()) {
      Schema.in(dataSource).tablePrefix(prefix).migrate();
      System.out.println(DONE);
    }
  }
}
