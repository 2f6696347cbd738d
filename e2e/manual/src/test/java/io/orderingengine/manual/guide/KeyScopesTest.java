package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each command in the key scope table of docs/guide/concepts.md for two users with one key.
 */
@ExtendWith(OrderingEngineExtension.class)
final class KeyScopesTest {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final String KEY = "key-1";
  private static final Money AMOUNT = Money.of(100);

  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final UserId ada;
  private final UserId bob;
  private final UserId recipient;
  private final CouponId sale;

  KeyScopesTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    ada = shop.user("Ada", 10_000).id();
    bob = shop.user("Bob", 10_000).id();
    recipient = shop.user("Eve", 0).id();
    sale = engine.coupons().create(NewCoupon.of(AMOUNT, 2)).orElseThrow().id();
  }

  private static Stream<String> commandsOf(String scope) throws IOException {
    return Files.readAllLines(Path.of("..", "..", "docs", "guide", "concepts.md")).stream()
        .filter(line -> line.startsWith("| " + scope + " |"))
        .flatMap(line -> CODE.matcher(line).results())
        .map(match -> match.group(1));
  }

  static Stream<String> perUser() throws IOException {
    return commandsOf("one user");
  }

  static Stream<String> shopWide() throws IOException {
    return commandsOf("the whole shop");
  }

  @ParameterizedTest
  @MethodSource("perUser")
  void usersCanShareKey(String command) {
    call(command, ada).orElseThrow();
    Outcome<?> second = call(command, bob);
    assertThat(second.rejection()).isEmpty();
    assertThat(second.wasReplayed()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("shopWide")
  void keyOfAnotherUserIsRejected(String command) {
    call(command, ada).orElseThrow();
    assertThat(call(command, bob).rejection()).contains(new KeyReused(KEY));
  }

  @Test
  void rejectionNamesScopes() throws IOException {
    call("grantRefund", ada).orElseThrow();
    Rejection rejection = call("grantRefund", bob).rejection().orElseThrow();
    assertThat(rejection.message())
        .contains(KEY, "whole shop", "per user")
        .contains(perUser().map(command -> command.replaceFirst("\\(.*", "")).toList());
  }

  @Test
  void onlyVariantsOfOneCommandShareKeys() throws IOException {
    assertThat(Stream.concat(perUser(), shopWide()).filter(each -> !call(each, ada).isAccepted()))
        .containsExactly("place", "forUser(id).payWithCoupon");
  }

  private Outcome<?> call(String command, UserId user) {
    ProductOptionId mug = shop.product("Mug", 200, 5).id();
    Checkout cart = Checkout.by(user).item(mug, 1);
    OrderId paid = orders.checkout(cart).orElseThrow().id();
    OrderId unpaid = orders.place(cart).orElseThrow().id();
    ReturnedItem returned = ReturnedItem.toStock(mug, 1);
    return switch (command) {
      case "checkout" -> orders.checkout(cart, KEY);
      case "place" -> orders.place(cart, KEY);
      case "placeTopUp" -> engine.balances().placeTopUp(user, AMOUNT, KEY);
      case "payOut" -> {
        shop.payByCard(
            engine.balances().placeTopUp(user, AMOUNT, "for " + paid).orElseThrow().id());
        yield engine.balances().payOut(user, AMOUNT, KEY);
      }
      case "topUp" -> engine.balances().topUp(user, AMOUNT, KEY);
      case "withdraw" -> engine.balances().withdraw(user, AMOUNT, KEY);
      case "transfer" -> engine.balances().transfer(user, recipient, AMOUNT, KEY);
      case "issue" -> engine.coupons().issue(sale, user, KEY);
      case "forUser(id).pay" -> orders.forUser(user).pay(unpaid, KEY);
      case "forUser(id).payWithCoupon" -> orders.forUser(user).payWithCoupon(unpaid, sale, KEY);
      case "forUser(id).cancel" -> orders.forUser(user).cancel(paid, KEY);
      case "pay" -> orders.pay(unpaid, KEY);
      case "cancel" -> orders.cancel(paid, KEY);
      case "ship" -> orders.ship(paid, NewShipment.of(mug, 1), KEY);
      case "refundGoodwill" -> orders.refundGoodwill(paid, AMOUNT, KEY);
      case "grantRefund" -> orders.grantRefund(paid, NewRefund.empty().item(returned), KEY);
      case "exchange" -> orders.exchange(paid, returned, shop.product("Cup", 200, 5).id(), KEY);
      case "edit" -> orders.edit(paid, NewEdit.empty().add(mug, 1), KEY);
      case "waive" -> orders.waive(unpaid, AMOUNT, KEY);
      case "collect" -> engine.payments().collect(unpaid, KEY);
      case "settleAsStoreCredit" -> {
        var excess = PaymentEvent.received("pi_" + paid, AMOUNT);
        engine.payments().record(paid, excess).orElseThrow();
        long refund = engine.payments().pendingRefunds(paid).get(0).id();
        yield engine.payments().settleAsStoreCredit(refund, KEY);
      }
      case "refundStoreCredit" -> engine.payments().refundStoreCredit(paid, KEY);
      case "register" -> engine.users().register(NewUser.named("Friend of " + user), KEY);
      case "adjustStock" -> engine.catalog().adjustStock(mug, 1, KEY);
      default -> throw new AssertionError("no test for " + command);
    };
  }
}
