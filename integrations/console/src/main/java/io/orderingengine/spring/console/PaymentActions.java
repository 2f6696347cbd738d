package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spring.console.Confirmation.Done;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Prepares the changes of an order's provider payments and pending refunds. */
record PaymentActions(OrderingEngine engine, @Nullable RepaymentAttempts attempts) {
  /**
   * Asks again unless the payment settles exactly the amount due, because the engine refunds an
   * excess.
   */
  Confirmation recordPayment(PageContext context) {
    var actions = new OrderActions(engine);
    Order order = actions.order(context);
    var html = new LocalizedHtml(context);
    String reference = context.parameter("reference");
    List<PaymentEvent> earlier =
        engine.payments().history(order.id()).stream()
            .map(RecordedPaymentEvent::event)
            .filter(event -> event.type() == PaymentEvent.Type.RECEIVED)
            .toList();
    boolean isTracked = engine.payments().tracksRefunds();
    String difference =
        context
            .money()
            .read(context.parameter("amount"))
            .filter(amount -> isTracked && amount.isPositive() && !reference.isEmpty())
            .map(amount -> difference(context, order, earlier, amount))
            .orElse("");
    return actions
        .of(
            context,
            order,
            true,
            tag(
                "div",
                earlier.stream()
                    .map(
                        event ->
                            Html.note(
                                "review",
                                context.say(
                                    Message.OTHER_PAYMENT,
                                    context.text(event.amount()),
                                    event.paymentId())))
                    .toList(),
                isTracked ? null : Html.note("review", context.say(Message.EXACT_PAYMENT_ONLY)),
                html.field("reference", Message.REFERENCE, ""),
                html.field(
                    "amount",
                    Message.AMOUNT,
                    order.toPay().isPositive() ? context.money().plain(order.toPay()) : ""),
                difference.isEmpty() ? null : Html.note("review", difference)),
            () -> record(context, order, isTracked))
        .withReview(difference);
  }

  /**
   * Describes how a payment differs from the amount due. Its amount is the total of its reference.
   */
  private static String difference(
      PageContext context, Order order, List<PaymentEvent> earlier, Money amount) {
    Money known =
        earlier.stream()
            .filter(event -> event.paymentId().equals(context.parameter("reference")))
            .map(PaymentEvent::amount)
            .findAny()
            .orElse(Money.ZERO);
    if (amount.compareTo(known) <= 0) {
      return context.say(Message.PAYMENT_KNOWN, context.text(known));
    }
    Money added = amount.minus(known);
    Money excess = added.minus(order.toPay());
    if (excess.equals(Money.ZERO)) {
      return "";
    }
    return excess.isPositive()
        ? context.say(Message.PAYMENT_EXCESS, context.text(added), context.text(excess))
        : context.say(
            Message.PAYMENT_SHORT, context.text(added), context.text(order.toPay().minus(added)));
  }

  private Outcome<Done> record(PageContext context, Order order, boolean isTracked) {
    Money amount = context.positiveAmount("amount");
    String reference = context.parameter("reference");
    if (reference.isEmpty()) {
      throw new InvalidInput(context.say(Message.REFERENCE_MISSING));
    }
    if (!isTracked && (order.status() != OrderStatus.PLACED || !amount.equals(order.toPay()))) {
      throw new InvalidInput(context.say(Message.EXACT_PAYMENT_ONLY));
    }
    PaymentEvent payment = PaymentEvent.received(reference, amount);
    Outcome<Order> outcome =
        isTracked
            ? payments(context, order).record(order.id(), payment)
            : RefundTracking.confirmUntracked(
                new OrderActions(engine).orders(context, order), order, payment);
    return outcome.map(paid -> Done.of(context.text(amount) + ", " + reference));
  }

  private Payments payments(PageContext context, Order order) {
    return engine.payments().ifVersion(order.version()).withReason(context.reason());
  }

  Confirmation markRefunded(PageContext context) {
    return onRefund(context, Message.MARK_REFUNDED_HINT, Payments::recordManualRefund);
  }

  Confirmation retryRefund(PageContext context) {
    return onRefund(
        context,
        Message.RETRY_REFUND_HINT,
        (payments, id) -> {
          Outcome<Order> outcome = payments.retryRefund(id);
          if (attempts != null && outcome.isAccepted()) {
            var unused = attempts.retry(id); // without a job here, another process sends it
          }
          return outcome;
        });
  }

  /**
   * Each attempt to send the refund changes the order's version, so the operator has seen all that
   * may have moved money.
   */
  private Confirmation onRefund(
      PageContext context, Message hint, BiFunction<Payments, Long, Outcome<Order>> command) {
    Order order = new OrderActions(engine).order(context);
    PendingRefund refund =
        RefundTracking.pending(engine, order).stream()
            .filter(each -> each.id() == context.number("repayment"))
            .findAny()
            .orElseThrow(() -> new InvalidInput(context.say(Message.NOT_PENDING, order.id())));
    var html = new LocalizedHtml(context);
    String error = RefundsPage.lastError(refund, attempts);
    Html content =
        tag(
            "div",
            html.facts(
                Message.ORDER, LocalizedHtml.link(EntityType.ORDER, order.id().value()),
                Message.AMOUNT, refund.amount(),
                Message.REFERENCE, refund.paymentId(),
                Message.STATUS, refund.status(),
                Message.LAST_ERROR, error),
            error == null ? null : Html.note("review", context.say(Message.CHECK_PROVIDER)),
            tag("p", context.say(hint, context.text(refund.amount()))));
    Done done = Done.of(context.text(refund.amount()) + ", " + refund.paymentId());
    return new Confirmation(
        "repayments",
        context.say(Message.ORDER) + " " + order.id(),
        order.version(),
        content,
        true,
        "",
        () -> command.apply(payments(context, order), refund.id()).map(changed -> done));
  }
}
