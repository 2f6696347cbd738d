package io.orderingengine.contract.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the searches by external id and by shipment reference. */
@Tag("storage")
abstract class IdSearchContract extends StoreContract {
  private Product mug(String externalId) {
    return engine
        .catalog()
        .add(NewProduct.named("Mug", Money.of(1), 9).externalId(externalId))
        .orElseThrow();
  }

  private OrderId shipped(String externalId, String... references) {
    var option = mug(externalId).onlyOption().id();
    Checkout cart = Checkout.by(user(9)).item(option, 3).externalId(externalId);
    OrderId id = engine.orders().checkout(cart).orElseThrow().id();
    for (int i = 0; i < references.length; i++) {
      engine
          .orders()
          .ship(id, NewShipment.of(option, 1).reference(references[i]), externalId + i)
          .orElseThrow();
    }
    return id;
  }

  private List<OrderId> tracked(String text, int limit) {
    return engine.orders().searchByShipmentReference(text, limit).stream().map(Order::id).toList();
  }

  @Test
  void spacesWithinATrackingNumberDoNotMatter() {
    OrderId spaced = shipped("a", "1Z 999\u00a0AA1");
    OrderId plain = shipped("b", "1z999aa1");
    shipped("c", "1Z 999 AA10", "1Z 999");
    for (String typed : List.of("1Z999AA1", "1z 99 9a a1")) {
      assertThat(tracked(typed, 9)).containsExactly(plain, spaced);
    }
  }

  @Test
  void hyphensWithinATrackingNumberDoNotMatter() {
    OrderId hyphens = shipped("a", "6012-3456-ab");
    OrderId plain = shipped("b", "60123456AB");
    OrderId dashes = shipped("c", "-6012 \u2013 3456\u2011Ab-");
    shipped("d", "6012-3456-abc", "6012-3456", "6012.3456.ab");

    for (String typed : List.of("60123456ab", "6012-3456-AB", "60-12 34\u201056ab")) {
      assertThat(tracked(typed, 9)).containsExactly(dashes, plain, hyphens);
    }
    assertThat(tracked("-", 9)).isEmpty();
  }

  @Test
  void everySpellingFindsAllOthers() {
    List<List<String>> groups =
        List.of(
            List.of("WEB-1", "web-1", "wEb-1", "WEB-1\u00a0", "Web-1 \ufeff", "\u200b\tweB-1"),
            List.of("WEB-10"),
            List.of("WEB-"),
            List.of("WEB-1 x"),
            List.of("WÉB-1", "wéb-1"),
            List.of("Web-1 🦉"),
            List.of("🦉a", "\ufeff🦉A"),
            List.of("주문_%'\\a", "주문_%'\\A"),
            List.of("x".repeat(255), "x".repeat(254) + "X"));
    groups.stream()
        .flatMap(List::stream)
        .forEach(id -> engine.users().register(NewUser.named("Ada").externalId(id)).orElseThrow());
    for (List<String> ids : groups) {
      for (String id : ids) {
        assertThat(engine.users().searchByExternalId(id))
            .extracting(User::externalId)
            .containsExactlyInAnyOrderElementsOf(ids);
      }
    }
    assertThat(engine.users().searchByExternalId("web")).isEmpty();
    assertThat(engine.users().searchByExternalId("\u00a0")).isEmpty();
    assertBadArgument(() -> engine.users().searchByExternalId(" "), "text", "blank");
  }

  @Test
  void searchIgnoresCaseButFindDoesNot() {
    Product mug = mug("Mug");
    assertThat(engine.catalog().searchByExternalId("mUG")).containsExactly(mug);
    var coupon =
        engine.coupons().create(NewCoupon.of(Money.of(1), 1).externalId("TenOff")).orElseThrow();
    assertThat(engine.coupons().searchByExternalId("TENOFF")).containsExactly(coupon);
    var red =
        engine
            .catalog()
            .addOption(mug.id(), NewProductOption.of("red", Money.of(1), 1).externalId("Red"))
            .orElseThrow();
    assertThat(engine.catalog().searchOptionsByExternalId("red")).containsExactly(red);
    OrderId order = shipped("Web-1001");
    assertThat(engine.orders().searchByExternalId("wEB-1001"))
        .extracting(Order::id)
        .containsExactly(order);
    assertThat(engine.orders().findByExternalId("web-1001")).isEmpty();
  }

  @Test
  void shipmentReferenceFindsEachOrderOnce() {
    OrderId first = shipped("a", "1z-Ab\u00a0");
    OrderId second = shipped("b", "1Z-AB", "other");
    OrderId third = shipped("c", "1Z-AB", "1Z-AB");
    OrderId longer = shipped("d", "1Z-ABC");
    assertThat(tracked("1z-ab", 9)).containsExactly(third, second, first);
    assertThat(tracked("1z-ab", 2)).containsExactly(third, second);
    assertThat(tracked("1z-ab", 1)).containsExactly(third);
    assertThat(tracked("1z-abc", 9)).containsExactly(longer);
    assertThat(tracked("1z", 9)).isEmpty();
  }

  @Test
  void textThatCannotBeStoredFindsNothing() {
    String stored = "a?"; // what drivers make of an unpaired surrogate
    shipped(stored, stored);
    UserId user =
        engine.users().register(NewUser.named(stored).externalId(stored)).orElseThrow().id();

    for (String text : List.of("a\0", "a\ud800")) {
      assertThat(engine.users().findByExternalId(text)).isEmpty();
      assertThat(engine.users().searchByExternalId(text)).isEmpty();
      assertThat(engine.users().search(text, 5)).isEmpty();
      assertThat(engine.catalog().findByExternalId(text)).isEmpty();
      assertThat(engine.catalog().findOptionByExternalId(text)).isEmpty();
      assertThat(engine.catalog().findOptionsByExternalId(List.of(text, "b"))).isEmpty();
      assertThat(engine.catalog().searchByExternalId(text)).isEmpty();
      assertThat(engine.catalog().searchOptionsByExternalId(text)).isEmpty();
      assertThat(engine.coupons().findByExternalId(text)).isEmpty();
      assertThat(engine.coupons().searchByExternalId(text)).isEmpty();
      assertThat(engine.orders().findByExternalId(text)).isEmpty();
      assertThat(engine.orders().searchByExternalId(text)).isEmpty();
      assertThat(engine.orders().findByPaymentReference(text)).isEmpty();
      assertThat(engine.orders().forUser(user).findByKey(text)).isEmpty();
      assertThat(engine.payments().findByOpenedPayment(text)).isEmpty();
      assertThat(tracked(text, 5)).isEmpty();
    }
  }

  @Tag("storage")
  @Test
  void emailAddressIsFoundWholeInAnyCase() {
    List<User> users =
        Stream.of("Ann@shop.example", "ann@shop.example", "ann@shop.example", "joann@shop.example")
            .map(email -> engine.users().register(NewUser.named("Ann").email(email)).orElseThrow())
            .toList();
    user(0);

    assertThat(engine.users().searchByEmail(" ANN@shop.example", 9))
        .containsExactly(users.get(2), users.get(1), users.get(0));
    assertThat(engine.users().searchByEmail("ann@shop.example", 1)).containsExactly(users.get(2));
    assertThat(engine.users().searchByEmail("ann@shop", 9)).isEmpty();
  }
}
