package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A running {@link ConsoleShop}, whose console is open in the {@link SharedBrowser}. */
final class ConsoleVisit implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ConfigurableApplicationContext shop;
  final ChromeDriver browser = SharedBrowser.get();

  ConsoleVisit(String path) {
    this(path, List.of());
  }

  /**
   * Starts the shop, and opens {@code path}.
   *
   * @param settings arguments such as {@code --spring.datasource.url=...}
   * @param sources additional configuration classes
   */
  ConsoleVisit(String path, List<String> settings, Class<?>... sources) {
    shop =
        new SpringApplicationBuilder(ConsoleShop.class)
            .sources(sources)
            .run(
                Stream.concat(Stream.of("--server.port=0"), settings.stream())
                    .toArray(String[]::new));
    open(path);
  }

  int port() {
    return shop.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
  }

  void open(String path) {
    browser.get("http://localhost:" + port() + path);
  }

  <T> T bean(Class<T> type) {
    return shop.getBean(type);
  }

  OrderingEngine engine() {
    return shop.getBean(OrderingEngine.class);
  }

  WebElement find(String selector) {
    return browser.findElement(By.cssSelector(selector));
  }

  void click(String selector) {
    until(selector + " can be clicked", () -> find(selector).isEnabled());
    find(selector).click();
  }

  /**
   * Waits until a condition is true. WebDriver exceptions are ignored, because many kinds occur
   * while a page is being replaced.
   */
  void until(String what, BooleanSupplier condition) {
    new WebDriverWait(browser, TIMEOUT, Duration.ofMillis(100))
        .ignoring(WebDriverException.class)
        .withMessage(() -> what + ", on this page: " + text())
        .until(page -> condition.getAsBoolean());
  }

  /**
   * Returns the text of the page's {@code main} element. It uses a single script call, because the
   * page may refresh at any time.
   */
  String text() {
    return String.valueOf(
        browser.executeScript("return document.querySelector('main')?.innerText"));
  }

  void awaitText(String text) {
    until("the page shows " + text, () -> text().contains(text));
  }

  /**
   * Clicks the first link or button in the {@code main} element whose label is {@code text}, or
   * else the first whose label starts with it.
   */
  void press(String text) {
    String controls = "//main//*[self::a or self::button]";
    By exact = By.xpath(controls + "[. = \"" + text + "\"]");
    By similar = By.xpath(controls + "[starts-with(., \"" + text + "\")]");
    until(
        text + " is pressed",
        () -> {
          WebElement element =
              browser.findElement(browser.findElements(exact).isEmpty() ? similar : exact);
          if (!element.isDisplayed()) {
            find(".heading summary").click(); // an order's further actions
          }
          element.click();
          return true;
        });
  }

  /** Clicks a link or button, and waits for the next page to load. */
  void follow(String text) {
    navigate(() -> press(text));
  }

  void navigate(Runnable step) {
    browser.executeScript(
        "document.left = true; addEventListener('pagehide', () => document.left = false)");
    step.run();
    until(
        "the next page has loaded",
        () -> evaluate("!document.left && document.readyState === 'complete'"));
  }

  boolean evaluate(String condition) {
    return Boolean.TRUE.equals(browser.executeScript("return " + condition));
  }

  WebElement fill(String field, String value) {
    WebElement input = find("main [name=" + field + "]");
    input.clear();
    input.sendKeys(value);
    return input;
  }

  /** Emulates a window of the given width, with the light or dark color scheme. */
  void emulateScreen(int width, String colorScheme) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 844, "deviceScaleFactor", 1, "mobile", width < 500));
    browser.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colorScheme))));
  }

  /** Makes the browser ask for pages in a language. */
  void emulateLanguage(String language) {
    browser.executeCdpCommand(
        "Emulation.setUserAgentOverride", Map.of("userAgent", "test", "acceptLanguage", language));
  }

  /** Saves a picture of the whole page in {@code target}. */
  void screenshotOfPage(String name) throws IOException {
    Object size =
        browser.executeCdpCommand("Page.getLayoutMetrics", Map.of()).get("cssContentSize");
    Map<Object, Object> clip = new HashMap<>((Map<?, ?>) Objects.requireNonNull(size));
    clip.put("scale", 1);
    Object picture =
        browser
            .executeCdpCommand(
                "Page.captureScreenshot", Map.of("captureBeyondViewport", true, "clip", clip))
            .get("data");
    Files.write(Path.of("target", name + ".png"), Base64.getDecoder().decode("" + picture));
  }

  /** Saves pictures of the page on a phone and on a desktop, and asserts that it fits both. */
  void assertFitsBothWidths(String name) throws IOException {
    for (int width : List.of(375, 1_280)) {
      emulateScreen(width, "light");
      screenshotOfPage(name + "-" + width);
      assertThat(evaluate("document.documentElement.scrollWidth <= " + width))
          .as("%s fits %s px", name, width)
          .isTrue();
    }
  }

  /** Saves a screenshot in {@code target} for manual review. */
  void screenshot(String name) throws IOException {
    Files.write(Path.of("target", name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
  }

  @Override
  public void close() {
    try {
      SharedBrowser.reset();
    } finally {
      shop.close();
    }
  }
}
