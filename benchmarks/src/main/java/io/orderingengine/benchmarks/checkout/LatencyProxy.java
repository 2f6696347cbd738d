package io.orderingengine.benchmarks.checkout;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A loopback TCP proxy that simulates network latency in front of a local database server. It
 * delays the data in each direction by half of the round-trip time.
 */
final class LatencyProxy {
  private static final int MAX_CONNECTIONS = 1_000;

  /**
   * How long a thread spins at the end of each delay. A parked thread can wake up late by about
   * this much.
   */
  private static final long SPIN_NANOS = TimeUnit.MICROSECONDS.toNanos(60);

  private LatencyProxy() {}

  /**
   * Buffered bytes and the time at which to forward them. An empty buffer marks the end of the
   * stream.
   */
  private record Chunk(ByteBuffer bytes, long due) {}

  /**
   * Starts a proxy for {@code server}, and returns a server whose URL points to the proxy.
   *
   * @throws IllegalArgumentException if the server's URL has no port
   */
  static DatabaseServer inFrontOf(DatabaseServer server, double roundTripMillis)
      throws IOException {
    URI address = URI.create(server.url().substring("jdbc:".length()));
    if (address.getPort() < 0) {
      throw new IllegalArgumentException("-Dnetwork needs a URL with a host and a port");
    }
    long nanos = (long) (roundTripMillis * 1e6 / 2);
    var listener = new ServerSocket(0, MAX_CONNECTIONS, InetAddress.getLoopbackAddress());
    start(
        () -> {
          while (true) {
            Socket client = listener.accept();
            start(() -> connect(client, address, nanos));
          }
        });
    String there = address.getHost() + ":" + address.getPort();
    String here = listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    return new DatabaseServer(server.url().replace(there, here), server.process());
  }

  /** Connects a client to the server, or closes the client's socket if the server is not up yet. */
  private static Socket connect(Socket client, URI address, long nanos) throws IOException {
    try {
      var server = new Socket(address.getHost(), address.getPort());
      forward(client, server, nanos);
      forward(server, client, nanos);
    } catch (ConnectException e) {
      client.close();
    }
    return client;
  }

  private static void forward(Socket from, Socket to, long nanos) throws IOException {
    to.setTcpNoDelay(true);
    BlockingQueue<Chunk> underWay = new LinkedBlockingQueue<>();
    start(
        () -> {
          byte[] buffer = new byte[65_536];
          try (InputStream in = from.getInputStream()) {
            for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
              underWay.add(
                  new Chunk(
                      ByteBuffer.wrap(Arrays.copyOf(buffer, size)), System.nanoTime() + nanos));
            }
          } finally {
            underWay.add(new Chunk(ByteBuffer.allocate(0), 0));
          }
          return null;
        });
    start(
        () -> {
          try (WritableByteChannel out = Channels.newChannel(to.getOutputStream())) {
            for (Chunk next = underWay.take(); next.bytes.hasRemaining(); next = underWay.take()) {
              await(next.due);
              out.write(next.bytes);
            }
          }
          return null;
        });
  }

  private static void await(long due) {
    for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
      if (left > SPIN_NANOS) {
        LockSupport.parkNanos(left - SPIN_NANOS);
      } else {
        Thread.onSpinWait();
      }
    }
  }

  /**
   * Runs a task on a daemon thread. Exceptions are ignored, because a forwarding task closes its
   * socket when it fails, and the peer detects that.
   */
  private static void start(Callable<?> work) {
    var thread = new Thread(new FutureTask<>(work), "network");
    thread.setDaemon(true);
    thread.start();
  }
}
