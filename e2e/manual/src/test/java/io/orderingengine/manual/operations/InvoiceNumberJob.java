package io.orderingengine.manual.operations;

import io.orderingengine.report.Invoice;
import io.orderingengine.report.Reports;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/** The job of docs/integrations/recipes.md#invoice-numbers. */
record InvoiceNumberJob(Jdbi jdbi, Reports reports, Clock clock, ZoneId zone) {
  // tag::invoiceNumbers[]
  /** Numbers the new documents, oldest first. Runs every few minutes, in any process. */
  void run() {
    Instant settled = clock.instant().minusSeconds(60);
    String start = "SELECT first_day FROM invoice_counter";
    LocalDate day = jdbi.withHandle(handle -> handle.select(start).mapTo(LocalDate.class).one());
    for (; !day.isAfter(LocalDate.ofInstant(settled, zone)); day = day.plusDays(1)) {
      Stream<Invoice> documents = reports.invoices(day, day, zone);
      number(documents.filter(each -> each.issuedAt().isBefore(settled)).toList(), day);
    }
  }

  void number(List<Invoice> documents, LocalDate day) {
    String lock = "SELECT last_number FROM invoice_counter FOR UPDATE";
    String known = "SELECT COUNT(*) FROM invoice_document WHERE document_key = ?";
    String insert = "INSERT INTO invoice_document VALUES (?, ?, ?)";
    String save = "UPDATE invoice_counter SET last_number = ?, first_day = GREATEST(first_day, ?)";
    jdbi.useTransaction(
        handle -> {
          long number = handle.select(lock).mapTo(long.class).one();
          for (Invoice each : documents) {
            if (handle.select(known, each.key()).mapTo(long.class).one() == 0) {
              handle.execute(insert, each.key(), ++number, each.orderId().value());
            }
          }
          handle.execute(save, number, day.minusDays(1));
        });
  }
  // end::invoiceNumbers[]
}
