package io.orderingengine.jdbi.faults;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;
import javax.sql.DataSource;

/**
 * Gives a real JDBC driver sockets whose nth read or write fails. Thread-safe.
 *
 * <p>Reads are short and each write is split in two, so that faults also land inside packets. The
 * threads that open and validate pooled connections are not counted, because their timing varies.
 */
public final class FaultySockets {
  /** The size of a response's first read, which ends inside the first packet's header. */
  private static final int FIRST_READ = 3;

  private static final int LATER_READS = 127;

  /** Passes the instance to the socket factories, which the drivers create by reflection. */
  private static final ThreadLocal<FaultySockets> CONNECTING = new InheritableThreadLocal<>();

  private final AtomicInteger remaining = new AtomicInteger();
  private volatile SocketFault fault = SocketFault.ERROR;

  DataSource dataSource(String url) {
    String settings =
        url.startsWith("jdbc:mysql:")
            ? "&sslMode=DISABLED&socketFactory=" + ConnectorJFactory.class.getName()
            : "&socketFactory=" + StandardFactory.class.getName();
    return JdbcProxy.of(
        DataSource.class,
        DatabaseKind.at(url + settings),
        (method, proceed) -> {
          CONNECTING.set(this);
          return proceed.call();
        });
  }

  /**
   * Sends the nth statement twice, and drops the first response, as a wrapper that retries would.
   */
  private Object execute(String sql, Callable<Object> send) throws Exception {
    if (fault == SocketFault.SENT_TWICE && isNth()) {
      try {
        send.call();
      } catch (SQLException dropped) {
        // An error is a response too.
      }
    }
    return send.call();
  }

  /** Returns a view of the pool that can raise {@link SocketFault#SENT_TWICE}. */
  DataSource resending(DataSource pool) {
    return JdbcProxy.statements(pool, this::execute);
  }

  /** Makes the nth read or write from now fail, counting from 1. */
  void arm(int n, SocketFault next) {
    fault = next;
    remaining.set(n);
  }

  /** Returns how many reads and writes remained until the fault, or 0 if it was raised. */
  int disarm() {
    return remaining.getAndSet(0);
  }

  private void count() throws IOException {
    if (fault != SocketFault.SENT_TWICE && isNth()) {
      fault.raise();
    }
  }

  private boolean isNth() {
    String thread = Thread.currentThread().getName();
    return !thread.startsWith("HikariPool")
        && !thread.startsWith("PostgreSQL")
        && !thread.equals("ordering-engine-connections")
        && remaining.getAndUpdate(left -> Math.max(0, left - 1)) == 1;
  }

  private static final class FaultySocket extends Socket {
    private final FaultySockets faults = CONNECTING.get();
    private volatile int nextRead = FIRST_READ;

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          int limit = faults.remaining.get() > 0 ? nextRead : length;
          nextRead = LATER_READS;
          faults.count();
          return in.read(bytes, offset, Math.min(length, limit));
        }
      };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
      return new FilterOutputStream(super.getOutputStream()) {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          int half = faults.remaining.get() > 0 ? length / 2 : 0;
          nextRead = FIRST_READ;
          faults.count();
          out.write(bytes, offset, half);
          faults.count();
          out.write(bytes, offset + half, length - half);
        }
      };
    }
  }

  /** The socket factory for Connector/J. */
  public static final class ConnectorJFactory extends StandardSocketFactory {
    @Override
    protected Socket createSocket(PropertySet properties) {
      return new FaultySocket();
    }
  }

  /** The socket factory for pgjdbc and MariaDB's driver, which connect the socket themselves. */
  public static final class StandardFactory extends SocketFactory {
    @Override
    public Socket createSocket() {
      return new FaultySocket();
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }
  }
}
