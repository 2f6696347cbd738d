package io.orderingengine.spring.console.internal.report;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.Reports;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SlowTaxReportTest {
  private final CountDownLatch database = new CountDownLatch(1);
  private final AtomicInteger taxReads = new AtomicInteger();
  private volatile Duration timeOfTotals = Duration.ZERO;
  private volatile boolean fails;
  private final ConsoleFixture shop = ConsoleFixture.withReports(this::slow);

  SlowTaxReportTest() {
    Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(1_000), 1);
    shop.payByCard(cart.tax(TaxRates.percentAdded(19)), "card");
  }

  private Reports slow(Reports reports) {
    return (Reports)
        Proxy.newProxyInstance(
            Reports.class.getClassLoader(),
            new Class<?>[] {Reports.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("totals")) {
                shop.advanceTime(timeOfTotals);
              } else if (method.getName().equals("taxes")) {
                taxReads.incrementAndGet();
                if (fails || !database.await(2, MINUTES)) {
                  throw new StoreTimeoutException("no turn");
                }
              }
              return method.invoke(reports, arguments);
            });
  }

  @AfterEach
  void answer() {
    database.countDown();
  }

  @Test
  void slowTaxNeverCostsTheTotalsHoweverOftenThePageIsReloaded() throws Exception {
    timeOfTotals = PageReadLimiter.SCAN_TIMEOUT.minusMillis(20);
    for (int i = 0; i <= PageReadLimiter.MAX_CONCURRENT_READS; i++) {
      assertThat(shop.text("reports"))
          .contains("|Revenue incl. tax|1,190|", "|All|1|1,190|", "could not be loaded")
          .doesNotContain("19%");
    }
    assertThat(taxReads).hasValueLessThanOrEqualTo(1);

    timeOfTotals = Duration.ZERO;
    database.countDown();
    assertThat(shop.text("reports")).contains("|19%|").doesNotContain("could not be loaded");
  }

  @Test
  void shopWithoutRatesDoesNotSumItsTax() throws Exception {
    database.countDown();
    ConsoleFixture untaxed = ConsoleFixture.withReports(this::slow);
    untaxed.payByCard(Checkout.by(untaxed.customer("Ada", 0)).item(untaxed.mug(1_000), 1), "card");

    assertThat(untaxed.text("reports"))
        .contains("|Revenue incl. tax|1,000|")
        .doesNotContain("Tax by rate");
    assertThat(taxReads).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"en, could not be loaded", "ko, 불러오지 못했습니다"})
  void failedTaxLeavesTheTotalsAndOffersTheExport(String language, String notice) throws Exception {
    fails = true;
    shop.language = language;

    assertThat(shop.page("reports")).contains("1,190", notice, "no turn", "taxes.csv");
  }
}
