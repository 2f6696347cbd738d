package io.orderingengine.contract.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteLine;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spi.OrderTaxRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a quote predicts the checkout, lists all problems, and stores nothing. */
abstract class QuotesContract extends AbstractInvoiceContract {

  @Test
  void quoteHasLinesDiscountsAndBothParts() {
    ProductOptionId pot = option(3_000, 1);
    Checkout cart =
        cart(ada, mug, 2)
            .item(pot, 1)
            .addCharge(pot, Money.of(70))
            .addFee(Money.of(300))
            .addDiscount(Money.of(200))
            .coupon(issued(ada, 600));
    List<Row> before = rows();

    Quote quote = engine.orders().quotePlace(cart.fromBalance(Money.of(1_000)));

    assertThat(quote.lines())
        .extracting(
            QuoteLine::optionId,
            line -> line.discountShare().amount(),
            line -> line.paymentAmount().amount())
        .containsExactly(tuple(mug, 200L, 800L), tuple(pot, 600L, 2_470L));
    assertThat(amounts(quote)).containsExactly(4_370L, 800L, 300L, 3_570L, 1_000L, 2_570L);
    assertThat(quote.couponDiscount()).isEqualTo(Money.of(600));
    assertThat(quote.problems()).isEmpty();
    assertThat(amounts(engine.orders().quote(cart))).endsWith(3_570L, 3_570L, 0L);
    assertThat(rows()).isEqualTo(before);
  }

  private static List<Long> amounts(Quote quote) {
    return Stream.of(
            quote.totalAmount(),
            quote.discountAmount(),
            quote.feeAmount(),
            quote.paymentAmount(),
            quote.fromBalance(),
            quote.fromProvider())
        .map(Money::amount)
        .toList();
  }

  private static List<Long> amounts(Order order) {
    return Stream.of(
            order.totalAmount(),
            order.discountAmount(),
            order.feeAmount(),
            order.paymentAmount(),
            order.heldFromBalance(),
            order.toPay())
        .map(Money::amount)
        .toList();
  }

  @Test
  void quoteListsAllProblemsAndKeepsItsAmounts() {
    ProductOptionId pot = option(3_000, 0);
    ProductOptionId cup = option(1_000, 1);
    engine.catalog().limitPerCustomer(List.of(mug), 1).orElseThrow();
    IssuedCouponId coupon = issued(ada, 100);
    clock.advance(Duration.ofDays(36_000));

    Quote quote =
        engine
            .orders()
            .quote(
                cart(ada, pot, 1)
                    .item(cup, 2)
                    .item(mug, 2)
                    .coupon(coupon)
                    .expectPayment(Money.of(5_900)));

    assertThat(quote.problems())
        .extracting(Rejection::code)
        .containsExactly(
            "OUT_OF_STOCK",
            "OUT_OF_STOCK",
            "CUSTOMER_LIMIT_REACHED",
            "COUPON_EXPIRED",
            "INSUFFICIENT_BALANCE");
    assertThat(quote.problems()).startsWith(new OutOfStock(pot, 1, 0), new OutOfStock(cup, 2, 1));
    assertThat(quote.paymentAmount()).isEqualTo(Money.of(6_000));
  }

  @Test
  void itemsWithoutAPriceHaveNoLine() {
    var unknown = ProductOptionId.of(999_999);
    var guest = UserId.of(999_998);
    ProductOptionId huge = option(Long.MAX_VALUE, 2);

    Quote quote =
        engine
            .orders()
            .quote(cart(guest, unknown, 1).item(huge, 2).item(mug, 1).expectPayment(Money.of(1)));

    assertThat(quote.problems())
        .containsExactly(
            new UserNotFound(guest),
            new ProductOptionNotFound(unknown),
            new AmountOutOfRange("total of the order", Money.of(Long.MAX_VALUE)));
    assertThat(quote.lines()).extracting(QuoteLine::optionId).containsExactly(mug);
    assertThat(quote.paymentAmount()).isEqualTo(Money.of(500));
  }

  @Test
  void dryRunOfACartNamesTheQuote() {
    Orders dry = engine.orders().dryRun();
    assertThatThrownBy(() -> dry.checkout(cart(ada, mug, 1)))
        .hasMessageContaining("call quote,")
        .hasMessageNotContaining("without dryRun");
    assertThatThrownBy(() -> dry.place(cart(ada, mug, 1))).hasMessageContaining("call quotePlace");
    assertThat(dry.quote(cart(ada, mug, 1)).problems()).isEmpty();
  }

  @Test
  @Tag("storage")
  @Tag("everything")
  void quotePredictsTheCheckout() {
    assertQuotesPredictCheckouts(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("everything")
  void quotePredictsTheCheckoutOfOtherCarts(int seed) {
    assertQuotesPredictCheckouts(seed);
  }

  private void assertQuotesPredictCheckouts(int seed) {

    var random = new Random(seed);
    List<UserId> users = List.of(ada, user(900), user(40_000));
    List<ProductOptionId> options = List.of(mug, option(333, 25), option(1_999, 6), option(0, 50));
    engine.catalog().limitPerCustomer(options.subList(1, 3), 7).orElseThrow();
    List<CouponId> codes =
        List.of(
            coupon(250, 1),
            engine
                .coupons()
                .create(NewCoupon.percent(33, 5).minimumOrder(Money.of(1_500)))
                .orElseThrow()
                .id());
    Set<String> outcomes = new HashSet<>();
    List<Order> placed = new ArrayList<>(List.of(current()));
    for (int step = 0; step < 70; step++) {
      Checkout cart = randomCart(random, users.get(random.nextInt(3)), options, codes);
      cart = random.nextBoolean() ? cart : replacingRecentOrder(random, cart, placed);
      boolean paysNow = random.nextBoolean();
      Quote quote = paysNow ? engine.orders().quote(cart) : engine.orders().quotePlace(cart);
      Outcome<Order> outcome =
          paysNow ? engine.orders().checkout(cart) : engine.orders().place(cart);

      assertThat(outcome.rejection())
          .as("step %s: %s", step, cart)
          .isEqualTo(quote.problems().stream().findFirst());
      outcomes.add(outcome.fold(accepted -> "accepted", Rejection::code));
      if (outcome.isAccepted()) {
        assertSame(quote, outcome.orElseThrow());
        assertSameTax(cart, quote, outcome.orElseThrow());
        placed.add(outcome.orElseThrow());
        if (random.nextInt(3) == 0) {
          engine.orders().cancel(outcome.orElseThrow().id()).orElseThrow();
        }
      }
    }
    assertThat(outcomes).contains("accepted", "NOT_REPLACEABLE").hasSizeGreaterThan(7);
    assertThat(StoreInvariants.rows(store.queries(), Table.ORDER_REPLACEMENTS)).isNotEmpty();
    assertThat(StoreInvariants.rows(store.queries(), Table.ORDER_TAXES))
        .extracting(OrderTaxRow::isIncluded)
        .contains(true, false);
  }

  private static Checkout replacingRecentOrder(Random random, Checkout cart, List<Order> placed) {
    Order old = placed.get(Math.max(0, placed.size() - 1 - random.nextInt(3)));
    Checkout own = random.nextInt(8) == 0 ? cart : cart.user(old.userId());
    return own.replacing(old.id());
  }

  private static void assertSame(Quote quote, Order order) {
    assertThat(amounts(order)).isEqualTo(amounts(quote));
    assertThat(order.items())
        .extracting(
            item ->
                tuple(
                    item.optionId(),
                    item.name(),
                    item.unitPrice(),
                    item.quantity(),
                    item.discountShare(),
                    item.charge()))
        .containsExactlyElementsOf(
            quote.lines().stream()
                .map(
                    line ->
                        tuple(
                            line.optionId(),
                            line.name(),
                            line.unitPrice(),
                            line.quantity(),
                            line.discountShare(),
                            line.charge()))
                .toList());
  }

  private void assertSameTax(Checkout cart, Quote quote, Order order) {
    assertThat(quote.tax() == null).isEqualTo(cart.taxRates() == null);
    assertThat(engine.orders().details(order.id()).orElseThrow().tax())
        .as("the tax of %s", cart)
        .isEqualTo(quote.tax());
  }

  private static TaxRates randomRates(Random random, List<ProductOptionId> options) {
    return (random.nextBoolean() ? TaxRates.percentIncluded(19) : TaxRates.percentAdded(19))
        .percentFor(options.get(random.nextInt(options.size())), new BigDecimal("8.875"))
        .percentForFee(random.nextBoolean() ? 19 : 0)
        .rounding(RoundingMode.valueOf(random.nextInt(7))); // all but UNNECESSARY
  }

  private Checkout randomCart(
      Random random, UserId user, List<ProductOptionId> options, List<CouponId> codes) {
    boolean isTaxed = random.nextBoolean();
    Checkout cart = Checkout.by(user);
    ProductOptionId repriced = options.get(random.nextInt(options.size()));
    Money price = someMoney(random, 3_000);
    for (int i = random.nextInt(3); i >= 0; i--) {
      ProductOptionId option = options.get(random.nextInt(options.size()));
      int units = 1 + random.nextInt(4);
      cart =
          (option.equals(repriced)
                  ? cart.itemAtPrice(option, units, price)
                  : cart.item(option, units))
              .addDiscount(option, someMoney(random, 400))
              .addCharge(option, isTaxed ? Money.ZERO : someMoney(random, 90));
    }
    cart = isTaxed ? cart.tax(randomRates(random, options)) : cart;
    cart = cart.addFee(someMoney(random, 500)).addDiscount(someMoney(random, 700));
    return switch (random.nextInt(9)) {
      case 0, 1, 2 -> cart.claimCoupon(codes.get(random.nextInt(codes.size())));
      case 3 -> cart.coupon(issued(random.nextInt(4) == 0 ? ada : user, 450));
      case 4, 5 -> cart.fromBalance(Money.of(random.nextInt(2_000)));
      case 6 -> cart.expectPayment(Money.of(500));
      case 7 -> cart.externalId("cart-" + random.nextInt(2)).metadata("address", "Row");
      default -> cart;
    };
  }

  private static Money someMoney(Random random, int bound) {
    return Money.of(random.nextBoolean() ? 0 : random.nextInt(bound));
  }
}
