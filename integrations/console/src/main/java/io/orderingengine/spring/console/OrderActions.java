package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Actions that fix a single order's payment or return its money. */
@SuppressWarnings("deprecation") // also serves shops that do not track refunds
record OrderActions(OrderingEngine engine, @Nullable RepaymentAttempts attempts) {
  List<Action> all() {
    return List.of(
        new Action(
            "cancel",
            Message.CANCEL_ORDER,
            context -> ofOrder(context, order -> back(context, OrderActions.left(order))),
            context -> result(context, engine.orders().cancel(id(context)))),
        new Action(
            "take-back",
            Message.PARCEL_BACK,
            context -> ofOrder(context, order -> back(context, order.balanceAmount())),
            context -> result(context, engine.orders().returnUnpaid(id(context)))),
        new Action(
            "accept",
            Message.ACCEPT_UNPAID,
            context ->
                ofOrder(
                    context, order -> Html.note("hint", context.say(Message.ACCEPT_UNPAID_HINT))),
            context -> result(context, engine.orders().acceptUnpaid(id(context)))),
        new Action(
            "refund",
            Message.REFUND_ORDER,
            context ->
                ofOrder(
                    context,
                    order ->
                        tag(
                            "div",
                            new LocalizedHtml(context)
                                .field(
                                    "amount", Message.AMOUNT, context.money().plain(left(order))),
                            Html.note("hint", context.say(Message.REFUND_HINT)))),
            this::refund),
        new Action(
            "confirm",
            Message.CONFIRM_PAYMENT,
            context ->
                ofOrder(
                    context,
                    order ->
                        tag(
                            "div",
                            new LocalizedHtml(context).field("reference", Message.REFERENCE, ""),
                            new LocalizedHtml(context)
                                .field(
                                    "amount",
                                    Message.AMOUNT,
                                    order.toPay().isPositive()
                                        ? context.money().plain(order.toPay())
                                        : ""))),
            this::confirm),
        new Action("returned", Message.IS_BACK, this::askReturned, this::returned),
        new Action(
            "try-again",
            Message.TRY_AGAIN,
            context -> ofRepayment(context, due -> Html.NOTHING),
            this::tryAgain));
  }

  private static OrderId id(PageContext context) {
    return OrderId.of(context.number("id"));
  }

  /** Returns the amount that the buyer has paid for an order and that has not been refunded. */
  static Money left(Order order) {
    return order.status() == OrderStatus.CANCELLED
        ? Money.ZERO
        : order.paymentAmount().minus(order.toPay()).minus(order.refundedAmount());
  }

  /** Tells the operator to return the money by hand if the engine does not record repayments. */
  static String byHand(OrderingEngine engine, PageContext context, Money toReturn) {
    return toReturn.isPositive() && OrderDetails.repayments(engine).isEmpty()
        ? context.say(Message.RETURN_YOURSELF, context.text(toReturn))
        : "";
  }

  private static Html back(PageContext context, Money money) {
    return Html.note("hint", context.say(Message.GOES_BACK, context.text(money)));
  }

  private Html ofOrder(PageContext context, Function<Order, Html> more) {
    return engine
        .orders()
        .find(id(context))
        .map(
            order ->
                tag(
                    "div",
                    new LocalizedHtml(context)
                        .facts(
                            Message.ORDER, "" + order.id(),
                            Message.CUSTOMER, OrderDetails.customer(engine, order),
                            Message.ITEMS, OrdersPage.items(order),
                            Message.STATUS, OrderDetails.status(order),
                            Message.TOTAL, order.paymentAmount()),
                    more.apply(order)))
        .orElseGet(() -> Html.note("problem", context.say(Message.NOTHING_FOUND)));
  }

  private Html result(PageContext context, Outcome<Order> outcome) {
    return LocalizedHtml.result(
        context,
        outcome,
        order ->
            tag(
                "span",
                LocalizedHtml.link(EntityType.ORDER, order.id().value()),
                ", ",
                OrderDetails.customer(engine, order),
                ": " + OrderDetails.status(order) + ", ",
                context.text(order.paymentAmount()),
                byHand(engine, context, order.toReturn())));
  }

  private Html refund(PageContext context) {
    Optional<Money> amount = context.money().read(context.parameter("amount"));
    return amount.isEmpty()
        ? LocalizedHtml.unreadable(context, "amount")
        : LocalizedHtml.result(
            context,
            engine.orders().refund(id(context), amount.get(), context.parameter("key")),
            refund ->
                tag(
                    "span",
                    LocalizedHtml.link(EntityType.ORDER, refund.orderId().value()),
                    ": ",
                    context.text(refund.amount()),
                    byHand(engine, context, refund.toReturn())));
  }

  /** If repayments are on, reports the payment, so that the engine also records a wrong amount. */
  private Html confirm(PageContext context) {
    Optional<Money> amount = context.money().read(context.parameter("amount"));
    amount = amount.filter(Money::isPositive);
    String reference = context.parameter("reference");
    if (amount.isEmpty() || reference.isEmpty()) {
      return LocalizedHtml.unreadable(context, amount.isEmpty() ? "amount" : "reference");
    }
    return result(
        context,
        OrderDetails.repayments(engine).isPresent()
            ? engine.orders().reportPayment(id(context), reference, amount.get())
            : engine.orders().confirmPayment(id(context), reference, amount.get()));
  }

  private Optional<Repayment> repayment(PageContext context) {
    return OrderDetails.repayments(engine).stream()
        .flatMap(repayments -> repayments.of(id(context)).stream())
        .filter(each -> each.id() == context.number("repayment"))
        .findFirst();
  }

  private Html ofRepayment(PageContext context, Function<Repayment, Html> more) {
    return repayment(context)
        .map(
            due ->
                ofOrder(
                    context,
                    order ->
                        tag(
                            "div",
                            new LocalizedHtml(context)
                                .facts(
                                    Message.AMOUNT, due.amount(),
                                    Message.REFERENCE, due.reference(),
                                    Message.BACK_OUTSIDE,
                                        due.status() == RepaymentStatus.DONE ? due.doneAt() : null),
                            more.apply(due))))
        .orElseGet(() -> Html.note("problem", context.say(Message.NOTHING_FOUND)));
  }

  private Html askReturned(PageContext context) {
    return ofRepayment(
        context,
        due ->
            due.status() == RepaymentStatus.DUE
                ? Html.note("hint", context.say(Message.IS_BACK_HINT, context.text(due.amount())))
                : notDue(context, due));
  }

  private static Html notDue(PageContext context, Repayment repayment) {
    boolean isBack = repayment.status() == RepaymentStatus.DONE;
    return Html.note("problem", context.say(isBack ? Message.ALREADY_BACK : Message.NOT_DUE));
  }

  /** Records a manual refund, unless the refund was settled since the form was shown. */
  private Html returned(PageContext context) {
    Repayment due = repayment(context).orElse(null);
    if (due == null) {
      return Html.note("problem", context.say(Message.NOTHING_FOUND));
    }
    return due.status() == RepaymentStatus.DUE
        ? LocalizedHtml.result(
            context, engine.payments().recordManualRefund(due.id()), order -> about(context, due))
        : notDue(context, due);
  }

  private static Html about(PageContext context, Repayment repayment) {
    return tag(
        "span",
        LocalizedHtml.link(EntityType.ORDER, repayment.orderId().value()),
        ": ",
        context.text(repayment.amount()),
        ", " + repayment.reference());
  }

  private Html tryAgain(PageContext context) {
    Optional<Repayment> due = repayment(context);
    if (attempts == null || due.isEmpty()) {
      return Html.note("problem", context.say(Message.NOTHING_FOUND));
    }
    return attempts.retry(due.get().id())
        ? about(context, due.get())
        : Html.note("problem", context.say(Message.NO_JOB));
  }
}
