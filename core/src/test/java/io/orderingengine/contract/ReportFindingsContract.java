package io.orderingengine.contract;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the sales by product for returns that refund no money. */
@Tag("storage")
public abstract class ReportFindingsContract extends AbstractInvoiceContract {
  private static final Money PRICE = Money.of(500);

  @Test
  void freeUnitThatComesBackBeforeThePaymentIsNotSold() {
    accept(Checkout.by(ada).itemAtPrice(mug, 3, Money.ZERO).addFee(PRICE));
    takeBackOne();
    clock.advance(Duration.ofDays(1));
    received("c", 500);
    clock.advance(Duration.ofDays(1));
    takeBackOne();

    assertThat(salesOfDays(1, 1).options().get(mug)).isEqualTo(figures(2, 0, 0));
    assertThat(salesOfDays(0, 1)).isEqualTo(salesOfDays(1, 1));
    assertThat(salesOfDays(2, 2).options().get(mug)).isEqualTo(figures(0, 1, 0));
  }

  @Test
  void unitWhoseWholePriceIsWithheldBeforeThePaymentIsNotSold() {
    accept(Checkout.by(ada).itemAtPrice(mug, 3, PRICE));
    engine
        .orders()
        .grantRefund(
            order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1).keep(PRICE)), newKey())
        .orElseThrow();
    clock.advance(Duration.ofDays(1));
    received("c", 1_500);

    assertThat(salesOfDays(1, 1).options().get(mug)).isEqualTo(figures(2, 0, 1_500));
  }

  private ProductSales salesOfDays(int first, int last) {
    LocalDate start = LocalDate.ofInstant(START, ZoneOffset.UTC);
    return engine
        .reports()
        .salesByProduct(start.plusDays(first), start.plusDays(last), ZoneOffset.UTC);
  }

  private static SalesFigures figures(long sold, long returned, long sales) {
    return new SalesFigures(sold, returned, Money.of(sales), Money.ZERO, Money.ZERO, Money.ZERO);
  }
}
