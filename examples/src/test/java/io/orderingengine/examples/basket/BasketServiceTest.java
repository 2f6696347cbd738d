package io.orderingengine.examples.basket;

// tag::test[]
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.OrderState;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrderingEngineExtension.class)
final class BasketServiceTest {
  @Test
  void paidOrderAwaitsShipment(TestShop shop) {
    User ada = shop.user("Ada", 0); // without a prepaid balance
    ProductOption mug = shop.product("Mug", 4_000, 5); // price and stock
    var service = new BasketService(shop.engine());

    var placed = service.buy(ada, mug, "request-1").orElseThrow();
    var paid = shop.payByCard(placed.id()); // as the provider's webhook would

    assertEquals(OrderState.AWAITING_SHIPMENT, paid.state());
    assertEquals(4, shop.stock(mug));
  }
}
// end::test[]
