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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A mock Stripe account on loopback, with idempotency keys, paginated lists and injectable faults.
 * Thread-safe.
 */
public final class MockStripe implements AutoCloseable {
  public static final String API_KEY = "sk_test_mock";
  public static final String SECRET = "whsec_mock";

  private record Response(int status, String body) {}

  private record Saved(Map<String, String> params, Response response) {}

  private final Gson gson = new Gson();
  private final HttpServer server;
  private final List<Map<String, Object>> objects = new ArrayList<>(); // newest first
  private final Map<String, Map<String, Object>> byId = new HashMap<>();
  private final Map<String, Runnable> hooks = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Deque<Long> lastSecond = new ArrayDeque<>();
  private int perSecond = Integer.MAX_VALUE;
  private final Map<String, Saved> saved = new HashMap<>();
  private final Map<String, Integer> faults = new HashMap<>();
  private String refundStatus = "pending";
  private boolean losesRefundResponses;
  private Response refusal;
  private final Map<String, Integer> requests = new HashMap<>();

  // The settings of the account.
  volatile String apiKey = API_KEY;
  public volatile boolean addsTaxByDefault;
  public volatile boolean hasManagedPaymentsByDefault;

  public MockStripe() {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  public String url() {
    return "http://localhost:" + server.getAddress().getPort();
  }

  /**
   * Returns the JSON of a webhook event in an old API version. The event's payload contains little
   * more than ids.
   */
  public static String event(String type, String payment) {
    String object =
        type.startsWith("payment_intent.")
            ? "\"id\": \"" + payment + "\""
            : "\"id\": \"x_1\", \"payment_intent\": " + new Gson().toJson(payment);
    return """
        {"id": "evt_1", "object": "event", "api_version": "2020-08-27", "livemode": false,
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

  /**
   * Adds a Stripe object whose type is given by an id prefix such as {@code pi}, and returns its
   * id.
   */
  public synchronized String add(String prefix, Map<String, ?> fields) {
    Map<String, Object> object = new HashMap<>(fields);
    String id = prefix + "_" + (objects.size() + 1);
    object.put("id", id);
    object.put(
        "object",
        Map.of(
                "pi",
                "payment_intent",
                "re",
                "refund",
                "dp",
                "dispute",
                "ch",
                "charge",
                "cs",
                "checkout.session")
            .get(prefix));
    byId.put(id, object);
    object.put("created", Instant.now().getEpochSecond());
    objects.add(0, object);
    return id;
  }

  public synchronized void set(String id, String field, Object value) {
    find(id).put(field, value);
  }

  /** Returns one field's value from every object of the given type, newest first. */
  public synchronized List<Object> all(String kind, String field) {
    return objects.stream()
        .filter(o -> kind.equals(o.get("object")))
        .map(o -> o.get(field))
        .toList();
  }

  /** Fails the next request whose HTTP method and URI contain the text {@code request}. */
  public synchronized void failNext(String request, int status) {
    faults.put(request, status);
  }

  public synchronized void createRefundsAs(String status) {
    refundStatus = status;
  }

  /**
   * Makes new refund requests fail with this error. A retry with the same idempotency key gets the
   * same error.
   */
  public synchronized void refuseRefunds(int status, String type, String code, String param) {
    var error = Map.of("type", type, "code", code, "param", param, "message", "mock " + code);
    refusal = new Response(status, gson.toJson(Map.of("error", error)));
  }

  public synchronized void acceptRefunds() {
    refusal = null;
    losesRefundResponses = false;
    refundStatus = "pending";
  }

  synchronized List<String> refundKeys() {
    return saved.entrySet().stream()
        .filter(entry -> entry.getValue().params().containsKey("payment_intent"))
        .map(Map.Entry::getKey)
        .toList();
  }

  public synchronized void loseRefundResponses() {
    losesRefundResponses = true;
  }

  /**
   * Runs an action before the next request whose HTTP method and URI contain the text {@code
   * request}.
   */
  void before(String request, Runnable action) {
    hooks.put(request, action);
  }

  public synchronized void forgetKeys() {
    saved.clear();
  }

  synchronized void limitTo(int perSecond) {
    this.perSecond = perSecond;
  }

  public synchronized Object get(String id, String field) {
    return find(id).get(field);
  }

  /** Sets a PaymentIntent's status, to simulate an action of the customer or the bank. */
  synchronized void advance(String intent, String status) {
    set(intent, "status", status);
    set(intent, "next_action", null);
    if (status.equals("succeeded")) {
      set(intent, "amount_received", get(intent, "amount"));
    }
  }

  /** Completes the Checkout page at a URL, and returns the id of its new PaymentIntent. */
  public synchronized String complete(String url, String status) {
    Map<String, Object> session = find(url.substring(url.lastIndexOf('/') + 1));
    String price = "line_items[0][price_data]";
    String intent =
        add(
            "pi",
            Map.of(
                "amount", session.get("amount_total"),
                "currency", session.get(price + "[currency]"),
                "metadata", nested(session, "payment_intent_data[metadata]["),
                "amount_received", 0,
                "of_session", true));
    advance(intent, status);
    session.putAll(Map.of("status", "complete", "payment_intent", intent));
    return intent;
  }

  public synchronized int requests() {
    return requests.values().stream().mapToInt(Integer::intValue).sum();
  }

  synchronized Map<String, Integer> requestsByEndpoint() {
    return Map.copyOf(requests);
  }

  private Map<String, Object> find(String id) {
    return byId.get(id);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
      hooks.keySet().stream()
          .filter(request::contains)
          .map(hooks::remove)
          .filter(Objects::nonNull)
          .forEach(Runnable::run);
      Response response = respond(exchange);
      // Allow the SDK to retry only a 502 response, because each retry takes half a second. The
      // real Stripe API also forbids retrying a 500 response that it has stored under an
      // idempotency key.
      exchange.getResponseHeaders().add("Stripe-Should-Retry", "" + (response.status() == 502));
      byte[] body = response.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(response.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private synchronized Response respond(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String endpoint = exchange.getRequestMethod() + " " + path.replaceAll("[a-z]+_\\d+", "ID");
    requests.merge(endpoint, 1, Integer::sum);
    long now = System.nanoTime();
    lastSecond.removeIf(time -> now - time > TimeUnit.SECONDS.toNanos(1));
    if (lastSecond.size() >= perSecond) {
      return error(429, "rate_limit");
    }
    lastSecond.add(now);
    if (!("Bearer " + apiKey).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      return error(401, "api_key_expired");
    }
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    Integer fault =
        faults.keySet().stream()
            .filter(request::contains)
            .findAny()
            .map(faults::remove)
            .orElse(null);
    Map<String, String> params =
        form(
            Objects.requireNonNullElse(
                exchange.getRequestURI().getRawQuery(),
                new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
    var unknown = MockStripeSchema.firstUnknown(exchange.getRequestMethod(), path, params);
    if (unknown.isPresent()) {
      return error(400, "invalid_request_error", "parameter_unknown: " + unknown.get());
    }
    if (request.startsWith("GET")) {
      return fault == null ? get(path, params) : error(fault, "fault");
    }
    if (fault != null && fault != 500) {
      return error(fault, "fault");
    }

    Saved first =
        saved.computeIfAbsent(
            exchange.getRequestHeaders().getFirst("Idempotency-Key"),
            key -> new Saved(params, fault == null ? create(path, params) : error(500, "fault")));
    return first.params().equals(params) ? first.response() : error(400, "idempotency_error", "");
  }

  private static Map<String, Object> nested(Map<String, ?> params, String prefix) {
    Map<String, Object> fields = new HashMap<>();
    params.forEach(
        (name, value) -> {
          if (name.startsWith(prefix)) {
            fields.put(name.substring(prefix.length(), name.length() - 1), value);
          }
        });
    return fields;
  }

  /**
   * Confirms or cancels a PaymentIntent, or expires a session. Returns an error if Stripe forbids
   * the action in the current status.
   */
  private Response act(String id, String action, Map<String, String> params) {
    String status = (String) get(id, "status");
    boolean isPayable =
        status.matches("open|requires_(payment_method|confirmation|action)")
            && get(id, "of_session") == null
            && !String.valueOf(get(id, "next_action")).matches(".*(oxxo|boleto).*");
    if (!isPayable && !(action.equals("cancel") && status.equals("requires_capture"))) {
      return error(400, "invalid_request_error", "payment_intent_unexpected_state");
    }
    if ("pm_declined".equals(params.get("payment_method"))) {
      return error(402, "card_error", "card_declined");
    }
    advance(
        id, Map.of("confirm", "succeeded", "cancel", "canceled", "expire", "expired").get(action));
    return ok(find(id));
  }

  private Response create(String path, Map<String, String> params) {
    String[] parts = path.split("/", -1);
    if (path.matches(".*/(confirm|cancel|expire)")) {
      return act(parts[parts.length - 2], parts[parts.length - 1], params);
    }
    Map<String, Object> fields = new HashMap<>(params);
    fields.put("metadata", nested(params, "metadata["));
    if (path.equals("/v1/checkout/sessions")) {
      if (hasManagedPaymentsByDefault && !"false".equals(params.get("managed_payments[enabled]"))) {
        return error(400, "invalid_request_error", "the product tax code is missing");
      }
      long price = Long.parseLong(params.get("line_items[0][price_data][unit_amount]"));
      boolean addsTax =
          params.getOrDefault("automatic_tax[enabled]", "" + addsTaxByDefault).equals("true");
      fields.put("amount_total", addsTax ? price * 108 / 100 : price);
      long shipping = params.containsValue("shr_paid") ? 500 : 0;
      fields.put("shipping_options", List.of(Map.of("shipping_amount", shipping)));
      fields.put("status", "open");
      String id = add("cs", fields);
      set(id, "url", url() + "/pay/" + id);
      return ok(find(id));
    }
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
    boolean confirms = "true".equals(params.get("confirm"));
    if (!confirms && (params.containsKey("return_url") || params.containsKey("off_session"))) {
      return error(400, "invalid_request_error", "only_with_confirm");
    }
    fields.putAll(Map.of("amount_received", 0, "status", "requires_payment_method"));
    String id = add("pi", fields);
    set(id, "client_secret", id + "_secret_mock");
    return confirms ? act(id, "confirm", params) : ok(find(id));
  }

  private Response get(String path, Map<String, String> params) {
    if (path.matches("/v1/.+/.+") && !path.endsWith("/sessions")) {
      Map<String, Object> object = find(path.substring(path.lastIndexOf('/') + 1));
      return object == null ? error(404, "resource_missing") : ok(object);
    }
    List<Map<String, Object>> all =
        objects.stream()
            .filter(o -> path.equals(("/v1/" + o.get("object") + "s").replace('.', '/')))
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
    return error(status, "api_error", code);
  }

  private Response error(int status, String type, String code) {
    var error = Map.of("type", type, "code", code, "message", "mock error " + status);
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
    threads.shutdownNow();
  }
}
