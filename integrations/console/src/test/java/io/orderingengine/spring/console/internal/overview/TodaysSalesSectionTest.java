package io.orderingengine.spring.console.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Checkout;
import io.orderingengine.report.Reports;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.Waits;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class TodaysSalesSectionTest {
  private final AtomicInteger queries = new AtomicInteger();
  private volatile Runnable beforeQuery = () -> {};
  private final ConsoleFixture shop = ConsoleFixture.withReports(this::observed);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 100_000)).item(shop.mug(3_800), 1);

  private Reports observed(Reports reports) {
    return (Reports)
        Proxy.newProxyInstance(
            Reports.class.getClassLoader(),
            new Class<?>[] {Reports.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("totals")) {
                queries.incrementAndGet();
                beforeQuery.run();
              }
              return method.invoke(reports, arguments);
            });
  }

  private void buy() {
    shop.engine.orders().checkout(cart).orElseThrow();
  }

  /**
   * Reloads the overview until it contains {@code text}, because the totals are calculated in the
   * background.
   */
  private void awaitText(String text) {
    Waits.await("the overview shows the text")
        .untilAsserted(() -> assertThat(shop.text("")).contains(text));
  }

  @Test
  void newSaleAppearsImmediatelyWhenQueryIsFast() throws Exception {
    buy();
    awaitText("|Sales|3,800|");
    buy();
    awaitText("|Sales|7,600|");
  }

  @Test
  void slowQueryResultIsCachedForOneMinute() throws Exception {
    beforeQuery = () -> shop.advanceTime(Duration.ofSeconds(2));
    buy();
    awaitText("|Today|Sales|3,800|Paid orders|1|");
    buy();
    for (int refresh = 0; refresh < 5; refresh++) {
      shop.advanceTime(Duration.ofSeconds(10));
      assertThat(shop.text("")).contains("|Sales|3,800|");
    }
    assertThat(queries).hasValue(1);
    shop.advanceTime(Duration.ofSeconds(10));
    awaitText("|Sales|7,600|");
    assertThat(queries).hasValue(2);
    assertThat(shop.text(ConsoleFixture.linkOf(shop.page(""), "<span>Sales")))
        .contains("|Sales|7,600|", "|2026-03-01|")
        .doesNotContain("2026-02-28");
  }

  @Test
  void placeholderIsShownWhileFirstQueryOfDayIsRunning() throws Exception {
    buy();
    shop.advanceTime(Duration.ofHours(3).minusSeconds(1));
    awaitText("|Sales|3,800|");
    var end = new CompletableFuture<@Nullable Void>();
    beforeQuery = end::join;
    shop.advanceTime(Duration.ofSeconds(1)); // it is now midnight in Seoul

    String page =
        Waits.await("the rest of the overview loads")
            .until(() -> shop.pageWithoutReload(""), html -> html.contains("To ship"));
    assertThat(ConsoleFixture.textOf(page))
        .contains("being calculated", "|To ship|1|")
        .doesNotContain("3,800");
    end.complete(null);
    awaitText("|Sales|0|");
  }

  @Test
  void queryErrorIsShownUntilNextQuerySucceeds() throws Exception {
    beforeQuery =
        () -> {
          throw new StoreException("the disk is full", new IllegalStateException());
        };
    awaitText("|Today|Database error: the disk is full|");
    beforeQuery = () -> {};
    awaitText("|Today|Sales|0|");
  }
}
