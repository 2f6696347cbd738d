package io.orderingengine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.StoreContractSuite;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.commons.support.ReflectionSupport;

/** Tests that the store contract prints the engine's log only for failed tests. */
@Isolated
final class ContractLoggingTest {
  private static final String ENGINE = "io.orderingengine.payments";

  private final Extension extension =
      ReflectionSupport.newInstance(
          StoreContractSuite.class.getAnnotation(ExtendWith.class).value()[0]);
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final StreamHandler console = new StreamHandler(output, new SimpleFormatter());

  @BeforeEach
  void addConsole() {
    Logger.getLogger("").addHandler(console);
  }

  @AfterEach
  void removeConsole() {
    Logger.getLogger("").removeHandler(console);
  }

  @Test
  void passedTestHidesOnlyEngineLogAndRestoresLogger() throws Exception {
    ExtensionContext test = start("passes", Optional.empty());
    warn(ENGINE, "injected failure");
    warn("com.example.store", "own warning");
    finish(test);
    warn(ENGINE, "later warning");

    assertThat(printed()).contains("own warning", "later warning").doesNotContain("injected");
    assertThat(Logger.getLogger("io.orderingengine").getHandlers()).isEmpty();
  }

  @Test
  void failedTestPrintsItsLogAfterOverlappingTestPassed() throws Exception {
    ExtensionContext passing = start("passes", Optional.empty());
    warn(ENGINE, "unrelated");
    ExtensionContext failing = start("fails", Optional.of(new AssertionError()));
    warn(ENGINE, "first clue");
    finish(passing);
    warn(ENGINE, "second clue");
    finish(failing);

    assertThat(printed())
        .containsSubsequence("first clue", "second clue")
        .doesNotContain("unrelated");
  }

  private ExtensionContext start(String id, Optional<Throwable> failure) throws Exception {
    var test =
        (ExtensionContext)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ExtensionContext.class},
                (proxy, method, arguments) ->
                    method.getName().equals("getUniqueId") ? id : failure);
    ((BeforeEachCallback) extension).beforeEach(test);
    return test;
  }

  private void finish(ExtensionContext test) throws Exception {
    ((AfterEachCallback) extension).afterEach(test);
  }

  private static void warn(String logger, String message) {
    System.getLogger(logger).log(System.Logger.Level.WARNING, message);
  }

  private String printed() {
    console.flush();
    return output.toString(UTF_8);
  }
}
