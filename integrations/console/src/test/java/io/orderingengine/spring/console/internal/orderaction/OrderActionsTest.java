package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.internal.operations.RecentActivity;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OrderActionsTest {
  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Checkout cart =
      Checkout.by(shop.customer("Ada", 1_000_000)).item(shop.mug(3_800), 1);

  private String form(Order order, String link) throws Exception {
    return shop.page(linkOf(shop.page("find?q=%23" + order.id()), link));
  }

  private Order paid() {
    return shop.engine.orders().checkout(cart).orElseThrow();
  }

  @Test
  void staleRefundFormIsRejectedAndShowsEarlierRefund() throws Exception {
    Order order = paid();
    String form = form(order, "Refund an amount");
    shop.reviewAndSubmit(form, "amount", "8");

    for (ConsoleFixture process : List.of(shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(form, "amount", "9")))
          .contains("out of date", "|Refunded|$8.00|", "|Granted a refund of $8.00. ");
    }
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.of(800));
  }

  @Test
  void refundIsRejectedWhenAnotherRefundCommitsConcurrently() throws Exception {
    Order order = paid();
    String form = shop.review(form(order, "Refund an amount"), "amount", "8");
    OrderingEngine other = ConsoleFixture.inDollars(store).engine;
    store.beforeNextCommit(
        () -> other.orders().refundGoodwill(order.id(), Money.of(800)).orElseThrow());

    assertThat(textOf(shop.submitForm(form, "amount", "8")))
        .contains("out of date", "|Refunded|$8.00|");
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.of(800));
  }

  @Test
  void amountsInRefundErrorAreShownInShopCurrency() throws Exception {
    assertThat(textOf(shop.submitForm(form(paid(), "Refund an amount"), "amount", "380")))
        .contains("The refund of $380.00 exceeds the refundable $38.00.");
  }

  @Test
  void historyShowsOperatorNameAfterRestart() throws Exception {
    Order order = paid();
    shop.user = "olga";
    shop.reviewAndSubmit(form(order, "Refund an amount"), "amount", "8");
    shop.user = "<b>otto</b>\n" + "o".repeat(300);
    String cancel = form(order, "Cancel order");
    assertThat(textOf(cancel)).contains("The customer is refunded $30.00");
    shop.submitForm(cancel);

    assertThat(ConsoleFixture.inDollars(store).text("find?q=%23" + order.id()))
        .contains(
            "|Granted a refund of $8.00. $8.00 went back to the balance.|olga (console)|",
            "|1 cancelled|",
            "|Cancelled. $30.00 went back to the balance.|<b>otto</b> ooo");
    assertThat(shop.submitForm(cancel, "key", "another"))
        .contains("out of date", "not available")
        .doesNotContain("<button class");
  }

  @Test
  void cancellationIsRejectedIfOrderWasPaidAfterFormWasOpened() throws Exception {
    Order order = shop.engine.orders().place(cart).orElseThrow();
    String form = form(order, "Cancel order");
    shop.engine.orders().pay(order.id()).orElseThrow();
    assertThat(textOf(shop.submitForm(form))).contains("out of date", "is refunded $38.00");
    assertThat(shop.find(order).status()).isEqualTo(OrderStatus.PAID);
  }

  @Test
  void unpaidOrderCanBeCancelledAfterItsShipmentIsReturned() throws Exception {
    Order order = shop.engine.orders().place(cart).orElseThrow();
    assertThat(textOf(shop.submitForm(form(order, "Allow shipping unpaid")))).contains("|To ship|");
    shop.engine.orders().ship(order.id()).orElseThrow();
    shop.submitForm(form(order, "Cancel returned shipment"));
    assertThat(shop.find(order).state()).isEqualTo(OrderState.CANCELLED);
  }

  @Test
  void partlyShippedOrderIsCancellableOnlyAfterVoidingShipment() throws Exception {
    ProductOptionId mug = shop.mug(3_800);
    Orders orders = shop.engine.orders();
    Order order =
        orders.checkout(Checkout.by(shop.customer("Bob", 7_600)).item(mug, 2)).orElseThrow();
    Shipment parcel = orders.ship(order.id(), NewShipment.of(mug, 1), "parcel").orElseThrow();
    assertThat(shop.text("find?q=%23" + order.id()))
        .contains("To ship")
        .doesNotContain("Cancel order");

    orders.withReason("wrong order").voidShipment(order.id(), parcel.id()).orElseThrow();
    assertThat(shop.text("find?q=%23" + order.id()))
        .contains("|Voided the shipment of 1 unit.|wrong order", "Cancel order");
  }

  @Test
  void refundIsAppliedOnceWhenPostedTwiceWithSameKey() throws Exception {
    Order order = paid();
    for (int i = 0; i < 2; i++) {
      var request =
          post("/ordering-engine/act")
              .param("do", "refund")
              .param("id", "" + order.id())
              .param("amount", "8")
              .param("key", "ticket-1");
      assertThat(shop.send(request).getStatus()).isEqualTo(303);
    }
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.of(800));
  }

  @Test
  void crossOriginFormIsForbidden() throws Exception {
    Order order = paid();
    String form = form(order, "Cancel order");
    shop.user = "olga";
    for (String origin :
        List.of("http://blog.shop.test", "http://admin.shop.test:81", "null", "")) {
      var request =
          ConsoleFixture.form(form).header("Host", "admin.shop.test").header("Origin", origin);
      assertThat(shop.send(request).getStatus()).as(origin).isEqualTo(403);
    }
    assertThat(shop.find(order).status()).isEqualTo(OrderStatus.PAID);

    var own =
        ConsoleFixture.form(form)
            .header("Host", "admin.shop.test")
            .header("Origin", "http://admin.shop.test");
    assertThat(shop.send(own).getStatus()).isEqualTo(303);
    var proxied =
        ConsoleFixture.form(form)
            .header("X-Forwarded-Host", "admin.shop.test")
            .header("Origin", "http://admin.shop.test");
    assertThat(shop.send(proxied).getStatus()).as("accepted as a repeat").isEqualTo(303);
  }

  @Test
  void viewerCannotSeeOrSubmitActions() throws Exception {
    Order order = paid();
    String form = form(order, "Cancel order");
    shop.user = "vera";
    shop.role = "ADMIN";
    assertThat(shop.page("find?q=%23" + order.id())).doesNotContain("act?");
    assertThat(shop.page("audit")).doesNotContain("Start audit");
    assertThat(shop.send(ConsoleFixture.form(form)).getStatus()).isEqualTo(403);
  }

  @Test
  void statesAndRejectionsAreTranslatedToKorean() throws Exception {
    Order order = paid();
    String form = form(order, "Refund an amount");
    assertThat(shop.engine.orders().pay(order.id()).isAccepted()).isFalse();
    shop.advanceTime(RecentActivity.INTERVAL);
    shop.language = "ko";

    String refused = textOf(shop.submitForm(form, "amount", "380"));
    assertThat(refused).contains("환불 가능 금액(US$38.00)", "|발송 대기|");
    assertThat(shop.text("engine")).contains("|결제할 수 없는 주문|");
    assertThat(shop.text("orders")).contains("|최대 결제 금액|").doesNotContain("최대 할인", "보류");
    for (String page : List.of("", "orders", "find?q=%23" + order.id(), "find?q=Ada")) {
      assertThat(shop.text(page)).as(page).doesNotContainPattern("[A-Z_]{4,}");
    }
  }
}
