package io.orderingengine.examples.shop.demo;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.Crowd;
import io.orderingengine.examples.shop.ShopApplication;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

  /** Starting Chromium is slow, so tests share it. Each shop has its own port and local storage. */
  private static @Nullable ChromeDriver shared;

  private final ConfigurableApplicationContext shop;
  final ChromeDriver browser;

  ShopBrowserFixture(String path, String... settings) {
    Optional<File> chromium = program("chromium");
    Optional<File> driver = program("chromedriver");
    boolean isInstalled = chromium.isPresent() && driver.isPresent();
    if (!isInstalled && Boolean.parseBoolean(System.getenv("CI"))) {
      throw new IllegalStateException("CI=true, but chromium and chromedriver are not on the PATH");
    }
    assumeTrue(isInstalled, "no chromium and chromedriver on PATH");
    shop =
        SpringApplication.run(
            ShopApplication.class,
            Stream.concat(Stream.of("--server.port=0", "--demo.orders=false"), Stream.of(settings))
                .toArray(String[]::new));
    browser = browser(chromium.get(), driver.get());
    emulateScreen(1280, "light");
    String port = shop.getEnvironment().getRequiredProperty("local.server.port");
    browser.get("http://localhost:" + port + path);
  }

  private static ChromeDriver browser(File chromium, File driver) {
    if (shared != null) {
      return shared;
    }
    var service = new ChromeDriverService.Builder().usingDriverExecutable(driver).build();
    var options = new ChromeOptions().setBinary(chromium);
    // Customers' browsers have a back/forward cache, which the driver would switch off.
    options.setExperimentalOption("excludeSwitches", List.of("disable-back-forward-cache"));
    options.addArguments(
        "--headless=new",
        "--window-size=1280,900",
        "--disable-background-networking",
        "--disable-component-update",
        // The toolbar's own pages and a spare process take a third of the browser's time.
        "--disable-features=InitialWebUI,WebUIReloadButton,WebUIOmniboxPopup,WebUIOmniboxAimPopup,"
            + "SpareRendererForSitePerProcess",
        "--no-proxy-server");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    shared = new ChromeDriver(service, options);
    return shared;
  }

  /** Ends the shared browser. A test class calls this after its last test. */
  static void quitBrowser() {
    if (shared != null) {
      shared.quit();
      shared = null;
    }
  }

  private static Optional<File> program(String name) {
    return Stream.of(System.getenv("PATH").split(Pattern.quote(File.pathSeparator)))
        .map(folder -> new File(folder, name))
        .filter(File::canExecute)
        .findFirst();
  }

  OrderingEngine engine() {
    return bean(OrderingEngine.class);
  }

  <T> T bean(Class<T> type) {
    return shop.getBean(type);
  }

  void whileFull(Runnable visits) {
    Crowd.fill(shop, visits);
  }

  WebElement find(String selector) {
    return browser.findElement(By.cssSelector(selector));
  }

  void click(String selector) {
    until(selector + " can be clicked", () -> find(selector).isEnabled());
    // The driver would scroll it to the top, under the sticky message.
    browser.executeScript(
        "document.querySelector(arguments[0]).scrollIntoView({block: 'center'})", selector);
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
  private String text() {
    return String.valueOf(
        browser.executeScript("return document.querySelector('main')?.innerText"));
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

  /** Saves a screenshot in {@code target} for manual review. */
  void screenshot(String name) throws IOException {
    Files.write(Path.of("target", name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
  }

  /** Saves a screenshot that includes what is below the window. */
  void screenshotWholePage(String name) throws IOException {
    Object clip =
        browser.executeScript(
            "return {x: 0, y: 0, scale: 1, width: innerWidth, height: document.body.scrollHeight}");
    Map<String, Object> shot =
        browser.executeCdpCommand(
            "Page.captureScreenshot", Map.of("captureBeyondViewport", true, "clip", clip));
    Files.write(
        Path.of("target", name + ".png"), Base64.getDecoder().decode((String) shot.get("data")));
  }

  @Override
  public void close() {
    browser.get("about:blank");
    shop.close();
  }
}
