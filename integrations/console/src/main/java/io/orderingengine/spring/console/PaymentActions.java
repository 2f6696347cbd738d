package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spring.console.Confirmation.Done;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.function.Supplier;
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
    String difference =
        context
            .money()
            .read(context.parameter("amount"))
            .filter(amount -> amount.isPositive() && !reference.isEmpty())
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
                html.field("reference", Message.REFERENCE, ""),
                html.field(
                    "amount",
                    Message.AMOUNT,
                    order.toPay().isPositive() ? context.money().plain(order.toPay()) : ""),
                difference.isEmpty() ? null : Html.note("review", difference)),
            () -> record(context, order))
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

  private Outcome<Done> record(PageContext context, Order order) {
    Money amount = context.positiveAmount("amount");
    String reference = context.parameter("reference");
    if (reference.isEmpty()) {
      throw new InvalidInput(context.say(Message.REFERENCE_MISSING));
    }
    return RefundTracking.recordPayment(
            engine, order, PaymentEvent.received(reference, amount), context.reason())
        .map(paid -> Done.of(context.text(amount) + ", " + reference));
  }

  /**
   * A refund's id stands for its amount, and the engine rejects the call while it sends the refund.
   */
  Confirmation markRefunded(PageContext context) {
    Order order = new OrderActions(engine).order(context);
    PendingRefund refund = refund(context, order);
    return of(
        context,
        refund,
        refund.amount().amount(),
        Html.note("review", context.say(Message.MARK_REFUNDED_HINT, context.text(refund.amount()))),
        () -> engine.payments().withReason(context.reason()).recordManualRefund(refund.id()));
  }

  /**
   * Requires the order's version, because a retry confirms that the attempts shown moved no money.
   */
  Confirmation retryRefund(PageContext context) {
    Order order = new OrderActions(engine).order(context);
    PendingRefund refund = refund(context, order);
    boolean needsCheck = refund.status() == PendingRefund.Status.NEEDS_OPERATOR;
    var html = new LocalizedHtml(context);
    return of(
        context,
        refund,
        order.version(),
        tag(
            "div",
            needsCheck ? Html.note("review", context.say(Message.CHECK_PROVIDER)) : null,
            html.hint(Message.RETRY_REFUND_HINT)),
        () -> {
          Outcome<Order> outcome =
              engine
                  .payments()
                  .ifVersion(order.version())
                  .withReason(context.reason())
                  .retryRefund(refund.id());
          if (attempts != null && outcome.isAccepted()) {
            var unused =
                attempts.retry(refund.id()); // without a job here, another process sends it
          }
          return outcome;
        });
  }

  private PendingRefund refund(PageContext context, Order order) {
    return RefundTracking.pending(engine, order).stream()
        .filter(refund -> refund.id() == context.number("repayment"))
        .findAny()
        .orElseThrow(() -> new InvalidInput(context.say(Message.NOT_PENDING, order.id())));
  }

  private Confirmation of(
      PageContext context,
      PendingRefund refund,
      long seen,
      Html more,
      Supplier<Outcome<Order>> command) {
    Html facts =
        new LocalizedHtml(context)
            .facts(
                Message.ORDER, LocalizedHtml.link(EntityType.ORDER, refund.orderId().value()),
                Message.AMOUNT, refund.amount(),
                Message.REFERENCE, refund.paymentId(),
                Message.STATUS, refund.status(),
                Message.LAST_ERROR, RefundsPage.lastError(refund, attempts));
    return new Confirmation(
        "repayments",
        context.say(Message.ORDER) + " " + refund.orderId(),
        seen,
        tag("div", facts, more),
        true,
        "",
        () ->
            command
                .get()
                .map(order -> Done.of(context.text(refund.amount()) + ", " + refund.paymentId())));
  }
}
