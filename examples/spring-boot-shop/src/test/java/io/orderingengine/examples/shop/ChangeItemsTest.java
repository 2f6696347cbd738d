package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ChangeItemsTest extends StorefrontFixture {
  @Test
  void changeItemsLeavesOutRefundedUnitsAndNeedsEnoughPoints() {
    signUp(browser, email);
    add(lastMug, 1);
    long paid = buy(plate);
    UserId user = find(paid).userId();
    engine.balances().topUp(user, Money.of(30_00)).orElseThrow();
    assertThat(act(paid, "points").text()).contains("Change items").doesNotContain("Keep the");
    var refunded = List.of(ReturnedItem.toStock(lastMug, 1).neverShipped());
    engine
        .orders()
        .grantRefund(
            OrderId.of(paid), NewRefund.empty().items(refunded), UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(act(paid, "change").text()).contains("Changing order").doesNotContain("Last mug");
    add(plate, 2);
    assertThat(browser.checkOut(browser.get("/store/checkout"), contact).text())
        .contains("Nothing was changed. You do not have enough store credit.");
    add(plate, -1);

    assertThat(browser.checkOut(browser.get("/store/checkout"), contact).text())
        .contains("This order is confirmed.", "2 × Plate");
    assertThat(engine.balances().find(user).orElseThrow().amount()).isEqualTo(Money.of(6_24));
    assertThat(browser.get("/store/cart").text()).contains("Nothing yet.");
  }

  @Test
  void changeDoesNotTakeGoodwillBackAndIsOnlyForOwner() {
    signUp(browser, email);
    long paid = buy(plate);
    engine.balances().topUp(find(paid).userId(), Money.of(50_00)).orElseThrow();
    act(paid, "points");
    assertThat(shop.newBrowser().post("/store/orders/" + paid + "/change", Map.of()).status())
        .isEqualTo(404);
    engine.orders().refundGoodwill(OrderId.of(paid), Money.of(5_00)).orElseThrow();
    assertThat(act(paid, "change").text()).contains("can no longer be changed");
  }

  @Test
  void changeUsesCreditOfHerGuestButIsNotOfferedForThatGuestsOrder() {
    long asGuest = buy(plate);
    UserId guest = find(asGuest).userId();
    engine.balances().topUp(guest, Money.of(14_04)).orElseThrow();
    act(asGuest, "points");
    signUp(browser, email);
    assertThat(browser.get("/store/orders/" + asGuest).text()).doesNotContain("Change items");

    engine.balances().topUp(guest, Money.of(50_00)).orElseThrow();
    long paid = buy(plate);
    act(paid, "points");
    act(paid, "change");
    assertThat(find(buy(plate)).balanceAmount()).isEqualTo(Money.of(23_76));
  }

  @Test
  void heldOrderCanBeChangedAndStaysOnHold() {
    signUp(browser, email);
    long paid = buy(plate);
    engine.balances().topUp(find(paid).userId(), Money.of(50_00)).orElseThrow();
    engine.orders().hold(OrderId.of(paid), "review").orElseThrow();
    assertThat(act(paid, "points").text()).contains("Change items");

    act(paid, "change");
    long changed = buy(plate);

    assertThat(browser.get("/store/orders/" + changed).text()).contains("2 × Plate", "On hold");
  }
}
