package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import java.util.List;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the snippets of docs/integrations/recipes.md that execute several commands in one
 * transaction.
 */
final class TransactionRecipesTest {
  private static final String GIFT_CARDS =
      "CREATE TABLE gift_card (code VARCHAR(40) PRIMARY KEY, amount BIGINT, redeemed_by BIGINT)";

  private final JdbiShop application = new JdbiShop();
  private final Jdbi jdbi = application.jdbi;
  private final OrderingEngine engine = application.engine;
  private final ShopFixtures shop = application.fixtures;
  private final User ada = shop.user("Ada", 10_000);
  private final User bob = shop.user("Bob", 10_000);

  @AfterEach
  void close() {
    application.close();
  }

  @Test
  void transferReturnsTheSendersBalance() {
    String requestId = "request-1";
    // tag::transfer[]
    Money gift = Money.of(300);
    Balance left = engine.balances().transfer(ada.id(), bob.id(), gift, requestId).orElseThrow();
    // end::transfer[]
    assertThat(left.amount()).isEqualTo(Money.of(9_700));
    assertThat(shop.balance(bob)).isEqualTo(10_300);
  }

  // tag::redeem[]
  /** Moves a gift card's money to a balance; false if the code is wrong or was redeemed. */
  boolean redeem(UserId customerId, String code) {
    String claim = "UPDATE gift_card SET redeemed_by = ? WHERE code = ? AND redeemed_by IS NULL";
    String amount = "SELECT amount FROM gift_card WHERE code = ?";
    return jdbi.inTransaction(
        handle -> {
          if (handle.execute(claim, customerId.value(), code) == 0) {
            return false;
          }
          long money = handle.select(amount, code).mapTo(long.class).one();
          engine.balances().topUp(customerId, Money.of(money)).orElseThrow();
          return true;
        });
  }

  // end::redeem[]

  private void addGiftCard(String code) {
    jdbi.useHandle(handle -> handle.execute("INSERT INTO gift_card VALUES (?, 100, NULL)", code));
  }

  private long redeemed() {
    return shop.balance(ada) + shop.balance(bob) - 20_000;
  }

  @Test
  void giftCardIsRedeemedOnce() {
    application.execute(GIFT_CARDS);
    for (int card = 1; card <= 50; card++) {
      String code = "CARD" + card;
      addGiftCard(code);
      JdbiShop.runConcurrently(() -> redeem(ada.id(), code), () -> redeem(bob.id(), code));
      assertThat(redeemed()).isEqualTo(100L * card);
    }
  }

  @Test
  void giftCardsAreSpentTogetherWithACoupon() {
    application.execute(GIFT_CARDS);
    var eve = shop.user("Eve", 0);
    addGiftCard("ONE");
    addGiftCard("TWO");
    assertThat(List.of("ONE", "TWO", "ONE"))
        .map(code -> redeem(eve.id(), code))
        .containsExactly(true, true, false);
    Checkout cart =
        Checkout.by(eve.id())
            .item(shop.product("Mug", 1_000, 9).id(), 1)
            .fromBalance(Money.of(200));

    Order order = engine.orders().place(cart.coupon(shop.coupon(eve, 50).id())).orElseThrow();

    assertThat(order.toPay()).isEqualTo(Money.of(750));
    assertThat(shop.balance(eve)).isZero();
  }

  @Test
  void giftCardRemainsRedeemableAfterARejectedTopUp() {
    application.execute(GIFT_CARDS);
    addGiftCard("CARD");
    assertThatThrownBy(() -> redeem(UserId.of(404_404), "CARD"))
        .isInstanceOf(RejectedException.class);
    assertThat(redeem(bob.id(), "CARD")).isTrue();
  }

  @Test
  void giftCardRemainsRedeemableAfterCrash() {
    application.execute(GIFT_CARDS);
    addGiftCard("CARD");
    application.before(
        "SELECT amount",
        () -> {
          throw new IllegalStateException("the process dies");
        });
    assertThatThrownBy(() -> redeem(ada.id(), "CARD")).hasStackTraceContaining("dies");
    assertThat(redeemed()).isZero();
    assertThat(redeem(bob.id(), "CARD")).isTrue();
    assertThat(redeem(ada.id(), "CARD")).isFalse();
    assertThat(redeemed()).isEqualTo(100);
  }

  // tag::afterwards[]
  /** Orders a saved cart once. */
  Order order(long cart, Checkout items) {
    String name = "cart-" + cart;
    return engine.orders().place(items.externalId(name), name).orElseThrow();
  }

  /** Returns the ids of the saved carts that were ordered. */
  List<Long> ordered() {
    String sql =
        "SELECT c.id FROM cart c JOIN ordering_order o ON o.external_id = CONCAT('cart-', c.id)";
    return jdbi.withHandle(handle -> handle.select(sql).mapTo(long.class).list());
  }

  // end::afterwards[]

  @Test
  void savedCartIsOrderedOnceAndJoinsItsOrder() {
    application.execute("CREATE TABLE cart (id BIGINT PRIMARY KEY)");
    application.execute("INSERT INTO cart (id) VALUES (7), (8)");
    ProductOption mug = shop.product("Mug", 100, 9);
    Checkout items = Checkout.by(ada.id()).item(mug.id(), 1);

    JdbiShop.runConcurrently(() -> order(8, items), () -> order(8, items));

    assertThat(ordered()).containsExactly(8L);
    assertThat(shop.stock(mug)).isEqualTo(8);
  }
}
