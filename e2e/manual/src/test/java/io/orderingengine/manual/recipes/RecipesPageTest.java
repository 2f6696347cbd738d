package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Money;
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
}
