package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/integrations/recipes.md that need no database. */
@ExtendWith(OrderingEngineExtension.class)
final class RecipesPageTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final User ada;
  private final ProductOption mug;
  private final List<String> mails = new ArrayList<>();

  RecipesPageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    ada = shop.user("Ada", 10_000);
    mug = shop.product("Mug", 4_000, 5);
  }

  private void mail(UserId user, String text) {
    mails.add(user + ": " + text);
  }

  // tag::renew[]
  /** Runs every day, in any number of processes, and orders once a month. */
  void renew(long subscription, Checkout box, YearMonth month) {
    engine
        .orders()
        .checkout(box.externalId("subscription-" + subscription + "-" + month))
        .rejection()
        .filter(reason -> !(reason instanceof ExternalIdTaken)) // already ordered this month
        .ifPresent(reason -> mail(box.userId(), "We could not renew your subscription yet."));
  }

  // end::renew[]

  @Test
  void subscriptionCreatesOneOrderPerMonth() {
    Checkout box = Checkout.by(ada.id()).item(mug.id(), 2);
    YearMonth january = YearMonth.of(2025, 1);
    JdbiShop.runConcurrently(() -> renew(7, box, january), () -> renew(7, box, january));
    shop.clock().set(Instant.parse("2025-01-31T14:00:00Z"));
    MaintenanceSettings.of(engine.maintenance()).forgetKeysAfter(Duration.ofDays(30));
    engine.maintenance().runOnce(MaintenanceTask.KEY_PURGE).orElseThrow();
    renew(7, box, january);
    assertThat(shop.balance(ada)).isEqualTo(2_000);
    assertThat(mails).isEmpty();

    YearMonth february = january.plusMonths(1);
    renew(7, box, february);
    engine.balances().topUp(ada.id(), Money.of(6_000)).orElseThrow();
    engine.catalog().adjustStock(mug.id(), -2).orElseThrow();
    renew(7, box, february);
    assertThat(mails)
        .hasSize(2)
        .containsOnly(ada.id() + ": We could not renew your subscription yet.");
    engine.catalog().adjustStock(mug.id(), 2).orElseThrow();
    renew(7, box, february);
    assertThat(shop.stock(mug)).isEqualTo(1);
  }

  // tag::open[]
  /** Returns a customer's open orders and remaining balance. */
  List<String> openFor(UserId customerId) {
    List<String> open = new ArrayList<>();
    var newest = PageRequest.newestFirst(100);
    var own = OrderQuery.all().ofUser(customerId);
    for (Order order : Page.stream(newest, page -> engine.orders().page(own, page)).toList()) {
      if (engine.orders().account(order.id()).orElseThrow().outstanding().isPositive()
          || order.items().stream().anyMatch(item -> item.toShip() > 0)
          || !engine.payments().openPayments(order.id()).isEmpty()
          || !engine.payments().pendingRefunds(order.id()).isEmpty()) {
        open.add("order " + order.id());
      }
    }
    Money balance = engine.balances().find(customerId).orElseThrow().amount();
    if (balance.isPositive()) {
      open.add("balance " + balance);
    }
    return open;
  }

  // end::open[]

  @Test
  void openOrdersAndBalanceAreListedAfterCustomerIsErased() {
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1);
    Order unpaid = engine.orders().place(cart).orElseThrow();
    Order shipped = engine.orders().checkout(cart).orElseThrow();
    engine.orders().ship(shipped.id()).orElseThrow();
    engine.balances().withdraw(ada.id(), Money.of(6_000)).orElseThrow();
    assertThat(openFor(ada.id())).containsExactly("order " + unpaid.id());

    engine.users().erase(ada.id()).orElseThrow();
    engine.orders().cancel(unpaid.id()).orElseThrow();
    assertThat(openFor(ada.id())).isEmpty();
    PaymentEvent late = PaymentEvent.received("card-17", unpaid.toPay());
    engine.payments().record(unpaid.id(), late).orElseThrow();
    engine.balances().topUp(ada.id(), Money.of(500)).orElseThrow();
    assertThat(openFor(ada.id())).containsExactly("order " + unpaid.id(), "balance 500");
  }

  @Test
  void openOrdersIncludeReservedUnitsAndOpenPaymentsButNoWriteOffs() {
    UserId bob = shop.user("Bob", 0).id();
    Checkout cart = Checkout.by(bob).item(mug.id(), 1);
    Order invoice = engine.orders().place(cart).orElseThrow();
    engine.orders().acceptUnpaid(invoice.id()).orElseThrow();
    engine.orders().ship(invoice.id()).orElseThrow();
    engine.payments().writeOff(invoice.id()).orElseThrow();
    engine
        .payments()
        .record(invoice.id(), PaymentEvent.received("late", Money.of(400)))
        .orElseThrow();
    Order refunded = engine.orders().place(cart).orElseThrow();
    Money all = refunded.toPay();
    engine.payments().record(refunded.id(), PaymentEvent.received("pi", all)).orElseThrow();
    engine.payments().record(refunded.id(), PaymentEvent.refunded("pi", "re", all)).orElseThrow();
    Order processing = engine.orders().place(cart).orElseThrow();
    engine.payments().open(processing.id(), "debit").orElseThrow();
    engine.orders().cancel(processing.id()).orElseThrow();
    assertThat(openFor(bob))
        .containsExactlyInAnyOrder("order " + refunded.id(), "order " + processing.id());
  }
}
