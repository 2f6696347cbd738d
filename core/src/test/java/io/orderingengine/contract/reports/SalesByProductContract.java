package io.orderingengine.contract.reports;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.SalesInvariants;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the sales by product. The order's mugs cost 500 each, and a plate costs 1,070. */
@Tag("storage")
abstract class SalesByProductContract extends AbstractInvoiceContract {
  private static final LocalDate FIRST = LocalDate.ofInstant(START, ZoneOffset.UTC);

  private ProductOptionId plate;

  @BeforeEach
  void addPlate() {
    plate = option(1_070, 100);
  }

  /** Returns a cart of 2,190, with 200 of tax in the mugs, 70 in the plate and 20 in the fee. */
  private Checkout taxed() {
    return cart(ada, mug, 2)
        .item(plate, 1)
        .addFee(Money.of(120))
        .tax(TaxRates.percentIncluded(25).percentFor(plate, 7).percentForFee(20));
  }

  private void payByCard(Checkout cart) {
    order = engine.orders().place(cart).orElseThrow().id();
    received("c", amountDue());
  }

  private ProductSales day(int day) {
    return engine
        .reports()
        .salesByProduct(FIRST.plusDays(day), FIRST.plusDays(day), ZoneOffset.UTC);
  }

  private void nextDay() {
    clock.advance(Duration.ofDays(1));
  }

  private static SalesFigures row(long sold, long returned, long sales, long refunds, long tax) {
    return new SalesFigures(
        sold, returned, Money.of(sales), Money.of(refunds), Money.ZERO, Money.of(tax));
  }

  private void assertAddsUp() {
    SalesInvariants.assertHold(engine, FIRST, FIRST.plusDays(3), ZoneOffset.UTC);
  }

  @Test
  void optionsHaveTheirReceiptsLinesAndProductsTheirSumsBestFirst() {
    Product shirt =
        engine
            .catalog()
            .add(
                NewProduct.of("Acme", "Shirt")
                    .option("S", Money.of(0), 9)
                    .option("M", Money.of(600), 9))
            .orElseThrow();
    ProductOptionId small = shirt.options().get(0).id();
    ProductOptionId medium = shirt.options().get(1).id();
    payByCard(taxed());
    engine
        .orders()
        .checkout(cart(ada, small, 2).item(medium, 1).addDiscount(Money.of(50)))
        .orElseThrow();

    ProductSales sales = day(0);
    assertThat(sales.options())
        .containsExactly(
            Map.entry(plate, row(1, 0, 1_070, 0, 70)),
            Map.entry(mug, row(2, 0, 1_000, 0, 200)),
            Map.entry(medium, row(1, 0, 550, 0, 0)),
            Map.entry(small, row(2, 0, 0, 0, 0)));
    assertThat(sales.products()).hasSize(3).containsEntry(shirt.id(), row(3, 0, 550, 0, 0));
    assertThat(sales.fees()).isEqualTo(row(0, 0, 120, 0, 20));
    assertThat(sales.unallocated()).isEqualTo(SalesFigures.ZERO);
    assertAddsUp();
  }

  @Test
  void laterChangesCountOnTheirOwnDay() {
    payByCard(taxed());
    ProductSales closed = day(0);
    nextDay();
    NewRefund refund = NewRefund.empty().item(ReturnedItem.toStock(mug, 1)).remainingFee();
    engine
        .orders()
        .grantRefund(order, refund.addReduction(plate, Money.of(107)), "r")
        .orElseThrow();
    nextDay();
    refund(100);
    nextDay();
    cancel();

    assertThat(day(0)).isEqualTo(closed);
    assertThat(day(1).options())
        .isEqualTo(Map.of(mug, row(0, 1, 0, 500, -100), plate, row(0, 0, 0, 107, -7)));
    assertThat(day(1).fees()).isEqualTo(row(0, 0, 0, 120, -20));
    assertThat(day(2).options()).isEmpty();
    assertThat(day(2).unallocated().refunds()).isEqualTo(Money.of(100));
    assertThat(day(3).options())
        .isEqualTo(Map.of(mug, row(0, 1, 0, 500, -100), plate, row(0, 1, 0, 963, -63)));
    assertThat(day(3).unallocated().refunds()).isEqualTo(Money.of(-100));
    assertAddsUp();
  }

  @Test
  void chargebackIsAnUnallocatedLoss() {
    payByCard(taxed());
    reversed("dispute", 300);

    assertThat(day(0).options()).containsEntry(mug, row(2, 0, 1_000, 0, 200));
    assertThat(day(0).unallocated().losses()).isEqualTo(Money.of(300));
    assertAddsUp();
  }

  @Test
  void returnAndWaiverBeforeThePaymentLowerTheSale() {
    accept(taxed());
    engine.orders().ship(order).orElseThrow();
    takeBackOne();
    engine.orders().waive(order, Money.of(90), "rest").orElseThrow();
    nextDay();
    received("c", 1_600);

    assertThat(day(0).total()).isEqualTo(SalesFigures.ZERO);
    assertThat(day(1).options()).containsEntry(mug, row(1, 0, 500, 0, 100));
    assertThat(day(1).unallocated().sales()).isEqualTo(Money.of(-90));
    assertAddsUp();
  }

  @Test
  void exchangeMovesUnitsAndRevenueOnItsDay() {
    payByCard(cart(ada, mug, 6).tax(TaxRates.percentIncluded(25)));
    nextDay();
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 4), plate, "x").orElseThrow();
    nextDay();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(plate, 1)), newKey())
        .orElseThrow();
    nextDay();
    cancel();

    assertThat(day(0).options()).isEqualTo(Map.of(mug, row(6, 0, 3_000, 0, 600)));
    assertThat(day(1).options())
        .isEqualTo(Map.of(mug, row(-4, 0, -2_000, 0, -400), plate, row(4, 0, 2_000, 0, 400)));
    assertThat(day(1).total()).isEqualTo(SalesFigures.ZERO);
    assertThat(day(2).options()).isEqualTo(Map.of(plate, row(0, 1, 0, 500, -100)));
    assertThat(day(3).options())
        .isEqualTo(Map.of(mug, row(0, 2, 0, 1_000, -200), plate, row(0, 3, 0, 1_500, -300)));
    assertAddsUp();
  }

  @Test
  void replacementTakesOverTheRevenueAfterAReduction() {
    payByCard(cart(ada, mug, 2));
    NewRefund scratch = NewRefund.empty().addReduction(mug, Money.of(200));
    engine.orders().grantRefund(order, scratch, "scratch").orElseThrow();
    nextDay();
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 1), plate, "x").orElseThrow();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(plate, 1)), newKey())
        .orElseThrow();

    assertThat(day(1).options())
        .isEqualTo(Map.of(mug, row(-1, 0, -400, 0, 0), plate, row(1, 1, 400, 400, 0)));
  }

  @Test
  void returnedReplacementHasTheRateOfTheOrderedUnitsAlsoAfterGoodwill() {
    payByCard(
        cart(ada, plate, 2).item(mug, 10).tax(TaxRates.percentIncluded(25).percentFor(plate, 0)));
    refund(1_400);
    engine.orders().exchange(order, ReturnedItem.toStock(plate, 2), mug, "x").orElseThrow();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();

    assertThat(day(0).options()).isEqualTo(Map.of(mug, row(12, 2, 7_140, 2_140, 1_000)));
  }

  @Test
  void invoiceThatIsPaidAfterAnExchangeSellsTheReplacement() {
    accept(cart(ada, mug, 2));
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 2), plate, "x").orElseThrow();
    nextDay();
    received("c", 1_000);

    assertThat(day(0).options()).isEmpty();
    assertThat(day(1).options()).isEqualTo(Map.of(plate, row(2, 0, 1_000, 0, 0)));
  }

  @Test
  void couponThatIsAppliedAfterPlacingLowersTheLinesTax() {
    order = engine.orders().place(taxed()).orElseThrow().id();
    engine.orders().applyCoupon(order, issued(ada, 207)).orElseThrow();
    received("c", amountDue());

    assertThat(day(0).options())
        .isEqualTo(Map.of(mug, row(2, 0, 900, 0, 180), plate, row(1, 0, 963, 0, 63)));
    assertThat(day(0).fees()).isEqualTo(row(0, 0, 120, 0, 20));
  }

  @Test
  void reopenedOrderHasNegativeRowsOnThatDay() {
    engine.payments().recordTransfer(order, "wrong", Money.of(1_000)).orElseThrow();
    nextDay();
    String transfer = engine.payments().transfers(order).get(0).paymentId();
    engine.payments().correctPayment(order, transfer, Money.ZERO).orElseThrow();

    assertThat(day(0).options()).isEqualTo(Map.of(mug, row(2, 0, 1_000, 0, 0)));
    assertThat(day(1).options()).isEqualTo(Map.of(mug, row(-2, 0, -1_000, 0, 0)));
    assertAddsUp();
  }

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
