package io.orderingengine.spring.joining;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.AbstractDataSource;

/** A view of a pool that finds the connections that were never closed. Thread-safe. */
final class WatchedPool extends AbstractDataSource {
  private record Loan(Thread borrower, Connection connection) {}

  private final DataSource pool;
  private final Queue<Loan> loans = new ConcurrentLinkedQueue<>();

  WatchedPool(DataSource pool) {
    this.pool = pool;
  }

  /** Closes the open connections of some threads, and returns their number. */
  int closeLeaks(Predicate<Thread> borrowers) throws SQLException {
    int leaks = 0;
    for (var each = loans.iterator(); each.hasNext(); ) {
      Loan loan = each.next();
      if (borrowers.test(loan.borrower())) {
        leaks += loan.connection().isClosed() ? 0 : 1;
        loan.connection().close();
        each.remove();
      }
    }
    return leaks;
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection connection = pool.getConnection();
    loans.add(new Loan(Thread.currentThread(), connection));
    return connection;
  }

  @Override
  public Connection getConnection(String user, String password) {
    throw new UnsupportedOperationException();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    return pool.unwrap(type);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) throws SQLException {
    return pool.isWrapperFor(type);
  }
}
