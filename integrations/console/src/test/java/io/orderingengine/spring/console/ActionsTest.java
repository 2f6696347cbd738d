package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Repayment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An operator ends the damage of nine incidents, and repairs it, with the pages alone. */
final class ActionsTest {
  private final ShopConsole shop = new ShopConsole();
  private final UserId ada = shop.customer("Ada", 1_000_000);
  private final ProductOptionId mug = shop.mug(3_800);

  private Order order(Checkout cart) {
    return shop.engine.orders().checkout(cart).orElseThrow();
  }

  private Order order(Order order) {
    return shop.engine.orders().find(order.id()).orElseThrow();
  }

  private ProductOption option() {
    return shop.engine.catalog().findOption(mug).orElseThrow();
  }

  private Order placed() {
    return shop.engine.orders().place(Checkout.by(ada).item(mug, 1)).orElseThrow();
  }

  /** An order that was paid by card, and cancelled. */
  private Repayment due() {
    Order order = placed();
    shop.engine.orders().reportPayment(order.id(), "ch_1", order.toPay()).orElseThrow();
    shop.engine.orders().cancel(order.id()).orElseThrow();
    return shop.engine.repayments().of(order.id()).get(0);
  }

  private void deliverAll() {
    int unused = shop.engine.events().deliver(Delivery.to(event -> {}));
  }

  @Test
  void aPriceAndAStockAreCorrected() throws Exception {
    String product = shop.page("find?of=option&q=" + mug);
    String price = ShopConsole.linkOf(product, "Correct the price");
    assertThat(shop.page(price + "&price=1"))
        .as("nothing is hidden")
        .containsOnlyOnce("name=\"price\"");
    assertThat(shop.text(price)).contains("Mug", "3,800");
    assertThat(shop.act(price + "&price=38000")).contains("localhost", "Mug", "38,000");
    assertThat(option().price()).isEqualTo(Money.of(38_000));

    String stock = ShopConsole.linkOf(product, "Correct the stock");
    String question = shop.page(stock + "&stock=40");
    order(Checkout.by(ada).item(mug, 3));
    assertThat(shop.press(question)).contains("Stock 37");
    assertThat(option().stock()).as("what was sold meanwhile stays sold").isEqualTo(37);
    shop.press(question);
    assertThat(option().stock()).as("after a second click").isEqualTo(37);
    assertThat(shop.text("find?of=option&q=" + mug))
        .as("the history of the stock")
        .contains("Correct the stock: localhost", "-3");
    assertThat(shop.act(price + "&price=1,5")).contains("Nothing was changed", "1,5");
  }

  @Test
  void anOptionIsTakenOffSale() throws Exception {
    String product = shop.page("find?of=option&q=" + mug);
    assertThat(shop.act(ShopConsole.linkOf(product, "Take off sale"))).contains("not for sale");
    assertThat(option().forSale()).isFalse();
    shop.act(ShopConsole.linkOf(shop.page("find?of=option&q=" + mug), "Put on sale"));
    assertThat(option().forSale()).isTrue();
  }

  @Test
  void aLeakedCouponIsStoppedAndItsOrdersAreCancelled() throws Exception {
    Coupon leaked =
        shop.engine
            .coupons()
            .create(NewCoupon.of(Money.of(3_000), 100).named("Staff"))
            .orElseThrow();
    List<Order> orders = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      shop.pass(Duration.ofMinutes(1));
      order(Checkout.by(ada).item(mug, 1));
    }
    for (int i = 0; i < 30; i++) {
      UserId buyer = shop.customer("Bob " + i, 10_000);
      IssuedCouponId issued = shop.engine.coupons().issue(leaked.id(), buyer).orElseThrow().id();
      orders.add(order(Checkout.by(buyer).item(mug, 1).coupon(issued)));
    }
    deliverAll();
    String now = shop.page("");
    assertThat(now).contains("Coupon Staff: 30 of the last ").doesNotContain("All is well");
    String coupon = shop.page(ShopConsole.linkOf(now, "Coupon Staff"));
    assertThat(shop.act(ShopConsole.linkOf(coupon, "Stop the coupon"))).contains("Staff");
    assertThat(shop.engine.coupons().issue(leaked.id(), ada).rejection())
        .containsInstanceOf(CouponNotOpen.class);

    String list = shop.page(ShopConsole.linkOf(coupon, "Orders"));
    String all = ShopConsole.linkOf(list, "Cancel all these orders");
    assertThat(shop.text(all)).contains("30", "24,000");
    assertThat(shop.page("orders")).as("without a choice").doesNotContain("Cancel all");
    assertThat(shop.act("act?do=cancel-orders")).contains("Choose an option");
    assertThat(shop.text(all + "&most=38,5")).contains("cannot be read");
    String question = shop.page(all);
    UserId late = shop.customer("Late", 10_000);
    order(Checkout.by(late).item(mug, 1));
    shop.press(question);
    while (shop.page("actions").contains("Not finished yet")) {
      Thread.onSpinWait();
    }
    assertThat(shop.text("actions")).contains("Done: 30, refused: 0");
    assertThat(orders).allMatch(order -> order(order).status() == OrderStatus.CANCELLED);
    assertThat(shop.engine.orders().page(OrderStatus.PAID, PageRequest.newestFirst(100)).items())
        .hasSize(61);
  }

  @Test
  void aRushOfHundredsOfOrdersAMinuteIsNoticed() throws Exception {
    ProductOptionId cup = shop.mug(10);
    for (int i = 0; i < 400; i++) {
      shop.pass(Duration.ofMillis(100));
      order(Checkout.by(ada).item(i < 320 ? cup : mug, 1));
    }
    deliverAll();
    assertThat(shop.text("")).contains("Mug is in 80 of the last 90 orders");
  }

  @Test
  void anUnknownProductHasNoOrders() throws Exception {
    order(Checkout.by(ada).item(mug, 1));
    assertThat(shop.text("orders")).contains("3,800");
    assertThat(shop.text("orders?product=987654321")).doesNotContain("3,800");
  }

  @Test
  void anOrderIsShippedBeforeItIsPaidAndComesBack() throws Exception {
    Order order = placed();
    assertThat(shop.text("orders?status=ship")).doesNotContain("3,800");
    String find = "find?q=%23" + order.id();
    shop.act(ShopConsole.linkOf(shop.page(find), "Ship before it is paid"));
    assertThat(shop.text("orders?status=ship")).contains("3,800");
    assertThat(shop.text(find)).contains("Waits for its payment", "Waits to be shipped");

    shop.engine.orders().ship(order.id()).orElseThrow();
    assertThat(shop.act(ShopConsole.linkOf(shop.page(find), "The parcel was refused")))
        .contains("CANCELLED");
  }

  @Test
  void aPaymentThatTheShopNeverHeardOfIsConfirmed() throws Exception {
    Order order = placed();
    String page = shop.page("find?q=%23" + order.id());
    String confirm = ShopConsole.linkOf(page, "Confirm a payment");
    assertThat(shop.act(confirm)).as("without a reference").contains("cannot be read");
    assertThat(shop.act(confirm + "&reference=ch_9&amount=3800")).contains("Ada", "PAID");
    assertThat(order(order).payment().reference()).isEqualTo("ch_9");
  }

  @Test
  void aRefusedRefundIsSaidAtOnceAndTriedAgain() throws Exception {
    Repayment due = due();
    deliverAll();
    assertThat(shop.text("")).contains("All is well");
    shop.failures.put(due.id(), "<card expired>");
    assertThat(shop.text("")).contains("3,800", "was refused: <card expired>");
    String page = shop.page("repayments");
    assertThat(shop.act(ShopConsole.linkOf(page, "Try again now"))).contains("ch_1");
    assertThat(shop.failures).isEmpty();
  }

  @Test
  void moneyCountsAsReturnedOnce() throws Exception {
    Repayment due = due();
    String page = shop.page("repayments");
    assertThat(page).contains("Only if you have returned 3,800 yourself");
    assertThat(shop.press(page)).doesNotContain("back already");
    assertThat(shop.engine.repayments().of(due.orderId()).get(0).doneAt()).isNotNull();
    assertThat(shop.press(page)).as("a second operator").contains("This money is back already.");
    assertThat(shop.text("act?do=returned&id=" + due.orderId() + "&repayment=" + due.id()))
        .contains("This money is back already.");
  }

  @Test
  void aManualRefundIsRefusedWhileTheProviderIsCalledButNotAfterItsFailure() throws Exception {
    Repayment due = due();
    String page = shop.page("repayments");
    List<String> answers = new ArrayList<>();
    RefundHandler provider =
        request -> {
          answers.add(shop.press(page));
          throw new IllegalStateException("the card has expired");
        };
    shop.engine.payments().sendRefunds(provider, 1);
    assertThat(answers).singleElement().asString().contains("is being sent");
    assertThat(shop.text("")).contains("was refused: the card has expired");
    assertThat(shop.text("repayments")).contains("the card has expired");
    shop.press(page);
    assertThat(shop.engine.payments().pendingRefunds(due.orderId())).isEmpty();
  }

  @Test
  void aWithdrawnRefundIsNotShownAsReturned() throws Exception {
    Repayment due = due();
    String page = shop.page("repayments");
    PaymentEvent chargeback = PaymentEvent.reversed("ch_1", "dp_1", due.amount());
    shop.engine.payments().record(due.orderId(), chargeback).orElseThrow();
    assertThat(shop.press(page)).contains("was withdrawn").doesNotContain("back already");
    assertThat(shop.text("find?of=order&q=" + due.orderId()))
        .containsOnlyOnce("Went back outside without a refund here|3,800|")
        .doesNotContain("Refund outside", "Refunded outside");
  }

  @Test
  void anOrderIsCancelledOrRefunded() throws Exception {
    Order first = order(Checkout.by(ada).item(mug, 1));
    String page = shop.page("find?of=order&q=" + first.id());
    shop.act(ShopConsole.linkOf(page, "Return money") + "&amount=800");
    assertThat(order(first).refundedAmount()).isEqualTo(Money.of(800));
    String cancel = ShopConsole.linkOf(page, "Cancel the order");
    assertThat(shop.text(cancel)).contains("3,000 go back to the customer");
    assertThat(shop.act(cancel)).contains("CANCELLED");
    assertThat(shop.act(cancel)).as("again").contains("Refused: ");
  }

  @Test
  void aHangingWarehouseIsSaidSoonAndOneEventIsRetried() throws Exception {
    deliverAll();
    Order order = order(Checkout.by(ada).item(mug, 1));
    shop.pass(Duration.ofSeconds(11));
    assertThat(shop.text("")).contains("Undelivered events: 1, the oldest for 11 s.");
    Delivery refusing =
        Delivery.to(
                event -> {
                  throw new IllegalStateException("closed");
                })
            .attempts(1);
    assertThat(shop.engine.events().deliver(refusing)).isZero();
    String retry = ShopConsole.linkOf(shop.page("events"), "Retry");
    assertThat(shop.act(retry)).contains("" + order.id(), "will be delivered again now");
  }
}
