package io.orderingengine.jdbi.pool;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Enforces that <b>a connection is used again only after a complete response</b>: a success, or an
 * error that the server sent. Used by one thread at a time.
 *
 * <p>If a driver throws in the middle of a response, the rest stays on the socket, and the driver
 * would return it as the next statement's response. An old OK could then acknowledge a failed
 * commit. The guard therefore proxies the connection and its statements. After any other outcome of
 * a call, it aborts the connection, passes on no further call, and reports a lost connection. The
 * commit marker then decides a commit's outcome, and an application's transaction cannot commit.
 *
 * <p>The application uses the same connections without a guard. A guard therefore lasts only while
 * the store holds the connection, and starts as not {@linkplain #isVerified verified}.
 */
public final class ConnectionGuard {
  private static final int CLOSE_ATTEMPTS = 200;
  private static final long CLOSE_PAUSE_NANOS = Duration.ofMillis(25).toNanos();

  private final Connection connection;
  private final SqlErrorClassifier errors;
  private final boolean isGuarding;

  /** Set before each call and cleared after it, because a catch block can run out of memory too. */
  private boolean isResponsePending;

  private boolean isAborted;
  private boolean isVerified;

  private ConnectionGuard(Connection connection, Database database) {
    this.connection = connection;
    errors = database.errors();
    isGuarding = database.needsConnectionGuard();
  }

  /** Returns a guarded view of a connection, or the connection itself if it needs no guard. */
  public static Connection wrap(Connection connection, Database database) {
    return database.needsConnectionGuard()
        ? new ConnectionGuard(connection, database).proxy(Connection.class, connection)
        : connection;
  }

  /** Guards a connection that was just borrowed, and does not leak it if memory runs out. */
  static Connection wrapOrClose(Connection borrowed, Database database) throws SQLException {
    try {
      return wrap(borrowed, database);
    } catch (OutOfMemoryError e) {
      borrowed.close();
      throw e;
    }
  }

  /** Returns the guard of a connection that {@link #wrap} returned. */
  public static ConnectionGuard of(Connection connection, Database database) {
    if (database.needsConnectionGuard()) {
      return ((Interceptor) Proxy.getInvocationHandler(connection)).guard();
    }
    var passive = new ConnectionGuard(connection, database);
    passive.setVerified(true);
    return passive;
  }

  /** Returns the connection as the pool or the application supplied it. */
  public Connection unguarded() {
    return connection;
  }

  /** Returns whether the connection's responses are known to belong to its requests. */
  public boolean isVerified() {
    return isVerified;
  }

  /** Records whether the responses are known to belong to the requests. */
  public void setVerified(boolean verified) {
    isVerified = verified;
  }

  /**
   * Closes the socket, which makes the server roll back. The physical connection is aborted,
   * because aborting Agroal's wrapper would leak its slot in the pool.
   */
  public void abort() {
    isResponsePending = true;
    if (isAborted) {
      return;
    }
    try {
      Connection physical = BorrowedConnection.physical(connection);
      physical.abort(Runnable::run);
      isAborted = true;
      if (isGuarding && !physical.isClosed()) {
        physical.close(); // MariaDB's driver would otherwise reconnect, if its URL has failover
      }
      if (physical.isClosed()) {
        failThroughPool();
      }
    } catch (SQLException | RuntimeException closed) {
      // The connection is closed, as intended.
    }
  }

  /**
   * Closes a broken connection on the thread that has used it, and waits a few seconds for memory
   * if necessary. MariaDB's driver keeps the connection's lock if its {@code abort} runs out of
   * memory, and any other thread would wait for that lock forever.
   */
  static void closeIfBroken(Connection guarded, Database database) {
    for (int i = 0; i < CLOSE_ATTEMPTS && database.needsConnectionGuard(); i++) {
      try {
        if (of(guarded, database).isResponsePending) {
          guarded.close();
        }
        return;
      } catch (SQLException | RuntimeException broken) {
        return;
      } catch (OutOfMemoryError full) {
        LockSupport.parkNanos(CLOSE_PAUSE_NANOS);
      }
    }
  }

  /** Makes the pool evict the closed connection, which it does only after it has seen an error. */
  private void failThroughPool() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SELECT 1");
    }
  }

  private <T> T proxy(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            ConnectionGuard.class.getClassLoader(),
            new Class<?>[] {type},
            new Interceptor(this, target)));
  }

  /** Guards the calls to the connection, to one of its statements, or to its metadata. */
  private record Interceptor(ConnectionGuard guard, Object target) implements InvocationHandler {
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
        throws Throwable {
      return switch (method.getName()) {
        case "equals" -> proxy == arguments[0];
        case "hashCode", "toString", "unwrap", "isWrapperFor" -> forward(target, method, arguments);
        case "isClosed" ->
            guard.isResponsePending || Boolean.TRUE.equals(forward(target, method, arguments));
        case "close" -> guard.close(target, method, arguments);
        default -> guard.call(target, method, arguments);
      };
    }
  }

  /** Skips closing the statements of a broken connection, because drivers would read on. */
  private @Nullable Object close(Object target, Method method, Object[] arguments)
      throws SQLException {
    if (target instanceof Statement) {
      return isResponsePending ? null : call(target, method, arguments);
    }
    try (connection) {
      if (isResponsePending) {
        abort();
      }
      return null;
    }
  }

  private @Nullable Object call(Object target, Method method, Object[] arguments)
      throws SQLException {
    if (isResponsePending) {
      abort();
      throw SqlErrorKind.connectionLost("the connection was aborted", null);
    }
    Object result;
    isResponsePending = true;
    try {
      result = forward(target, method, arguments);
    } catch (Throwable failure) {
      throw handle(failure);
    }
    isResponsePending = false;
    Class<?> type = method.getReturnType();
    boolean canSend = Statement.class.isAssignableFrom(type) || type == DatabaseMetaData.class;
    return canSend && result != null ? proxy(type, result) : result;
  }

  /** Aborts the connection unless the response was complete, and returns the error to throw. */
  private SQLException handle(Throwable failure) {
    if (failure instanceof SQLException error && errors.leavesNoPendingResponse(error)) {
      isResponsePending = false;
      return error;
    }
    abort();
    return failure instanceof SQLException error
            && errors.classify(error) == SqlErrorKind.UNREACHABLE
        ? error
        : SqlErrorKind.connectionLost("the connection was aborted after " + failure, failure);
  }

  private static @Nullable Object forward(Object target, Method method, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
