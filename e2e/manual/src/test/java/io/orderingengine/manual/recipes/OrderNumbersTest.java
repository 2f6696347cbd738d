package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows the advice on order numbers. */
final class OrderNumbersTest {

  private final JdbiShop shop = new JdbiShop();
  private final Orders orders = shop.engine.orders();
  private final Checkout cart =
      Checkout.by(shop.fixtures.user("Ada", 100).id())
          .item(shop.fixtures.product("Mug", 10, 5).id(), 1);

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  void externalIdIsAUniqueOrderNumber() {
    Checkout numbered = cart.externalId("WEB-1042");
    Order order = orders.checkout(numbered, "form-1").orElseThrow();
    assertThat(orders.findByExternalId("WEB-1042")).contains(order);
    assertThat(orders.checkout(numbered, "form-1").wasReplayed()).isTrue();
    assertThat(orders.checkout(numbered, "form-2").rejection())
        .containsInstanceOf(ExternalIdTaken.class);
    assertThat(orders.checkout(cart.externalId("WEB-1043"), "form-1").rejection())
        .containsInstanceOf(KeyReused.class);
  }
}
