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
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Prepares the action that lowers a transfer to what has really arrived.
 *
 * @param totals the amounts of the order's transfers that still have money, by payment id
 */
public record CorrectPaymentAction(OrderForm form, Map<String, Money> totals) {
  public static final String CODE = "correct-payment";

  static final String PAYMENT = "payment";
  private static final String TOTAL = "total";

  public static CorrectPaymentAction read(OrderForm form) {
    Map<String, Money> totals = new LinkedHashMap<>();
    form.engine().payments().transfers(form.order().id()).stream()
        .filter(transfer -> transfer.amount().isPositive())
        .forEach(transfer -> totals.put(transfer.paymentId(), transfer.amount()));
    return new CorrectPaymentAction(form, totals);
  }

  public PreparedAction prepare() {
    PageContext context = form.context();
    Map<String, String> options = new LinkedHashMap<>();
    totals.forEach(
        (id, amount) -> options.put(id, Names.ofPayment(id) + ": " + context.format(amount)));
    Html inputs =
        tag(
            "div",
            form.html().hint(Message.CORRECT_PAYMENT_HINT),
            form.html().dropDown(PAYMENT, Message.REFERENCE, options, sent()),
            form.html().field(TOTAL, Message.CORRECT_TOTAL, ""),
            form.html().requiredNote());
    PreparedAction action =
        new PreparedAction(form.target(), inputs, this::run).withReplay(this::replay);
    if (totals.isEmpty()) {
      return action.refused(context.translate(Message.NO_CORRECTABLE_PAYMENT));
    }
    try {
      return action.withReview(review(chosen(), total()));
    } catch (InvalidInputException invalid) {
      return action.withReview(new Review("", /* isRequired= */ true, invalid, null));
    }
  }

  /** Returns the field as it was sent, because a payment's id can end in a space. */
  private String sent() {
    return form.context().parameters().getOrDefault(PAYMENT, "");
  }

  /** Returns the chosen payment and its total. A form may omit the only payment. */
  private Map.Entry<String, Money> chosen() {
    Message problem = totals.isEmpty() ? Message.NO_CORRECTABLE_PAYMENT : Message.CHOOSE_PAYMENT;
    return totals.entrySet().stream()
        .filter(
            payment -> payment.getKey().equals(sent()) || (sent().isEmpty() && totals.size() == 1))
        .findAny()
        .orElseThrow(() -> new InvalidInputException(form.context().translate(problem)));
  }

  private Money total() {
    PageContext context = form.context();
    Money recorded = chosen().getValue();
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
                Names.ofPayment(payment.getKey()),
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
      return context.translate(Message.CORRECT_FROM_BALANCE, context.format(taken))
          + " "
          + context.translate(Message.CORRECT_DUE, due);
    } else if (after.state() == OrderState.PAYMENT_REVERSED) {
      return context.translate(Message.CORRECT_REVERSES, due);
    }
    return after.toPay().isPositive()
        ? context.translate(Message.CORRECT_DUE, due)
        : context.translate(Message.CORRECT_COVERED);
  }

  private Outcome<ActionResult> run() {
    form.context().requireNote();
    Map.Entry<String, Money> payment = chosen();
    Money total = total();
    return form.payments()
        .correctPayment(form.order().id(), payment.getKey(), total)
        .map(after -> result(total).withDetail(Names.ofPayment(payment.getKey())));
  }

  /** Finds the correction that this form has made in another process. */
  private Optional<ActionResult> replay() {
    Money total = form.context().amount(TOTAL);
    return form.engine().orders().history(form.order().id()).stream()
        .filter(
            entry ->
                entry.type() == OrderHistoryType.PAYMENT_CORRECTED
                    && form.reason().equals(entry.reason()))
        .map(OrderHistoryEntry::paymentId)
        .filter(payment -> sent().isEmpty() || sent().equals(payment))
        .filter(payment -> totals.getOrDefault(payment, Money.ZERO).equals(total))
        .findAny()
        .map(payment -> result(total));
  }

  private static ActionResult result(Money total) {
    return ActionResult.of(ActionResultType.PAYMENT_CORRECTED, total.amount());
  }
}
