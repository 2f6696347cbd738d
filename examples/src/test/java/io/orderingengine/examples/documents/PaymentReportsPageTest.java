package io.orderingengine.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The webhooks of docs/payments.md. The messages have the form, the order and the repetitions that
 * the providers document, as of December 2026.
 */
final class PaymentReportsPageTest {
  private final TestShop shop = TestShop.open();
  private final OrderingEngine engine = shop.engine();
  private final Orders orders = engine.orders();
  private final Payments payments = engine.payments();
  private final OrderId order =
      orders
          .place(Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 1_000, 5).id(), 1))
          .orElseThrow()
          .id();

  // tag::stripe[]
  void stripe(JsonNode event) {
    JsonNode data = event.at("/data/object");
    String id = data.at("/id").asString();
    String payment = data.at("/payment_intent").asString();
    String order = data.at("/metadata/order").asString(); // you wrote it there
    Money amount = Money.of(data.at("/amount").asLong());
    switch (event.at("/type").asString()) {
      case "payment_intent.succeeded" ->
          payments.record(OrderId.of(order), PaymentEvent.received(id, amount)).orElseThrow();
      case "refund.created" -> record(PaymentEvent.refunded(payment, id, amount));
      case "refund.failed" -> record(PaymentEvent.refundFailed(payment, id, amount));
      case "charge.dispute.funds_withdrawn" -> record(PaymentEvent.reversed(payment, id, amount));
      case "charge.dispute.funds_reinstated" ->
          record(PaymentEvent.reinstated(payment, id, amount));
      default -> {}
    }
  }

  /** Throws if the payment is not recorded yet, so that Stripe sends the event again. */
  void record(PaymentEvent event) {
    Order order = orders.findByPaymentReference(event.paymentId()).orElseThrow();
    payments.record(order.id(), event).orElseThrow();
  }

  // end::stripe[]

  // tag::adyen[]
  void adyen(JsonNode item) {
    String id = item.at("/pspReference").asString();
    String payment = item.at("/originalReference").asString();
    String order = item.at("/merchantReference").asString(); // as you sent it
    Money amount = Money.of(item.at("/amount/value").asLong());
    PaymentEvent event =
        switch (item.at("/eventCode").asString() + " " + item.at("/success").asString()) {
          case "AUTHORISATION true" -> PaymentEvent.received(id, amount);
          case "REFUND true" -> PaymentEvent.refunded(payment, id, amount);
          case "REFUND false", "REFUND_FAILED true", "REFUNDED_REVERSED true" ->
              PaymentEvent.refundFailed(payment, id, amount);
          case "CHARGEBACK true" -> PaymentEvent.reversed(payment, id, amount);
          case "CHARGEBACK_REVERSED true" -> PaymentEvent.reinstated(payment, id, amount);
          default -> null;
        };
    if (event != null) {
      payments.record(OrderId.of(order), event).orElseThrow();
    }
  }

  // end::adyen[]

  // tag::toss[]
  void toss(JsonNode payment) { // the "data" of PAYMENT_STATUS_CHANGED
    String key = payment.at("/paymentKey").asString();
    String order = payment.at("/orderId").asString().replace("order-", ""); // as you sent it
    if (payment.at("/status").asString().matches("DONE|PARTIAL_CANCELED|CANCELED")) {
      Money paid = Money.of(payment.at("/totalAmount").asLong());
      payments.record(OrderId.of(order), PaymentEvent.received(key, paid)).orElseThrow();
    }
    for (JsonNode cancel : payment.at("/cancels")) {
      Money amount = Money.of(cancel.at("/cancelAmount").asLong());
      String id = cancel.at("/transactionKey").asString();
      payments.record(OrderId.of(order), PaymentEvent.refunded(key, id, amount)).orElseThrow();
    }
  }

  // end::toss[]

  /**
   * A line of a bank statement.
   *
   * @param original the id of the line that it reverses
   */
  private record BankLine(String id, long amount, OrderId order, String original) {}

  // tag::bank[]
  void bank(BankLine line) {
    PaymentEvent event =
        line.amount() > 0
            ? PaymentEvent.received(line.id(), Money.of(line.amount()))
            : PaymentEvent.reversed(line.original(), line.id(), Money.of(-line.amount()));
    payments.record(line.order(), event).orElseThrow();
  }

  // end::bank[]

  @AfterEach
  void close() {
    shop.close();
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text.replace('\'', '"'));
  }

  private Order found() {
    return orders.find(order).orElseThrow();
  }

  private List<PendingRefund> due() {
    return payments.pendingRefunds(PageRequest.oldestFirst(10)).items();
  }

  /** Sends the pending refund, to which the provider gives this id. */
  private void send(String refundId) {
    shop.clock().advance(Duration.ofHours(1)); // past the backoff after a failed refund
    assertThat(payments.sendRefunds(request -> refundId, 10)).isOne();
  }

  private static JsonNode stripeMovement(String type, String id, long amount) {
    String text = "{'type':'%s','data':{'object':{'id':'%s','payment_intent':'pi_1','amount':%d}}}";
    return json(text.formatted(type, id, amount));
  }

  /** Stripe says that messages may come twice and in any order, and repeats them after errors. */
  @Test
  void aRefundOfStripeFailsAfterDaysAndADisputeIsWon() {
    JsonNode refund = stripeMovement("refund.created", "re_1", 300);
    assertThatThrownBy(() -> stripe(refund)).isInstanceOf(NoSuchElementException.class);
    String intent =
        "{'type':'payment_intent.succeeded','data':{'object':"
            + "{'id':'pi_1','amount':1000,'metadata':{'order':'%s'}}}}";
    stripe(json(intent.formatted(order)));
    stripe(json(intent.formatted(order)));
    assertThat(found().status()).isEqualTo(OrderStatus.PAID);
    orders.refund(order, Money.of(300)).orElseThrow();
    send("re_1");
    stripe(refund);
    assertThat(due()).isEmpty();
    stripe(stripeMovement("refund.failed", "re_1", 300));
    assertThat(due()).extracting(PendingRefund::amount).containsExactly(Money.of(300));
    send("re_2");
    stripe(stripeMovement("charge.dispute.funds_withdrawn", "du_1", 700));
    assertThat(found().awaitsShipping()).isFalse();
    stripe(stripeMovement("charge.dispute.funds_reinstated", "du_1", 700));
    assertThat(found().awaitsShipping()).isTrue();
    assertThat(due()).isEmpty();
  }

  private JsonNode adyenItem(String event, boolean isDone, String id, long amount) {
    String text =
        "{'eventCode':'%s','success':'%s','pspReference':'%s','originalReference':'PAID',"
            + "'merchantReference':'%s','amount':{'currency':'EUR','value':%d}}";
    return json(text.formatted(event, isDone, id, order, amount));
  }

  /** Adyen accepts each refund, and says later whether it was possible. */
  @Test
  void aRefundOfAdyenIsRefusedAfterItWasAccepted() {
    adyen(adyenItem("AUTHORISATION", false, "DECLINED", 1_000));
    assertThat(found().awaitsPayment()).isTrue();
    adyen(adyenItem("AUTHORISATION", true, "PAID", 1_000));
    orders.refund(order, Money.of(300)).orElseThrow();
    send("REFUND1");
    adyen(adyenItem("REFUND", false, "REFUND1", 300));
    assertThat(due()).extracting(PendingRefund::amount).containsExactly(Money.of(300));
    send("REFUND2");
    adyen(adyenItem("REFUND", true, "REFUND2", 300));
    adyen(adyenItem("REFUND_FAILED", true, "REFUND2", 300));
    adyen(adyenItem("REFUND_FAILED", true, "REFUND2", 300));
    assertThat(due()).extracting(PendingRefund::amount).containsExactly(Money.of(300));
  }

  /** Toss sends the whole payment each time, with all that was returned. */
  @Test
  void moneyIsReturnedInTheDashboardOfToss() {
    String payment =
        "{'paymentKey':'toss1','orderId':'order-%s','status':'%s','totalAmount':1000,'cancels':%s}";
    toss(json(payment.formatted(order, "DONE", "null")));
    assertThat(found().status()).isEqualTo(OrderStatus.PAID);
    String cancels = "[{'transactionKey':'t2','cancelAmount':400}]";
    toss(json(payment.formatted(order, "PARTIAL_CANCELED", cancels)));
    toss(json(payment.formatted(order, "PARTIAL_CANCELED", cancels)));
    assertThat(found().toPay()).isEqualTo(Money.of(400));
    orders.cancel(order).orElseThrow();
    assertThat(due()).extracting(PendingRefund::amount).containsExactly(Money.of(600));
  }

  @Test
  void aTransferComesInTwoPartsAndADebitIsReversed() {
    bank(new BankLine("line-1", 600, order, ""));
    assertThat(found().toPay()).isEqualTo(Money.of(400));
    bank(new BankLine("line-2", 400, order, ""));
    assertThat(found().status()).isEqualTo(OrderStatus.PAID);
    bank(new BankLine("line-3", -400, order, "line-2"));
    assertThat(found().toPay()).isEqualTo(Money.of(400));
    bank(new BankLine("line-4", 500, order, ""));
    assertThat(due()).extracting(PendingRefund::amount).containsExactly(Money.of(100));
  }
}
