package io.orderingengine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.TaxRates;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the warnings about likely mistakes that a call accepts. */
@Isolated
final class MistakeWarningsTest {
  private final Logger logger = Logger.getLogger("io.orderingengine");
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          warnings.add(new SimpleFormatter().formatMessage(entry));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void listen() {
    logger.addHandler(handler);
  }

  @AfterEach
  void stopListening() {
    logger.removeHandler(handler);
  }

  @Test
  void raceWarnsOnceOfResultsThatHideRejections() {
    try (var shop = TestShop.open()) {
      for (Object result :
          List.of(true, "ok", false, new CompletableFuture<>(), Optional.empty())) {
        assertThat(shop.race(2).run(user -> result).accepted()).isEqualTo(2);
      }
    }
    assertThat(warnings).hasSize(3).allMatch(text -> text.contains("2 calls as accepted"));
  }

  /** Loads the class again, because another test may have caused its one warning. */
  @Test
  void fractionAsTaxRateWarnsOnce() throws Exception {
    URL[] core = {TaxRates.class.getProtectionDomain().getCodeSource().getLocation()};
    try (var loader = new URLClassLoader(core, ClassLoader.getPlatformClassLoader())) {
      var percentAdded =
          loader.loadClass(TaxRates.class.getName()).getMethod("percentAdded", BigDecimal.class);
      for (String rate : List.of("0", "1", "0.19", "0.07")) {
        percentAdded.invoke(null, new BigDecimal(rate));
      }
    }
    assertThat(warnings).singleElement().asString().contains("0.19%", "pass 19 ");
  }

  /** An application's result, with the {@code equals} that people write in a hurry. */
  @SuppressWarnings({"EqualsUnsafeCast", "NullAway"})
  private record Receipt(long number) {
    @Override
    public boolean equals(Object other) {
      return ((Receipt) other).number == number;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(number);
    }
  }

  @Test
  void raceDoesNotCallEqualsOfResults() {
    try (var shop = TestShop.open()) {
      assertThat(shop.race(3).run(buyer -> new Receipt(buyer.id().value())).accepted())
          .isEqualTo(3);
    }
    assertThat(warnings).isEmpty();
  }
}
