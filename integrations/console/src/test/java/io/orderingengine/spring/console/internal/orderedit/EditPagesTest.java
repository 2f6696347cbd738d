package io.orderingengine.spring.console.internal.orderedit;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.value.Money;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the form that edits an order, and the pages of an edited order. */
final class EditPagesTest {
  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = new ConsoleFixture(store);
  private final Orders orders = shop.engine.orders();
  private final List<ProductOptionId> sizes = shop.shirt(500);
  private final ProductOptionId mug = shop.mug(200);
  private final Checkout cart =
      Checkout.by(shop.customer("Ada", 10_000)).item(sizes.get(0), 2).addFee(Money.of(90));
  private Order order = shop.payByCard(cart, "pi");

  private String form(String link) {
    return shop.page(linkOf(shop.orderPage(order.id()), link));
  }

  private String remove() {
    return "unshipped-" + order.items().get(0).id();
  }

  private String swapForADearerSize() throws Exception {
    shop.engine.catalog().changePrice(sizes.get(1), Money.of(700)).orElseThrow();
    return shop.reviewAndSubmit(form("Edit order"), remove(), "1", "option-0", "" + sizes.get(1));
  }

  @Test
  void pageSaysWhatIsDueUntilWhenAndTheSlipFollowsThePayment() throws Exception {
    String waiting = textOf(swapForADearerSize());

    assertThat(waiting)
        .contains(
            "Add 1 × Shirt, M; Remove 1 × Shirt, S.",
            "The customer must pay 200",
            "" + shop.find(order).expiresAt().truncatedTo(ChronoUnit.SECONDS),
            "|Unpaid edit|200|",
            "|Drop edit|")
        .doesNotContain("|Ship|", "Partly paid", "outside");
    assertThat(textOf(shop.submitForm(form("Record payment"), "bankReference", "r")))
        .contains("|To ship|", "|Applied|", "Order edited. The price rose by 200.");
    assertThat(shop.text("packing-slips")).contains("|Shirt, S|1|", "|Shirt, M|1|");
  }

  @Test
  void droppedEditLeavesTheOrderAsItWas() throws Exception {
    swapForADearerSize();

    assertThat(textOf(shop.submitForm(form("Drop edit"))))
        .contains("The edit was dropped.", "|To ship|", "|Dropped|");
    assertThat(shop.find(order).items()).isEqualTo(order.items());
  }

  @Test
  void priceThatChangesAfterTheReviewNeedsAnotherOne() throws Exception {
    String review = shop.review(form("Edit order"), "sku-0", "" + mug, "payment", "balance");
    shop.engine.catalog().changePrice(mug, Money.of(250)).orElseThrow();

    String again = shop.review(review, "payment", "balance");

    assertThat(shop.find(order)).isEqualTo(order);
    assertThat(textOf(again)).contains("takes 250 from the balance");
    shop.submitForm(again, "payment", "balance");
    assertThat(shop.find(order).heldFromBalance()).isEqualTo(Money.of(250));
  }

  @Test
  void formThatReachesTwoProcessesEditsOnce() throws Exception {
    String review = shop.review(form("Edit order"), remove(), "1");
    assertThat(textOf(review)).contains("refunds 500 to the original payments");
    shop.submitForm(review);

    assertThat(textOf(new ConsoleFixture(store).submitForm(review)))
        .contains("The order was edited.");
    assertThat(orders.details(order.id()).orElseThrow().edits()).hasSize(1);
  }

  @Test
  void onlyAnotherProductNeedsItsRate() throws Exception {
    order = shop.payByCard(cart.tax(TaxRates.percentAdded(10)), "taxed");
    String[] typed = {"option-0", "" + sizes.get(1), "sku-1", "" + mug};
    String refused = shop.submitForm(form("Edit order"), typed);
    assertThat(refused).contains("Enter the tax rate", "aria-invalid");

    shop.reviewAndSubmit(refused, typed[0], typed[1], "rate-1", "7,5 %");

    assertThat(shop.find(order).toPay()).isEqualTo(Money.of(550 + 215));
  }

  @ParameterizedTest
  @CsvSource({
    "sku-0, <b>none, No option has the SKU",
    "units-0, 2, either choose an option",
    "fee, '', Enter units to add"
  })
  void mistakeIsExplained(String field, String value, String message) throws Exception {
    assertThat(shop.submitForm(form("Edit order"), field, value))
        .contains(message)
        .doesNotContain("<b>none");
    assertThat(shop.find(order)).isEqualTo(order);
  }

  @Test
  void bothFormsLeadToTheCancellationForTheLastUnit() throws Exception {
    assertThat(shop.submitForm(form("Edit order"), remove(), "2"))
        .contains("Cancel the order instead");
    String refund = shop.page("act?do=refund-items&id=" + order.id());
    assertThat(shop.review(refund, remove(), "2"))
        .contains("Cancel the order instead", "do=cancel");
    assertThat(shop.review(refund, remove(), "1")).doesNotContain("Cancel the order instead");
  }

  @ParameterizedTest
  @ValueSource(strings = {"refund-items", "collect"})
  void editDoesNotDoTheWorkOfAHiddenAction(String code) throws Exception {
    var rules = new ActionRules(Money.ZERO, null, Set.of(code), List.of());
    ConsoleFixture console = ConsoleFixture.withRules(store, rules);

    String page =
        console.submitForm(
            console.page("act?do=edit&id=" + order.id()),
            remove(),
            "1",
            "fee",
            "900",
            "payment",
            "balance");

    assertThat(page).contains("role=\"alert\"", code).doesNotContain(" effect\"");
  }

  @Test
  void cancellingTheUnpaidOrdersSparesAPaidOneWithAnEdit() throws Exception {
    swapForADearerSize();

    assertThat(shop.text("act?do=cancel-orders&state=AWAITING_PAYMENT&option=" + sizes.get(0)))
        .contains("only its edit is not");
  }

  @Test
  void listAndLogTellWhatIsLeft() throws Exception {
    shop.reviewAndSubmit(form("Edit order"), remove(), "1");

    assertThat(shop.text("orders")).contains("|2 × Shirt, S|Now: 1 × Shirt, S|");
    assertThat(shop.text("actions")).contains("Now: 1 × Shirt, S");
  }
}
