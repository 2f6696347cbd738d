package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the advice of docs/guide/edits.md. */
@ExtendWith(OrderingEngineExtension.class)
final class EditsPageTest {
  private final TestShop shop;
  private final Orders orders;
  private final ProductOptionId mediumId;
  private final ProductOptionId largeId;
  private final OrderId orderId;

  EditsPageTest(TestShop shop) {
    this.shop = shop;
    orders = shop.engine().orders();
    mediumId = shop.product("Coat, M", 20_000, 1).id();
    largeId = shop.product("Coat, L", 22_000, 1).id();
    Checkout cart = Checkout.by(shop.user("Ada", 0).id()).item(mediumId, 1);
    orderId = shop.payByCard(orders.place(cart).orElseThrow().id()).id();
  }

  private Order askForLargerCoat() {
    // tag::edit[]
    NewEdit larger = NewEdit.empty().remove(mediumId, 1).add(largeId, 1);
    Money difference = orders.quoteEdit(orderId, larger).orElseThrow().difference(); // show it
    NewEdit agreed = larger.expectDifference(difference);
    Order order = orders.edit(orderId, agreed, orderId + "/edit-1").orElseThrow();
    // end::edit[]
    return order;
  }

  @Test
  void customerPaysOnlyTheDifference() {
    assertThat(askForLargerCoat().toPay()).isEqualTo(Money.of(2_000));

    shop.payByCard(orderId);

    assertThat(orders.ship(orderId).orElseThrow().items())
        .filteredOn(item -> item.shipped() > 0)
        .extracting(OrderItem::optionId)
        .containsExactly(largeId);
  }

  @Test
  void customerWhoNeverPaysKeepsHerCoat() {
    askForLargerCoat();

    shop.clock().advance(Duration.ofHours(1));
    shop.runMaintenance();

    assertThat(orders.ship(orderId).orElseThrow().items())
        .extracting(OrderItem::optionId)
        .containsExactly(mediumId);
  }

  @Test
  void ownPriceAbsorbsADifferenceThatIsTooSmallToCharge() {
    NewEdit edit = NewEdit.empty().remove(mediumId, 1).addAtPrice(largeId, 1, Money.of(20_000));

    assertThat(orders.edit(orderId, edit, "k").orElseThrow().state())
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
  }
}
