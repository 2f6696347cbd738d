package io.orderingengine.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs each example program, and checks its output. */
final class ExampleProgramsTest {
  private static final String[] NO_ARGS = {};

  @Test
  void readmeExampleEndsWithPaidOrder() throws Exception {
    assertThat(OutputCapture.linesOf(out -> FirstTenMinutesMain.main(NO_ARGS)))
        .containsExactly("AWAITING_SHIPMENT");
  }

  @Test
  void databaseExampleKeepsOrderAcrossRuns() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> DatabaseMain.main(NO_ARGS));

    assertThat(lines).hasSize(3);
    assertThat(lines.get(0)).matches("checked out: order \\d+ is PAID: 8000");
    assertThat(answer(lines.get(1))).isEqualTo(answer(lines.get(0)));
    assertThat(lines.get(2)).isEqualTo("balance:     42000");
    assertThat(OutputCapture.linesOf(out -> DatabaseMain.main(NO_ARGS))).isEqualTo(lines);
  }

  @Test
  void transactionExampleWritesOrderAndParcelAtomically() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> HostTransactionMain.main(NO_ARGS));

    assertThat(lines).hasSize(2);
    assertThat(lines.get(0)).matches("committed: order \\d+, parcels: 1");
    assertThat(lines.get(1)).isEqualTo("undone: OUT_OF_STOCK, parcels: 1");
  }

  @Test
  void couponExampleEnforcesIssuePeriodAndLimits() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> CouponsMain.main(NO_ARGS));

    assertThat(lines).hasSize(5);
    assertThat(lines.get(0)).startsWith("Ada, too early: COUPON_NOT_OPEN");
    assertThat(lines.get(1)).matches("Ada, at noon: +coupon \\d+, good until 2030-06-08T12:00:00Z");
    assertThat(lines.get(2)).startsWith("Ada, again:     COUPON_ALREADY_ISSUED");
    assertThat(lines.get(3)).matches("Bob: +coupon \\d+, .*");
    assertThat(answer(lines.get(3))).isNotEqualTo(answer(lines.get(1)));
    assertThat(lines.get(4)).matches("Eve: +COUPON_SOLD_OUT, .*");
  }

  @Test
  void latePaymentIsRefundedOnceInCardExample() throws Exception {
    assertThat(OutputCapture.linesOf(out -> CardPaymentMain.main(NO_ARGS)))
        .containsExactly(
            "reported:     PAID",
            "once more:    PAID",
            "after cancel: CANCELLED",
            "once more:    CANCELLED",
            "the job runs",
            "  4000 go back to charge-2",
            "  the connection was lost",
            "the job runs",
            "  the provider knows this key",
            "the job runs");
  }

  @Test
  @Timeout(60)
  void plainShopExampleDeliversEventsAndSendsRefunds() throws Exception {
    assertThat(OutputCapture.linesOf(out -> PlainShopMain.main(NO_ARGS)))
        .containsExactly("the warehouse ships the order", "refunded 4000 to charge-1");
  }

  @Test
  void deliveryAndTaxExampleMatchesTableInDocs() throws Exception {
    List<String> table = OutputCapture.linesOf(out -> DeliveryAndTaxMain.main(NO_ARGS));
    assertThat(Files.readAllLines(Path.of("../../docs/guide/refunds.md"))).containsSequence(table);
  }

  /** Takes one second, which is the backoff after the failed delivery. */
  @Test
  void eventsExampleRetriesFailedDelivery() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> EventsMain.main(NO_ARGS));

    assertThat(lines).hasSize(3);
    String order = lines.stream().filter(line -> line.startsWith("sold: ")).findAny().orElseThrow();
    String path = "/orders/" + order.substring("sold: order ".length());
    assertThat(lines).containsSubsequence(path + " 503", path + " 200");
  }

  @Test
  void payLaterExamplePrintsExpectedOutput() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> PayLaterMain.main(NO_ARGS));

    assertThat(lines).hasSize(5);
    assertThat(lines.get(0)).isEqualTo("placed 3, to be paid by 2030-06-01T12:30:00Z; in stock: 0");
    assertThat(lines.get(1)).isEqualTo("paid:      PAID");
    assertThat(lines.get(2)).isEqualTo("cancelled: CANCELLED");
    assertThat(lines.get(3)).startsWith("too late:  NOT_PAYABLE, ");
    assertThat(lines.get(4)).isEqualTo("expired:   1; in stock: 2");
  }

  @Test
  void retryExampleReturnsSameOrderForSameKey() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> SafeRetryMain.main(NO_ARGS));

    assertThat(lines).hasSize(6);
    assertThat(lines.get(0)).isEqualTo("order found?   false");
    assertThat(lines.get(1)).matches("sent: +order \\d+");
    assertThat(answer(lines.get(2))).isEqualTo(answer(lines.get(1)));
    assertThat(lines.get(3)).startsWith("with one more: KEY_REUSED, ");
    assertThat(lines.get(4)).isEqualTo("order found?   true");
    assertThat(lines.get(5)).isEqualTo("balance:       2000");
  }

  @Test
  void nightlyJobExampleIsIdempotent() throws Exception {
    assertThat(OutputCapture.linesOf(out -> NightlyJobMain.main(NO_ARGS)))
        .containsExactly(
            "in stock: 103 MUG-R", "order more: MUG-B", "in stock: 103 MUG-R", "order more: MUG-B");
  }

  @Test
  void paginationExamplePrintsEachRowOnce() throws Exception {
    assertThat(OutputCapture.linesOf(out -> PagesMain.main(NO_ARGS)))
        .containsExactly(
            "orders: [700, 600, 500]",
            "orders: [400, 300, 200]",
            "orders: [100]",
            "history: [10000, -100, -200, -300]",
            "history: [-400, -500, -600, -700]");
  }

  private static String answer(String line) {
    return line.substring(line.indexOf(':') + 1).strip();
  }
}
