package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundOutcomeUnknown;
import io.orderingengine.payment.Transfer;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the actions on a pending refund. An action is rejected if the order's version has
 * changed. Every attempt to send the refund changes that version, so the operator cannot overlook
 * an attempt that may have moved money.
 *
 * <p>A refund that awaits a transfer has had no such attempt, and its amount never changes. So it
 * can be marked or credited after its order has changed, for example by the refund of a card.
 */
public record PendingRefundActions(OrderForm form, PendingRefund refund) {
  private static final String FIELD = "repayment";
  private static final String LIST = "repayments";

  public static PendingRefundActions read(OrderingEngine engine, PageContext context) {
    var form = OrderForm.read(engine, context);
    PendingRefund refund =
        form.pendingRefunds().stream()
            .filter(each -> each.id() == context.number(FIELD))
            .findAny()
            .orElseThrow(
                () ->
                    new InvalidInputException(
                        context.translate(Message.NOT_PENDING, form.order().id())));
    return new PendingRefundActions(form, refund);
  }

  /** Renders the links for a refund whose last attempt has failed. */
  public static List<@Nullable Html> links(OrderForm form, PendingRefund refund) {
    return Arrays.asList(
        form.html()
            .actionLink(
                "try-again", Message.RETRY_REFUND, form.order(), Map.of(FIELD, refund.id())),
        creditLink(form, refund));
  }

  public static @Nullable Html creditLink(OrderForm form, PendingRefund refund) {
    Map<String, Object> ids = Map.of(FIELD, refund.id());
    LocalizedHtml html = form.html();
    return form.isCustomerErased()
        ? null
        : form.order().topsUpBalance()
            ? html.actionLink("return-payout", Message.RETURN_PAYOUT, form.order(), ids)
            : html.actionLink("credit-refund", Message.SETTLE_AS_CREDIT, form.order(), ids);
  }

  /** Returns the label of a refund's reason. */
  public static Enum<?> reason(Order order, PendingRefund refund) {
    return order.topsUpBalance() && refund.reason() == RepaymentReason.REFUND
        ? Message.PAYOUT
        : refund.reason();
  }

  /**
   * Returns the error of the last failed attempt to send a refund, or null. Stored refunds of
   * transfers have a card provider's error for an unknown payment, which is no problem.
   */
  public static @Nullable String lastError(PendingRefund refund) {
    String unknown = new UnknownPaymentException(refund.paymentId()).getMessage();
    return refund.awaitsTransfer() && Objects.equals(unknown, refund.lastError())
        ? null
        : refund.lastError();
  }

  /** Returns the advice to rule out that a failed attempt has moved money. */
  static Message check(PendingRefund refund) {
    return Transfer.isTransfer(refund.paymentId()) ? Message.CHECK_BANK : Message.CHECK_PROVIDER;
  }

  public static Enum<?> status(PendingRefund refund) {
    return refund.awaitsTransfer() ? Message.TO_TRANSFER : refund.status();
  }

  public static String transfer(PageContext context, PendingRefund refund) {
    return context.translate(Message.TRANSFER_REFUND, context.format(refund.amount()));
  }

  public PreparedAction markRefunded() {
    return prepare(
        LIST,
        versionToSettle(),
        checkFirst(Message.MARK_REFUNDED_HINT),
        ActionResult.of(ActionResultType.SAVED),
        payments -> payments.recordManualRefund(refund.id()));
  }

  public PreparedAction retry() {
    return prepare(
            LIST,
            form.order().version(),
            checkFirst(Message.RETRY_REFUND_HINT),
            ActionResult.of(ActionResultType.RETRY_SCHEDULED),
            payments -> payments.retryRefund(refund.id()))
        .paying(form.context().translate(Message.PAYS_TO_PAYMENTS, amount()));
  }

  /** Prepares the same change as {@link #settleAsCredit}, under its name for a top-up. */
  public PreparedAction returnPayout() {
    var unused = form.context().require(Optional.of(form.order()).filter(Order::topsUpBalance));
    return settleAsCredit();
  }

  /** Prepares the credit. After an unknown outcome, the operator must first rule out a refund. */
  public PreparedAction settleAsCredit() {
    PageContext context = form.context();
    Preview<Order> preview =
        Preview.of(form.engine().payments().dryRun().settleAsStoreCredit(refund.id(), "preview"));
    PreparedAction action =
        prepare(
                EntityType.ORDER.url(form.order().id().value()),
                versionToSettle(),
                Html.note("review", context.translate(Message.SETTLE_AS_CREDIT_HINT, amount())),
                ActionResult.of(ActionResultType.CREDIT_ADDED, refund.amount().amount()),
                payments -> {
                  form.requireCustomerForCredit();
                  return payments.settleAsStoreCredit(refund.id(), context.keyOrNew());
                })
            .paying(context.translate(Message.PAYS_TO_BALANCE, amount()));
    if (form.isCustomerErased()) {
      return action.refused(context.translate(Message.CUSTOMER_ERASED));
    }
    Html check =
        preview.rejection(RefundOutcomeUnknown.class).isPresent()
                && refund.status() == PendingRefund.Status.NEEDS_OPERATOR
            ? form.html()
                .actionLink(
                    "not-refunded", Message.NOT_REFUNDED, form.order(), Map.of(FIELD, refund.id()))
            : null;
    return check == null
        ? action.offeredIf(preview, context)
        : action.refused(tag("span", context.translate(check(refund)), " ", check));
  }

  public PreparedAction confirmNotRefunded() {
    return prepare(
        EntityType.ORDER.url(form.order().id().value()),
        form.order().version(),
        checkFirst(Message.NOT_REFUNDED_HINT),
        ActionResult.of(ActionResultType.SAVED),
        payments -> payments.confirmRefundNotMade(refund.id()));
  }

  /** Returns the order version that the form must have displayed. */
  private long versionToSettle() {
    return refund.awaitsTransfer() ? form.version() : form.order().version();
  }

  private String amount() {
    return form.context().format(refund.amount());
  }

  private Html checkFirst(Message hint) {
    PageContext context = form.context();
    return tag(
        "div",
        lastError(refund) == null ? null : Html.note("review", context.translate(check(refund))),
        tag("p", context.translate(hint, amount())));
  }

  private PreparedAction prepare(
      String next,
      long seen,
      Html effect,
      ActionResult result,
      Function<Payments, Outcome<Order>> command) {
    Order order = form.order();
    Html facts =
        form.html()
            .definitionList(
                Message.ORDER, Links.to(order.id()),
                Message.AMOUNT, refund.amount(),
                Message.REFERENCE, Names.ofPayment(refund.paymentId()),
                Message.STATUS, status(refund),
                Message.LAST_ERROR, lastError(refund));
    ActionResult done = result.withDetail(amount() + ", " + Names.ofPayment(refund.paymentId()));
    Payments payments = form.engine().payments().ifVersion(order.version());
    return new PreparedAction(
        new PreparedAction.ActionTarget(next, form.name(), seen, facts, Html.NOTHING),
        tag("div", effect, form.html().note()),
        () ->
            command.apply(payments.withReason(form.reason())).map(changed -> form.withDebts(done)));
  }
}
