package io.orderingengine.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * The headless Chromium that the tests use one after another. It starts on first use, and stops
 * when the JVM exits. A test is skipped if Chromium is not installed.
 */
final class SharedBrowser {
  private static ChromeDriver browser;

  private SharedBrowser() {}

  static synchronized ChromeDriver get() {
    if (browser == null) {
      browser = start();
      Runtime.getRuntime().addShutdownHook(new Thread(browser::quit, "stop Chromium"));
    }
    return browser;
  }

  /** Replaces all tabs with an empty one, and clears the settings that outlive a tab. */
  static synchronized void reset() {
    Set<String> used = browser.getWindowHandles();
    String empty = browser.switchTo().newWindow(WindowType.TAB).getWindowHandle();
    used.forEach(tab -> browser.switchTo().window(tab).close());
    browser.switchTo().window(empty);
    browser.deleteNetworkConditions();
    browser.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    var unused = browser.manage().logs().get("browser"); // reading empties the log
  }

  private static ChromeDriver start() {
    Optional<File> chromium = program("chromium");
    Optional<File> driver = program("chromedriver");
    boolean isInstalled = chromium.isPresent() && driver.isPresent();
    if (!isInstalled && Boolean.parseBoolean(System.getenv("CI"))) {
      throw new IllegalStateException("CI=true, but chromium and chromedriver are not on the PATH");
    }
    assumeTrue(isInstalled, "no chromium and chromedriver on PATH");
    var service = new ChromeDriverService.Builder().usingDriverExecutable(driver.get()).build();
    var options = new ChromeOptions().setBinary(chromium.get());
    options.addArguments(
        "--headless=new",
        "--window-size=1280,900",
        "--disable-background-networking",
        "--disable-component-update",
        // The toolbar's own pages and a spare process take a third of the browser's time.
        "--disable-features=InitialWebUI,WebUIReloadButton,WebUIOmniboxPopup,WebUIOmniboxAimPopup,"
            + "SpareRendererForSitePerProcess",
        "--no-proxy-server",
        "--host-resolver-rules=MAP *.shop.test 127.0.0.1");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    return new ChromeDriver(service, options);
  }

  private static Optional<File> program(String name) {
    return Stream.of(System.getenv("PATH").split(Pattern.quote(File.pathSeparator)))
        .map(folder -> new File(folder, name))
        .filter(File::canExecute)
        .findFirst();
  }
}
