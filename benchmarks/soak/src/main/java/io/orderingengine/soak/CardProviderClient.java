package io.orderingengine.soak;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls the {@link CardProviderServer} on a loopback port. Thread-safe. */
record CardProviderClient(int port, FaultyCardProvider.Kind kind) implements RefundHandler {
  void charge(OrderId order, String paymentId, Money amount) {
    try {
      call("charge " + paymentId + " " + amount.amount() + " " + order);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String refund(RefundRequest request) throws IOException {
    return call(
        "refund " + request.paymentId() + " " + request.amount().amount() + " " + request.key());
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
    String response = call("events " + paymentId);
    return response.equals(CardProviderServer.CANNOT_LIST)
        ? Optional.empty()
        : Optional.of(response.lines().map(line -> event(paymentId, line)).toList());
  }

  private static PaymentEvent event(String paymentId, String line) {
    String[] words = line.split(" ", -1);
    Money amount = Money.of(Long.parseLong(words[2]));
    return new PaymentEvent(PaymentEvent.Type.valueOf(words[0]), paymentId, words[1], amount, null);
  }

  @Override
  public Duration keyLifetime() {
    return kind.keyLifetime;
  }

  @Override
  public Duration lease() {
    return FaultyCardProvider.LEASE;
  }

  private String call(String request) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      new DataOutputStream(socket.getOutputStream()).writeUTF(request);
      return new DataInputStream(socket.getInputStream()).readUTF();
    }
  }
}
