package io.orderingengine.upgrade;

import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.StatementException;

/**
 * An earlier release whose jars are checked in. Only {@link #PREVIOUS} runs beside this version.
 * The others write the seeded random histories that no {@link StoredShop} can replace.
 */
enum Release {
  VERSION_6("v6"),
  VERSION_7("v7"),
  PREVIOUS("v16");

  /** The folder in {@code released} that holds the jars. */
  final String folder;

  Release(String folder) {
    this.folder = folder;
  }

  /** Starts a shop that tracks refunds. */
  CardShopDriver start(DataSource database, Clock clock) {
    return (CardShopDriver) create(PaymentsApiShopDriver.class, database, clock, this != PREVIOUS);
  }

  /** Runs a program on this release, and returns the program's result. */
  @SuppressWarnings("unchecked") // the loader reloads the same class
  List<String> run(
      Class<? extends Function<DataSource, List<String>>> program, DataSource database) {
    admit(database);
    return ((Function<DataSource, List<String>>) create(program)).apply(database);
  }

  /** Loads a test class together with this release's jars, and calls its public constructor. */
  Object create(Class<?> type, Object... arguments) {
    if (arguments.length > 0 && arguments[0] instanceof DataSource database) {
      admit(database);
    }
    try {
      return ReleasedJarsClassLoader.of(this)
          .loadClass(type.getName())
          .getConstructors()[0]
          .newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type.getSimpleName() + " did not start on " + this, e);
    }
  }

  /**
   * Lets an older release start on current tables, where it writes the rows that it could write
   * during an earlier rolling upgrade.
   */
  private void admit(DataSource database) {
    if (this != PREVIOUS) {
      try {
        Jdbi.create(database)
            .useHandle(
                handle ->
                    handle.execute("DELETE FROM ordering_schema_version WHERE version >= 16"));
      } catch (StatementException noTablesYet) {
        // The release creates them.
      }
    }
  }
}
