package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.ManualPayments;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** Prepares the action that takes back a payment that an operator has recorded wrongly. */
public record TakeBackPaymentAction(OrderForm form) {
  public static final String CODE = "take-back-payment";

  private static final String PAYMENT = "payment";
  private static final String AMOUNT = "amount";

  /** Returns what can be taken back of each payment. Without tracking, a shop has no such event. */
  public Map<String, Money> correctable(List<OrderHistoryEntry> history) {
    Map<String, Money> left = new ManualPayments(history).correctable(form.engine());
    return left.isEmpty() || form.engine().payments().tracksRefunds() ? left : Map.of();
  }

  public PreparedAction prepare() {
    PageContext context = form.context();
    List<OrderHistoryEntry> history = form.engine().orders().history(form.order().id());
    Map<String, Money> left = correctable(history);
    PreparedAction action =
        new PreparedAction(form.target(), inputs(left), () -> run(event(left)))
            .withReplay(() -> replay(history));
    if (left.isEmpty()) {
      return action.refused(context.translate(Message.NO_MANUAL_PAYMENT));
    }
    try {
      return action.withReview(Review.required(effect(event(left))));
    } catch (InvalidInputException invalid) {
      return action.withReview(new Review("", /* isRequired= */ true, invalid, null));
    }
  }

  private Html inputs(Map<String, Money> left) {
    PageContext context = form.context();
    Map<String, String> options = new LinkedHashMap<>();
    left.forEach((id, amount) -> options.put(id, id + ": " + context.format(amount)));
    return tag(
        "div",
        form.html().hint(Message.TAKE_BACK_PAYMENT_HINT),
        form.html().dropDown(PAYMENT, Message.REFERENCE, options, context.parameter(PAYMENT)),
        form.html().field(AMOUNT, Message.TAKE_BACK_AMOUNT, ""),
        form.html().requiredNote());
  }

  /** Returns the reversal. A form may omit the only payment, and the amount if it is all. */
  private PaymentEvent event(Map<String, Money> left) {
    PageContext context = form.context();
    String chosen = context.parameters().getOrDefault(PAYMENT, "");
    String payment =
        chosen.isEmpty() && left.size() == 1 ? left.keySet().iterator().next() : chosen;
    Money most = left.get(payment);
    if (most == null) {
      throw new InvalidInputException(
          context.translate(left.isEmpty() ? Message.NO_MANUAL_PAYMENT : Message.CHOOSE_PAYMENT));
    }
    Money amount = context.parameter(AMOUNT).isEmpty() ? most : context.positiveAmount(AMOUNT);
    if (amount.compareTo(most) > 0) {
      throw new InvalidInputException(
          AMOUNT, context.translate(Message.TAKE_BACK_TOO_MUCH, context.format(most)));
    }
    return PaymentEvent.reversed(payment, eventId(), amount);
  }

  /** Returns the same id for all forms that show one version, so only one form takes effect. */
  private String eventId() {
    return ManualPayments.CORRECTION + form.version();
  }

  private String effect(PaymentEvent event) {
    PageContext context = form.context();
    var text = new StringJoiner(" ");
    text.add(
        context.translate(
            Message.TAKE_BACK_REVIEW, context.format(event.amount()), event.paymentId()));
    form.preview()
        .receive(event)
        .result()
        .ifPresent(
            after -> {
              Money taken = after.heldFromBalance().minus(form.order().heldFromBalance());
              if (taken.isPositive()) {
                text.add(context.translate(Message.TAKE_BACK_FROM_BALANCE, context.format(taken)));
              }
              text.add(context.translate(Message.TAKE_BACK_DUE, context.format(after.toPay())));
              if (OrderStates.canRecordLeft(after)) {
                text.add(context.translate(Message.TAKE_BACK_BLOCKS));
              }
            });
    return text.toString();
  }

  /** Requires {@code seen} of a script too, because nothing else would identify a repeat. */
  private Outcome<ActionResult> run(PaymentEvent event) {
    PageContext context = form.context();
    if (context.parameter(PageContext.SEEN).isEmpty()) {
      throw new InvalidInputException(context.translate(Message.DAMAGED_FORM));
    }
    context.requireNote();
    return form.payments()
        .record(form.order().id(), event)
        .map(after -> result(event.amount()).withDetail(event.paymentId()));
  }

  /** Finds the correction that this form has made in another process. */
  private Optional<ActionResult> replay(List<OrderHistoryEntry> history) {
    PageContext context = form.context();
    return history.stream()
        .filter(
            entry ->
                ManualPayments.isCorrection(entry)
                    && eventId().equals(entry.reference())
                    && form.reason().equals(entry.reason()))
        .filter(
            entry ->
                context.parameter(AMOUNT).isEmpty()
                    || context.amount(AMOUNT).equals(entry.amount()))
        .findAny()
        .map(entry -> result(entry.amount()));
  }

  private static ActionResult result(Money amount) {
    return ActionResult.of(ActionResultType.PAYMENT_TAKEN_BACK, amount.amount());
  }
}
