package io.orderingengine.manual.operations;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static io.orderingengine.manual.operations.InvoicingShop.DOCUMENTS_PER_TRADE;
import static io.orderingengine.manual.operations.InvoicingShop.FIRST_DAY;
import static io.orderingengine.manual.operations.InvoicingShop.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.OrderId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/integrations/recipes.md#invoice-numbers until every document has its number. */
final class InvoiceNumbersTest {
  private static void runLater(InvoicingShop shop) {
    shop.clock.advance(Duration.ofMinutes(2));
    shop.job().run();
  }

  @Test
  void everyKindOfDocumentGetsOneNumberAfterAMinute() throws IOException {
    try (var shop = new InvoicingShop(H2)) {
      shop.trade();
      shop.job().run();
      assertThat(shop.numbered()).isEmpty();

      runLater(shop);
      runLater(shop);

      assertThat(shop.numbered()).isEqualTo(shop.issuedOn(FIRST_DAY));
      assertThat(shop.engine.reports().invoices(FIRST_DAY, FIRST_DAY, ZONE))
          .map(each -> each.type() + " " + each.gross())
          .containsExactly(
              "INVOICE 2000",
              "CREDIT_NOTE -1000",
              "INVOICE 2000",
              "CANCELLATION -2000",
              "INVOICE 2000",
              "CREDIT_NOTE -100",
              "INVOICE 2000",
              "CANCELLATION -2000",
              "INVOICE 2000",
              "INVOICE 2000",
              "CANCELLATION -2000",
              "INVOICE 2000");
    }
  }

  @Tag("everything")
  @OnEachDatabase({H2, POSTGRESQL, MYSQL})
  void twoJobsWithRollbacksAndARestartLeaveNoGap(DatabaseKind kind) throws IOException {
    int days = 6;
    var rollbacks = new AtomicInteger();
    try (var shop = new InvoicingShop(kind)) {
      for (int day = 0; day < days; day++) {
        shop.trade();
        shop.clock.advance(Duration.ofMinutes(2));
        List<String> before = shop.numbered();
        InvoiceNumberJob dying = shop.jobThatFails(sql -> sql.startsWith("UPDATE"));
        assertThatThrownBy(dying::run).hasStackTraceContaining("crash");
        assertThat(shop.numbered()).isEqualTo(before);
        if (day == days / 2) {
          shop.restart();
        }

        Runnable job = () -> runDespiteRollbacks(shop, rollbacks);
        CompletableFuture<Void> sales =
            CompletableFuture.runAsync(shop::trade, task -> new Thread(task).start());
        JdbiShop.runConcurrently(job, job);
        sales.join();
        shop.clock.advance(Duration.ofDays(1));
      }
      runLater(shop);

      assertThat(rollbacks).hasValueGreaterThanOrEqualTo(days);
      assertThat(shop.numbered())
          .hasSize(days * 2 * DOCUMENTS_PER_TRADE)
          .isEqualTo(
              Stream.iterate(FIRST_DAY, day -> day.plusDays(1))
                  .limit(days)
                  .flatMap(day -> shop.issuedOn(day).stream())
                  .toList());
    }
  }

  /** Runs a job that fails at its second insert, then one that fails at its third, and so on. */
  private static void runDespiteRollbacks(InvoicingShop shop, AtomicInteger rollbacks) {
    for (int failing = 2; ; failing++) {
      var left = new AtomicInteger(failing);
      try {
        shop.jobThatFails(sql -> sql.startsWith("INSERT") && left.decrementAndGet() == 0).run();
        return;
      } catch (RuntimeException failure) {
        assertThat(failure).hasStackTraceContaining("crash");
        rollbacks.incrementAndGet();
      }
    }
  }

  @Test
  void jobCatchesUpAfterDaysAndAfterMoreThanAYear() throws IOException {
    try (var shop = new InvoicingShop(H2)) {
      runLater(shop);
      List<String> issued = new ArrayList<>();
      for (int pause : new int[] {1, 4, 370}) {
        shop.trade();
        issued.addAll(shop.issuedOn(LocalDate.ofInstant(shop.clock.instant(), ZONE)));
        shop.clock.advance(Duration.ofDays(pause));
      }

      runLater(shop);

      assertThat(shop.numbered()).hasSize(3 * DOCUMENTS_PER_TRADE).isEqualTo(issued);
    }
  }

  @Test
  void documentOfYesterdayThatCommitsLateGetsTheNextNumber() throws IOException {
    try (var shop = new InvoicingShop(H2)) {
      Instant midnight = FIRST_DAY.plusDays(1).atStartOfDay(ZONE).toInstant();
      shop.clock.set(midnight);
      shop.paid();
      runLater(shop);
      shop.clock.set(midnight.minusSeconds(30));
      shop.shippedUnpaid();
      shop.clock.set(midnight.plusSeconds(600));

      runLater(shop);

      assertThat(shop.numbered())
          .containsExactly(
              shop.issuedOn(FIRST_DAY.plusDays(1)).get(0), shop.issuedOn(FIRST_DAY).get(0));
    }
  }

  @Test
  void documentsBeforeTheFirstDayGetNoNumber() throws IOException {
    try (var shop = new InvoicingShop(H2)) {
      shop.execute("UPDATE invoice_counter SET first_day = ?", FIRST_DAY.plusDays(1));
      shop.paid();
      shop.clock.advance(Duration.ofDays(1));
      shop.paid();

      runLater(shop);
      runLater(shop);

      assertThat(shop.numbered()).hasSize(1).isEqualTo(shop.issuedOn(FIRST_DAY.plusDays(1)));
    }
  }

  /** Follows the changelog's steps for a table that has one number per paid order. */
  @Tag("everything")
  @OnEachDatabase({H2, POSTGRESQL, MYSQL})
  void numbersOfPaidOrdersAreKeptAndTheOtherDocumentsFollow(DatabaseKind kind) throws IOException {
    try (var shop = new InvoicingShop(kind)) {
      shop.shippedUnpaid();
      OrderId paid = shop.paid();
      shop.engine.orders().cancel(paid).orElseThrow();
      shop.execute("CREATE TABLE invoice (order_id BIGINT PRIMARY KEY, invoice_number BIGINT)");
      shop.execute("INSERT INTO invoice VALUES (?, 1)", paid.value());
      shop.execute("UPDATE invoice_counter SET last_number = 1");

      shop.execute(
          "INSERT INTO invoice_document"
              + " SELECT CONCAT(order_id, '-1'), invoice_number, order_id FROM invoice");
      shop.execute("DROP TABLE invoice");
      runLater(shop);

      List<String> issued = shop.issuedOn(FIRST_DAY);
      assertThat(shop.numbered()).containsExactly(issued.get(1), issued.get(0), issued.get(2));
    }
  }
}
