package com.example.shop;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** A minimal HTTP client for the application under test. */
public record ShopHttpClient(int port) {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  /** An HTTP response whose body can be queried with JSONPath. */
  public record JsonResponse(HttpResponse<String> response) {
    public int status() {
      return response.statusCode();
    }

    public Object at(String path) {
      return JsonPath.read(response.body(), path);
    }
  }

  public JsonResponse get(String path) {
    return send(request(path).GET());
  }

  public JsonResponse post(String path, String key, String json) {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(BodyPublishers.ofString(json)));
  }

  /** Sends the body in chunks, without a Content-Length. */
  public JsonResponse postChunked(String path, String key, String json) {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(BodyPublishers.fromPublisher(BodyPublishers.ofString(json))));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + port + path));
  }

  private static JsonResponse send(HttpRequest.Builder request) {
    try {
      return new JsonResponse(CLIENT.send(request.build(), BodyHandlers.ofString()));
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
