package io.orderingengine.benchmarks.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LatencyProxyTest {
  @Test
  void delaysAndCountsEachRequest() throws IOException {
    Duration pause = Duration.ofMillis(20);
    LatencyProxy.Usage before = LatencyProxy.Usage.read();
    try (ServerSocket echo = SimulatedNetwork.startEchoServer();
        var proxy = new LatencyProxy((InetSocketAddress) echo.getLocalSocketAddress(), pause);
        var client = new Socket(proxy.address().getAddress(), proxy.address().getPort())) {
      for (byte i = 0; i < 3; i++) {
        byte[] request = {i, 1, 2};
        long start = System.nanoTime();
        client.getOutputStream().write(request);
        assertThat(client.getInputStream().readNBytes(request.length)).isEqualTo(request);
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(pause.toNanos());
      }
    }
    assertThat(LatencyProxy.Usage.read().since(before).requests()).isEqualTo(3);
  }
}
