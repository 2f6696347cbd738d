package io.orderingengine.jdbi.pool;

import io.orderingengine.jdbi.database.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;
import org.jspecify.annotations.Nullable;

/**
 * Supplies one store's connections, from the pool's {@link ConnectionReserve} if there is one, and
 * otherwise directly from the data source. Thread-safe.
 */
public final class StoreConnections implements AutoCloseable {
  private final DataSource dataSource;
  private final Database database;
  private final PoolMonitor monitor;
  private final PoolTurns turns;
  private final @Nullable ConnectionReserve reserve;

  /**
   * Creates the connection source. If {@code reserved} is true, also registers the store with the
   * pool's connection reserve.
   */
  public StoreConnections(
      DataSource dataSource, PoolInfo pool, Database database, boolean reserved) {
    this.database = database;
    this.dataSource = dataSource;
    monitor = new PoolMonitor(pool);
    turns = PoolTurns.of(pool);
    reserve = reserved ? ConnectionReserve.of(dataSource, pool, monitor, database) : null;
    if (reserve != null) {
      reserve.register(this);
    }
  }

  /**
   * Returns a factory of {@linkplain ConnectionGuard guarded} connections for the given purpose.
   */
  public ConnectionFactory factoryFor(ConnectionPurpose purpose) {
    return factoryFor(purpose, () -> null);
  }

  /**
   * Returns a factory whose waits end after {@code timeout}, unless that is null. Without a
   * reserve, only the pool's own timeout ends a wait.
   */
  public ConnectionFactory factoryFor(
      ConnectionPurpose purpose, Supplier<@Nullable Duration> timeout) {
    return reserve == null ? this::borrow : new ReserveConnectionFactory(reserve, purpose, timeout);
  }

  /**
   * Runs work within its share of the pool, and waits for a turn until {@code timeout} has passed,
   * including the time already {@code waited}.
   */
  public <R extends @Nullable Object> R inTurn(
      PoolShare share, Duration timeout, Duration waited, Supplier<R> work) {
    return turns.run(share, monitor.limits().size(), timeout, waited, work);
  }

  /** Returns the pool's current maximum size, or a usual size if that is unknown. */
  public int poolSize() {
    return PoolShare.orDefault(monitor.limits().size());
  }

  /** Returns whether other threads borrow the connections, so that none depends on its caller. */
  public boolean hasReserve() {
    return reserve != null
        && !monitor.hasRefusedAsClosed()
        && ReserveAllocator.reserveSize(monitor.limits(), 0) > 0;
  }

  /** Returns the number of connections that this kind of work may use. */
  public int sizeOf(PoolShare share) {
    return share.of(monitor.limits().size());
  }

  private Connection borrow() throws SQLException {
    monitor.requireOpen();
    return ConnectionGuard.wrapOrClose(dataSource.getConnection(), database);
  }

  private final class ReserveConnectionFactory implements ConnectionFactory {
    private final ConnectionReserve reserve;
    private final ConnectionPurpose purpose;
    private final Supplier<@Nullable Duration> timeout;

    ReserveConnectionFactory(
        ConnectionReserve reserve,
        ConnectionPurpose purpose,
        Supplier<@Nullable Duration> timeout) {
      this.reserve = reserve;
      this.purpose = purpose;
      this.timeout = timeout;
    }

    @Override
    public Connection openConnection() throws SQLException {
      return reserve.acquire(purpose, StoreConnections.this, timeout.get());
    }

    @Override
    public void closeConnection(Connection connection) throws SQLException {
      reserve.release(connection);
    }
  }

  /**
   * Unregisters the store from the connection reserve. If the store is used afterwards, it is
   * registered again.
   */
  @Override
  public void close() {
    if (reserve != null) {
      reserve.unregister(this);
    }
  }
}
