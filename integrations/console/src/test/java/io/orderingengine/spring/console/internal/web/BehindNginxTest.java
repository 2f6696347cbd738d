package io.orderingengine.spring.console.internal.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ConsoleServer;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the bytes that nginx 1.31.1 forwards if its only setting is {@code proxy_pass
 * http://127.0.0.1:PORT}. Nothing distinguishes them from a request of the server's own machine.
 */
final class BehindNginxTest {
  private static final String EMAIL = "ada@example.org";

  private static final String DOWNLOAD =
      """
      GET /ordering-engine/orders.csv HTTP/1.1\r
      Host: 127.0.0.1:PORT\r
      User-Agent: curl/7.88.1\r
      Accept: */*\r
      \r
      """;

  private static final String FORM =
      """
      POST /ordering-engine/act HTTP/1.1\r
      Host: 127.0.0.1:PORT\r
      Content-Length: %s\r
      User-Agent: curl/7.88.1\r
      Accept: */*\r
      Content-Type: application/x-www-form-urlencoded\r
      \r
      %s""";

  @TempDir private Path folder;
  private final ConsoleFixture shop = new ConsoleFixture();
  private final UserId ada =
      shop.engine.users().register(NewUser.named("Ada").email(EMAIL)).orElseThrow().id();
  private final Order paid = shop.payByCard(Checkout.by(ada).item(shop.mug(3_800), 1), "ch_1");

  @Test
  void visitorCannotDownloadOrders() throws Exception {
    shop.user = null;
    assertThat(send(DOWNLOAD)).startsWith("HTTP/1.1 403").doesNotContain(EMAIL);
  }

  @Test
  void visitorCannotCancelPaidOrder() throws Exception {
    shop.user = null;
    assertThat(send(cancellation())).startsWith("HTTP/1.1 403");
    assertThat(shop.find(paid)).isEqualTo(paid);
  }

  @Test
  void operatorDownloadsOrdersAndCancelsWithSameRequests() throws Exception {
    assertThat(send(DOWNLOAD)).startsWith("HTTP/1.1 200").contains(EMAIL);
    assertThat(send(cancellation())).startsWith("HTTP/1.1 303");
    assertThat(shop.find(paid).state()).isEqualTo(OrderState.CANCELLED);
  }

  private String cancellation() {
    String fields = "do=cancel&id=" + paid.id();
    return FORM.formatted(fields.length(), fields);
  }

  private String send(String request) throws Exception {
    try (var server = new ConsoleServer(shop, folder);
        var socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.setSoTimeout(120_000);
      socket.getOutputStream().write(request.replace("PORT", "" + server.port()).getBytes(UTF_8));
      socket.shutdownOutput(); // Tomcat then closes the connection after its response
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
