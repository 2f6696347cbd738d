package io.orderingengine.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.OrderId;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.web.util.HtmlUtils;

/** One browser session over HTTP, which keeps its cookie and follows redirects. */
final class HttpBrowser {
  private static final Pattern HIDDEN =
      Pattern.compile("type=\"hidden\" name=\"(key|amount)\" value=\"([^\"]*)\"");

  private final String address;
  private final HttpClient client =
      HttpClient.newBuilder()
          .cookieHandler(new CookieManager())
          .followRedirects(HttpClient.Redirect.NORMAL)
          .build();

  /** A page that stays open, so that its checkout form can be sent later, or twice. */
  record Tab(String path, String html) {
    String text() {
      return HtmlUtils.htmlUnescape(html.replaceAll("<[^>]*>", " ")).replaceAll("\\s+", " ");
    }

    OrderId order() {
      assertThat(path).as(text()).matches("/store/orders/\\d+");
      return OrderId.of(Long.parseLong(path.substring(path.lastIndexOf('/') + 1)));
    }
  }

  HttpBrowser(String address) {
    this.address = address;
  }

  Tab get(String path) {
    return tab(send(request(path)));
  }

  Tab post(String path, Map<String, ?> fields) {
    return tab(send(form(path, fields)));
  }

  int status(String path, Map<String, ?> fields) {
    return send(form(path, fields)).statusCode();
  }

  /** Fills in and sends the checkout form of a page. */
  Tab checkOut(Tab checkout, Map<String, String> typed) {
    Map<String, String> fields = new HashMap<>(typed);
    HIDDEN
        .matcher(checkout.html())
        .results()
        .forEach(found -> fields.put(found.group(1), found.group(2)));
    return post("/store/checkout", fields);
  }

  private HttpRequest.Builder form(String path, Map<String, ?> fields) {
    String body =
        fields.entrySet().stream()
            .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue().toString(), UTF_8))
            .collect(Collectors.joining("&"));
    return request(path)
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(address + path)).timeout(Duration.ofMinutes(1));
  }

  private static Tab tab(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return new Tab(response.uri().getPath(), response.body());
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }
}
