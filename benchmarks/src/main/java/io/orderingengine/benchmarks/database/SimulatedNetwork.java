package io.orderingengine.benchmarks.database;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.FutureTask;

/**
 * Adds a round-trip time in front of database servers. A {@link LatencyProxy} adds more than its
 * pause, because threads wake up late, so the pause is calibrated against an echo server.
 */
record SimulatedNetwork(Duration pause) {
  private static final int CORRECTIONS = 4;
  private static final int MAX_ECHOES = 2_000;

  /** Ends a series of echoes early, because a long pause would make it take minutes. */
  private static final Duration MAX_SERIES_TIME = Duration.ofSeconds(2);

  /** Finds the pause that adds this round-trip time, and prints the time that it really adds. */
  static SimulatedNetwork calibrate(double roundTripMillis) throws IOException {
    long wanted = (long) (roundTripMillis * 1e6);
    try (ServerSocket server = startEchoServer()) {
      var echo = (InetSocketAddress) server.getLocalSocketAddress();
      long direct = medianEchoNanos(echo);
      long pause = wanted;
      for (int i = 0; i < CORRECTIONS; i++) {
        pause = Math.max(0, pause + wanted - (proxiedEchoNanos(echo, pause) - direct));
      }
      LatencyProxy.Usage before = LatencyProxy.Usage.read();
      long added = proxiedEchoNanos(echo, pause) - direct;
      System.out.printf(
          "network: an echo takes %.0f us longer, of which the proxy pauses for %.0f us%n",
          added / 1e3, LatencyProxy.Usage.read().since(before).pauseMicros());
      return new SimulatedNetwork(Duration.ofNanos(pause));
    }
  }

  /**
   * Starts a proxy that runs until this JVM exits, and returns a server whose URL points to it.
   *
   * @throws IllegalArgumentException if the server's URL has no port
   */
  DatabaseServer inFrontOf(DatabaseServer server) throws IOException {
    URI there = URI.create(server.url().substring("jdbc:".length()));
    if (there.getPort() < 0) {
      throw new IllegalArgumentException("-Dnetwork needs a URL with a host and a port");
    }
    InetSocketAddress here =
        new LatencyProxy(new InetSocketAddress(there.getHost(), there.getPort()), pause).address();
    String url =
        server
            .url()
            .replace(
                there.getHost() + ":" + there.getPort(),
                here.getAddress().getHostAddress() + ":" + here.getPort());
    return new DatabaseServer(url, server.process());
  }

  /** Starts a server that returns what it receives, to one client at a time. */
  static ServerSocket startEchoServer() throws IOException {
    var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    var echo =
        new FutureTask<>(
            () -> {
              while (true) {
                try (Socket client = server.accept()) {
                  client.setTcpNoDelay(true);
                  client.getInputStream().transferTo(client.getOutputStream());
                }
              }
            });
    new Thread(echo, "echo").start();
    return server;
  }

  private static long proxiedEchoNanos(InetSocketAddress echo, long pause) throws IOException {
    try (var proxy = new LatencyProxy(echo, Duration.ofNanos(pause))) {
      return medianEchoNanos(proxy.address());
    }
  }

  private static long medianEchoNanos(InetSocketAddress address) throws IOException {
    long[] times = new long[MAX_ECHOES];
    int count = 0;
    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setTcpNoDelay(true);
      for (long total = 0; count < MAX_ECHOES && total < MAX_SERIES_TIME.toNanos(); count++) {
        long start = System.nanoTime();
        socket.getOutputStream().write(1);
        if (socket.getInputStream().read() < 0) {
          throw new EOFException("the echo server has closed the connection");
        }
        times[count] = System.nanoTime() - start;
        total += times[count];
      }
    }
    Arrays.sort(times, 0, count);
    return times[count / 2];
  }
}
