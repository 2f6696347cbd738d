package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the console's links, with their defaults, when sold units are missing. */
final class ShortagePagesTest {
  private static final String REFUND = "Refund only these units";

  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Catalog catalog = shop.engine.catalog();
  private final UserId ada = shop.customer("Ada", 0);
  private final ProductOptionId lp = shop.mug(28_00);
  private final String option = "find?of=option&q=" + lp;
  private final String missing = "act?do=refund-units&units=missing&option=" + lp;
  private final List<Order> orders = new ArrayList<>();

  private Order paid(long units) {
    return paid(Checkout.by(ada).item(lp, units));
  }

  private Order paid(Checkout cart) {
    shop.advanceTime(Duration.ofSeconds(1));
    Order order = shop.payByCard(cart, "pi_" + orders.size());
    orders.add(order);
    return order;
  }

  private void count(long units) {
    shop.advanceTime(Duration.ofSeconds(1));
    catalog.setStockOnHand(lp, units).orElseThrow();
  }

  private void announce(long units) {
    count(0);
    catalog.adjustIncoming(lp, units, "po").orElseThrow();
  }

  private List<Long> refunded() {
    return orders.stream().map(order -> shop.find(order).refundedAmount().amount()).toList();
  }

  private StockLevel level() {
    return catalog.stockLevel(lp).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"shortages", "orders?option=", "act?do=cancel-orders&option="})
  void everyLinkRefundsOnlyTheUnitThatACountHasMissed(String start) throws Exception {
    Stream.generate(() -> paid(1)).limit(5).forEach(order -> {});
    shop.performAction("act?do=stock&id=" + lp, "onHand", "4");

    String review = shop.page(linkOf(shop.page(start.endsWith("=") ? start + lp : start), REFUND));
    shop.submitForm(review, "restock", "false");

    assertThat(review)
        .contains("<b>Missing units</b>", "Refund 1 order: $28.00")
        .doesNotContain("name=\"restock\"");
    assertThat(refunded()).containsExactly(0L, 0L, 0L, 0L, 28_00L);
    assertThat(level()).isEqualTo(new StockLevel(lp, 4, 4, 0, 0));
  }

  @Test
  void orderThatACountHasMissedLeavesTheListAndTheSlips() throws Exception {
    Stream.generate(() -> paid(1)).limit(5).forEach(order -> {});
    count(4);
    String filled = "|" + orders.get(3).id() + "|";
    String missed = "|" + orders.get(4).id() + "|";

    String list = shop.page("orders?state=AWAITING_SHIPMENT");

    assertThat(textOf(list)).contains("Orders to ship: 4|", filled).doesNotContain(missed);
    assertThat(textOf(shop.page(linkOf(list, "Packing slips")))).contains("Ship 4 orders");
    assertThat(textOf(shop.page(""))).contains("|To ship|4|", "|Waiting for stock|1|");
    assertThat(textOf(shop.page(linkOf(list, "Waiting for stock"))))
        .contains(missed)
        .doesNotContain(filled);
  }

  @Test
  void shortPrintRunRefundsItsMissingUnitsAndKeepsTheDeliveryOfAnOrderThatShips() throws Exception {
    announce(340);
    Checkout two = Checkout.by(ada).item(lp, 2).addFee(Money.of(4_90));
    Stream.generate(() -> paid(two)).limit(170).forEach(order -> {});
    catalog.setStockLevel(lp, 317, 0, null).orElseThrow();

    String review = shop.page(linkOf(shop.page("shortages"), REFUND));
    shop.submitForm(review);

    assertThat(textOf(review))
        .contains(
            "|Orders|12|Total refund|$697.90|",
            "|" + orders.get(158).id() + "|Waiting for stock|1 × Mug (not shipped)|Kept|$28.00|");
    assertThat(refunded().stream().mapToLong(Long::longValue).sum())
        .isEqualTo(23 * 28_00 + 11 * 4_90);
    assertThat(level()).isEqualTo(new StockLevel(lp, 317, 317, 0, 0));
  }

  @Test
  void waitingListRefundsALateUnitOnceItIsWithdrawn() throws Exception {
    announce(4);
    paid(2);
    paid(2);
    catalog.adjustStock(lp, 3).orElseThrow();
    String link = linkOf(shop.page("orders?state=WAITING_FOR_STOCK&option=" + lp), REFUND);
    assertThat(shop.page(link)).contains("No sold units are missing.").doesNotContain("Refund 1");

    shop.reviewAndSubmit(shop.page("act?do=incoming&id=" + lp), "incoming", "0");
    String review = shop.page(link);
    shop.submitForm(review);

    assertThat(textOf(review)).contains("|Status|Waiting for stock|Missing units|");
    assertThat(refunded()).containsExactly(0L, 28_00L);
    assertThat(level()).isEqualTo(new StockLevel(lp, 3, 3, 0, 0));
  }

  @Test
  void reviewPointsToUnpaidOrdersAndTheDefaultScopeToTheShortage() throws Exception {
    shop.engine.orders().place(Checkout.by(ada).item(lp, 1)).orElseThrow();
    paid(1);
    count(1);
    assertThat(shop.page("act?do=refund-units&option=" + lp)).contains("choose Missing units");

    String unpaid = shop.page(linkOf(shop.page(missing), "Show unpaid orders"));
    shop.performAction(linkOf(unpaid, "Cancel orders"));

    assertThat(shop.page(missing)).contains("No sold units are missing.");
  }

  @Test
  void unitsThatTurnUpAfterTheReviewAreNotRefunded() throws Exception {
    paid(1);
    paid(1);
    shop.advanceTime(Duration.ofSeconds(1));
    shop.engine.orders().place(Checkout.by(ada).item(lp, 1)).orElseThrow();
    count(0);
    String review = shop.page(missing);
    count(1);

    assertThat(textOf(shop.submitForm(review))).contains("|Refunded|1|", "|Skipped|2|");
    assertThat(textOf(shop.submitForm(review)))
        .as("submitted again")
        .contains("|Refunded|1|", "|Skipped|2|");
    assertThat(refunded()).containsExactly(0L, 28_00L);
  }

  @Test
  void twoOperatorsAnnounceOnce() throws Exception {
    count(0);
    ConsoleFixture other = ConsoleFixture.inDollars(new ForwardingStore(store) {});
    String form = "act?do=incoming&id=" + lp;
    String first = shop.review(shop.page(form), "incoming", "500");
    String second = other.review(other.page(form), "incoming", "500");
    var interleaved = new AtomicBoolean();
    store.beforeNextCommit(() -> interleaved.set(submit(other, second)));

    shop.submitForm(first);

    assertThat(interleaved).isTrue();
    assertThat(level().available()).isEqualTo(500);
  }

  private static boolean submit(ConsoleFixture console, String form) {
    try {
      return console.send(ConsoleFixture.form(form)).getStatus() == 303;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void productPageShowsIncomingUnitsAndOneFormCorrectsAMistypedArrival() throws Exception {
    String product = "find?of=product&q=" + catalog.findOption(lp).orElseThrow().productId();
    assertThat(shop.page(product)).doesNotContain(">Incoming<");
    announce(500);
    count(500);

    String review =
        shop.review(
            shop.page(linkOf(shop.page(product), "Change incoming units")),
            "incoming",
            "450",
            "onHand",
            "50");
    shop.submitForm(review);

    assertThat(textOf(review)).contains("On hand: 500 → 50.", "Available for sale: 500 → 500.");
    assertThat(shop.text(product)).contains("|Available|Incoming|", "|500|450|");
  }

  @Test
  void historyShowsAnArrivalAShortageAndItsRefundAsOneRowEach() throws Exception {
    announce(280);
    paid(280);
    shop.advanceTime(Duration.ofSeconds(1));
    shop.reviewAndSubmit(shop.page("act?do=stock&id=" + lp), "onHand", "279", "note", "pallet <7>");
    shop.advanceTime(Duration.ofSeconds(1));
    catalog.adjustIncoming(lp, -1, "rest").orElseThrow();
    shop.advanceTime(Duration.ofSeconds(1));
    shop.performAction(missing);

    assertThat(shop.text(option))
        .containsSubsequence(
            "|0|Units that covered the shortage: 1.|Order |",
            "|0|Sold units that are now missing: 1.|Incoming units withdrawn|",
            "|0|Incoming units arrived: 279. They were already on sale.|",
            "(console): pallet <7>|",
            "|280|Incoming units announced|");
  }

  @Test
  void historyHasFullPagesBehindWriteOffsAndSplitsNoChange() throws Exception {
    Stream.generate(() -> paid(1)).limit(30).forEach(order -> {});
    shop.advanceTime(Duration.ofSeconds(1));
    shop.performAction("act?do=refund-units&option=" + lp);
    assertThat(shop.text(option))
        .doesNotContain("None.")
        .contains("|-1|Order |" + orders.get(10).id() + "|");

    announce(99);
    for (int i = 0; i < 15; i++) {
      count(i + 1);
    }
    paid(1);
    String first = shop.page(option);

    assertThat((first + shop.page(linkOf(first, "More"))).split("Incoming units arrived: 1.", -1))
        .hasSize(1 + 15);
  }

  @Test
  void discardedWaitingUnitIsNoArrival() throws Exception {
    announce(5);
    paid(1);
    shop.advanceTime(Duration.ofSeconds(1));

    shop.performAction("act?do=refund-units&option=" + lp);

    assertThat(shop.text(option)).contains("given up with an order: 1.").doesNotContain("arrived");
  }
}
