package io.orderingengine.examples;

import com.sun.net.httpserver.HttpServer;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CountDownLatch;

/**
 * Demonstrates event delivery by sending each order to a warehouse over HTTP. The first request
 * fails, so the engine retries the event after a second.
 */
public final class EventsMain {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private EventsMain() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    // The engine logs the failure below as a warning. This format omits the stack trace.
    System.setProperty("java.util.logging.SimpleFormatter.format", "  engine log: %5$s%n");
    var requests = new CountDownLatch(2);
    HttpServer warehouse = warehouse(requests);
    String url = "http://localhost:" + warehouse.getAddress().getPort();
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .store(InMemoryStore.create())
            .eventDelivery(Delivery.to(event -> post(url, event)))
            .build()) {
      engine.maintenance().start(); // optional: skips the first five seconds
      NewUser rich = NewUser.named("Ada").openingBalance(Money.of(50_000));
      User ada = engine.users().register(rich).orElseThrow();
      NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), 5);
      Checkout cart =
          Checkout.by(ada.id())
              .item(engine.catalog().add(mugs).orElseThrow().option("red").id(), 1);
      System.out.println("shop: sold order " + engine.orders().checkout(cart).orElseThrow().id());
      requests.await();
    } finally {
      warehouse.stop(0);
    }
  }

  /**
   * Sends an order event to the warehouse. If this method throws, the engine delivers the event
   * again later.
   */
  private static void post(String url, OrderingEvent event)
      throws IOException, InterruptedException {
    if (event.orderId() == null) {
      return;
    }
    URI order = URI.create(url + "/orders/" + event.orderId());
    HttpRequest request = HttpRequest.newBuilder(order).PUT(BodyPublishers.noBody()).build();
    int status = CLIENT.send(request, BodyHandlers.discarding()).statusCode();
    if (status != 200) {
      throw new IOException("the warehouse returned " + status);
    }
  }

  /** Starts a fake warehouse service, which fails its first request with status 503. */
  private static HttpServer warehouse(CountDownLatch requests) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/orders/",
        exchange -> {
          int status = requests.getCount() == 2 ? 503 : 200;
          System.out.println("warehouse: PUT " + exchange.getRequestURI() + " returns " + status);
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
          requests.countDown();
        });
    server.start();
    return server;
  }
}
