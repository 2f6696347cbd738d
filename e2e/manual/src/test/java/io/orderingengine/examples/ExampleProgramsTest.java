package io.orderingengine.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs each example program, and checks its output. */
@Tag("everything")
final class ExampleProgramsTest {
  private static final String[] NO_ARGS = {};

  @Test
  void readmeExampleEndsWithPaidOrder() throws Exception {
    assertThat(OutputCapture.linesOf(out -> FirstTenMinutesMain.main(NO_ARGS)))
        .containsExactly("order state: AWAITING_SHIPMENT");
  }

  @Test
  void databaseExampleKeepsOrderAcrossRuns() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> DatabaseMain.main(NO_ARGS));

    assertThat(lines).hasSize(3);
    assertThat(lines.get(0)).matches("checked out: +order \\d+ is AWAITING_SHIPMENT, paid 8000");
    assertThat(answer(lines.get(1))).isEqualTo(answer(lines.get(0)));
    assertThat(lines.get(2)).isEqualTo("Ada's balance:   42000");
    assertThat(OutputCapture.linesOf(out -> DatabaseMain.main(NO_ARGS))).isEqualTo(lines);
  }

  @Test
  void transactionExampleWritesOrderAndParcelAtomically() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> HostTransactionMain.main(NO_ARGS));

    assertThat(lines).hasSize(4);
    assertThat(lines.get(0)).matches("checkout 1: committed order \\d+");
    assertThat(lines)
        .endsWith(
            "  rows in the parcel table: 1",
            "checkout 2: rolled back after OUT_OF_STOCK",
            "  rows in the parcel table: 1");
  }

  @Test
  void couponExampleEnforcesIssuePeriodAndLimits() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> CouponsMain.main(NO_ARGS));

    assertThat(lines).hasSize(5);
    assertThat(lines.get(0)).startsWith("Ada, too early: rejected with COUPON_NOT_OPEN");
    assertThat(lines.get(1))
        .matches("Ada, at noon: +issued coupon \\d+, valid until 2030-06-08T12:00:00Z");
    assertThat(lines.get(2)).startsWith("Ada, again:     rejected with COUPON_ALREADY_ISSUED");
    assertThat(lines.get(3)).matches("Bob, second: +issued coupon \\d+, .*");
    assertThat(answer(lines.get(3))).isNotEqualTo(answer(lines.get(1)));
    assertThat(lines.get(4)).matches("Eve, third: +rejected with COUPON_SOLD_OUT: .*");
  }

  @Test
  void latePaymentIsRefundedOnceInCardExample() throws Exception {
    assertThat(outputAndLogOf(CardPaymentMain.class))
        .map(line -> line.replaceFirst("(engine log:).*", "$1"))
        .containsExactly(
            "payment webhook:            order is AWAITING_SHIPMENT",
            "duplicate webhook:          order is AWAITING_SHIPMENT",
            "webhook after cancellation: order is CANCELLED",
            "duplicate webhook:          order is CANCELLED",
            "maintenance run 1:",
            "  provider: refunded 4000 of charge-2",
            "  provider: the response is lost",
            "  engine log:",
            "maintenance run 2:",
            "  provider: same idempotency key, so no second refund");
  }

  @Test
  @Timeout(60)
  void plainShopExampleDeliversEventsAndSendsRefunds() throws Exception {
    assertThat(OutputCapture.linesOf(out -> PlainShopMain.main(NO_ARGS)))
        .containsExactly(
            "warehouse: received the ORDER_PAID event",
            "customer:  cancels the order before it ships",
            "provider:  refunded 4000 of charge-1");
  }

  @Test
  void deliveryAndTaxExampleRefundsWhatWasPaid() throws Exception {
    List<String> table = OutputCapture.linesOf(out -> DeliveryAndTaxMain.main(NO_ARGS));
    assertThat(table)
        .endsWith(
            "| 8% tax                     |   1680 |       |         |",
            "| paid                       |  22680 | 17680 |    5000 |",
            "| one pair of socks returned |   1080 |  1080 |       0 |",
            "| delivery fee refunded      |   3240 |  3240 |       0 |",
            "| the rest cancelled         |  18360 | 13360 |    5000 |");
  }

  /** Takes one second, which is the backoff after the failed delivery. */
  @Test
  void eventsExampleRetriesFailedDelivery() throws Exception {
    List<String> lines = outputAndLogOf(EventsMain.class);

    assertThat(lines).hasSize(4).anyMatch(line -> line.startsWith("  engine log: "));
    String sold = lines.stream().filter(line -> line.startsWith("shop: ")).findAny().orElseThrow();
    String put = "warehouse: PUT /orders/" + sold.substring("shop: sold order ".length());
    assertThat(lines).containsSubsequence(put + " returns 503", put + " returns 200");
  }

  @Test
  void payLaterExamplePrintsExpectedOutput() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> PayLaterMain.main(NO_ARGS));

    assertThat(lines).hasSize(5);
    assertThat(lines.get(0))
        .isEqualTo("placed 3 orders, to be paid by 2030-06-01T12:30:00Z; mugs in stock: 0");
    assertThat(lines.get(1)).isEqualTo("pay the first:      order is AWAITING_SHIPMENT");
    assertThat(lines.get(2)).isEqualTo("cancel the second:  order is CANCELLED");
    assertThat(lines.get(3)).startsWith("pay the third late: rejected with NOT_PAYABLE: ");
    assertThat(lines.get(4)).isEqualTo("maintenance:        expired 1 order; mugs in stock: 2");
  }

  @Test
  void retryExampleReturnsSameOrderForSameKey() throws Exception {
    List<String> lines = OutputCapture.linesOf(out -> SafeRetryMain.main(NO_ARGS));

    assertThat(lines).hasSize(6);
    assertThat(lines.get(0)).isEqualTo("key has an order:     false");
    assertThat(lines.get(1)).matches("checkout: +order \\d+");
    assertThat(answer(lines.get(2))).isEqualTo(answer(lines.get(1)));
    assertThat(lines.get(3)).startsWith("same key, other cart: rejected with KEY_REUSED: ");
    assertThat(lines.get(4)).isEqualTo("key has an order:     true");
    assertThat(lines.get(5)).isEqualTo("Ada's balance:        2000");
  }

  @Test
  void nightlyJobExampleIsIdempotent() throws Exception {
    assertThat(OutputCapture.linesOf(out -> NightlyJobMain.main(NO_ARGS)))
        .containsExactly(
            "first run:",
            "  stock of MUG-R after the delivery: 103",
            "  low stock: MUG-B",
            "second run, which must not add the delivery again:",
            "  stock of MUG-R after the delivery: 103",
            "  low stock: MUG-B");
  }

  @Test
  void paginationExamplePrintsEachRowOnce() throws Exception {
    assertThat(OutputCapture.linesOf(out -> PagesMain.main(NO_ARGS)))
        .containsExactly(
            "page of order totals, newest first: [700, 600, 500]",
            "page of order totals, newest first: [400, 300, 200]",
            "page of order totals, newest first: [100]",
            "page of balance changes, oldest first: [10000, -100, -200, -300]",
            "page of balance changes, oldest first: [-400, -500, -600, -700]");
  }

  /** Runs a program in its own JVM, because the program sets the format of the JVM's log. */
  private static List<String> outputAndLogOf(Class<?> program) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Path output = Files.createTempFile("example", ".txt");
    var command =
        new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), program.getName());
    command
        .environment()
        .keySet()
        .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")); // the JVM prints them
    Process process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("has ended").isTrue();
      return Files.readAllLines(output);
    } finally {
      process.destroyForcibly();
      Files.delete(output);
    }
  }

  private static String answer(String line) {
    return line.substring(line.indexOf(':') + 1).strip();
  }
}
