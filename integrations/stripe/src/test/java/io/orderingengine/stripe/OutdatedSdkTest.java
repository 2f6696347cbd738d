package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.testing.TestShop;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the module in an application that pins a stripe-java on which top-ups would fail. */
@Tag("everything")
final class OutdatedSdkTest {
  /** Builds the module. Public, because another class loader loads it. */
  public static final class Application implements Runnable {
    @Override
    public void run() {
      try (TestShop shop = TestShop.open()) {
        StripePayments.builder()
            .apiKey(MockStripe.API_KEY)
            .webhookSecret(MockStripe.SECRET)
            .currency(Currency.getInstance("USD"))
            .build(shop.engine());
      }
    }
  }

  @Test
  void buildNamesTheLowestVersion() throws Exception {
    List<URL> classPath = new ArrayList<>();
    classPath.add(Path.of("target", "outdated-sdk.jar").toRealPath().toUri().toURL());
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!entry.contains("stripe-java")) {
        classPath.add(Path.of(entry).toUri().toURL());
      }
    }
    try (var loader =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Object application =
          loader.loadClass(Application.class.getName()).getConstructor().newInstance();
      assertThatIllegalStateException()
          .isThrownBy(((Runnable) application)::run)
          .withMessageContainingAll("stripe-java 34.1.0 or newer", "33.3.0");
    }
  }
}
