package io.orderingengine.examples.shop;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.orderingengine.OrderingEngine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A running example shop and a headless Chromium that shows one of its pages. The test is skipped
 * if Chromium is not installed.
 */
final class ShopBrowserFixture implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ConfigurableApplicationContext shop;
  final ChromeDriver browser;

  ShopBrowserFixture(String path) {
    this(path, List.of(), ShopApplication.class);
  }

  /**
   * Starts the shop and the browser, and opens {@code path}.
   *
   * @param settings arguments such as {@code --spring.datasource.url=...}
   * @param sources the application class and additional configuration classes
   */
  ShopBrowserFixture(String path, List<String> settings, Class<?>... sources) {
    Optional<File> chromium = program("chromium");
    Optional<File> driver = program("chromedriver");
    boolean isInstalled = chromium.isPresent() && driver.isPresent();
    if (!isInstalled && Boolean.parseBoolean(System.getenv("CI"))) {
      throw new IllegalStateException("CI=true, but chromium and chromedriver are not on the PATH");
    }
    assumeTrue(isInstalled, "no chromium and chromedriver on PATH");
    shop =
        new SpringApplication(sources)
            .run(
                Stream.concat(Stream.of("--server.port=0"), settings.stream())
                    .toArray(String[]::new));
    var service = new ChromeDriverService.Builder().usingDriverExecutable(driver.get()).build();
    var options = new ChromeOptions().setBinary(chromium.get());
    options.addArguments(
        "--headless=new",
        "--window-size=1280,900",
        "--disable-background-networking",
        "--disable-component-update",
        "--no-proxy-server",
        "--host-resolver-rules=MAP *.shop.test 127.0.0.1");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    browser = new ChromeDriver(service, options);
    open(path);
  }

  int port() {
    return shop.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
  }

  void open(String path) {
    browser.get("http://localhost:" + port() + path);
  }

  private static Optional<File> program(String name) {
    return Stream.of(System.getenv("PATH").split(Pattern.quote(File.pathSeparator)))
        .map(folder -> new File(folder, name))
        .filter(File::canExecute)
        .findFirst();
  }

  <T> T bean(Class<T> type) {
    return shop.getBean(type);
  }

  OrderingEngine engine() {
    return shop.getBean(OrderingEngine.class);
  }

  void startShoppers(int shoppers) {
    shop.getBean(ShopperSimulator.class).startShoppers(shoppers);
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

  /** Saves a screenshot in {@code target} for manual review. */
  void screenshot(String name) throws IOException {
    Files.write(Path.of("target", name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
  }

  @Override
  public void close() {
    browser.quit();
    shop.close();
  }
}
