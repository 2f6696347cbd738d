package io.orderingengine.httprush;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.httprush.LoopbackClient.Response;
import io.orderingengine.httprush.Phase.Habit;
import io.orderingengine.httprush.Phase.Result;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A guest who buys one mug in seven requests, followed by the provider's webhook. */
final class Buyer {
  private static final String PASS = "admitted";
  private static final String CONTACT =
      "&email=ada%40example.com&name=Ada&street=1+Main+St&postcode=12345&city=Town&country=Canada";

  record Shop(int port, String product, String option) {}

  private final Shop shop;
  private final Phase phase;
  private final LoopbackClient browser;
  private boolean hasCart;

  Buyer(Shop shop, Phase phase) {
    this.shop = shop;
    this.phase = phase;
    browser = new LoopbackClient(shop.port());
  }

  /** Fills the cart, and lets the entrance's cookie expire. */
  Buyer withCart() throws IOException {
    try (browser) {
      addToCart(page("/store/products/" + shop.product(), ""));
    }
    browser.cookies.remove(PASS);
    hasCart = true;
    return this;
  }

  /** Buys, and counts the result. {@code end} is the {@link System#nanoTime} of the last retry. */
  void buy(long end) {
    if (phase.load() == 0 || phase.has(Habit.ADMITTED)) {
      browser.cookies.put(PASS, PASS + "=yes");
    }
    try (browser) {
      Response first = enter(hasCart ? "/store/cart" : "/store/products/" + shop.product(), end);
      if (first != null) {
        if (!hasCart) {
          think();
          page(addToCart(first), "");
        }
        checkOut();
      }
    } catch (IOException e) {
      phase.add(Result.PAGE_FAILED);
    }
  }

  private @Nullable Response enter(String path, long end) throws IOException {
    while (true) {
      long start = System.nanoTime();
      Response response = browser.send(path, "");
      if (response.status() != 429) {
        phase.pageMillis().add(millisSince(start));
        return response;
      }
      phase.add(Result.TURNED_AWAY);
      browser.close();
      int seconds = Integer.parseInt(response.header("Retry-After"));
      if (!phase.has(Habit.RETRIES) || end - System.nanoTime() < seconds * 1e9) {
        return null;
      }
      pause(seconds);
    }
  }

  private String addToCart(Response product) throws IOException {
    return location(
        page("/store/cart/items", field(product, "_csrf") + "&option=" + shop.option()));
  }

  private void checkOut() throws IOException {
    think();
    Response form = page("/store/checkout", "");
    String token = field(form, "_csrf");
    String amount = field(form, "amount");
    think();
    String order =
        location(
            page("/store/checkout", String.join("&", token, field(form, "key"), amount) + CONTACT));
    require(order.startsWith("/store/orders/"));
    phase.add(Result.PLACED);
    page(order, "");
    think();
    require(
        location(page(order + "/pay", token + "&slow=" + phase.has(Habit.SLOW)))
            .equals("/provider"));
    sendWebhook(order.replace("/store/orders/", "order=") + "&" + amount);
  }

  private void sendWebhook(String query) {
    long start = System.nanoTime();
    try (var provider = new LoopbackClient(shop.port())) {
      require(provider.send("/webhook?" + query, "").body().equals("AWAITING_SHIPMENT"));
      phase.add(Result.PAID);
    } catch (IOException e) {
      phase.add(Result.WEBHOOK_FAILED);
    }
    phase.webhookMillis().add(millisSince(start));
  }

  private Response page(String path, String form) throws IOException {
    long start = System.nanoTime();
    try {
      Response response = browser.send(path, form);
      require(response.status() < 400);
      return response;
    } finally {
      phase.pageMillis().add(millisSince(start));
    }
  }

  private static String location(Response redirect) {
    return redirect.header("Location").replace("http://localhost", "");
  }

  private static String field(Response page, String name) throws IOException {
    Matcher found = Pattern.compile("name=\"" + name + "\" value=\"([^\"]*)").matcher(page.body());
    require(found.find());
    return name + "=" + URLEncoder.encode(found.group(1), UTF_8);
  }

  private static void require(boolean isExpected) throws IOException {
    if (!isExpected) {
      throw new IOException("unexpected response");
    }
  }

  private static long millisSince(long start) {
    return (System.nanoTime() - start) / 1_000_000;
  }

  private void think() {
    if (phase.has(Habit.THINKS)) {
      pause(ThreadLocalRandom.current().nextDouble(4));
    }
  }

  static void pause(double seconds) {
    long end = System.nanoTime() + (long) (seconds * 1e9);
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }
}
