package io.orderingengine.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** One Stripe account on loopback, with idempotency keys, paged lists and faults. Thread-safe. */
public final class MockStripe implements AutoCloseable {
  public static final String API_KEY = "sk_live_mock";
  public static final String SECRET = "whsec_mock";

  private record Response(int status, String body) {}

  private record Saved(Map<String, String> params, Response response) {}

  private final Gson gson = new Gson();
  private final HttpServer server;
  private final List<Map<String, Object>> objects = new ArrayList<>(); // newest first
  private final Map<String, Saved> saved = new HashMap<>();
  private final Map<String, Integer> faults = new HashMap<>();
  private String refundStatus = "pending";
  private boolean losesRefundResponses;
  private Response refusal;
  private int requests;

  public MockStripe() {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::serve);
    server.start();
  }

  public String url() {
    return "http://localhost:" + server.getAddress().getPort();
  }

  /** Returns an event in an old API version, whose object has only ids. */
  public static String event(String type, String payment) {
    String object =
        type.startsWith("payment_intent.")
            ? "\"id\": \"" + payment + "\""
            : "\"id\": \"x_1\", \"payment_intent\": " + new Gson().toJson(payment);
    return """
        {"id": "evt_1", "object": "event", "api_version": "2020-08-27", "livemode": true,
         "type": "%s", "data": {"object": {%s, "description": "Größe 한"}}}
        """
        .formatted(type, object);
  }

  public static String sign(String body, String secret, Instant time) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
      byte[] hash = mac.doFinal((time.getEpochSecond() + "." + body).getBytes(UTF_8));
      return "t=" + time.getEpochSecond() + ",v1=" + HexFormat.of().formatHex(hash);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Adds an object, and returns its id. */
  public synchronized String add(String prefix, Map<String, ?> fields) {
    Map<String, Object> object = new HashMap<>(fields);
    String id = prefix + "_" + (objects.size() + 1);
    object.put("id", id);
    object.put(
        "object", Map.of("pi", "payment_intent", "re", "refund", "dp", "dispute").get(prefix));
    object.put("created", Instant.now().getEpochSecond());
    objects.add(0, object);
    return id;
  }

  public synchronized void set(String id, String field, Object value) {
    find(id).put(field, value);
  }

  /** Returns a field of all objects of a kind, newest first. */
  public synchronized List<Object> all(String kind, String field) {
    return objects.stream()
        .filter(o -> kind.equals(o.get("object")))
        .map(o -> o.get(field))
        .toList();
  }

  /** Fails the next request whose method and address contain the text. */
  synchronized void failNext(String request, int status) {
    faults.put(request, status);
  }

  synchronized void createRefundsAs(String status) {
    refundStatus = status;
  }

  /** Responds to new refund requests with an error, which is saved under their keys. */
  synchronized void refuseRefunds(int status, String type, String code, String param) {
    var error = Map.of("type", type, "code", code, "param", param, "message", "mock " + code);
    refusal = new Response(status, gson.toJson(Map.of("error", error)));
  }

  synchronized void acceptRefunds() {
    refusal = null;
    refundStatus = "pending";
  }

  synchronized List<String> refundKeys() {
    return saved.entrySet().stream()
        .filter(entry -> entry.getValue().params().containsKey("payment_intent"))
        .map(Map.Entry::getKey)
        .toList();
  }

  synchronized void loseRefundResponses() {
    losesRefundResponses = true;
  }

  synchronized int requests() {
    return requests;
  }

  private Map<String, Object> find(String id) {
    return objects.stream().filter(o -> id.equals(o.get("id"))).findAny().orElse(null);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = respond(exchange);
      // As for a saved 500. Only a 502 makes the SDK retry, which takes half a second.
      exchange.getResponseHeaders().add("Stripe-Should-Retry", "" + (response.status() == 502));
      byte[] body = response.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(response.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private synchronized Response respond(HttpExchange exchange) throws IOException {
    requests++;
    if (!("Bearer " + API_KEY).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      return error(401, "api_key_expired");
    }
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    Integer fault =
        faults.keySet().stream()
            .filter(request::contains)
            .findAny()
            .map(faults::remove)
            .orElse(null);
    String path = exchange.getRequestURI().getPath();
    if (request.startsWith("GET")) {
      String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
      return fault == null ? get(path, form(query)) : error(fault, "fault");
    }
    if (fault != null && fault != 500) {
      return error(fault, "fault");
    }
    Map<String, String> params = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    Saved first =
        saved.computeIfAbsent(
            exchange.getRequestHeaders().getFirst("Idempotency-Key"),
            key -> new Saved(params, fault == null ? create(path, params) : error(500, "fault")));
    return first.params().equals(params) ? first.response() : error(400, "idempotency_key_in_use");
  }

  private Response create(String path, Map<String, String> params) {
    Map<String, Object> fields = new HashMap<>(params);
    Map<String, String> metadata = new HashMap<>();
    params.forEach(
        (name, value) -> {
          if (name.startsWith("metadata[")) {
            metadata.put(name.substring("metadata[".length(), name.length() - 1), value);
          }
        });
    fields.put("metadata", metadata);
    fields.put("amount", Long.valueOf(params.get("amount")));
    if (path.equals("/v1/refunds")) {
      if (find(params.get("payment_intent")) == null) {
        return error(400, "resource_missing");
      }
      if (refusal != null) {
        return refusal;
      }
      fields.put("status", refundStatus);
      String id = add("re", fields);
      return losesRefundResponses ? error(500, "fault") : ok(find(id));
    }
    fields.put("amount_received", 0);
    String id = add("pi", fields);
    set(id, "client_secret", id + "_secret_mock");
    return ok(find(id));
  }

  private Response get(String path, Map<String, String> params) {
    if (path.startsWith("/v1/payment_intents/")) {
      Map<String, Object> intent = find(path.substring("/v1/payment_intents/".length()));
      return intent == null ? error(404, "resource_missing") : ok(intent);
    }
    List<Map<String, Object>> all =
        objects.stream()
            .filter(o -> path.equals("/v1/" + o.get("object") + "s"))
            .filter(o -> params.get("payment_intent").equals(o.get("payment_intent")))
            .toList();
    String after = params.get("starting_after");
    int from = after == null ? 0 : all.indexOf(find(after)) + 1;
    int to = Math.min(all.size(), from + Integer.parseInt(params.getOrDefault("limit", "10")));
    List<Map<String, Object>> page = new ArrayList<>();
    for (Map<String, Object> object : all.subList(from, to)) {
      Map<String, Object> copy = new HashMap<>(object);
      if (!params.containsValue("data.balance_transaction")) {
        copy.replace("balance_transaction", "txn_0");
      }
      page.add(copy);
    }
    return ok(Map.of("object", "list", "url", path, "has_more", to < all.size(), "data", page));
  }

  private Response ok(Object body) {
    return new Response(200, gson.toJson(body));
  }

  private Response error(int status, String code) {
    var error = Map.of("type", "api_error", "code", code, "message", "mock error " + status);
    return new Response(status, gson.toJson(Map.of("error", error)));
  }

  private static Map<String, String> form(String text) {
    Map<String, String> params = new HashMap<>();
    for (String pair : text.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2) {
        params.put(URLDecoder.decode(parts[0], UTF_8), URLDecoder.decode(parts[1], UTF_8));
      }
    }
    return params;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
