package io.orderingengine.benchmarks.database;

import io.orderingengine.benchmarks.shop.SimulatedApplicationTransaction;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.LongAdder;

/**
 * A loopback TCP proxy that delays requests, and forwards responses at once. One pause per round
 * trip costs less CPU time than a pause in each direction, and a client cannot tell the difference.
 * Thread-safe.
 */
final class LatencyProxy implements Closeable {
  private static final int MAX_CONNECTIONS = 1_000;
  private static final int BUFFER_BYTES = 262_144;

  /** The last CPU time read for each thread of all proxies, including threads that have ended. */
  private static final Map<Long, Long> CPU_NANOS = new ConcurrentHashMap<>();

  private static final LongAdder REQUESTS = new LongAdder();
  private static final LongAdder PAUSED_NANOS = new LongAdder();

  private final ServerSocket listener;
  private final Duration pause;

  /** What all proxies of this JVM have done, in total or between two readings. */
  record Usage(long requests, long pausedNanos, long cpuNanos) {
    static Usage read() {
      var threads = ManagementFactory.getThreadMXBean();
      CPU_NANOS.replaceAll((id, last) -> Math.max(last, threads.getThreadCpuTime(id)));
      long cpu = CPU_NANOS.values().stream().mapToLong(Long::longValue).sum();
      return new Usage(REQUESTS.sum(), PAUSED_NANOS.sum(), cpu);
    }

    Usage since(Usage earlier) {
      return new Usage(
          requests - earlier.requests,
          pausedNanos - earlier.pausedNanos,
          cpuNanos - earlier.cpuNanos);
    }

    /** Returns how long a request really paused on average, or 0 without requests. */
    double pauseMicros() {
      return pausedNanos / 1e3 / Math.max(1, requests);
    }
  }

  LatencyProxy(InetSocketAddress server, Duration pause) throws IOException {
    this.pause = pause;
    listener = new ServerSocket(0, MAX_CONNECTIONS, InetAddress.getLoopbackAddress());
    start(
        () -> {
          while (true) {
            Socket client = listener.accept();
            start(() -> serve(client, server));
          }
        });
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  /** Forwards one connection until either side ends it. */
  private Socket serve(Socket client, InetSocketAddress address) throws IOException {
    try (client;
        var server = new Socket(address.getAddress(), address.getPort())) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      start(
          () -> {
            try (client) {
              return server.getInputStream().transferTo(client.getOutputStream());
            }
          });
      forwardRequests(client.getInputStream(), server.getOutputStream());
      return client;
    }
  }

  /** Bytes that arrive during a pause belong to the same request, and do not pause again. */
  private void forwardRequests(InputStream in, OutputStream out) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
      long start = System.nanoTime();
      SimulatedApplicationTransaction.park(pause);
      PAUSED_NANOS.add(System.nanoTime() - start);
      REQUESTS.increment();
      int rest = in.readNBytes(buffer, size, Math.min(in.available(), buffer.length - size));
      out.write(buffer, 0, size + rest);
    }
  }

  /**
   * Runs a task on a daemon thread. Exceptions are ignored, because a forwarding task closes its
   * socket when it fails, and the peer detects that.
   */
  @SuppressWarnings("deprecation") // Thread.threadId() needs JDK 19
  private static void start(Callable<?> work) {
    var thread = new Thread(new FutureTask<>(work), "network");
    thread.setDaemon(true);
    thread.start();
    CPU_NANOS.put(thread.getId(), 0L);
  }

  /** Stops accepting connections. */
  @Override
  public void close() throws IOException {
    listener.close();
  }
}
