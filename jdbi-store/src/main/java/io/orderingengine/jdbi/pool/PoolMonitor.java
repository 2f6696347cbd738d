package io.orderingengine.jdbi.pool;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads what the host can change in a pool at run time. Pools do not announce these changes, so the
 * monitor calls their getters, which it looks up once. Thread-safe.
 */
final class PoolMonitor {
  enum State {
    OPEN,
    SUSPENDED,
    CLOSED;

    /** Returns the exception for a call that needs a connection while the pool is not open. */
    SQLException refusal() {
      return this == SUSPENDED
          ? new SQLTransientConnectionException("the pool is suspended")
          : new SQLNonTransientConnectionException("the pool is closed");
    }
  }

  private final Object pool;
  private final Supplier<@Nullable Object> size;
  private final Supplier<@Nullable Object> minimumIdle;
  private final Supplier<@Nullable Object> isClosed;

  /** False while HikariCP is suspended, and also before it has started. */
  private final Supplier<@Nullable Object> isRunning;

  /** False while Druid is disabled. */
  private final Supplier<@Nullable Object> isEnabled;

  /** The number of Tomcat's connections. Its other statistics would reopen a closed pool. */
  private final Supplier<@Nullable Object> openConnections;

  /** Tomcat's data source has no {@code isClosed}, but the pool inside it has. */
  private volatile Supplier<@Nullable Object> isInnerPoolClosed;

  PoolMonitor(HostPool host) {
    pool = host.identity();
    size = HostPool.sizeGetter(pool);
    minimumIdle = OptionalTypes.getter(pool, "getMinimumIdle");
    isClosed = OptionalTypes.getter(pool, "isClosed");
    isRunning = OptionalTypes.getter(pool, "isRunning");
    isEnabled = OptionalTypes.getter(pool, "isEnable");
    openConnections = OptionalTypes.getter(pool, "getPoolSize");
    isInnerPoolClosed = openConnections.get() == null ? () -> null : innerPoolGetter(pool);
  }

  private static Supplier<@Nullable Object> innerPoolGetter(Object pool) {
    Object inner = OptionalTypes.get(pool, "getPool");
    return inner == null ? () -> null : OptionalTypes.getter(inner, "isClosed");
  }

  /** Returns the pool's state, or {@code OPEN} if the pool has no getter for it. Cheap. */
  State state() {
    if (is(isClosed, true) || (is(isInnerPoolClosed, true) && !followReopenedPool())) {
      return State.CLOSED;
    }
    boolean isSuspended = is(isEnabled, false) || (is(isRunning, false) && hasStarted());
    return isSuspended ? State.SUSPENDED : State.OPEN;
  }

  /** Switches to the new inner pool if the application has reopened Tomcat's data source. */
  private boolean followReopenedPool() {
    boolean isReopened = !is(openConnections, 0);
    if (isReopened) {
      isInnerPoolClosed = innerPoolGetter(pool);
    }
    return isReopened;
  }

  private boolean hasStarted() {
    return OptionalTypes.get(pool, "getHikariPoolMXBean") != null;
  }

  /**
   * Throws unless the pool is open. Call it before asking for a connection: a suspended HikariCP
   * would block without a timeout, and Tomcat's data source would open a new pool.
   */
  void requireOpen() throws SQLException {
    State state = state();
    if (state != State.OPEN) {
      throw state.refusal();
    }
  }

  /** Returns the pool's current limits. */
  HostPool limits() {
    return new HostPool(pool, size.get() instanceof Integer max ? max : 0, is(minimumIdle, 0));
  }

  private static boolean is(Supplier<@Nullable Object> getter, Object value) {
    return Objects.equals(getter.get(), value);
  }
}
