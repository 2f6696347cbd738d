package io.orderingengine.contract.reports;

import org.junit.jupiter.api.Nested;

/** The tests of the reports and the audit. */
public abstract class ReportContracts {

  @Nested
  class TotalsAndOpenWork extends TotalsAndOpenWorkContract {}

  @Nested
  class Invoices extends InvoicesContract {}

  @Nested
  class Journal extends JournalContract {}

  @Nested
  class BalanceReport extends BalanceReportContract {}

  @Nested
  class SalesByProduct extends SalesByProductContract {}

  @Nested
  class BestSellers extends BestSellersContract {}

  @Nested
  class BestSellerPeriods extends BestSellerPeriodsContract {}

  @Nested
  class Audit extends AuditContract {}

  @Nested
  class AuditMoney extends AuditMoneyContract {}
}
