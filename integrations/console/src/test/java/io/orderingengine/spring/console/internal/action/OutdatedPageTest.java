package io.orderingengine.spring.console.internal.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the notices that an open page shows when its auto-refresh fails. Skipped unless Chromium is
 * installed.
 */
@Tag("everything")
final class OutdatedPageTest {
  private static final String STOPPED = "This page has stopped updating. It shows the state at";
  private static final String SIGNED_OUT = "Your session has ended";

  @TempDir private Path profile;
  private final AtomicInteger requests = new AtomicInteger();

  private static byte[] file(String name) throws IOException {
    try (InputStream file =
        OutdatedPageTest.class.getResourceAsStream("/io/orderingengine/spring/console/" + name)) {
      return file.readAllBytes();
    }
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.getResponseHeaders().add("Location", "/login");
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /**
   * Opens the overview in Chromium, and returns the DOM after 30 seconds of virtual time. The
   * server responds with the given statuses in order, and then repeats the last status.
   */
  private String domAfter(int... statuses) throws Exception {
    Optional<String> chromium =
        Stream.of(System.getenv("PATH").split(Pattern.quote(File.pathSeparator)))
            .map(folder -> new File(folder, "chromium"))
            .filter(File::canExecute)
            .map(File::getPath)
            .findFirst();
    assumeTrue(chromium.isPresent(), "no chromium on PATH");
    byte[] page = new ConsoleFixture(InMemoryStore.create()).page("").getBytes(UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/ordering-engine",
        exchange -> {
          int status = statuses[Math.min(requests.getAndIncrement(), statuses.length - 1)];
          send(exchange, status, "text/html", status == 200 ? page : new byte[0]);
        });
    server.createContext(
        "/ordering-engine/console.js",
        exchange -> send(exchange, 200, "text/javascript", file("console.js")));
    server.createContext(
        "/ordering-engine/console.css",
        exchange -> send(exchange, 200, "text/css", file("console.css")));
    server.start();
    try {
      return dom(chromium.get(), server.getAddress().getPort());
    } finally {
      server.stop(0);
    }
  }

  private String dom(String chromium, int port) throws Exception {
    List<String> command = new ArrayList<>(List.of(chromium, "--headless=new", "--disable-gpu"));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox");
    }
    command.add("--disable-background-networking");
    command.add("--disable-component-update");
    command.add("--user-data-dir=" + profile);
    command.add("--virtual-time-budget=30000");
    command.add("--dump-dom");
    command.add("http://127.0.0.1:" + port + "/ordering-engine");
    Process browser =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String dom = new String(browser.getInputStream().readAllBytes(), UTF_8);
    browser.waitFor();
    return dom;
  }

  /** Returns the visible notices that warn of an outdated page. */
  private static List<String> notes(String dom) {
    return Pattern.compile("<p [^>]*class=\"outdated\"[^>]*>.*?</p>")
        .matcher(dom)
        .results()
        .map(found -> found.group())
        .filter(note -> !note.contains("hidden"))
        .toList();
  }

  @Test
  void expiredSessionShowsSignInLink() throws Exception {
    for (int status : new int[] {302, 401, 403}) {
      requests.set(0);
      assertThat(notes(domAfter(200, status)))
          .as("status %s", status)
          .singleElement()
          .asString()
          .contains(
              SIGNED_OUT, "<time datetime=", "<a href=\"/ordering-engine\">Sign in again</a>");
    }
  }

  @Test
  void timeOfLastUpdateIsShownWhenRefreshFails() throws Exception {
    assertThat(notes(domAfter(200, 500)))
        .singleElement()
        .asString()
        .contains(STOPPED)
        .containsPattern("<time datetime=\"[^\"]+\">[^<]+</time>");
  }

  @Test
  void successfulRefreshHidesOutdatedNotice() throws Exception {
    assertThat(notes(domAfter(200, 500, 200))).isEmpty();
    assertThat(requests.get()).isGreaterThan(2);
  }
}
