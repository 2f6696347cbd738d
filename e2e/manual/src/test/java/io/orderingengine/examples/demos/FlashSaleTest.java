package io.orderingengine.examples.demos;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.io.File;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.OptionalLong;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("everything")
final class FlashSaleTest {
  @ParameterizedTest
  @ValueSource(strings = {"h2", "memory"})
  void saleSellsOutAndPassesVerification(String store) throws Exception {
    DemoRun run =
        DemoRun.of(
            FlashSale::run,
            "shoppers=400",
            "stock=50",
            "coupons=60",
            "callers=8",
            "store=" + store);

    assertThat(run.exitCode()).isZero();
    assertThat(run.lines())
        .anyMatch(line -> line.matches("console +50 +0"))
        .anyMatch(line -> line.matches("coupon +60 +0"))
        .anyMatch(line -> line.matches("Rejections .*340 COUPON_SOLD_OUT.* OUT_OF_STOCK"))
        .anyMatch(line -> line.matches("OK: the audit of [\\d,]+ rows is clean, .*"));
    String chart = run.lines().get(run.lines().size() - 1);
    assertThat(ImageIO.read(new File(chart.substring("Chart: ".length())))).isNotNull();
  }

  /** Takes about ten seconds, mostly to measure the plain UPDATE baseline. */
  @Test
  @Tag("everything")
  void throughputIsComparedWithBaselineWhenUsingJdbc() throws Exception {
    String url = "jdbc:h2:mem:sale;DB_CLOSE_DELAY=-1";

    DemoRun run = DemoRun.of(FlashSale::run, "shoppers=100", "callers=4", "jdbc.url=" + url);

    assertThat(run.exitCode()).isZero();
    assertThat(run.lines())
        .anyMatch(
            line ->
                line.matches(
                    "Throughput +[\\d,]+ checkouts per second, [\\d.]+ times the rate"
                        + " of plain UPDATEs of one row \\([1-9][\\d,]*\\)"));
    try (Connection connection = DriverManager.getConnection(url);
        ResultSet tables = connection.getMetaData().getTables(null, "PUBLIC", "%", null)) {
      assertThat(tables.next()).isFalse();
    }
  }

  @Test
  void verificationPassesWithCorrectStore() throws Exception {
    assertThat(sell(InMemoryStore.create()).exitCode()).isZero();
  }

  @Test
  void verificationDetectsOverselling() throws Exception {
    assertProblem(
        BuggyDemoStore.overselling(InMemoryStore.create()),
        "- stock of option \\d+ is 70, but the other rows add up to -\\d+");
  }

  @Test
  void verificationDetectsLostOrder() throws Exception {
    assertProblem(
        BuggyDemoStore.losing(Table.ORDERS, InMemoryStore.create()),
        "- user \\d+ received Optional\\[Order\\[.*, but the store has Optional.empty");
  }

  @Test
  void verificationDetectsLostCoupon() throws Exception {
    assertProblem(
        BuggyDemoStore.losing(Table.ISSUED_COUPONS, InMemoryStore.create()),
        "- 21 shoppers received a coupon, but the store has 20");
  }

  @Test
  void verificationDetectsDuplicateOrder() throws Exception {
    assertProblem(
        BuggyDemoStore.forgettingKeys(InMemoryStore.create()), "- user \\d+ has two orders");
  }

  private static void assertProblem(OrderingStore store, String problem) throws Exception {
    DemoRun run = sell(store);

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.lines()).anyMatch(line -> line.matches(problem));
  }

  /** Runs a sale with a single caller, so that the result is deterministic. */
  private static DemoRun sell(OrderingStore store) throws Exception {
    var sale = new FlashSale(400, 50, 20, 1);
    return DemoRun.of(
        (options, out) -> sale.run(new InMemoryDemoStorage(store), OptionalLong.empty(), out));
  }
}
