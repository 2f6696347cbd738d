package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.ManualPayments;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prepares the action that lowers a {@code manual-} payment to what has really arrived. */
public record CorrectPaymentAction(OrderForm form, List<OrderHistoryEntry> history) {
  public static final String CODE = "correct-payment";

  private static final String TOTAL = "total";

  public static CorrectPaymentAction read(OrderForm form) {
    return new CorrectPaymentAction(form, form.engine().orders().history(form.order().id()));
  }

  /** Returns the payments that the operator can correct. */
  public Map<String, Money> offered() {
    return form.context().mayTake(CODE) ? new ManualPayments(history).manual() : Map.of();
  }

  public PreparedAction prepare() {
    PageContext context = form.context();
    var choice = new PaymentChoice(form, offered());
    Html inputs =
        tag(
            "div",
            form.html().hint(Message.CORRECT_PAYMENT_HINT),
            choice.render(),
            form.html().field(TOTAL, Message.CORRECT_TOTAL, ""),
            form.html().requiredNote());
    PreparedAction action =
        new PreparedAction(form.target(), inputs, () -> run(choice))
            .withReplay(() -> replay(choice));
    if (choice.totals().isEmpty()) {
      return action.refused(context.translate(Message.NO_CORRECTABLE_PAYMENT));
    }
    try {
      return action.withReview(review(choice.chosen(), total(choice)));
    } catch (InvalidInputException invalid) {
      return action.withReview(new Review("", /* isRequired= */ true, invalid, null));
    }
  }

  private Money total(PaymentChoice choice) {
    PageContext context = form.context();
    Money recorded = choice.chosen().getValue();
    Money total = context.amount(TOTAL);
    if (total.compareTo(recorded) >= 0) {
      throw new InvalidInputException(
          TOTAL, context.translate(Message.CORRECT_TOO_HIGH, context.format(recorded)));
    }
    return total;
  }

  /** Keeps the new deadline out of the compared text, because it moves with the clock. */
  private Review review(Map.Entry<String, Money> payment, Money total) {
    PageContext context = form.context();
    Optional<Order> after = form.preview().correct(payment.getKey(), total).result();
    String text =
        context.translate(
                Message.CORRECT_REVIEW,
                payment.getKey(),
                context.format(payment.getValue()),
                context.format(total))
            + after.map(order -> " " + effect(order)).orElse("");
    Instant deadline = after.filter(this::reopens).map(Order::expiresAt).orElse(null);
    Object shown =
        deadline == null
            ? text
            : List.of(
                text,
                " ",
                context.translate(Message.CORRECT_DEADLINE),
                " ",
                LocalizedHtml.time(deadline));
    return new Review(text, /* isRequired= */ true, null, Html.note("review effect", shown));
  }

  private boolean reopens(Order after) {
    return form.order().status() == OrderStatus.PAID && after.status() == OrderStatus.PLACED;
  }

  private String effect(Order after) {
    PageContext context = form.context();
    String due = context.format(after.toPay());
    Money taken = after.heldFromBalance().minus(form.order().heldFromBalance());
    if (reopens(after)) {
      return context.translate(
          after.expiresAt() == null ? Message.CORRECT_REOPENS_INVOICE : Message.CORRECT_REOPENS,
          due);
    } else if (taken.isPositive()) {
      return context.translate(Message.TAKE_BACK_FROM_BALANCE, context.format(taken))
          + " "
          + context.translate(Message.TAKE_BACK_DUE, due);
    } else if (after.state() == OrderState.PAYMENT_REVERSED) {
      return context.translate(Message.CORRECT_REVERSES, due);
    }
    return after.toPay().isPositive()
        ? context.translate(Message.TAKE_BACK_DUE, due)
        : context.translate(Message.CORRECT_COVERED);
  }

  private Outcome<ActionResult> run(PaymentChoice choice) {
    form.context().requireNote();
    Map.Entry<String, Money> payment = choice.chosen();
    Money total = total(choice);
    return form.payments()
        .correctPayment(form.order().id(), payment.getKey(), total)
        .map(after -> result(total).withDetail(payment.getKey()));
  }

  /** Finds the correction that this form has made in another process. */
  private Optional<ActionResult> replay(PaymentChoice choice) {
    Money total = form.context().amount(TOTAL);
    Map<String, Money> totals = new ManualPayments(history).manual();
    return history.stream()
        .filter(
            entry ->
                entry.type() == OrderHistoryType.PAYMENT_CORRECTED
                    && form.reason().equals(entry.reason()))
        .map(OrderHistoryEntry::paymentId)
        .filter(payment -> choice.sent().isEmpty() || choice.sent().equals(payment))
        .filter(payment -> totals.getOrDefault(payment, Money.ZERO).equals(total))
        .findAny()
        .map(payment -> result(total));
  }

  private static ActionResult result(Money total) {
    return ActionResult.of(ActionResultType.PAYMENT_CORRECTED, total.amount());
  }
}
