package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.SubmissionCache;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the action that records a bank transfer, or cash. If the amount differs from the amount
 * due, the operator must confirm a second time, because the engine refunds any excess. The bank's
 * reference serves as the idempotency key.
 */
public record RecordPaymentAction(OrderForm form, PageContext context, Payments payments) {
  private static final String REFERENCE = "bankReference";
  private static final String AMOUNT = "amount";

  public static PreparedAction prepare(OrderForm form) {
    return new RecordPaymentAction(form, form.context(), form.engine().payments()).prepare();
  }

  private PreparedAction prepare() {
    try {
      String reference = reference(form.order().version());
      Money amount = context.positiveAmount(AMOUNT);
      Outcome<Order> preview =
          payments.dryRun().recordTransfer(form.order().id(), reference, amount);
      return action(wayOut(reference, preview))
          .withReview(
              preview.fold(after -> review(reference, amount, after), rejected -> Review.NONE));
    } catch (InvalidInputException invalid) {
      return action(null).withReview(Review.failed(invalid));
    } catch (InvalidArgumentException reportedOnSubmit) {
      return action(null);
    }
  }

  private PreparedAction action(@Nullable Html wayOut) {
    Money due = form.order().toPay();
    Html inputs =
        tag(
            "div",
            payments.transfers(form.order().id()).stream()
                .filter(transfer -> transfer.amount().isPositive())
                .map(this::describe)
                .toList(),
            wayOut,
            due.isPositive() || form.order().topsUpBalance() ? null : nothingDue(),
            form.html().field(REFERENCE, Message.BANK_REFERENCE, ""),
            // The amount is what has arrived, so an outdated form keeps it even if it is untouched.
            form.html().field(AMOUNT, Message.AMOUNT, due.isPositive() ? context.plain(due) : ""),
            form.html().hint(Message.BANK_REFERENCE_HINT),
            form.html().note());
    return new PreparedAction(form.target(), inputs, this::run)
        .withReplay(() -> repeat(reference(form.version()), context.positiveAmount(AMOUNT)));
  }

  private Html nothingDue() {
    boolean hasEnded = form.order().status() == OrderStatus.CANCELLED;
    return Html.note(
        "review", context.translate(hasEnded ? Message.PAYMENT_TOO_LATE : Message.PAYMENT_NOT_DUE));
  }

  private Html describe(Transfer transfer) {
    String amount = context.format(transfer.amount());
    return Html.note(
        "review",
        context.translate(Message.OTHER_PAYMENT, amount, Names.ofPayment(transfer.paymentId())));
  }

  /**
   * Returns the entered reference, or else generates one. A repeated request gets the same
   * reference, which is derived from the displayed version, or from the key of a script that sends
   * no version.
   */
  private String reference(long version) {
    if (!context.parameter("reference").isEmpty()) {
      // Ignoring the field would record a provider's payment as cash.
      throw new InvalidInputException(context.translate(Message.ONLY_TRANSFERS));
    } else if (!context.parameter(REFERENCE).isEmpty()) {
      return context.parameter(REFERENCE);
    } else if (!context.parameter(PageContext.SEEN).isEmpty()) {
      return form.order().id() + "-" + version;
    } else if (!context.key().isEmpty()) {
      return form.order().id() + "-" + SubmissionCache.digest(context.key(), Map.of());
    }
    // Nothing would distinguish a repeated request from a second payment.
    throw new InvalidInputException(REFERENCE, context.translate(Message.REFERENCE_MISSING));
  }

  /** Says how a reference that is taken can get another amount, or another order. */
  private @Nullable Html wayOut(String reference, Outcome<Order> preview) {
    PaymentOfAnotherOrder taken =
        Preview.of(preview).rejection(PaymentOfAnotherOrder.class).orElse(null);
    if (taken != null && !Transfer.isTransfer(taken.paymentId())) {
      return Html.note(
          "review", context.translate(Message.REFERENCE_SIMILAR, taken.orderId(), reference));
    }
    if (!context.mayTake(CorrectPaymentAction.CODE)) {
      return null;
    }
    ConflictingPaymentEvent conflict =
        Preview.of(preview).rejection(ConflictingPaymentEvent.class).orElse(null);
    if (conflict != null) {
      Html link =
          form.html()
              .actionLink(
                  CorrectPaymentAction.CODE,
                  Message.CORRECT_PAYMENT,
                  form.order(),
                  Map.of(CorrectPaymentAction.PAYMENT, conflict.event().paymentId()));
      return tag(
          "div",
          Html.note("review", context.translate(Message.CHANGE_BY_CORRECTION)),
          tag("p", Map.of("class", "actions"), link));
    }
    return heldElsewhere(reference).map(this::howToMove).orElse(null);
  }

  private Html howToMove(Transfer transfer) {
    String name = context.translate(Message.ORDER) + " " + transfer.orderId();
    Html link = Links.to(EntityType.ORDER, transfer.orderId().value(), name);
    return Html.note("review", List.of(link, ": ", context.translate(Message.MOVE_BY_CORRECTION)));
  }

  private Optional<Transfer> onAnotherOrder(String reference) {
    return payments.findTransfer(reference).filter(transfer -> !isOwn(transfer));
  }

  private Optional<Transfer> heldElsewhere(String reference) {
    return onAnotherOrder(reference).filter(transfer -> transfer.amount().isPositive());
  }

  private boolean isOwn(Transfer transfer) {
    return transfer.orderId().equals(form.order().id());
  }

  private boolean isUnchanged(Order after) {
    return after.version() == form.order().version();
  }

  /** Requires a confirmation unless a new reference pays exactly the amount due. */
  private Review review(String reference, Money amount, Order after) {
    if (isUnchanged(after)) {
      return Review.NONE;
    }
    var text = new StringJoiner(" ");
    onAnotherOrder(reference)
        .map(earlier -> context.translate(Message.REFERENCE_MOVED, reference, earlier.orderId()))
        .ifPresent(text::add);
    difference(amount, after).ifPresent(text::add);
    return text.length() == 0
        ? Review.optional(context.translate(Message.PAYMENT_RECORDS, context.format(amount)))
        : Review.required(text.toString());
  }

  /** Describes how the payment differs from the amount due. */
  private Optional<String> difference(Money amount, Order after) {
    String added = context.format(amount);
    Money excess = amount.plus(OrderStates.held(form.order())).minus(OrderStates.held(after));
    if (form.order().topsUpBalance()) {
      return Optional.of(context.translate(Message.PAYMENT_TOPS_UP, added));
    } else if (excess.isPositive()) {
      return Optional.of(context.translate(Message.PAYMENT_EXCESS, added, context.format(excess)));
    }
    return Optional.of(after.toPay())
        .filter(Money::isPositive)
        .map(due -> context.translate(Message.PAYMENT_SHORT, added, context.format(due)));
  }

  private Outcome<ActionResult> run() {
    String reference = reference(form.order().version());
    Money amount = context.positiveAmount(AMOUNT);
    return form.payments()
        .recordTransfer(form.order().id(), reference, amount)
        .map(
            after ->
                isUnchanged(after)
                    ? repeat(reference, amount).orElseThrow(() -> corrected(reference, amount))
                    : ActionResult.of(ActionResultType.PAYMENT_RECORDED, amount.amount()))
        .map(result -> result.withDetail(reference));
  }

  /** Returns a result if the order already has this amount under this reference. */
  private Optional<ActionResult> repeat(String reference, Money amount) {
    return payments
        .findTransfer(reference)
        .filter(transfer -> isOwn(transfer) && transfer.amount().equals(amount))
        .map(transfer -> ActionResult.of(ActionResultType.PAYMENT_REPEATED, amount.amount()));
  }

  /** Explains a repeat that the engine has ignored, although the order lacks its money. */
  private InvalidInputException corrected(String reference, Money amount) {
    return new InvalidInputException(
        heldElsewhere(reference)
            .map(other -> context.translate(Message.REFERENCE_TAKEN, reference, other.orderId()))
            .orElse(
                context.translate(Message.REFERENCE_CORRECTED, reference, context.format(amount))));
  }
}
