package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.ManualPayments;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.SubmissionCache;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prepares the action that records a payment. */
public record PaymentActions(OrderingEngine engine) {
  private static final int MAX_MOVES = 10;
  private static final String BANK_REFERENCE = "bankReference";

  /**
   * Prepares the action that records a provider payment. If the amount differs from the amount due,
   * the operator must confirm a second time, because the engine refunds any excess. The payment
   * reference serves as the idempotency key.
   */
  public PreparedAction recordPayment(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    String reference = reference(form, order.version());
    Map<String, Money> earlier = received(order);
    Money alreadyRecorded = earlier.getOrDefault(reference, Money.ZERO);

    Optional<Money> typed =
        context
            .money()
            .parse(context.parameter("amount"), context.language())
            .filter(Money::isPositive);
    String difference =
        typed
            .filter(amount -> amount.compareTo(alreadyRecorded) > 0)
            .filter(
                amount ->
                    !alreadyRecorded.isPositive() || !wasTakenBack(reference, order.id(), form))
            .map(amount -> review(form, reference, alreadyRecorded, amount))
            .orElse("");
    String entered = entered(context);
    if (!entered.isEmpty() && !entered.equals(reference) && !earlier.containsKey(reference)) {
      difference =
          (context.translate(Message.REFERENCE_MOVED, entered, reference) + " " + difference)
              .strip();
    }
    ActionResult repeat = ActionResult.of(ActionResultType.PAYMENT_KNOWN, alreadyRecorded.amount());
    return new PreparedAction(
            form.target(),
            tag("div", wayOut(form, reference), paymentInputs(form, earlier)),
            () -> record(form, reference, repeat))
        .withReview(difference.isEmpty() ? plainReview(form) : Review.required(difference))
        .withReplay(
            () ->
                typed
                    .filter(amount -> amount.equals(earlier.get(reference(form, form.version()))))
                    .map(
                        amount ->
                            ActionResult.of(ActionResultType.PAYMENT_REPEATED, amount.amount())));
  }

  /**
   * Returns the entered payment id, or "". A provider's id gets no prefix, because its webhook
   * would then be a second payment.
   */
  private static String entered(PageContext context) {
    String bank = context.parameter(BANK_REFERENCE);
    if (bank.isEmpty()) {
      return context.parameter("reference");
    }
    return bank.startsWith(ManualPayments.MANUAL) ? bank : ManualPayments.MANUAL + bank;
  }

  /** Says how to move a payment that another order holds, with an action that that order offers. */
  private static @Nullable Html wayOut(OrderForm form, String reference) {
    PageContext context = form.context();
    OrderId holder = entered(context).isEmpty() ? null : holderOf(reference, form);
    Order order = holder == null ? null : form.engine().orders().find(holder).orElse(null);
    if (order == null) {
      return null;
    }
    var other = new OrderForm(form.engine(), context, order);
    var correction = CorrectPaymentAction.read(other);
    Message advice;
    if (correction.offered().containsKey(reference)) {
      advice = Message.MOVE_BY_CORRECTION;
    } else if (new TakeBackPaymentAction(other)
        .offered(correction.history())
        .containsKey(reference)) {
      advice = Message.MOVE_BY_TAKE_BACK;
    } else if (!reference.startsWith(ManualPayments.MANUAL)
        && context.mayTake("cancel")
        && other.preview().cancel().isOffered()) {
      advice = Message.MOVE_BY_CANCELLING;
    } else {
      return null;
    }
    return Html.note(
        "review",
        List.of(
            Links.to(EntityType.ORDER, order.id().value(), other.name()),
            ": ",
            context.translate(advice)));
  }

  /**
   * Returns the entered reference, or else generates one. A repeated request gets the same
   * reference, which is derived from the displayed version, or from the key of a script that sends
   * no version.
   */
  private static String reference(OrderForm form, long version) {
    PageContext context = form.context();
    String entered = entered(context);
    boolean hasOnlyKey = context.parameter(PageContext.SEEN).isEmpty() && !context.key().isEmpty();
    Object suffix = hasOnlyKey ? SubmissionCache.digest(context.key(), Map.of()) : version;
    return entered.isEmpty()
        ? ManualPayments.MANUAL + form.order().id() + "-" + suffix
        : unusedForm(entered, form);
  }

  /**
   * Appends the next number to a reference that was taken back from another order, because a
   * payment belongs to one order forever. The number is the same for every order, so only one order
   * can take it.
   */
  private static String unusedForm(String reference, OrderForm form) {
    String next = reference;
    for (int number = 2; number < MAX_MOVES; number++) {
      OrderId holder = holderOf(next, form);
      if (holder == null || holder.equals(form.order().id()) || !wasTakenBack(next, holder, form)) {
        break;
      }
      next = reference + "/" + number;
    }
    return next;
  }

  private static @Nullable OrderId holderOf(String reference, OrderForm form) {
    try {
      return form.preview()
          .receive(PaymentEvent.received(reference, Money.of(1)))
          .rejection(PaymentOfAnotherOrder.class)
          .map(PaymentOfAnotherOrder::orderId)
          .orElse(null);
    } catch (InvalidArgumentException reportedOnSubmit) {
      return null;
    }
  }

  private static boolean wasTakenBack(String reference, OrderId order, OrderForm form) {
    return new ManualPayments(form.engine().orders().history(order)).wasTakenBack(reference);
  }

  /** Returns what a form shows that the operator has edited back to the amount due. */
  private static Review plainReview(OrderForm form) {
    PageContext context = form.context();
    try {
      Money amount = context.positiveAmount("amount");
      return Review.optional(context.translate(Message.PAYMENT_RECORDS, context.format(amount)));
    } catch (InvalidInputException invalid) {
      return Review.failed(invalid);
    }
  }

  /**
   * Returns the total received for each of the order's provider payments, keyed by payment
   * reference.
   */
  private Map<String, Money> received(Order order) {
    Map<String, Money> totals = new LinkedHashMap<>();
    engine.payments().history(order.id()).stream()
        .map(RecordedPaymentEvent::event)
        .filter(event -> event.type() == PaymentEvent.Type.RECEIVED)
        .forEach(event -> totals.put(event.paymentId(), event.amount()));
    return totals;
  }

  private static Html paymentInputs(OrderForm form, Map<String, Money> earlier) {
    PageContext context = form.context();
    Money due = form.order().toPay();
    List<Html> notes = new ArrayList<>();
    earlier.forEach(
        (reference, amount) ->
            notes.add(
                Html.note(
                    "review",
                    context.translate(Message.OTHER_PAYMENT, context.format(amount), reference))));
    return tag(
        "div",
        notes,
        form.html().field(BANK_REFERENCE, Message.BANK_REFERENCE, ""),
        form.html().field("reference", Message.OPTIONAL_REFERENCE, ""),
        form.html().hint(Message.MANUAL_REFERENCE_HINT),
        // The amount is what has arrived, so an outdated form keeps it even if it is untouched.

        form.html().field("amount", Message.AMOUNT, due.isPositive() ? context.plain(due) : ""),
        form.html().note());
  }

  /**
   * Returns what the operator must confirm about a payment, or "" if it just pays the amount due.
   */
  private static String review(
      OrderForm form, String reference, Money alreadyRecorded, Money amount) {
    if (form.order().topsUpBalance()) {
      return form.context()
          .translate(Message.PAYMENT_TOPS_UP, form.context().format(amount.minus(alreadyRecorded)));
    }
    try {
      return form.preview()
          .receive(PaymentEvent.received(reference, amount))
          .result()
          .map(after -> difference(form, after, alreadyRecorded, amount))
          .orElse("");
    } catch (InvalidArgumentException reportedOnSubmit) {
      return "";
    }
  }

  /**
   * Describes how a newly entered payment differs from the amount due. The operator enters the
   * total received under a payment reference, so the new payment is {@code amount} minus {@code
   * alreadyRecorded}.
   */
  private static String difference(
      OrderForm form, Order after, Money alreadyRecorded, Money amount) {
    PageContext context = form.context();
    Money added = amount.minus(alreadyRecorded);
    Money kept = OrderStates.held(after).minus(OrderStates.held(form.order()));
    Money excess = added.minus(kept);
    var text = new StringJoiner(" ");
    if (alreadyRecorded.isPositive()) {
      text.add(context.translate(Message.PAYMENT_REPLACES, context.format(alreadyRecorded)));
    }
    if (excess.isPositive()) {
      text.add(
          context.translate(Message.PAYMENT_EXCESS, context.format(added), context.format(excess)));
    } else if (after.toPay().isPositive()) {
      text.add(
          context.translate(
              Message.PAYMENT_SHORT, context.format(added), context.format(after.toPay())));
    }
    return text.toString();
  }

  private static Outcome<ActionResult> record(
      OrderForm form, String reference, ActionResult repeat) {
    PageContext context = form.context();
    Order order = form.order();
    Money amount = context.positiveAmount("amount");
    if (Stream.of("reference", BANK_REFERENCE, PageContext.KEY, PageContext.SEEN)
        .map(context::parameter)
        .allMatch(String::isEmpty)) {
      // Nothing would tell a repeated request from a second payment.
      throw new InvalidInputException("reference", context.translate(Message.REFERENCE_MISSING));
    }
    if (context.parameters("reference", BANK_REFERENCE).size() > 1) {
      throw new InvalidInputException("reference", context.translate(Message.TWO_REFERENCES));
    }

    if (repeat.value() > 0 && wasTakenBack(reference, order.id(), form)) {
      throw new InvalidInputException(
          context.parameter(BANK_REFERENCE).isEmpty() ? "reference" : BANK_REFERENCE,
          context.translate(Message.REFERENCE_TAKEN_BACK, reference));
    }

    ActionResult recorded = ActionResult.of(ActionResultType.PAYMENT_RECORDED, amount.amount());
    return form.payments()
        .record(order.id(), PaymentEvent.received(reference, amount))
        .map(
            after ->
                (after.version() == order.version() ? repeat : recorded).withDetail(reference));
  }
}
