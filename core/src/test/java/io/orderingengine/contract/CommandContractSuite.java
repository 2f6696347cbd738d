package io.orderingengine.contract;

import io.orderingengine.contract.balances.BalanceContracts;
import io.orderingengine.contract.books.BooksContract;
import io.orderingengine.contract.calls.CallContracts;
import io.orderingengine.contract.catalog.CatalogContracts;
import io.orderingengine.contract.checkout.CheckoutContracts;
import io.orderingengine.contract.coupons.CouponContracts;
import io.orderingengine.contract.debts.DebtContracts;
import io.orderingengine.contract.edit.EditContracts;
import io.orderingengine.contract.events.EventContracts;
import io.orderingengine.contract.model.ModelContract;
import io.orderingengine.contract.orders.OrderContracts;
import io.orderingengine.contract.payments.PaymentContracts;
import io.orderingengine.contract.races.RaceContracts;
import io.orderingengine.contract.refunds.RefundContracts;
import io.orderingengine.contract.reports.ReportContracts;
import io.orderingengine.contract.shipping.ShippingContracts;
import io.orderingengine.contract.stock.StockContracts;
import io.orderingengine.contract.storage.StorageContracts;
import io.orderingengine.contract.support.LogOnFailureExtension;
import io.orderingengine.contract.users.UserContracts;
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
  class AboutUsers extends UserContracts {}

  @Nested
  class AboutBalances extends BalanceContracts {}

  @Nested
  class AboutCatalog extends CatalogContracts {}

  @Nested
  class AboutStock extends StockContracts {}

  @Nested
  class AboutCoupons extends CouponContracts {}

  @Nested
  class AboutCheckout extends CheckoutContracts {}

  @Nested
  class AboutOrders extends OrderContracts {}

  @Nested
  class AboutEdits extends EditContracts {}

  @Nested
  class AboutShipping extends ShippingContracts {}

  @Nested
  class AboutPayments extends PaymentContracts {}

  @Nested
  class AboutDebts extends DebtContracts {}

  @Nested
  class AboutRefunds extends RefundContracts {}

  @Nested
  class AboutReports extends ReportContracts {}

  @Nested
  class AboutEvents extends EventContracts {}

  @Nested
  class AboutCalls extends CallContracts {}

  @Nested
  class AboutStorage extends StorageContracts {}

  @Nested
  class AboutRaces extends RaceContracts {}

  @Nested
  class AgainstTheBooks extends BooksContract {}

  @Nested
  class AgainstTheModel extends ModelContract {}
}
