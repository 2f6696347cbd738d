package io.orderingengine.jdbi.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Tag;

/**
 * Tests names and keys of maximum length in Korean, which takes three bytes per character in UTF-8.
 */
class LongNamesTest {
  private static final String LONGEST = "김".repeat(255);

  @OnEachDatabase
  @Tag("everything")
  void checkoutSucceedsWithLongestMultibyteNames(DatabaseKind kind) {
    try (TestDatabase tables = kind.take();
        OrderingEngine engine =
            OrderingEngine.builder().manualMaintenance().store(tables.open()).build()) {
      NewUser user = NewUser.named(LONGEST).email(LONGEST).openingBalance(Money.of(10));
      UserId ada = engine.users().register(user, LONGEST).orElseThrow().id();
      NewProduct mugs =
          NewProduct.of(LONGEST, LONGEST)
              .option(LONGEST, Money.of(1), 5)
              .option("1" + LONGEST.substring(1), Money.of(1), 5);
      List<ProductOption> options = engine.catalog().add(mugs).orElseThrow().options();
      Checkout cart = Checkout.by(ada).externalId(LONGEST);
      for (ProductOption option : options) {
        cart = cart.item(option.id(), 1);
      }
      for (int i = 0; i < 2; i++) {
        Order order = engine.orders().checkout(cart, LONGEST).orElseThrow();
        assertThat(order.items()).extracting(OrderItem::name).allMatch(name -> name.length() > 765);
      }
      assertThat(engine.orders().findByExternalId(LONGEST)).isPresent();
      assertThat(
              engine
                  .orders()
                  .cancel(engine.orders().findByExternalId(LONGEST).orElseThrow().id())
                  .isAccepted())
          .isTrue();
    }
  }
}
