package io.orderingengine.jdbi.host;

import io.orderingengine.jdbi.HostConnection;

/**
 * Rejects a joining function that may take its connection from Spring. Spring also returns
 * connections that it never commits, such as a finished transaction's connection in a callback.
 */
public final class SpringJoiningCheck {
  private static final String SPRING_JDBC = "org.springframework.jdbc.datasource.ConnectionHolder";

  private SpringJoiningCheck() {}

  /** Throws if the application has Spring JDBC, unless the function tracks transactions. */
  public static void requireTracking(HostConnection function) {
    if (!function.tracksTransactions() && OptionalDependencies.isPresent(function, SPRING_JDBC)) {
      throw new IllegalArgumentException(
          "Spring JDBC is on the class path, and a joining function that gets its connection from"
              + " Spring, as with DataSourceUtils, can lose commands: use"
              + " joining(SpringTransactions.of(transactionManager)), or joiningJta with JTA. If your"
              + " function returns a connection only while its transaction can still commit, wrap it"
              + " in HostConnection.tracking. See docs/integrations/transactions.md#with-spring");
    }
  }
}
