package io.orderingengine.examples.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The base class for mock payment provider servers. Each server listens on loopback, and supports
 * idempotency keys and fault injection.
 */
abstract class MockProvider implements AutoCloseable {
  static final Gson GSON = new Gson();

  static {
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  record Response(int status, String body) {
    static Response of(int status, Object body) {
      return new Response(status, GSON.toJson(body));
    }
  }

  /** The HTTP method and the last path segment of each received request. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  /** If true, POST requests are processed, but their responses are dropped. */
  volatile boolean losesResponses;

  /** If not null, every request gets this response and is not processed. */
  volatile Response outage;

  /**
   * If not null, the response to every request with a new idempotency key. Retries with that key
   * get the same response.
   */
  volatile Response refusal;

  private final Map<String, Response> byKey = new HashMap<>();
  private final HttpServer server;

  MockProvider() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::exchange);
    server.start();
  }

  abstract Response respond(List<String> path, Headers headers, JsonObject body);

  final URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void exchange(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = outage == null ? answer(exchange) : outage;
      if (!losesResponses || exchange.getRequestMethod().equals("GET")) {
        byte[] bytes = response.body().getBytes(UTF_8);
        exchange.sendResponseHeaders(response.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
      }
    }
  }

  private synchronized Response answer(HttpExchange exchange) throws IOException {
    List<String> path = List.of(exchange.getRequestURI().getPath().substring(1).split("/", -1));
    requests.add(exchange.getRequestMethod() + " " + path.get(path.size() - 1));
    String text = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    JsonObject body = GSON.fromJson(text, JsonObject.class);
    Headers headers = exchange.getRequestHeaders();
    String key = headers.getFirst("Idempotency-Key");
    return key == null
        ? respond(path, headers, body)
        : byKey.computeIfAbsent(
            key, unused -> refusal == null ? respond(path, headers, body) : refusal);
  }

  final synchronized int keys() {
    return byKey.size();
  }

  final synchronized void forgetKeys() {
    byKey.clear();
  }

  @Override
  public final void close() {
    server.stop(0);
  }
}
