package io.orderingengine.examples.shop;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.orderingengine.OrderingEngine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
    Optional<File> chromium = program("chromium");
    Optional<File> driver = program("chromedriver");
    boolean isInstalled = chromium.isPresent() && driver.isPresent();
    if (!isInstalled && Boolean.parseBoolean(System.getenv("CI"))) {
      throw new IllegalStateException("CI=true, but chromium and chromedriver are not on the PATH");
    }
    assumeTrue(isInstalled, "no chromium and chromedriver on PATH");
    shop = SpringApplication.run(ShopApplication.class, "--server.port=0");
    var service = new ChromeDriverService.Builder().usingDriverExecutable(driver.get()).build();
    var options = new ChromeOptions().setBinary(chromium.get());
    options.addArguments(
        "--headless=new",
        "--window-size=1280,900",
        "--disable-background-networking",
        "--disable-component-update",
        "--no-proxy-server");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    browser = new ChromeDriver(service, options);
    String port = shop.getEnvironment().getRequiredProperty("local.server.port");
    browser.get("http://localhost:" + port + path);
  }

  private static Optional<File> program(String name) {
    return Stream.of(System.getenv("PATH").split(Pattern.quote(File.pathSeparator)))
        .map(folder -> new File(folder, name))
        .filter(File::canExecute)
        .findFirst();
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

  @Override
  public void close() {
    browser.quit();
    shop.close();
  }
}
