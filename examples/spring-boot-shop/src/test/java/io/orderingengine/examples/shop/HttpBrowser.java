package io.orderingengine.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.web.util.HtmlUtils;

/** One browser session over HTTP, which keeps its cookie and follows redirects within the shop. */
public final class HttpBrowser {
  private static final Pattern HIDDEN =
      Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\"");
  private static final String CSRF = "_csrf";

  private final String address;
  private final boolean isScript;
  private final CookieManager cookies = new CookieManager();
  private final HttpClient client = HttpClient.newBuilder().cookieHandler(cookies).build();

  /**
   * A page that stays open, so that its form can be sent later, or twice.
   *
   * @param path the path within the shop, or the URL of another site
   */
  public record Tab(int status, String path, String html, HttpHeaders headers) {
    public String text() {
      return HtmlUtils.htmlUnescape(html.replaceAll("<[^>]*>", " ")).replaceAll("\\s+", " ");
    }

    /** Returns the id of the order that this page shows. */
    public long order() {
      assertThat(path).as(text()).matches("/store/orders/\\d+");
      return Long.parseLong(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Returns the names of the fields that are marked as wrong. */
    public List<String> markedFields() {
      return Pattern.compile("<(?=[^>]*aria-invalid=\"true\")[^>]* name=\"(\\w+)\"")
          .matcher(html)
          .results()
          .map(found -> found.group(1))
          .toList();
    }

    public Map<String, String> hiddenFields() {
      Map<String, String> fields = new HashMap<>();
      HIDDEN.matcher(html).results().forEach(found -> fields.put(found.group(1), found.group(2)));
      return fields;
    }
  }

  private HttpBrowser(String address, boolean isScript) {
    this.address = address;
    this.isScript = isScript;
  }

  public static HttpBrowser of(String address) {
    return new HttpBrowser(address, false);
  }

  /** Returns a client that sends neither a CSRF token nor an {@code Origin}. */
  public static HttpBrowser script(String address) {
    return new HttpBrowser(address, true);
  }

  void expireCookie(String name) {
    cookies.getCookieStore().getCookies().stream()
        .filter(cookie -> cookie.getName().equals(name))
        .forEach(cookie -> cookie.setMaxAge(0));
  }

  /** Returns another browser, with the cookies that this one has now. */
  HttpBrowser copy() {
    var copy = new HttpBrowser(address, isScript);
    for (HttpCookie cookie : cookies.getCookieStore().getCookies()) {
      copy.cookies.getCookieStore().add(URI.create(address), (HttpCookie) cookie.clone());
    }
    return copy;
  }

  public Tab get(String path) {
    return send(request(path));
  }

  /** Sends a form of a page that has just been opened. */
  public Tab post(String path, Map<String, ?> typed) {
    Map<String, Object> fields = new HashMap<>(typed);
    if (!isScript) {
      fields.put(CSRF, get("/store/sign-up").hiddenFields().get(CSRF));
    }
    return postOnly(path, fields);
  }

  /** Fills in and sends the checkout form of a page. */
  public Tab checkOut(Tab checkout, Map<String, String> typed) {
    Map<String, String> fields = checkout.hiddenFields();
    fields.putAll(typed);
    if (isScript) {
      fields.remove(CSRF);
    }
    return postOnly("/store/checkout", fields);
  }

  /** Sends exactly these fields. */
  public Tab postOnly(String path, Map<String, ?> fields) {
    return postOnly(path, fields, isScript ? Map.of() : Map.of("Origin", address));
  }

  /** Sends exactly these fields, with the headers that tell which page the form was on. */
  Tab postOnly(String path, Map<String, ?> fields, Map<String, String> headers) {
    return send(form(path, fields, headers));
  }

  /** Sends a form, and does not open the page that follows. */
  void postAndLeave(String path, Map<String, ?> fields) {
    HttpRequest request = form(path, fields, Map.of()).build();
    client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join();
  }

  private HttpRequest.Builder form(
      String path, Map<String, ?> fields, Map<String, String> headers) {
    String body =
        fields.entrySet().stream()
            .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue().toString(), UTF_8))
            .collect(Collectors.joining("&"));
    HttpRequest.Builder request = request(path);
    headers.forEach(request::header);
    return request
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(address + path))
        .header("Accept", "text/html")
        .timeout(Duration.ofMinutes(1));
  }

  private Tab send(HttpRequest.Builder request) {
    var response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    String next = response.headers().firstValue("Location").orElse(null);
    if (next == null) {
      return new Tab(
          response.statusCode(), response.uri().getPath(), response.body(), response.headers());
    }
    String url = response.uri().resolve(next).toString();
    return url.startsWith(address + "/")
        ? get(url.substring(address.length()))
        : new Tab(response.statusCode(), url, "", response.headers());
  }
}
