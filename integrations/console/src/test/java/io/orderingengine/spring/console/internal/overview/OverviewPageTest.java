package io.orderingengine.spring.console.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.fixture.Waits;
import io.orderingengine.spring.console.internal.operations.RecentActivity;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the overview page and the engine activity page. */
final class OverviewPageTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture console = new ConsoleFixture(store);
  private final UserId ada =
      console
          .engine
          .users()
          .register(NewUser.named("Ada").openingBalance(Money.of(1_000)))
          .orElseThrow()
          .id();
  private final Product shirt =
      console
          .engine
          .catalog()
          .add(
              NewProduct.of("Acme", "Shirt")
                  .option("S", Money.of(5), 3)
                  .option("M", Money.of(5), 200)
                  .option("L", Money.of(5), 1))
          .orElseThrow();

  private Checkout cart(String size, long units) {
    return Checkout.by(ada).item(shirt.option(size).id(), units);
  }

  private void deliverAll() {
    assertThat(console.deliverEvents(Delivery.to(event -> {}))).isPositive();
  }

  private void audit() {
    console.nightly.audits().start();
    Waits.await("the audit has ended").until(() -> !console.nightly.audits().isRunning());
  }

  @Test
  void healthyShopShowsNoWarnings() throws Exception {
    assertThat(console.text(""))
        .containsSubsequence("have not been checked", "No other warnings.")
        .doesNotContain("No warnings");
    audit();
    assertThat(console.page("")).contains("No warnings.").doesNotContain("class=\"problem\"");
  }

  @Test
  void taskThatKeepsFailingIsShownWithAndWithoutTheDatabase() throws Exception {
    String warning = "Cancelling overdue orders has failed 3 times in a row";
    store.failQueriesAfter(0);
    for (int run = 0; run < 3; run++) {
      assertThat(console.engine.maintenance().runOnce().failures()).isNotEmpty();
    }
    assertThat(console.text("")).contains(warning);

    store.failQueriesAfter(Integer.MAX_VALUE);
    assertThat(console.text("")).contains(warning, "EXPIRY, StoreException");

    console.engine.maintenance().runOnce().orElseThrow();
    assertThat(console.text("")).doesNotContain("in a row");
  }

  @Test
  void refusalsAreShownForTenMinutesEvenWithoutTheDatabase() throws Exception {
    var refusal = new ShopOverloadedException("busy");
    for (int i = 0; i < 1_200; i++) {
      console.recent.commandEnded(
          new EndedCommand("order", null, refusal, Duration.ZERO, Duration.ZERO, 0, null, null));
    }
    console.advanceTime(RecentActivity.INTERVAL);
    store.failQueriesAfter(0);
    assertThat(console.text("")).contains("turned away in the last ten minutes: 1,200");

    console.advanceTime(MINUTE.multipliedBy(10));
    assertThat(console.text("")).doesNotContain("turned away");
  }

  @Test
  void dataConsistencyIsShownAsUnknownAfterRestart() throws Exception {
    var bob = new UserRow(store.reserveIds(1), "Bob", null, null, Instant.EPOCH, Instant.EPOCH);
    store.commit(Changes.builder().insert(Table.USERS, bob).build());
    audit();
    assertThat(console.text(""))
        .contains("Records that do not add up: 1")
        .doesNotContain("have not been checked");

    var restarted = new ConsoleFixture(store);
    for (String page : List.of("", "audit")) {
      assertThat(restarted.page(page))
          .contains("have not been checked for errors since the last restart")
          .doesNotContain("class=\"good\"");
    }
    assertThat(restarted.page("")).contains("<a href=\"audit\">Check them now.</a>");
  }

  @Test
  void demandSurgeIsDetectedAtHighOrderRate() throws Exception {
    ProductOptionId cup = console.mug(0);
    for (int i = 0; i < 400; i++) {
      console.advanceTime(Duration.ofMillis(100));
      console
          .engine
          .orders()
          .checkout(i < 320 ? Checkout.by(ada).item(cup, 1) : cart("M", 1))
          .orElseThrow();
    }
    assertThat(console.text("")).contains("Shirt, M is in 80 of the last 90 orders");
  }

  @Test
  void deadLettersAreShownImmediately() throws Exception {
    Delivery failing =
        Delivery.to(
                event -> {
                  throw new IllegalStateException("<closed>");
                })
            .attempts(1);
    assertThat(console.deliverEvents(failing)).isZero();
    assertThat(console.text(""))
        .containsPattern("\\|Failed follow-up tasks\\|[1-9]")
        .contains("Ask your developer to fix the cause")
        .doesNotContain(" warnings.");
    assertThat(console.text(listOf("Failed follow-up tasks"))).contains("<closed>");
    console.advanceTime(MINUTE);
    assertThat(console.page(""))
        .contains(
            "<a href=\"events\">Follow-up tasks, such as order emails, are late: ",
            "&lt;closed&gt;");
  }

  @Test
  void warningIsShownWhenEventIsUndeliveredForOneMinute() throws Exception {
    deliverAll();
    console.engine.orders().checkout(cart("M", 1)).orElseThrow();
    assertThat(console.page("")).contains(" warnings.");
    console.advanceTime(MINUTE);
    assertThat(console.page("")).contains("are late: 1, the oldest by 1 min.");
    deliverAll();
    assertThat(console.page("")).contains(" warnings.");
  }

  @Test
  void pendingRefundIsShownAsStuckAfterOneHour() throws Exception {
    Order order = console.payByCard(cart("M", 1), "card");
    console.engine.orders().cancel(order.id()).orElseThrow();
    deliverAll();
    assertThat(console.page("")).contains(" warnings.");
    console.advanceTime(MINUTE.multipliedBy(61));
    Order recent = console.payByCard(cart("M", 1), "recent-card");
    console.engine.orders().cancel(recent.id()).orElseThrow();
    deliverAll();
    assertThat(console.text("")).contains("|Stuck refunds|1|").doesNotContain(" warnings.");
    assertThat(console.text(listOf("Stuck refunds")))
        .contains("|card|")
        .doesNotContain("recent-card");
  }

  private String listOf(String tile) throws Exception {
    return ConsoleFixture.linkOf(console.page(""), "<span>" + tile);
  }

  @Test
  void chargebacksAreCountedAndListedAsReversedPayments() throws Exception {
    List<Order> orders =
        Stream.of("ch_0", "ch_1", "ch_2").map(id -> console.payByCard(cart("M", 1), id)).toList();
    for (int i = 0; i < 3; i++) {
      PaymentEvent chargeback = PaymentEvent.reversed("ch_" + i, "dp_" + i, Money.of(5));
      console.engine.payments().record(orders.get(i).id(), chargeback).orElseThrow();
    }
    deliverAll();

    assertThat(console.text("")).contains("|Reversed payments|3|").doesNotContain(" warnings.");
    assertThat(console.text(listOf("Reversed payments")))
        .containsSubsequence(orders.stream().map(order -> "|" + order.id() + "|").toList())
        .contains("|Payment reversed|1 × Acme Shirt, M|5|");
  }

  @Test
  void overviewTilesAreLinkedToDetailLists() throws Exception {
    Order paid = console.engine.orders().checkout(cart("S", 3)).orElseThrow();
    console.engine.catalog().setStockOnHand(shirt.option("S").id(), 1).orElseThrow();
    Order ready = console.engine.orders().checkout(cart("M", 1)).orElseThrow();
    Order unpaid = console.engine.orders().place(cart("M", 2)).orElseThrow();
    console.advanceTime(Duration.ofDays(2));

    assertThat(console.text(""))
        .contains(
            "|To ship|1|", "|Waiting for stock|1|", "|Overdue orders|1|", "|Stock shortages|1|");
    assertThat(console.text(listOf("To ship"))).contains("|" + ready.id() + "|");
    assertThat(console.text(listOf("Waiting for stock"))).contains("|" + paid.id() + "|");
    assertThat(console.text(listOf("Overdue orders")))
        .contains("|" + unpaid.id() + "|", "Shirt, M|10|");
    assertThat(console.text(listOf("Stock shortages")))
        .containsPattern("Acme Shirt, S\\|[^|]+\\|2\\|");
  }

  @Test
  void inconsistencyWarningRemainsUntilNextAudit() throws Exception {
    deliverAll();
    long id = store.reserveIds(1);
    var bob = new UserRow(id, "Bob", null, null, Instant.EPOCH, Instant.EPOCH);
    store.commit(Changes.builder().insert(Table.USERS, bob).build());
    audit();
    String warning =
        "<a href=\"audit\">Records that do not add up: 1. Show this to your developer.</a>";
    assertThat(console.page("")).contains(warning);
    var none = new BalanceRow(store.reserveIds(1), id, 0, Instant.EPOCH, Instant.EPOCH);
    store.commit(Changes.builder().insert(Table.BALANCES, none).build());
    assertThat(console.page("")).contains(warning);
    audit();
    assertThat(console.page("")).contains(" warnings.");
  }

  @Test
  @Tag("everything")
  void activityChartsRemainAvailableDuringDatabaseOutage() throws Exception {
    console.engine.orders().checkout(cart("M", 1)).orElseThrow();
    console.advanceTime(RecentActivity.INTERVAL);
    store.stopResponding();
    assertThat(console.page("engine"))
        .contains("<figcaption>Orders per minute</figcaption><b>1</b>");
    for (String page : new String[] {"", "events", "repayments", "audit", "find?q=1"}) {
      assertThat(console.pageWithoutReload(page))
          .as(page)
          .contains("The database has not responded for ");
    }
    store.resume();
  }

  @Test
  void orderRateIsBasedOnLastMinute() throws Exception {
    for (int order = 0; order < 3; order++) {
      console.engine.orders().checkout(cart("M", 1)).orElseThrow();
      console.advanceTime(RecentActivity.INTERVAL);
    }
    String orders = "<figcaption>Orders per minute</figcaption><b>%d</b>";
    assertThat(console.page("engine")).contains(orders.formatted(3));
    console.advanceTime(MINUTE.minus(RecentActivity.INTERVAL.multipliedBy(2)));
    assertThat(console.page("engine")).contains(orders.formatted(2));
    console.advanceTime(RecentActivity.INTERVAL.multipliedBy(2));
    assertThat(console.page("engine")).contains(orders.formatted(0), "max 3");
  }

  @Test
  void timeUntilSoldOutIsEstimatedForLowStock() throws Exception {
    console.engine.orders().checkout(cart("L", 1)).orElseThrow();
    for (int i = 0; i < 5; i++) {
      console.engine.orders().checkout(cart("M", 1)).orElseThrow();
    }
    String page = console.page("");
    assertThat(page).containsSubsequence("Best sellers", ">Acme Shirt</a>", link("L", "L"));
    assertThat(page.substring(page.indexOf("Low stock")))
        .containsSubsequence(
            link("L", "Acme Shirt, L"),
            link("S", "Acme Shirt, S"),
            ">12 h<",
            link("M", "Acme Shirt, M"),
            ">39 min<");
  }

  private String link(String size, String text) {
    return "<a href=\"find?of=option&amp;q=" + shirt.option(size).id() + "\">" + text + "</a>";
  }

  @Test
  void rejectionsAreLinkedToAffectedOptionsAndOrders() throws Exception {
    for (int i = 0; i < 3; i++) {
      assertThat(console.engine.orders().checkout(cart("S", 99)).isAccepted()).isFalse();
    }
    assertThat(console.engine.orders().checkout(cart("L", 99)).isAccepted()).isFalse();
    Order order = console.engine.orders().place(cart("M", 1)).orElseThrow();
    console.engine.orders().cancel(order.id()).orElseThrow();
    assertThat(console.engine.orders().pay(order.id()).isAccepted()).isFalse();
    console.advanceTime(RecentActivity.INTERVAL);
    ProductOptionId small = shirt.option("S").id();
    ProductOptionId large = shirt.option("L").id();
    assertThat(console.page("engine"))
        .containsSubsequence(
            "Out of stock", ">4<", link("S", "Option " + small), link("L", "Option " + large))
        .contains("<a href=\"find?of=order&amp;q=" + order.id() + "\">Order " + order.id());
  }

  @Test
  void overviewIsSameWithOrWithoutTrailingSlash() throws Exception {
    assertThat(console.page("")).isEqualTo(console.page("../ordering-engine"));
  }
}
