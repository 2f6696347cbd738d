package io.orderingengine.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the examples that open the Javadoc of the entry points. */
final class JavadocExamplesTest {
  @Test
  void engineExampleSellsByCard() {
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();

      Product mug = engine.catalog().add(NewProduct.named("Mug", Money.of(1_900), 3)).orElseThrow();

      Checkout cart = Checkout.by(ada.id()).item(mug.onlyOption().id(), 2);
      Order order = engine.orders().place(cart, "cart-17").orElseThrow(); // 3,800 are due
      assertThat(order.toPay()).isEqualTo(Money.of(3_800));

      // When the payment provider's webhook arrives:
      PaymentEvent payment = PaymentEvent.received("pi_1", Money.of(3_800));
      order = engine.payments().record(order.id(), payment).orElseThrow();
      assertThat(order.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    }
  }

  @Test
  void checkoutExamplePlacesAnOrder() {
    try (TestShop shop = TestShop.open()) {
      OrderingEngine engine = shop.engine();
      User ada = shop.user("Ada", 0);
      UserId userId = ada.id();
      ProductOptionId optionId = shop.product("Mug", 1_900, 3).id();
      IssuedCouponId issuedCouponId = shop.coupon(ada, 300).id();

      Checkout cart =
          Checkout.by(userId)
              .item(optionId, 2)
              .coupon(issuedCouponId)
              .addFee(Money.of(500))
              .metadata("address", "1 Main Street");
      Order order = engine.orders().place(cart, "cart-17").orElseThrow();

      assertThat(order.toPay()).isEqualTo(Money.of(4_000));
    }
  }

  @Test
  void lostParcelExampleRefundsTheDelivery() {
    try (TestShop shop = TestShop.open()) {
      Orders orders = shop.engine().orders();
      ProductOptionId tableId = shop.product("Table", 11_900, 1).id();
      Checkout cart = Checkout.by(shop.user("Ada", 20_000).id()).item(tableId, 1);
      OrderId orderId = orders.checkout(cart.addFee(Money.of(595))).orElseThrow().id();
      orders.ship(orderId).orElseThrow();

      NewRefund lost = NewRefund.empty().item(ReturnedItem.discarded(tableId, 1)).remainingFee();
      Refund refund = orders.grantRefund(orderId, lost, orderId + "/lost-1").orElseThrow();

      assertThat(refund.amount()).isEqualTo(Money.of(12_495));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "io.orderingengine.OrderingEngine, The ordering logic",
    "io.orderingengine.order.Checkout, A request to create",
    "io.orderingengine.order.Orders, Refunds returned units"
  })
  void javadocShowsTheTestedCode(Class<?> type, String commentStart) throws IOException {
    Matcher example =
        Pattern.compile("(?s)" + commentStart + ".+?<pre>\\{@code(.+?)}</pre>")
            .matcher(source("../../core/src/main/java", type));
    assertThat(example.find()).as("has an example").isTrue();
    assertThat(code(source("src/test/java", getClass()))).contains(code(example.group(1)));
  }

  private static String source(String root, Class<?> type) throws IOException {
    return Files.readString(Path.of(root, type.getName().replace('.', '/') + ".java"));
  }

  /** Removes white space, the margin of a comment, and assertions. */
  private static String code(String text) {
    return text.lines()
        .map(line -> line.replaceAll("^ +\\*|\\s", ""))
        .filter(line -> !line.startsWith("assertThat"))
        .collect(joining());
  }
}
