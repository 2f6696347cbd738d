package io.orderingengine.soak;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Exposes a {@link FaultyCardProvider} on a loopback port to {@link CardProviderClient}s in other
 * processes, with one request per connection. A dropped request or response closes the connection.
 * Thread-safe.
 */
final class CardProviderServer implements AutoCloseable {
  static final String CANNOT_LIST = "-";

  private final FaultyCardProvider provider;
  private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  private CardProviderServer(FaultyCardProvider provider) throws IOException {
    this.provider = provider;
  }

  static CardProviderServer start(FaultyCardProvider provider) throws IOException {
    var server = new CardProviderServer(provider);
    var thread = new Thread(server::serve, "provider");
    thread.setDaemon(true);
    thread.start();
    return server;
  }

  int port() {
    return socket.getLocalPort();
  }

  private void serve() {
    while (!socket.isClosed()) {
      try (Socket client = socket.accept()) {
        String request = new DataInputStream(client.getInputStream()).readUTF();
        String response = respond(List.of(request.split(" ", -1)));
        new DataOutputStream(client.getOutputStream()).writeUTF(response);
      } catch (IOException lost) {
        // The provider dropped the request or the response, or the client was killed.
      }
    }
  }

  private String respond(List<String> words) throws IOException {
    String paymentId = words.get(1);
    return switch (words.get(0)) {
      case "charge" -> {
        provider.charge(OrderId.of(words.get(3)), paymentId, Long.parseLong(words.get(2)));
        yield "";
      }
      case "refund" -> provider.refund(paymentId, Long.parseLong(words.get(2)), words.get(3));
      default -> provider.events(paymentId).map(CardProviderServer::lines).orElse(CANNOT_LIST);
    };
  }

  private static String lines(List<PaymentEvent> events) {
    return events.stream()
        .map(event -> event.type() + " " + event.id() + " " + event.amount().amount())
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
