package io.orderingengine.examples.shop.storefront;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(OrderingEngineExtension.class)
final class MyOrdersTest {
  private static final Contact HOME =
      new Contact("ada@example.org", "Ada", "12 Mill Road", "97201", "Portland", "US");
  private static final Contact OFFICE =
      new Contact("ada@example.org", "Ada", "1 Dock Lane", "02110", "Boston", "US");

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
    cart =
        Checkout.by(ada)
            .item(mug.id(), 1)
            .metadata("email", HOME.email())
            .tax(TaxRates.percentAdded(8));
    mine = new MyOrders(shop.engine());
  }

  @Test
  void replacedOrdersDoNotShortenPage() {
    Order oldest = orders.checkout(cart).orElseThrow();
    Order latest = orders.place(cart).orElseThrow();
    for (int i = 0; i < 12; i++) {
      latest = orders.place(cart.replacing(latest.id())).orElseThrow();
    }

    assertThat(mine.page(List.of(ada), false, null).items())
        .extracting(details -> details.order().id())
        .containsExactly(latest.id(), oldest.id());
    assertThat(mine.page(List.of(ada), true, null).items())
        .extracting(OrderDetails::successor)
        .hasSize(10)
        .doesNotContainNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void heldOrderIsOnExactlyOneTab(boolean isCancelled) {
    Order order = orders.checkout(cart.hold("review")).orElseThrow();
    if (isCancelled) {
      mine.cancel(order);
    }

    assertThat(mine.page(List.of(ada), isCancelled, null).items()).hasSize(1);
    assertThat(mine.page(List.of(ada), !isCancelled, null).items()).isEmpty();
  }

  @Test
  void pagesMergeOrdersOfCustomerAndGuest() {
    UserId guest = shop.user("Guest", 100_00).id();
    List<OrderId> newestFirst = new ArrayList<>();
    for (int i = 0; i < 23; i++) {
      shop.clock().advance(Duration.ofSeconds(i % 2)); // some orders share their time
      newestFirst.add(0, orders.place(cart.user(i % 4 == 0 ? guest : ada)).orElseThrow().id());
    }

    assertThat(
            Page.stream(
                MyOrders.FIRST_PAGE, page -> mine.page(List.of(ada, guest), false, page.after())))
        .extracting(details -> details.order().id())
        .isEqualTo(newestFirst);
  }

  @Test
  void cancellationHasCreditNoteWithTax() {
    Order order = orders.checkout(cart).orElseThrow();
    mine.cancel(order);
    mine.cancel(order); // a double click, which has read the order before the cancellation

    CreditNote note = mine.details(order).creditNotes().get(0);
    assertThat(note.amount()).isEqualTo(Money.of(10_80));
    assertThat(Objects.requireNonNull(note.tax()).tax()).isEqualTo(Money.of(80));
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
    assertThat(Contact.of(orders.metadata(order.id()))).isEqualTo(OFFICE);
  }

  private Order current(Order order) {
    return mine.find(List.of(ada), order.id());
  }

  @Test
  void customerCannotCancelToGetADepositBack() {
    Order order = orders.checkout(cart).orElseThrow();
    ReturnedItem unit = ReturnedItem.toStock(order.items().get(0).optionId(), 1);
    orders
        .grantRefund(
            order.id(),
            NewRefund.empty().item(unit.keep(Money.of(3_00))),
            UUID.randomUUID().toString())
        .orElseThrow();

    assertThatThrownBy(() -> mine.cancel(current(order))).isInstanceOf(CustomerException.class);
    assertThatThrownBy(() -> mine.cancel(order)).isInstanceOf(RejectedException.class);
    assertThat(current(order).heldFromBalance()).isEqualTo(Money.of(3_00));
  }
}
