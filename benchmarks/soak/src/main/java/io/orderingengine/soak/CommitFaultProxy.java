package io.orderingengine.soak;

import io.orderingengine.soak.CommitDetector.Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** A TCP proxy in front of a database server that injects connection faults during commits. */
final class CommitFaultProxy implements AutoCloseable {
  private static final long FROZEN = TimeUnit.SECONDS.toNanos(2);
  private static final int BUFFER = 1 << 16;

  /** The fault to inject into a commit. */
  enum Fault {
    NONE,
    /** The response is dropped, and the connection stays open. */
    SWALLOWED,
    /** The connection is closed before the server has received the whole commit. */
    CUT_BEFORE,
    /** The connection is closed before the client has received the response. */
    CUT_AFTER,
    /** The client reads end-of-stream, but can still write. */
    HALF_CLOSED,
    /** The response is delayed by two seconds. */
    FROZEN
  }

  /** Forwards bytes in one direction. Its method returns false if the connection must be closed. */
  @FunctionalInterface
  private interface Direction {
    boolean pass(byte[] bytes, int size, OutputStream out) throws IOException;
  }

  private final ServerSocket listener;
  private final int server;
  private final Supplier<Fault> faults;
  private final AtomicInteger preparedFaults = new AtomicInteger();

  /**
   * Starts a proxy on a free loopback port. The proxy calls {@code faults} once per commit to
   * choose the fault to inject.
   */
  CommitFaultProxy(int server, Supplier<Fault> faults) throws IOException {
    this.server = server;
    this.faults = faults;
    listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    start(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Returns the number of faults in commits that were sent without their SQL text. */
  int preparedFaults() {
    return preparedFaults.get();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        new Link(client, new Socket(InetAddress.getLoopbackAddress(), server)).start();
      }
    } catch (IOException closed) {
      // The proxy was closed.
    }
  }

  private static void start(Runnable work) {
    var thread = new Thread(work, "faulty-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  /** A proxied connection, which ends when either side disconnects. */
  private final class Link {
    private final Socket client;
    private final Socket toServer;
    private final CommitDetector commits = new CommitDetector();
    private volatile Fault fault = Fault.NONE;

    Link(Socket client, Socket toServer) throws IOException {
      this.client = client;
      this.toServer = toServer;
      client.setTcpNoDelay(true);
      toServer.setTcpNoDelay(true);
    }

    void start() {
      CommitFaultProxy.start(() -> pump(client, toServer, this::request));
      CommitFaultProxy.start(() -> pump(toServer, client, this::response));
    }

    private void pump(Socket from, Socket to, Direction direction) {
      try (from;
          to) {
        InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream();
        byte[] buffer = new byte[BUFFER];
        int size = in.read(buffer);
        while (size >= 0 && direction.pass(buffer, size, out)) {
          size = in.read(buffer);
        }
      } catch (IOException e) {
        // One side disconnected.
      }
    }

    private boolean request(byte[] bytes, int size, OutputStream out) throws IOException {
      Request request = commits.classify(new String(bytes, 0, size, StandardCharsets.ISO_8859_1));
      // A long commit can arrive in several parts, and keeps its first fault.
      if (request != Request.OTHER && fault == Fault.NONE) {
        fault = faults.get();
        if (request == Request.PREPARED_COMMIT && fault != Fault.NONE) {
          preparedFaults.incrementAndGet();
        }
      }
      if (fault == Fault.CUT_BEFORE) {
        return false;
      }
      out.write(bytes, 0, size);
      return true;
    }

    private boolean response(byte[] bytes, int size, OutputStream out) throws IOException {
      switch (fault) {
        case CUT_BEFORE, CUT_AFTER -> {
          return false;
        }
        case HALF_CLOSED -> {
          client.shutdownOutput();
          fault = Fault.SWALLOWED;
        }
        case FROZEN -> {
          LockSupport.parkNanos(FROZEN);
          fault = Fault.NONE;
          out.write(bytes, 0, size);
        }
        case SWALLOWED -> {}
        case NONE -> out.write(bytes, 0, size);
      }
      return true;
    }
  }
}
