package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.Transfer;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what a customer sees after staff have changed her order. */
final class ChangedOrderTest extends StorefrontFixture {
  private final Orders staff = engine.orders().withReason("asked by phone");

  private OrderId payByTransfer() {
    Order order = find(buy(plate));
    return engine
        .payments()
        .recordTransfer(order.id(), "bank-" + order.id(), order.toPay())
        .orElseThrow()
        .id();
  }

  private static void correctToZero(OrderId id) {
    engine
        .payments()
        .correctPayment(id, Transfer.paymentIdOf("bank-" + id), Money.ZERO)
        .orElseThrow();
  }

  private Tab page(OrderId id) {
    return browser.get("/store/orders/" + id);
  }

  @Test
  void reopenedOrderHasADeadlineAndIsNotReplacedByTheNextPurchase() {
    OrderId first = payByTransfer();
    correctToZero(first);
    browser.post("/store/cart/empty", Map.of());

    long second = buy(lastMug);

    assertThat(List.of(find(first.value()), find(second)))
        .map(Order::state)
        .containsOnly(OrderState.AWAITING_PAYMENT);
    assertThat(page(first).text())
        .containsPattern("We hold your items until \\w+ \\d+, [\\d:]+ UTC");
  }

  @Test
  void amountThatIsDueAfterTheShipmentCanBePaid() {
    OrderId id = payByTransfer();
    staff.ship(id).orElseThrow();
    correctToZero(id);

    assertThat(page(id).text()).containsPattern("Pay \\$").doesNotContain("contact us");
    Order order = find(id.value());
    engine.balances().topUp(order.userId(), order.toPay()).orElseThrow();
    act(id.value(), "points");
    assertThat(find(id.value()).toPay()).isEqualTo(Money.ZERO);
  }

  @Test
  void listShowsWhatSheGetsWhatShePaysAndWhatHasChanged() {
    add(lastMug, 1);
    add(plate, 2);
    OrderId id = payByTransfer();
    ProductOptionId bowl = shop.product("Bowl", 9_00, 5);
    NewRefund mug = NewRefund.empty().item(ReturnedItem.toStock(lastMug, 1));
    Money refund = staff.grantRefund(id, mug, "mug" + id).orElseThrow().amount();
    staff.exchange(id, ReturnedItem.toStock(plate, 1), bowl, "swap" + id).orElseThrow();
    staff.ship(id).orElseThrow();
    NewRefund returned = NewRefund.empty().item(ReturnedItem.toStock(plate, 1).fromCustomer());
    refund = refund.plus(staff.grantRefund(id, returned, "plate" + id).orElseThrow().amount());
    String price =
        "$" + BigDecimal.valueOf(find(id.value()).paymentAmount().minus(refund).amount(), 2);
    String changes = "Exchanged: 1 × Plate for Bowl Removed: 1 × Last mug Return: 1 × Plate";

    assertThat(browser.get("/store/orders").text())
        .contains(price, "1 × Plate 1 × Bowl " + changes)
        .containsOnlyOnce("Last mug");
    assertThat(page(id).text())
        .contains(changes + " Total after changes " + price)
        .doesNotContain("Return: 1 × Last mug");
  }

  @Test
  void openAddressFormDoesNotUndoTheClerksChange() {
    OrderId id = payByTransfer();
    Map<String, String> form = with("name", "Ada King");
    form.putAll(page(id).hiddenFields());
    staff.changeMetadata(id, Map.of("street", "1 Dock Lane")).orElseThrow();

    Tab refused = browser.postOnly("/store/orders/" + id + "/address", form);

    assertThat(refused.html())
        .contains("out of date", "1 Dock Lane")
        .doesNotContain("12 Mill Road");
    form.putAll(refused.hiddenFields());
    form.put("street", "1 Dock Lane");
    for (int click = 0; click < 2; click++) {
      assertThat(browser.postOnly("/store/orders/" + id + "/address", form).text())
          .contains("Ada King, 1 Dock Lane")
          .doesNotContain("out of date");
    }
  }

  @Test
  void openCheckoutFormDoesNotUndoTheClerksChange() {
    add(plate, 1);
    Tab checkout = browser.get("/store/checkout");
    OrderId id = OrderId.of(browser.checkOut(checkout, contact).order());
    staff.changeMetadata(id, Map.of("street", "1 Dock Lane")).orElseThrow();

    assertThat(browser.checkOut(checkout, contact).text()).contains("out of date");
    assertThat(staff.metadata(id)).containsEntry("street", "1 Dock Lane");
  }

  @Test
  void replacementDoesNotUndoTheClerksChange() {
    OrderId id = OrderId.of(buy(plate));
    add(plate, 1);
    Tab checkout = browser.get("/store/checkout");
    staff.changeMetadata(id, Map.of("street", "1 Dock Lane")).orElseThrow();

    assertThat(browser.checkOut(checkout, contact).html()).contains("out of date", "1 Dock Lane");
    assertThat(find(id.value()).state()).isEqualTo(OrderState.AWAITING_PAYMENT);
  }

  @Test
  void removedUnitStaysRemovedAfterAReturnOfTheSameItem() {
    add(plate, 2);
    OrderId id = payByTransfer();
    staff.ship(id, NewShipment.of(plate, 2), "parcel" + id).orElseThrow();
    ReturnedItem unit = ReturnedItem.toStock(plate, 1);
    staff.grantRefund(id, NewRefund.empty().item(unit.neverShipped()), "rest" + id).orElseThrow();
    staff.grantRefund(id, NewRefund.empty().item(unit.fromCustomer()), "back" + id).orElseThrow();

    assertThat(browser.get("/store/orders").text())
        .contains("Removed: 1 × Plate Return: 1 × Plate");
  }

  @Test
  void cashOnDeliveryTakesNoCard() {
    OrderId id = staff.acceptUnpaid(OrderId.of(buy(plate))).orElseThrow().id();

    assertThat(page(id).text()).contains("You pay on delivery.").doesNotContain("Pay $");
  }

  @Test
  void invoiceNamesItsTerm() {
    OrderId id = staff.acceptOnTerms(OrderId.of(buy(plate)), 14).orElseThrow().id();

    assertThat(page(id).text()).contains("Please pay within 14 days", "Pay $");
  }
}
