package io.orderingengine.contract;

import io.orderingengine.contract.books.BooksContract;
import io.orderingengine.contract.model.ModelContract;
import io.orderingengine.contract.support.LogOnFailureExtension;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The store contract without the group commit tests. Extend this class for a store that never
 * groups commands, such as a store that joins the application's transactions.
 */
@ExtendWith(LogOnFailureExtension.class)
public abstract class CommandContractSuite {
  /** Returns a fixture with a new, empty store. */
  protected abstract StoreFixture newFixture();

  /**
   * Returns the number of users who race for 100 coupons. Override with a smaller number if
   * registering users is slow.
   */
  protected int people() {
    return 10_000;
  }

  /**
   * Returns the number of random call sequences to compare with the model. Override with a smaller
   * number if creating a store is slow.
   */
  protected int sequences() {
    return 2_000;
  }

  @Nested
  class ProductSearch extends ProductQueryContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class IdSearch extends IdSearchContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Users extends UsersContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Erasure extends ErasureContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class HiddenWriteOffs extends HiddenWriteOffsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Balances extends BalancesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Catalog extends CatalogContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ExternalIds extends ExternalIdsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class StockHistory extends StockHistoryContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Coupons extends CouponsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CouponTerms extends CouponTermsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CouponProducts extends CouponProductsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CouponEnds extends CouponEndsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CouponReturns extends CouponReturnsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CustomerLimits extends CustomerLimitsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OrderQueries extends OrderQueryContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ConditionalCommands extends ConditionalCommandsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Bulk extends BulkContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class BulkShipping extends BulkShippingContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class StockFeeds extends StockFeedContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Holds extends HoldsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Edits extends EditsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class EditHistories extends EditHistoriesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class StackedCoupons extends StackedCouponsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class StackedCouponModel extends StackedCouponModelContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class SalesByProduct extends SalesByProductContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Invoices extends InvoicesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class MissingUnits extends MissingUnitsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class BankTransfers extends BankTransferContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class WrongTransfers extends WrongTransferContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class PaymentCorrection extends PaymentCorrectionContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class IncomingStock extends IncomingStockContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class StockOnHand extends StockOnHandContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Shipments extends ShipmentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Checkouts extends CheckoutContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Payments extends PaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class PaidLater extends PaidLaterContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OutsidePayments extends OutsidePaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Ledger extends LedgerContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class FailingHandlers extends FailingHandlersContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class DashboardRefunds extends DashboardRefundsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class RecordedFacts extends RecordedFactsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class WriteOffs extends WriteOffsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ClosedMarks extends ClosedMarkContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class RefundLeases extends RefundLeasesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ReturnLines extends ReturnLinesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class SeveralPayments extends SeveralPaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OvertakenLookups extends OvertakenLookupsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class SharedPaymentIds extends SharedPaymentIdsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CheckoutKeys extends CheckoutKeysContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class SeveralParcels extends SeveralParcelsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class UnwantedPayments extends UnwantedPaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class FeatureInteractions extends FeatureInteractionsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OpenPayments extends OpenPaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CouponChanges extends CouponChangesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Replays extends ReplaysContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Histories extends HistoryContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Statements extends StatementsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ShopReports extends ReportsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Parcels extends ParcelsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Shelves extends ShelfContract {
    @Override
    protected int histories() {
      return Math.max(2, Math.min(40, sequences() / 50));
    }

    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class RefundSending extends RefundSendingContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class AmountDue extends AmountDueContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Repayments extends RepaymentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class MoneyFromOutside extends MoneyFromOutsideContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OrderParts extends OrderPartsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class StoredPaymentRows extends StoredPaymentsSuite {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Events extends EventsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class EventOutages extends EventOutagesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Refunds extends RefundsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class RefundLines extends RefundLinesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Details extends DetailsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class RefundedParts extends RefundPartsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Tax extends TaxContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OrderMoney extends OrderMoneyContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class RandomMoney extends RandomMoneyContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }

    @Override
    protected int orders() {
      return Math.max(1, sequences() / 20);
    }
  }

  @Nested
  class CopiedRows extends CopiedRowsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class WhoMay extends WhoMayContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ChosenIds extends ChosenIdsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class BestSellers extends BestSellersContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ShopSwitches extends ShopSwitchesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class SalesPeriods extends SalesPeriodsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Pages extends PagesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Arguments extends ArgumentsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Commits extends CommitContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Guards extends GuardsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CartAmounts extends CartAmountsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class FarTimes extends FarTimesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Overtaken extends OvertakenContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OvertakenMoney extends OvertakenMoneyContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Racing extends RacesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }

    @Override
    protected int people() {
      return CommandContractSuite.this.people();
    }
  }

  @Nested
  class Audited extends AuditContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class AuditedMoney extends AuditMoneyContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ReportFindings extends ReportFindingsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class InvoiceEnds extends InvoiceEndsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Transfers extends TransfersContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Accounts extends AccountsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class StoreCredit extends StoreCreditContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Collecting extends CollectionContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class LateCredit extends LateCreditContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class BalanceReport extends BalanceReportContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Journal extends JournalContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class TopUps extends TopUpsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Payouts extends PayoutsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CreditToCard extends CreditToCardContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Replacements extends ReplacementsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Waivers extends WaiversContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Exchanges extends ExchangesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Metadata extends MetadataContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class Quotes extends QuotesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class ReplacingCarts extends ReplacingCartsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class OwnPrices extends OwnPricesContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class SessionCarts extends SessionCartsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class PaymentPage extends PaymentPageContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class CouponClaims extends CouponClaimsContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class HistoryOrder extends HistoryOrderContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }
  }

  @Nested
  class AgainstTheBooks extends BooksContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }

    @Override
    protected int seeds() {
      return Math.max(2, Math.min(16, sequences() / 50));
    }
  }

  @Nested
  class AgainstTheModel extends ModelContract {
    @Override
    protected StoreFixture newFixture() {
      return CommandContractSuite.this.newFixture();
    }

    @Override
    protected int sequences() {
      return CommandContractSuite.this.sequences();
    }
  }
}
