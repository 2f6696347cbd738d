package io.orderingengine.jdbi;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs the statements with which {@code docs/operations/personal-data.md} clears an erased user's
 * reasons.
 */
class ErasedReasonsTest {
  @OnEachDatabase
  void documentedStatementsClearOnlyTheUsersReasons(DatabaseKind kind) throws IOException {
    String page = Files.readString(Path.of("..", "docs", "operations", "personal-data.md"));
    String script = page.substring(page.indexOf("UPDATE ordering_"), page.lastIndexOf(";"));
    try (TestDatabase database = kind.take();
        var shop = new MugShopFixture(database.open())) {
      OrderingEngine engine = shop.engine;
      UserId ben = engine.users().register(NewUser.named("Ben")).orElseThrow().id();
      leaveReasons(shop, shop.user, "personal");
      leaveReasons(shop, ben, "unrelated");
      assertThat(rowsWith("personal", shop)).isEqualTo(3);

      engine.users().erase(shop.user).orElseThrow();
      TestSql.execute(
          database.dataSource(),
          script
              .replace("ordering_", database.prefix())
              .replace("?", "" + shop.user.value())
              .split(";", -1));

      assertThat(rowsWith("personal", shop)).isZero();
      assertThat(rowsWith("unrelated", shop)).isEqualTo(3);
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @OnEachDatabase
  void documentedQueryFindsAPayoutThatHasReturnedToAnErasedUser(DatabaseKind kind)
      throws IOException {
    String page = Files.readString(Path.of("..", "docs", "operations", "personal-data.md"));
    String query =
        page.lines().filter(line -> line.startsWith("SELECT u.id")).findAny().orElseThrow();
    try (TestDatabase database = kind.take();
        var shop = new MugShopFixture(database.open())) {
      OrderingEngine engine = shop.engine;
      String sql = query.replace("ordering_", database.prefix());
      Money amount = Money.of(5_000);
      UserId ben = engine.users().register(NewUser.named("Ben")).orElseThrow().id();
      OrderId topUp = engine.balances().placeTopUp(ben, amount, "in").orElseThrow().id();
      engine.payments().record(topUp, PaymentEvent.received("pi", amount)).orElseThrow();
      engine.balances().payOut(ben, amount, "out").orElseThrow();
      TestMaintenance.sendRefunds(engine, request -> "re");
      engine.users().erase(ben).orElseThrow();
      assertThat(TestSql.query(database.dataSource(), sql)).isEmpty();

      engine.payments().record(topUp, PaymentEvent.refundFailed("pi", "re", amount)).orElseThrow();

      assertThat(TestSql.query(database.dataSource(), sql))
          .singleElement()
          .asString()
          .startsWith("" + ben);
      assertThat(engine.balances().payOut(ben, amount, "again").isAccepted()).isTrue();
    }
  }

  private static void leaveReasons(MugShopFixture shop, UserId user, String reason) {
    shop.engine.balances().withReason(reason).topUp(user, Money.of(1)).orElseThrow();
    var order = shop.engine.orders().checkout(Checkout.by(user).item(shop.mug, 1)).orElseThrow();
    shop.engine.orders().withReason(reason).withoutRestocking().cancel(order.id()).orElseThrow();
  }

  private static long rowsWith(String text, MugShopFixture shop) {
    return Table.WITH_ID.stream()
        .flatMap(table -> shop.store.queries().chunk(table, 0, 100).stream())
        .filter(row -> row.toString().contains(text))
        .count();
  }
}
