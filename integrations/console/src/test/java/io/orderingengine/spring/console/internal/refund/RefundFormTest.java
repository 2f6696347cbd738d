package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests price reductions and delivery in the Refund form, and their credit notes. */
final class RefundFormTest {
  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Orders orders = shop.engine.orders();
  private final List<ProductOptionId> sizes = shop.shirt(11_900);
  private final ProductOptionId mug = shop.mug(2_140);
  private final Checkout cart =
      Checkout.by(shop.customer("Ada", 0))
          .item(sizes.get(0), 1)
          .item(mug, 2)
          .addFee(Money.of(595))
          .tax(TaxRates.percentIncluded(19).percentFor(mug, 7));
  private final Order order = shop.payByCard(cart, "card");
  private final String shirts = "unshipped-" + order.items().get(0).id();
  private final String mugs = "unshipped-" + order.items().get(1).id();
  private final String offMugs = "reduction-" + order.items().get(1).id();

  private static String open(ConsoleFixture console, Order order) {
    return console.page("act?do=refund-items&id=" + order.id());
  }

  private String submit(String... typed) throws Exception {
    return shop.submitForm(open(shop, order), typed);
  }

  private String refund(String... typed) throws Exception {
    return shop.reviewAndSubmit(open(shop, order), typed);
  }

  private long refunded() {
    return shop.find(order).refundedAmount().amount();
  }

  @Test
  void allPartsArePreviewedAndRefundedOnce() throws Exception {
    String preview = submit(shirts, "1", offMugs, "10", "fee", "5.95", "preview", "true");
    assertThat(textOf(preview)).contains("|Included tax|$20.60|Total refund|$134.95|");
    assertThat(refunded()).isZero();

    for (ConsoleFixture process : List.of(shop, shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(preview)))
          .contains(
              "Granted a refund of $134.95.",
              "|Return: 1 × Shirt, S|$119.00|Price reduction: Mug|$10.00|Delivery and other fees|$5.95|");
    }
    assertThat(refunded()).isEqualTo(13_495);
    assertThat(textOf(open(shop, order)))
        .contains("|Mug|$21.40 each|of 2 not shipped|up to $32.80|")
        .doesNotContain("|Shirt, S|$119.00 each", "|Delivery");
  }

  @Test
  void browserSeesTheTotalAndItsPartsFirst() throws Exception {
    assertThat(textOf(submit(mugs, "1", offMugs, "10")))
        .contains(
            "|What is refunded|Return: 1 × Mug|$21.40|Price reduction: Mug|$10.00|Included tax|$2.05"
                + "|Total refund|$31.40|Refund: $31.40 to the original payments|")
        .doesNotContain("0.00 to the balance");
    assertThat(refunded()).isZero();
  }

  @Test
  void buttonNamesWhatAChargebackHasAlreadyReturned() throws Exception {
    shop.engine
        .payments()
        .record(order.id(), PaymentEvent.reversed("card", "dispute", Money.of(1_000)))
        .orElseThrow();

    assertThat(submit(mugs, "1"))
        .contains(
            ">Refund: $11.40 to the original payments, $10.00 that the customer already has<");
  }

  @Test
  void returnFeeLowersTheRefundOfARestockedUnit() throws Exception {
    orders.ship(order.id()).orElseThrow();
    String returned = "shipped-" + order.items().get(1).id();
    String fee = "keep-" + order.items().get(1).id();
    assertThat(submit(fee, "4.50")).contains("needs the number of units");

    assertThat(refund(returned, "1", fee, "4,50")).contains("Granted a refund of $16.90.");
    assertThat(shop.engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(999);
  }

  @Test
  void plainAmountStartsEmptyAndNeedsAReview() throws Exception {
    String form = shop.page("act?do=refund&id=" + order.id());
    assertThat(shop.submitForm(form, "note", "sorry")).contains("Nothing was changed");
    String review = shop.review(form, "amount", "5");
    assertThat(textOf(review))
        .contains("|Total refund|$5.00|Refund an amount: $5.00 to the original");
    assertThat(refunded()).isZero();

    shop.submitForm(review);
    assertThat(refunded()).isEqualTo(500);
  }

  @Test
  void scriptRefundsAnAmount() throws Exception {
    shop.performAction(
        "act?do=refund&id=" + order.id(), "do", "refund", "amount", "5", "pressed", "");

    assertThat(refunded()).isEqualTo(500);
  }

  @Test
  void scriptNeedsNoReview() throws Exception {
    assertThat(submit(mugs, "1", offMugs, "10", "pressed", ""))
        .contains("Granted a refund of $31.40.");
  }

  @Test
  void laterReturnNamesTheEarlierReductionAndTheKeptAmount() throws Exception {
    refund(offMugs, "10");
    assertThat(textOf(submit(mugs, "1", "preview", "true"))).contains("|Total refund|$16.40|");
    orders
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1).keep(Money.of(100))),
            UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(textOf(shop.orderPage(order.id())))
        .containsSubsequence(
            "|Credit note 2|",
            "|$15.40|Return: 1 × Mug|$21.40|Earlier price reduction|-$5.00|Kept by the shop|-$1.00|");
  }

  @Test
  void deliveryCanBeRefundedAfterTheLastUnit() throws Exception {
    refund(shirts, "1", mugs, "2", "fee", "0");
    assertThat(shop.orderPage(order.id())).contains("do=refund-items");

    assertThat(refund("fee", "5.95"))
        .contains("Granted a refund of $5.95.")
        .doesNotContain("do=refund");
  }

  @Test
  void replacementSharesOneReductionWithItsOption() throws Exception {
    orders.ship(order.id()).orElseThrow();
    orders.exchange(order.id(), ReturnedItem.discarded(mug, 1), mug, "broken").orElseThrow();

    assertThat(textOf(open(shop, order))).containsOnlyOnce("|up to $42.80|");
    assertThat(refund(offMugs, "42.80")).contains("Granted a refund of $42.80.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"5", " $5.00 ", "5,00", "５"})
  void amountsAreReadAsTyped(String typed) throws Exception {
    refund(offMugs, typed, "fee", typed);

    assertThat(refunded()).isEqualTo(1_000);
  }

  @ParameterizedTest
  @CsvSource({
    "1.000, is ambiguous",
    "10%, not a valid",
    "-5, not a valid",
    "21.41, is left to refund",
    "92233720368547758.07, ''"
  })
  void badAmountIsExplainedAtItsFieldAndKept(String typed, String reason) throws Exception {
    for (String field : List.of(offMugs, "fee")) {
      for (String preview : List.of("", "true")) {
        assertThat(submit(mugs, "1", field, typed, "note", "scratch", "preview", preview))
            .containsPattern(
                "<input name=\"" + field + "\"[^>]*aria-invalid[^>]*><span [^>]*>[^<]*" + reason)
            .contains("value=\"" + typed + "\"", "value=\"scratch\"");
      }
    }
    assertThat(refunded()).isZero();
  }

  @Test
  void scriptRefundsUnitsAndDelivery() throws Exception {
    assertThat(submit("do", "refund-items", mugs, "1", "fee", "1", "pressed", ""))
        .contains("Granted a refund of $22.40.");
  }

  @Test
  void codeOfALaterReleaseIsRefused() throws Exception {
    assertThat(submit("do", "refund-items-v5", mugs, "1", "pressed", ""))
        .contains("Nothing found.");
    assertThat(refunded()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"refund, , true", "waive, , false", "exchange, 500, false"})
  void restrictedShopRefundsOnlyUnits(String hidden, @Nullable Long waiveLimit, boolean isPaid)
      throws Exception {
    var rules =
        new ActionRules(
            Money.ZERO,
            waiveLimit == null ? null : Money.of(waiveLimit),
            Set.of(hidden),
            List.of());
    ConsoleFixture limited = ConsoleFixture.withRules(store, rules);
    Order target =
        isPaid ? order : orders.acceptUnpaid(orders.place(cart).orElseThrow().id()).orElseThrow();
    long item = target.items().get(1).id();
    String form = open(limited, target);

    for (String field : List.of("fee", "reduction-" + item)) {
      assertThat(open(shop, target)).contains("name=\"" + field);
      assertThat(form).doesNotContain("name=\"" + field);
      assertThat(limited.submitForm(form, "unshipped-" + item, "1", field, "501"))
          .contains("does not allow");
    }
    assertThat(shop.find(target)).isEqualTo(target);
    assertThat(limited.reviewAndSubmit(form, "unshipped-" + item, "1"))
        .contains("Granted a refund of 2,140.");
  }
}
