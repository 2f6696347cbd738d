package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.UserOrders;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs docs/guide/orders.md#pages-emails-and-invoices through an order's life. */
@ExtendWith(OrderingEngineExtension.class)
final class OrderDetailsPageTest {
  private final List<String> page = new ArrayList<>();
  private final Map<ProductOptionId, Long> returnForm = new HashMap<>();
  private final Orders orders;
  private final UserOrders own;
  private final ProductOptionId mugId;
  private final ProductOptionId cupId;
  private final OrderId orderId;

  OrderDetailsPageTest(TestShop shop) {
    User ada = shop.user("Ada", 10_000);
    orders = shop.engine().orders();
    own = orders.forUser(ada.id());
    mugId = shop.product("Mug", 1_000, 9).id();
    cupId = shop.product("Cup", 700, 9).id();
    Checkout cart =
        Checkout.by(ada.id())
            .item(mugId, 3)
            .addDiscount(Money.of(300))
            .addFee(Money.of(500))
            .tax(TaxRates.percentAdded(10));
    orderId = orders.checkout(cart).orElseThrow().id();
  }

  private void show() {
    // tag::details[]
    OrderDetails details = own.details(orderId).orElseThrow();
    Order order = details.order();
    for (OrderLine line : details.lines()) {
      page.add(line.quantity() + " x " + line.name() + " at " + line.unitPrice());
    }
    Money charges = order.items().stream().map(OrderItem::charge).reduce(Money.ZERO, Money::plus);
    page.add("Charges " + charges + ", delivery " + order.feeAmount());
    page.add("Discount " + order.discountAmount() + ", total " + order.paymentAmount());
    details.creditNotes().forEach(note -> page.add("Refunded " + note.amount()));

    for (OrderLine line : details.lines()) {
      long returnable = details.returnable(line.itemId());
      if (returnable > 0) {
        returnForm.merge(line.optionId(), returnable, Long::sum);
      }
    }
    // end::details[]
  }

  @Test
  void pageAddsUpAfterAnExchangeAndAReturn() {
    orders.ship(orderId).orElseThrow();
    orders.exchange(orderId, ReturnedItem.toStock(mugId, 1), cupId, "exchange").orElseThrow();
    orders.ship(orderId, NewShipment.ofRest(), "cup").orElseThrow();
    NewRefund oneMug = NewRefund.empty().item(ReturnedItem.toStock(mugId, 1));
    orders.grantRefund(orderId, oneMug, "return").orElseThrow();

    show();

    assertThat(page)
        .containsExactly(
            "2 x Acme Mug, standard at 1000",
            "1 x Acme Cup, standard at 1000",
            "Charges 270, delivery 550",
            "Discount 300, total " + (3 * 1_000 + 270 + 550 - 300),
            "Refunded 990");
    assertThat(returnForm).containsOnly(entry(mugId, 1L), entry(cupId, 1L));
  }

  @Test
  void formOffersOnlyShippedUnitsAndTheirReplacements() {
    orders.ship(orderId, NewShipment.of(mugId, 2), "parcel").orElseThrow();
    ReturnedItem broken = ReturnedItem.discarded(mugId, 1).fromCustomer();
    orders.exchange(orderId, broken, mugId, "exchange").orElseThrow();
    show();
    assertThat(returnForm).containsOnly(entry(mugId, 1L));

    returnForm.clear();
    orders.ship(orderId).orElseThrow();
    show();
    assertThat(returnForm).containsOnly(entry(mugId, 3L));
  }

  @Test
  void cancelledOrderHasNothingToReturn() {
    orders.cancel(orderId).orElseThrow();
    show();
    assertThat(page).endsWith("Refunded 3520");
    assertThat(returnForm).isEmpty();
  }
}
