package io.orderingengine.jdbi.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The timeouts of a store.
 *
 * @param lock for each row that another transaction has locked
 * @param answer for the response to one round trip
 * @param outcome for finding out whether a commit took effect after its response was lost
 */
public record Timeouts(Duration lock, Duration answer, Duration outcome) {
  private static final Duration GLANCE = Duration.ofMillis(500);

  /** Returns the timeouts for finding locked rows, which must not wait for locks itself. */
  public Timeouts forGlance() {
    return new Timeouts(lock.compareTo(GLANCE) < 0 ? lock : GLANCE, GLANCE, outcome);
  }

  /** Returns these timeouts with another one for locks. */
  public Timeouts withLock(Duration other) {
    return new Timeouts(other, answer, outcome);
  }

  /**
   * Limits how long the driver waits for a server that does not respond at all: longer than the
   * server's own timeouts, unless the host's limit is shorter.
   */
  Database.Settings limitNetwork(Connection connection) throws SQLException {
    int found = connection.getNetworkTimeout();
    int most = Math.toIntExact(answer.plus(lock).toMillis());
    if (found > 0 && found <= most) {
      return () -> {};
    }
    connection.setNetworkTimeout(Runnable::run, most);
    return () -> connection.setNetworkTimeout(Runnable::run, found);
  }

  /** Returns the answer timeout in whole seconds, rounded up. */
  public long answerSeconds() {
    return answer.plusMillis(999).toSeconds();
  }
}
