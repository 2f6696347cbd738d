package io.orderingengine.examples.shop.storefront;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.examples.shop.storefront.MyOrders.Entry;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrderingEngineExtension.class)
final class MyOrdersTest {
  private static final Address HOME = new Address("Ada", "12 Mill Road", "97201", "Portland", "US");
  private static final Address OFFICE = new Address("Ada", "1 Dock Lane", "02110", "Boston", "US");

  private final TestShop shop;
  private final Orders orders;
  private final UserId ada;
  private final Checkout cart;
  private final MyOrders mine;

  MyOrdersTest(TestShop shop) {
    this.shop = shop;
    orders = shop.engine().orders();
    ada = shop.user("Ada", 100_00).id();
    ProductOption mug = shop.product("Mug", 10_00, 50);
    cart = HOME.addTo(Checkout.by(ada).item(mug.id(), 1).tax(TaxRates.percentAdded(8)));
    CardProvider cards =
        (card, amount, key) -> card.equals("good") ? Optional.of(key) : Optional.empty();
    mine = new MyOrders(shop.engine(), cards);
  }

  @Test
  void replacedOrdersDoNotShortenPage() {
    Order oldest = orders.checkout(cart).orElseThrow();
    Order latest = orders.place(cart).orElseThrow();
    for (int i = 0; i < 12; i++) {
      latest = orders.place(cart.replacing(latest.id())).orElseThrow();
    }

    assertThat(mine.page(ada, false, MyOrders.FIRST_PAGE).items())
        .extracting(entry -> entry.order().id())
        .containsExactly(latest.id(), oldest.id());
    assertThat(mine.page(ada, true, MyOrders.FIRST_PAGE).items())
        .extracting(Entry::successor)
        .hasSize(10)
        .doesNotContainNull();
  }

  @Test
  void orderIsPaidOnceAfterDeclinedCardAndDoubleClick() {
    Order order = orders.place(cart).orElseThrow();
    assertThatThrownBy(() -> mine.payByCard(order, "bad")).hasMessageContaining("declined");

    mine.payByCard(order, "good");
    mine.payByCard(order, "good");

    assertThat(shop.engine().payments().history(order.id())).hasSize(1);
    assertThat(current(order).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void cancellationHasCreditNoteWithTax() {
    Order order = orders.checkout(cart).orElseThrow();
    mine.cancel(order);

    ItemizedRefund note = mine.creditNotes(order).get(0);
    assertThat(note.amount()).isEqualTo(Money.of(10_80));
    assertThat(Objects.requireNonNull(mine.tax(order)).refunds())
        .hasEntrySatisfying(note.id(), refund -> assertThat(refund.tax()).isEqualTo(Money.of(80)));
  }

  @Test
  void addressChangesUntilShipment() {
    Order order = orders.checkout(cart).orElseThrow();
    mine.changeAddress(order, OFFICE);
    Order beforeShipment = current(order);
    orders.ship(order.id()).orElseThrow();

    assertThatThrownBy(() -> mine.changeAddress(beforeShipment, HOME))
        .isInstanceOf(RejectedException.class);
    assertThatThrownBy(() -> mine.changeAddress(current(order), HOME))
        .isInstanceOf(CustomerException.class);
    assertThat(Address.of(orders.metadata(order.id()))).isEqualTo(OFFICE);
  }

  private Order current(Order order) {
    return mine.find(ada, order.id()).orElseThrow();
  }
}
