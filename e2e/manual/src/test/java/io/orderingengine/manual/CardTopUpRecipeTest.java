package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the recipe "Topping up by card" of docs/integrations/balances.md. */
final class CardTopUpRecipeTest {
  private static final Duration KEY_LIFETIME = Duration.ofDays(30);

  private final JdbiShop application =
      new JdbiShop(builder -> builder.forgetKeysAfter(KEY_LIFETIME));
  private final Jdbi jdbi = application.jdbi;
  private final OrderingEngine engine = application.engine;
  private final ShopFixtures shop = application.fixtures;
  private final User ada = shop.user("Ada", 0);

  @BeforeEach
  void createPayment() {
    application.execute(
        "CREATE TABLE card_top_up (payment_id VARCHAR(40) PRIMARY KEY, user_id BIGINT,"
            + " amount BIGINT, state VARCHAR(20), debt BIGINT)");
    application.execute(
        "INSERT INTO card_top_up VALUES ('pi', " + ada.id().value() + ", 5000, 'OPEN', 0)");
  }

  @AfterEach
  void close() {
    try (application) {
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  // tag::credit[]
  void onPaymentSucceeded(String paymentId) {
    String claim = "UPDATE card_top_up SET state = 'PAID' WHERE payment_id = ? AND state = 'OPEN'";
    jdbi.useTransaction(
        handle -> {
          if (handle.execute(claim, paymentId) == 1) {
            TopUp topUp = lock(handle, paymentId);
            engine.balances().topUp(topUp.userId(), Money.of(topUp.amount())).orElseThrow();
          }
        });
  }

  record TopUp(UserId userId, long amount, long debt) {}

  TopUp lock(Handle handle, String paymentId) {
    String select = "SELECT user_id, amount, debt FROM card_top_up WHERE payment_id = ? FOR UPDATE";
    return handle
        .select(select, paymentId)
        .map((row, context) -> new TopUp(UserId.of(row.getLong(1)), row.getLong(2), row.getLong(3)))
        .one();
  }

  // end::credit[]

  // tag::chargeback[]
  void onChargeback(String paymentId) {
    String reverse =
        "UPDATE card_top_up SET debt = CASE WHEN state = 'PAID' THEN amount ELSE 0 END,"
            + " state = 'REVERSED' WHERE payment_id = ? AND state <> 'REVERSED'";
    jdbi.useHandle(handle -> handle.execute(reverse, paymentId));
    collectDebt(paymentId);
  }

  void collectDebt(String paymentId) {
    String reduce = "UPDATE card_top_up SET debt = debt - ? WHERE payment_id = ?";
    jdbi.useTransaction(
        handle -> {
          TopUp topUp = lock(handle, paymentId);
          Money balance = engine.balances().find(topUp.userId()).orElseThrow().amount();
          long taken = Math.min(topUp.debt(), balance.amount());
          if (taken > 0) {
            engine.balances().withdraw(topUp.userId(), Money.of(taken)).orElseThrow();
            handle.execute(reduce, taken, paymentId);
          }
        });
  }

  // end::chargeback[]

  @Test
  void simultaneousWebhooksCreditOnce() {
    JdbiShop.runConcurrently(() -> onPaymentSucceeded("pi"), () -> onPaymentSucceeded("pi"));
    assertThat(shop.balance(ada)).isEqualTo(5_000);
  }

  @Test
  void lateWebhookCreditsNothingWhereAKeyWould() {
    User bob = shop.user("Bob", 0);
    for (int delivery = 0; delivery < 2; delivery++) {
      onPaymentSucceeded("pi");
      engine.balances().topUp(bob.id(), Money.of(5_000), "pi").orElseThrow();
      application.clock.advance(KEY_LIFETIME.plusDays(1));
      engine.maintenance().runOnce().orElseThrow();
    }

    assertThat(shop.balance(ada)).isEqualTo(5_000);
    assertThat(shop.balance(bob)).isEqualTo(10_000);
  }

  @Test
  void chargebackBeforeTheSuccessWebhookMovesNoMoney() {
    engine.balances().topUp(ada.id(), Money.of(700)).orElseThrow();
    onChargeback("pi");
    onPaymentSucceeded("pi");

    assertThat(shop.balance(ada)).isEqualTo(700);
    assertThat(debt()).isZero();
  }

  @Test
  void spentMoneyIsCollectedFromALaterReturn() {
    onPaymentSucceeded("pi");
    ProductOptionId mugId = shop.product("Mug", 2_000, 2).id();
    OrderId orderId =
        engine.orders().checkout(Checkout.by(ada.id()).item(mugId, 2)).orElseThrow().id();
    engine.orders().ship(orderId).orElseThrow();

    JdbiShop.runConcurrently(() -> onChargeback("pi"), () -> onChargeback("pi"));
    assertThat(shop.balance(ada)).isZero();
    assertThat(debt()).isEqualTo(4_000);

    NewRefund mug = NewRefund.empty().item(ReturnedItem.toStock(mugId, 1));
    engine.orders().grantRefund(orderId, mug, "return").orElseThrow();
    collectDebt("pi");
    assertThat(shop.balance(ada)).isZero();
    assertThat(debt()).isEqualTo(2_000);

    engine.balances().topUp(ada.id(), Money.of(3_000)).orElseThrow();
    collectDebt("pi");
    onChargeback("pi");
    assertThat(shop.balance(ada)).isEqualTo(1_000);
    assertThat(debt()).isZero();
  }

  private long debt() {
    return jdbi.withHandle(handle -> lock(handle, "pi")).debt();
  }
}
